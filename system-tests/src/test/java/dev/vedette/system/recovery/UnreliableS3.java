package dev.vedette.system.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.syntax.ByteText;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.RunningProgram;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** SeaweedFS with one bucket, behind a proxy that throttles requests, loses replies, and can be down. It checks the requests' signatures. */
final class UnreliableS3 implements AutoCloseable {
    static final Map<String, String> CREDENTIALS = Map.of(
            "AWS_ACCESS_KEY_ID", "tester", "AWS_SECRET_ACCESS_KEY", "secret", "AWS_EC2_METADATA_DISABLED", "true");

    private static final String SLOW_DOWN =
            "<Error><Code>SlowDown</Code><Message>Reduce your request rate.</Message></Error>";

    final AtomicInteger throttled = new AtomicInteger();
    final AtomicInteger lostReplies = new AtomicInteger();
    volatile boolean down;

    private final AtomicInteger replies = new AtomicInteger();
    private final int filerPort = Ports.reserve();
    private final int s3Port = Ports.reserve();
    private final RunningProgram server;
    private final ServerSocket proxy = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final HttpClient filer =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    UnreliableS3(Path directory) throws IOException {
        List<String> ports =
                new ArrayList<>(List.of("-filer.port=" + filerPort, "-s3.port=" + s3Port, "-s3.port.iceberg=0"));
        Stream.of(
                        "master.port",
                        "volume.port",
                        "master.port.grpc",
                        "volume.port.grpc",
                        "filer.port.grpc",
                        "s3.port.grpc")
                .forEach(name -> ports.add("-" + name + "=" + Ports.reserve()));
        server = Program.of(
                        "weed",
                        "server",
                        "-s3",
                        "-dir=.",
                        "-ip=127.0.0.1",
                        "-ip.bind=127.0.0.1",
                        "-master.peers=none",
                        "-master.volumeSizeLimitMB=64",
                        "-volume.max=20",
                        "-volume.minFreeSpace=0",
                        ports)
                .env(CREDENTIALS)
                .in(Files.createDirectories(directory))
                .start();
        Thread.ofVirtual().start(this::accept);
    }

    /** Waits until the bucket exists, and returns the address of a prefix in it. */
    String address(String prefix) {
        Eventually.holds("SeaweedFS stores a file", () -> {
            assertEquals(2, put("first", "x") / 100);
            new Socket(InetAddress.getLoopbackAddress(), s3Port).close();
        });
        return "s3://bucket/" + prefix + "?endpoint=http://127.0.0.1:" + proxy.getLocalPort();
    }

    /** Writes an object directly, and returns the HTTP status. */
    int put(String name, String content) throws IOException {
        return send(name, request -> request.PUT(HttpRequest.BodyPublishers.ofString(content)))
                .statusCode();
    }

    void delete(String name) throws IOException {
        assertEquals(2, send(name, HttpRequest.Builder::DELETE).statusCode() / 100);
    }

    /** Returns the simple names in a directory, sorted. */
    List<String> list(String directory) throws IOException {
        return new JsonObject(send(directory + "/?limit=5000", request -> request.header("Accept", "application/json"))
                        .body())
                .getJsonArray("Entries").stream()
                        .map(entry -> ((JsonObject) entry).getString("FullPath").replaceAll(".*/", ""))
                        .toList();
    }

    private HttpResponse<String> send(String name, UnaryOperator<HttpRequest.Builder> method) throws IOException {
        try {
            URI uri = URI.create("http://127.0.0.1:" + filerPort + "/buckets/bucket/" + name);
            return filer.send(method.apply(HttpRequest.newBuilder(uri)).build(), HttpResponse.BodyHandlers.ofString());
        } catch (InterruptedException interrupted) {
            throw new InterruptedIOException();
        }
    }

    private void accept() {
        try {
            while (true) {
                Socket client = proxy.accept();
                Thread.ofVirtual().start(() -> relay(client));
            }
        } catch (IOException closed) {
            // The test has ended.
        }
    }

    private void relay(Socket client) {
        try (client;
                Socket upstream = new Socket(InetAddress.getLoopbackAddress(), s3Port)) {
            Thread.ofVirtual().start(() -> copy(client, upstream));
            byte[] buffer = new byte[1 << 16];
            for (int count; (count = upstream.getInputStream().read(buffer)) > 0 && !down; ) {
                int number = new String(buffer, 0, count, StandardCharsets.ISO_8859_1).startsWith("HTTP/1.1 20")
                        ? replies.incrementAndGet()
                        : -1;
                if (number % 11 == 4) {
                    throttled.incrementAndGet();
                    client.getOutputStream()
                            .write(ByteText.bytes("HTTP/1.1 503 Slow Down\r\nConnection: close\r\nContent-Length: "
                                    + SLOW_DOWN.length() + "\r\n\r\n" + SLOW_DOWN));
                    return;
                } else if (number % 11 == 9) {
                    lostReplies.incrementAndGet();
                    return;
                }
                client.getOutputStream().write(buffer, 0, count);
            }
        } catch (IOException closed) {
            // Either side may close at any time.
        }
    }

    private void copy(Socket client, Socket upstream) {
        try (client;
                upstream) {
            byte[] buffer = new byte[1 << 16];
            for (int count; (count = client.getInputStream().read(buffer)) > 0 && !down; ) {
                upstream.getOutputStream().write(buffer, 0, count);
            }
        } catch (IOException closed) {
            // Either side may close at any time.
        }
    }

    @Override
    public void close() throws IOException {
        proxy.close();
        filer.shutdownNow();
        server.close();
    }
}
