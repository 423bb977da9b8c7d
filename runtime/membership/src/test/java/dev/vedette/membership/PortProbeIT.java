package dev.vedette.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.hazelcast.cluster.Address;
import dev.vedette.membership.PortProbe.Answer;
import dev.vedette.testkit.RecordingLog;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PortProbeIT {

    private static final Duration TIMEOUT = Duration.ofMillis(500);
    private static final MemberAdmission NO_SECRET =
            new MemberAdmission(MemberKeys.NONE, Address::new, new RecordingLog());

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    }

    private static InetSocketAddress closedPort() throws IOException {
        try (ServerSocket gone = listen()) {
            return (InetSocketAddress) gone.getLocalSocketAddress();
        }
    }

    /** Accepts one connection and sends the text. */
    private static InetSocketAddress greeting(ServerSocket server, String words) {
        Thread.ofVirtual().start(() -> {
            try (Socket socket = server.accept()) {
                socket.getOutputStream().write(words.getBytes(StandardCharsets.US_ASCII));
                socket.getInputStream().readAllBytes();
            } catch (IOException e) {
                // The probe has closed the connection.
            }
        });
        return (InetSocketAddress) server.getLocalSocketAddress();
    }

    @Test
    void tellsMembersFromOthers() throws IOException {
        try (ServerSocket member = listen();
                ServerSocket other = listen();
                ServerSocket mute = listen()) {
            InetSocketAddress closed = closedPort();
            InetSocketAddress first = greeting(member, "HZC");
            InetSocketAddress second = greeting(other, "-ERR unknown command");
            InetSocketAddress third = (InetSocketAddress) mute.getLocalSocketAddress();
            assertEquals(
                    Map.of(first, Answer.MEMBER, second, Answer.OPEN, third, Answer.OPEN, closed, Answer.REFUSED),
                    PortProbe.probe(List.of(first, second, third, closed), NO_SECRET, TIMEOUT));
        }
    }

    @Test
    void asksMoreThanFitAtOnce() throws IOException {
        int port = closedPort().getPort();
        List<InetSocketAddress> many = new ArrayList<>();
        for (int i = 1; i <= 600; i++) {
            many.add(new InetSocketAddress("127.0." + i / 250 + "." + (i % 250 + 1), port));
        }
        assertEquals(600, PortProbe.probe(many, NO_SECRET, TIMEOUT).size());
    }
}
