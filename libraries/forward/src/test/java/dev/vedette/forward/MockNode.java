package dev.vedette.forward;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.vedette.testkit.Ports;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** Replies to a forwarder's queries as a server and as a sentinel. A connection that sends TAKE is passed to the test. */
final class MockNode implements AutoCloseable {

    record View(MockNode master, int epoch) {}

    final int port = Ports.reserve();
    final BlockingQueue<Socket> taken = new LinkedBlockingQueue<>();
    final AtomicInteger polls = new AtomicInteger();
    volatile String info = "role:master";
    volatile String refusal = "";
    volatile String infoError = "";
    volatile String replicaHost = "127.0.0.1";
    volatile boolean announces;
    volatile View view = new View(this, 0);
    volatile List<MockNode> sentinels = List.of();

    private final ServerSocket listener = new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();

    private final List<TestClient> subscribers = new CopyOnWriteArrayList<>();

    interface Work {
        void run() throws IOException;
    }

    MockNode() throws IOException {
        inBackground(() -> {
            while (true) {
                Socket socket = listener.accept();
                sockets.add(socket);
                inBackground(() -> serve(socket));
            }
        });
    }

    static Thread inBackground(Work work) {
        return Thread.ofPlatform().daemon().start(() -> {
            try {
                work.run();
            } catch (IOException closed) {
                // The tests check the other end of the socket.
            }
        });
    }

    void announce(String event) throws IOException {
        for (TestClient subscriber : subscribers) {
            subscriber.send("pmessage", "*", event, "m");
        }
    }

    private void serve(Socket socket) throws IOException {
        TestClient peer = new TestClient(socket);
        View polled = view;
        while (refusal.isEmpty()) {
            List<Reply> command = peer.read().elements();
            String name =
                    String.valueOf(command.get(command.size() == 3 ? 1 : 0).text());
            switch (name) {
                case "TAKE" -> {
                    taken.add(socket);
                    return;
                }
                case "PSUBSCRIBE" -> {
                    if (announces) {
                        writeLine(peer, "*3\r\n$10\r\npsubscribe\r\n$1\r\n*\r\n:1");
                        subscribers.add(peer);
                    } else {
                        writeLine(peer, "-NOPERM no channels");
                    }
                }
                case "MASTER" -> {
                    polls.incrementAndGet();
                    polled = view;
                    peer.send("config-epoch", "" + polled.epoch());
                }
                case "GET-MASTER-ADDR-BY-NAME" -> peer.send("127.0.0.1", "" + polled.master().port);
                case "SENTINELS" -> {
                    writeLine(peer, "*" + sentinels.size());
                    for (MockNode other : sentinels) {
                        peer.send("ip", "127.0.0.1", "port", "" + other.port);
                    }
                }
                case "REPLICAS" -> {
                    writeLine(peer, "*1");
                    peer.send("ip", replicaHost);
                }
                case "INFO" -> {
                    String text = "# Replication\r\n" + info + "\r\n";
                    writeLine(peer, infoError.isEmpty() ? "$" + text.length() + "\r\n" + text : infoError);
                }
                case "HELLO" -> peer.send("role", info.contains("role:master") ? "master" : "replica");
                default -> writeLine(peer, "+" + port);
            }
        }
        writeLine(peer, refusal);
        peer.endOutput();
    }

    private static void writeLine(TestClient peer, String line) throws IOException {
        peer.write((line + "\r\n").getBytes(ISO_8859_1));
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
