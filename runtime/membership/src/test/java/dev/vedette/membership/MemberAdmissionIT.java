package dev.vedette.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.hazelcast.cluster.Address;
import dev.vedette.testkit.RecordingLog;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class MemberAdmissionIT {

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    @TempDir
    Path directory;

    private final RecordingLog log = new RecordingLog();
    private final ServerSocket port;

    MemberAdmissionIT() throws IOException {
        port = new ServerSocket(0, 1, LOOPBACK);
    }

    @AfterEach
    void close() throws IOException {
        port.close();
    }

    /** Returns a member's keys with one secret for each name. */
    static MemberKeys keys(Path directory, String... names) throws IOException {
        if (names.length == 0) {
            return MemberKeys.NONE;
        }
        Path file = Files.write(
                directory.resolve("secret"),
                Stream.of(names).map(name -> name + "-".repeat(32)).toList());
        return MemberKeys.read(Map.of(MemberKeyFile.SECRET, file.toString()), Map.of());
    }

    private MemberAdmission member(String secrets, int announcedPort) throws IOException {
        return new MemberAdmission(
                keys(directory, secrets.split(" ", -1)), () -> new Address(LOOPBACK, announcedPort), log);
    }

    private CompletableFuture<Boolean> listen(String secrets, int announcedPort) throws IOException {
        MemberAdmission listener = member(secrets, announcedPort);
        return CompletableFuture.supplyAsync(
                () -> {
                    try (Socket accepted = port.accept()) {
                        listener.onAccept(accepted);
                        return true;
                    } catch (IOException refused) {
                        return false;
                    }
                },
                Thread::startVirtualThread);
    }

    private boolean call(String secrets, ServerSocket target) throws IOException {
        try (Socket socket = new Socket(LOOPBACK, target.getLocalPort())) {
            member(secrets, 1).onConnect(socket);
            return true;
        } catch (MemberAdmission.RefusedException refused) {
            return false;
        }
    }

    @ParameterizedTest
    @CsvSource({
        "old, old, true",
        "old new, old, true",
        "new old, old new, true",
        "new, new old, true",
        "old, new, false",
        "new old, old, false",
        "new, old new, false"
    })
    void neighboringStepsOfARotationConnectInBothDirections(String one, String other, boolean connects)
            throws IOException {
        CompletableFuture<Boolean> accepted = listen(one, port.getLocalPort());
        assertEquals(connects, call(other, port));
        assertTrue(accepted.join() || !connects);
        accepted = listen(other, port.getLocalPort());
        assertEquals(connects, call(one, port));
        assertTrue(accepted.join() || !connects);
    }

    @Test
    void aCallerWithoutTheSecretReceivesOnlyANonceAndTheVerdict() throws IOException {
        CompletableFuture<Boolean> accepted = listen("secret", port.getLocalPort());
        try (Socket socket = new Socket(LOOPBACK, port.getLocalPort())) {
            socket.getOutputStream().write(MemberAdmission.GREETING);
            socket.getOutputStream().write(MemberAdmission.CHALLENGE);
            socket.getOutputStream().write(new byte[32 + 2 + 32]);
            assertEquals(3 + 32 + 1, socket.getInputStream().readAllBytes().length);
        }
        assertFalse(accepted.join());
    }

    @Test
    void aForwardedProofCountsOnlyForTheAnnouncedAddress() throws IOException {
        try (ServerSocket relay = new ServerSocket(0, 1, LOOPBACK)) {
            CompletableFuture<Boolean> accepted = listen("secret", port.getLocalPort());
            forwardOnce(relay);
            assertFalse(call("secret", relay));
            assertFalse(accepted.join());
            log.await("<public-address>");

            accepted = listen("secret", relay.getLocalPort());
            forwardOnce(relay);
            assertTrue(call("secret", relay));
            assertTrue(accepted.join());
        }
    }

    private void forwardOnce(ServerSocket relay) {
        Thread.startVirtualThread(() -> {
            try (Socket front = relay.accept();
                    Socket back = new Socket(LOOPBACK, port.getLocalPort())) {
                Thread.startVirtualThread(() -> copy(front, back));
                copy(back, front);
            } catch (IOException ended) {
                // The caller's result shows it.
            }
        });
    }

    private static void copy(Socket from, Socket to) {
        try {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException ended) {
            // One side has closed its connection.
        }
    }
}
