package dev.vedette.client;

import static dev.vedette.client.ScriptedServer.WAIT_MILLIS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.net.VertxInternals;
import dev.vedette.syntax.ByteText;
import dev.vedette.testkit.Certificates;
import dev.vedette.testkit.Eventually;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.RespDecoder;
import dev.vedette.wire.tls.Encryption;
import dev.vedette.wire.tls.TlsException;
import dev.vedette.wire.tls.TlsSettings;
import io.netty.channel.socket.DuplexChannel;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(VertxExtension.class)
class ClientIT {

    private static final ClientOptions OPTIONS = ClientOptions.connectingWithin(WAIT_MILLIS);
    private static final Reply OK = new Reply.Simple("OK");

    private Context context;
    private Client client;
    private ScriptedServer server;

    @BeforeEach
    void start(Vertx vertx) throws IOException {
        context = vertx.getOrCreateContext();
        client = new Client(vertx, OPTIONS);
        server = new ScriptedServer();
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    @Test
    void commandsAreSentVerbatimWithoutAHandshakeAndErrorsAreValues() throws Exception {
        Future<List<Reply>> replies = query(Login.NONE, List.of(List.of("Get"), List.of("renamed", "\0\377\r\n", "")));
        server.expect("Get").expect("renamed", "\0\377\r\n", "");
        server.write(ByteText.encode("-LOADING é\r\n") + "*4\r\n$2\r\n\0\377\r\n$-1\r\n:-7\r\n-ERR inner\r\n");
        Reply array = Reply.Array.of(
                new Reply.Bulk(new byte[] {0, -1}),
                new Reply.Null(false),
                new Reply.Int(-7),
                new Reply.Error("ERR inner"));
        assertEquals(List.of(new Reply.Error("LOADING é"), array), await(replies));
        server.expectEnd();
    }

    @Test
    void aPushIsNoReplyAndResp3TypesAreKept() throws Exception {
        Future<List<Reply>> replies = query(Login.NONE, List.of(List.of("HELLO", "3")));
        server.expect("HELLO", "3").write(">1\r\n+invalidate\r\n%2\r\n:2\r\n~1\r\n+OK\r\n:1\r\n#t\r\n");
        Reply map = new Reply.Map(
                List.of(new Reply.Int(2), new Reply.Set(List.of(OK)), new Reply.Int(1), new Reply.Bool(true)));
        assertEquals(List.of(map), await(replies));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "true | WRONGPASS invalid | WRONGPASS invalid",
                "true | ERR unknown command 'AUTH', with args beginning with: 'ann' 'p@:/%' | ERR unknown command 'AUTH'",
                "false | ERR without any password configured | ERR without any password configured"
            })
    void aRejectedLoginSendsNoCommandAndHidesThePassword(boolean optional, String error, String message)
            throws Exception {
        Future<List<Reply>> replies = query(new Login("ann", "p@:/%", optional), List.of(List.of("FLUSHALL")));
        server.expect("AUTH", "ann", "p@:/%").write("-" + error + "\r\n");
        assertFails(message, () -> await(replies));
        server.expectEnd();
    }

    @Test
    void anOptionalLoginAcceptsAServerWithoutAPassword() throws Exception {
        Future<List<Reply>> replies = query(new Login(null, "secret", true), List.of(List.of("SAVE")));
        server.expect("AUTH", "secret").write("-ERR AUTH <password> called without any password configured\r\n");
        server.expect("SAVE").write("+OK\r\n");
        assertEquals(List.of(OK), await(replies));
    }

    @Test
    void anUnansweredLoginTimesOutAndCloses() throws IOException {
        assertFails(
                server.endpoint() + ": timed out",
                () -> BlockingConnection.open(client, server.endpoint(), Login.ofText(null, "secret"), 50));
        server.expect("AUTH", "secret").expectEnd();
    }

    @Test
    void aFailedWriteIsReportedAfterSendReturns(Vertx vertx) throws Exception {
        Future<Boolean> reportedInSend =
                onEventLoop(() -> client.openSocket(server.endpoint()).compose(socket -> {
                    Connection connection = Connection.over(vertx, socket, ReplyLimits.DEFAULT, "");
                    Promise<Throwable> lost = Promise.promise();
                    connection.onLost(lost::complete);
                    var _ = ((DuplexChannel) VertxInternals.channel(socket)).shutdownOutput();
                    assertTrue(connection.send(List.of("PING")).failed());
                    return lost.future().map(lost.future().isComplete());
                }));
        assertFalse(await(reportedInSend));
    }

    @Test
    void aBatchReturnsErrorsAsValuesAndFailsWithItsConnection() throws IOException {
        BlockingConnection connection = open();
        List<byte[][]> batch = Collections.nCopies(2, ByteText.bytes(List.of("SAVE")));
        connection.sendBatch(batch);
        server.expect("SAVE").expect("SAVE").write("-ERR full\r\n+OK\r\n");
        assertEquals(new Reply.Error("ERR full"), connection.reply());
        assertEquals(OK, connection.reply());
        connection.sendBatch(batch);
        server.expect("SAVE").expect("SAVE").close();
        assertFails("the server closed the connection", connection::reply);
    }

    @Test
    void aTimeoutFailsQueuedCommandsToo() {
        List<byte[][]> commands = Collections.nCopies(Connection.IN_FLIGHT_MAX + 1, ByteText.bytes(List.of("PING")));
        Future<Reply> last = connected(
                connection -> connection.within(1, connection.sendAll(commands).getLast()));
        assertFails("timed out", () -> await(last));
    }

