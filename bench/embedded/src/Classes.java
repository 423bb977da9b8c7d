import com.github.fppt.jedismock.RedisServer;
import dev.vedette.embedded.VedetteDeployment;
import dev.vedette.junit5.VedetteTest;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import redis.embedded.Redis;
import redis.embedded.RedisCluster;

/**
 * The test classes that suite/embedded.py times. Each test starts with empty data and writes one key over a plain
 * socket, so that no client library's start-up is counted.
 */
final class Classes {

    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    abstract static class Base {
        private final List<Long> startNanos = new ArrayList<>();
        int port;

        @Test
        void first() throws IOException {
            write();
            System.out.print("ready ");
            System.out.println(System.currentTimeMillis());
        }

        @RepeatedTest(101)
        void further() throws IOException {
            startNanos.add(System.nanoTime());
            write();
        }

        void write() throws IOException {
            send("SET", "key", "value");
        }

        void send(String... command) throws IOException {
            try (Socket socket = new Socket("127.0.0.1", port)) {
                StringBuilder request =
                        new StringBuilder().append('*').append(command.length).append("\r\n");
                for (String argument : command) {
                    request.append('$')
                            .append(argument.length())
                            .append("\r\n")
                            .append(argument)
                            .append("\r\n");
                }
                OutputStream out = socket.getOutputStream();
                out.write(request.toString().getBytes(StandardCharsets.US_ASCII));
                if (socket.getInputStream().readNBytes(5)[0] != '+') {
                    throw new IOException("The server refused " + command[0]);
                }
            }
        }

        @AfterAll
        void printIntervals() {
            for (int i = 1; i < startNanos.size(); i++) {
                System.out.println("interval " + (startNanos.get(i) - startNanos.get(i - 1)));
            }
        }
    }

    static class Nothing extends Base {
        @Override
        void write() {}
    }

    @VedetteTest
    static class VedetteServer extends Base {
        @BeforeAll
        void locate(VedetteDeployment redis) {
            port = redis.master().port();
        }
    }

    @VedetteTest(replicas = 2, sentinels = 3)
    static class VedetteGroup extends VedetteServer {}

    @VedetteTest(shared = true)
    static class Shared0 extends VedetteServer {}

    static class Shared1 extends Shared0 {}

    static class Shared2 extends Shared0 {}

    static class Shared3 extends Shared0 {}

    static class Shared4 extends Shared0 {}

    static class Shared5 extends Shared0 {}

    abstract static class Peer extends Base {
        @BeforeEach
        void flush() throws IOException {
            send("FLUSHALL");
        }

        static int freePort() throws IOException {
            try (ServerSocket socket = new ServerSocket(0)) {
                return socket.getLocalPort();
            }
        }
    }

    static class JedisMock extends Peer {
        private final RedisServer server = RedisServer.newRedisServer(0, InetAddress.getLoopbackAddress());

        @BeforeAll
        void start() throws IOException {
            port = server.start().getBindPort();
        }

        @AfterAll
        void stop() throws IOException {
            server.stop();
        }
    }

    static class EmbeddedRedisServer extends Peer {
        private Redis instance;

        Redis create() throws IOException {
            return redis.embedded.RedisServer.newRedisServer()
                    .port(port)
                    .setting("save \"\"")
                    .build();
        }

        @BeforeAll
        void start() throws IOException {
            port = freePort();
            instance = create();
            instance.start();
        }

        @AfterAll
        void stop() throws IOException {
            instance.stop();
        }
    }

    /** Unlike Vedette, this does not wait until the replicas are in sync and the sentinels have found each other. */
    static class EmbeddedRedisGroup extends EmbeddedRedisServer {
        @Override
        Redis create() throws IOException {
            return RedisCluster.newRedisCluster()
                    .serverPorts(List.of(port, freePort(), freePort()))
                    .sentinelPorts(List.of(freePort(), freePort(), freePort()))
                    .quorumSize(2)
                    .replicationGroup("mymaster", 2)
                    .build();
        }
    }
}
