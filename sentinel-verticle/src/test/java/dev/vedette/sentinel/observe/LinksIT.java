package dev.vedette.sentinel.observe;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.sentinel.decide.Address;
import dev.vedette.sentinel.decide.Event;
import dev.vedette.sentinel.decide.Event.Pong;
import dev.vedette.sentinel.decide.LinkId;
import dev.vedette.sentinel.decide.LinkId.Channel;
import dev.vedette.sentinel.decide.Moment;
import dev.vedette.testkit.Eventually;
import dev.vedette.wire.resp.RespEncoder;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The exact bytes between a sentinel and an instance on which every command is renamed. */
@ExtendWith(VertxExtension.class)
class LinksIT {

    private static final int LIMIT_MILLIS = (int) Eventually.LIMIT.toMillis();

    private static final Credentials RENAMED = new Credentials() {
        @Override
        public Optional<LogIn> of(LinkId link) {
            return Optional.of(new LogIn(Optional.of("user"), "secret"));
        }

        @Override
        public String name(LinkId link, String command) {
            return "my" + command;
        }

        @Override
        public String myId() {
            return "id";
        }
    };

    private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
    private ServerSocket listener;
    private Address address;
    private LinkId.ToNode link;
    private Context context;
    private Links links;

    @BeforeEach
    void listen(Vertx vertx) throws IOException {
        listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        listener.setSoTimeout(LIMIT_MILLIS);
        address = Address.of("127.0.0.1", listener.getLocalPort());
        link = new LinkId.ToNode("m", address);
        context = vertx.getOrCreateContext();
        HostResolver hosts = new HostResolver(vertx, () -> false, System.getLogger("test"));
        links = new Links(
                vertx, Optional.empty(), null, RENAMED, hosts, event -> events.add(event.apply(new Moment(0, 0, 0))));
    }

    @AfterEach
    void close() throws IOException {
        listener.close();
    }

    @Test
    void aLinkIsUpBeforeAnyReplyAndSurvivesErrors() throws Exception {
        List<Pong> pongs = List.of(Pong.DENIED, Pong.ALIVE, Pong.BUSY, Pong.PONG);
        try (Socket instance = accept(Channel.COMMAND, "cmd")) {
            next(Event.LinkUp.class);
            assertEquals(2, links.pendingCommands(link));
            assertEquals(Optional.of("127.0.0.1"), links.localHost(link));
            context.runOnContext(_ -> pongs.forEach(_ -> links.ping(link)));
            expect(instance, "myPING", "myPING", "myPING", "myPING");
            reply(instance, "-WRONGPASS x", "-NOAUTH x", "-NOAUTH x", "-LOADING x", "-BUSY x", "+PONG");
        }
        for (Pong pong : pongs) {
            assertEquals(new Event.Ponged(new Moment(0, 0, 0), link, pong), next(Event.Ponged.class));
        }
        assertEquals("Server closed the connection", next(Event.LinkDown.class).reason());

        listener.close();
        context.runOnContext(_ -> links.connect(link, address, Channel.COMMAND));
        assertTrue(next(Event.LinkDown.class).refused());
    }

    @Test
    void commandsStillArriveAfterADisconnect() throws Exception {
        String exceedsSocketBuffers = "x".repeat(16 << 20);
        try (Socket instance = accept(Channel.COMMAND, "cmd")) {
            context.runOnContext(_ -> {
                links.send(link, _ -> {}, "ECHO", exceedsSocketBuffers);
                links.send(link, _ -> {}, "EXEC");
                links.disconnect(link, Channel.COMMAND);
            });
            assertTrue(new String(instance.getInputStream().readAllBytes(), ISO_8859_1).endsWith("myEXEC\r\n"));
        }
    }

    @Test
    void aSubscriptionDeliversMessages() throws Exception {
        try (Socket instance = accept(Channel.PUBSUB, "pubsub")) {
            expect(instance, "mySUBSCRIBE __sentinel__:hello");
            reply(instance, "+OK", "+OK", "*3", "$9", "subscribe", "$18", "__sentinel__:hello", ":1");
            String hello = "127.0.0.1,26379," + "a".repeat(40) + ",1,m,127.0.0.1,6379,1";
            instance.getOutputStream()
                    .write(RespEncoder.command("message", "__sentinel__:hello", hello)
                            .getBytes());
            next(Event.LinkUp.class);
            next(Event.PubsubHeard.class);
            next(Event.HelloReceived.class);
        }
    }

    /** An immediate report would lead to ten reconnects per second, and as many TLS handshakes. */
    @Test
    void aRefusedSubscriptionIsReportedOnlyAfterASecond() throws Exception {
        try (Socket instance = accept(Channel.PUBSUB, "pubsub")) {
            long startNanos = System.nanoTime();
            reply(instance, "-WRONGPASS x", "-NOAUTH x", "-NOAUTH Authentication required.");
            assertEquals(
                    "NOAUTH Authentication required.",
                    next(Event.LinkDown.class).reason());
            assertTrue(System.nanoTime() - startNanos >= TimeUnit.SECONDS.toNanos(1));
        }
    }

    private Socket accept(Channel channel, String nameSuffix) throws IOException {
        context.runOnContext(_ -> links.connect(link, address, channel));
        Socket instance = listener.accept();
        instance.setSoTimeout(LIMIT_MILLIS);
        expect(instance, "myAUTH user secret", "myCLIENT SETNAME sentinel-id-" + nameSuffix);
        return instance;
    }

    private static void expect(Socket instance, String... commands) throws IOException {
        for (String command : commands) {
            String encoded = RespEncoder.command(command.split(" ")).toString();
            assertEquals(encoded, new String(instance.getInputStream().readNBytes(encoded.length()), ISO_8859_1));
        }
    }

    private static void reply(Socket instance, String... lines) throws IOException {
        instance.getOutputStream().write((String.join("\r\n", lines) + "\r\n").getBytes(ISO_8859_1));
    }

    private <T extends Event> T next(Class<T> type) throws InterruptedException {
        return assertInstanceOf(type, events.poll(LIMIT_MILLIS, TimeUnit.MILLISECONDS));
    }
}