    @Test
    void theInputLimitAppliesToAnIncompleteReply() throws IOException {
        Future<Reply> reply = connected(connection -> {
            connection.limitInput(100);
            return connection.send(List.of("KEYS", "*"));
        });
        server.expect("KEYS", "*").write("*1000\r\n" + "+key\r\n".repeat(20));
        assertFails("the reply is too large", () -> await(reply));
        server.expectEnd();
    }

    @ParameterizedTest
    @ValueSource(strings = {"$536870913", "*2147483647", ":x", ":", "#x", "%-1", "SSH-2.0"})
    void anInvalidReplyClosesTheConnectionAfterTheValidOnes(String invalid) throws IOException {
        BlockingConnection connection = open();
        connection.send("MONITOR");
        server.expect("MONITOR").write("*1\r\n".repeat(RespDecoder.NESTING_MAX) + "+\r\n+OK\r\n" + invalid + "\r\n");
        assertInstanceOf(Reply.Array.class, connection.reply());
        assertEquals(OK, connection.reply());
        assertFails("the reply is not in the Redis protocol", connection::reply);
        server.expectEnd();
    }

    @Test
    void aPipelineMayExceedTheQueueOfTheLibrary() throws IOException {
        int count = 2 * Connection.IN_FLIGHT_MAX + 1;
        BlockingConnection connection = open();
        connection.send(IntStream.range(0, count)
                .mapToObj(i -> ByteText.bytes(List.of("GET", "k" + i)))
                .toList());
        for (int i = 0; i < count; i++) {
            server.expect("GET", "k" + i).write(":" + i + "\r\n");
        }
        for (int i = 0; i < count; i++) {
            assertEquals(new Reply.Int(i), connection.reply());
        }
    }

    @Test
    void aSlowReaderStallsTheServerAndLosesNothingWhenItCloses(Vertx vertx) throws IOException {
        int count = 128;
        String value = "v".repeat(1 << 20);
        BlockingConnection connection = open();
        Future<Boolean> written = vertx.executeBlocking(() -> {
            for (int i = 0; i < count; i++) {
                server.write("$" + value.length() + "\r\n" + value + "\r\n");
            }
            server.close();
            return true;
        });
        assertThrows(TimeoutException.class, () -> written.await(1, TimeUnit.SECONDS));
        for (int i = 0; i < count; i++) {
            assertEquals(value, connection.reply().text());
        }
        assertFails("the server closed the connection", connection::reply);
    }

    @Test
    void certificatesAreVerifiedAndRenewedForNewConnections(Vertx vertx, @TempDir Path ours, @TempDir Path theirs)
            throws Exception {
        Certificates old = Certificates.in(ours).issue("client");
        Certificates current = Certificates.in(theirs).issue("client").issue("server");
        NetServerOptions tls = new NetServerOptions()
                .setSsl(true)
                .setClientAuth(ClientAuth.REQUIRED)
                .setTrustOptions(
                        new PemTrustOptions().addCertPath(current.authority().toString()))
                .setKeyCertOptions(new PemKeyCertOptions()
                        .setCertPath(current.certificate("server").toString())
                        .setKeyPath(current.key("server").toString()));
        NetServer listener = await(vertx.createNetServer(tls)
                .exceptionHandler(refused -> {})
                .connectHandler(socket -> socket.handler(command -> socket.write("+OK\r\n")))
                .listen(0, "127.0.0.1"));
        Endpoint endpoint = Endpoint.of("localhost", listener.actualPort());
        Encryption encryption = Encryption.ofClient(
                        old.authority(), new TlsSettings.Identity(old.certificate("client"), old.key("client"), null))
                .reloadOnConnect(null);
        client = new Client(vertx, OPTIONS.withEncryption(() -> encryption));
        assertThrows(TlsException.class, () -> await(onEventLoop(() -> client.connect(endpoint))));

        for (String file : List.of("ca.crt", "client.crt", "client.key")) {
            Files.copy(theirs.resolve(file), ours.resolve(file), StandardCopyOption.REPLACE_EXISTING);
        }
        Eventually.equal(
                "the reply with the new CA and certificate",
                OK,
                () -> BlockingConnection.open(client, endpoint, Login.NONE, WAIT_MILLIS)
                        .call("PING"));
        await(listener.close());
    }

    private BlockingConnection open() throws IOException {
        return BlockingConnection.open(client, server.endpoint(), Login.NONE, WAIT_MILLIS);
    }

    private Future<List<Reply>> query(Login login, List<List<String>> commands) {
        return onEventLoop(() -> client.query(server.endpoint(), login, commands, WAIT_MILLIS));
    }

    private Future<Reply> connected(Function<Connection, Future<Reply>> work) {
        return onEventLoop(() -> client.connect(server.endpoint()).compose(work));
    }

    private <T> Future<T> onEventLoop(Supplier<Future<T>> work) {
        return Future.future(result -> context.runOnContext(start -> work.get().onComplete(result)));
    }

    private static <T> T await(Future<T> result) throws TimeoutException {
        return result.await(WAIT_MILLIS, TimeUnit.MILLISECONDS);
    }

    private static void assertFails(String message, Executable action) {
        assertEquals(message, assertThrows(Exception.class, action).getMessage());
    }
}
