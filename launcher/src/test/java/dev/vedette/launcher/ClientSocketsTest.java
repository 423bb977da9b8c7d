package dev.vedette.launcher;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.vedette.client.Client;
import dev.vedette.client.Endpoint;
import dev.vedette.socket.RawConnection;
import dev.vedette.testkit.ClientSockets;
import io.netty.bootstrap.Bootstrap;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.redis.client.Redis;
import java.io.IOException;
import java.net.Socket;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.Test;

/** Checks that the rule finds violations. Each {@code JavaApiTest} applies it to the product. */
class ClientSocketsTest {

    /** Only analyzed, never run. */
    static final class Offender {
        List<Object> open(Vertx vertx, NetClient net, SSLSocketFactory factory, Client client) throws IOException {
            return List.of(
                    new Socket(),
                    (Callable<Socket>) Socket::new,
                    (Callable<SocketChannel>) SocketChannel::open,
                    AsynchronousSocketChannel.open(),
                    factory.createSocket(),
                    new Bootstrap(),
                    vertx.createNetClient(),
                    vertx.createHttpClient(),
                    (Runnable) () -> net.connect(0, "localhost"),
                    Redis.createClient(vertx),
                    RawConnection.loopback(0, Duration.ZERO),
                    client.openSocket(Endpoint.of("localhost", 0)));
        }
    }

    @Test
    void everyWayToOpenASocketIsAViolation() {
        JavaClasses offender = new ClassFileImporter().importClasses(Offender.class);
        String report = assertThrows(AssertionError.class, () -> ClientSockets.check(offender))
                .toString();
        assertTrue(report.contains("(12 times)"), report);
    }
}
