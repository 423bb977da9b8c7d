package dev.vedette.system.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Certificates;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.OpenSslTool;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.testkit.TestClient;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SslOptions;
import io.lettuce.core.SslVerifyMode;
import io.lettuce.core.api.StatefulRedisConnection;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** TLS for clients, replication and sentinels, with Redis's programs as peers. */
class TlsIT {

    @TempDir
    Path directory;

    private Certificates certificates;
    private Deployment nodes;

    @BeforeEach
    void makeCertificates() throws Exception {
        nodes = new Deployment(directory);
        certificates = Certificates.in(directory.resolve("certificates")).issue("node");
    }

    @AfterEach
    void stop() {
        nodes.kill();
    }

    /** A node with both a TLS port and a plain-text port. */
    private Node start(Maker maker, Node.Kind kind, int tlsPort, String... lines) throws IOException {
        List<String> all = new ArrayList<>(certificates.directives("node"));
        all.add("tls-port " + tlsPort);
        all.addAll(List.of(lines));
        return nodes.withMaker(maker).start(kind, all.toArray(String[]::new));
    }

    private String redisCli(int port, String... words) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                "--tls",
                "--cacert",
                certificates.authority().toString(),
                "--cert",
                certificates.certificate("node").toString(),
                "--key",
                certificates.key("node").toString(),
                "-p",
                Integer.toString(port)));
        command.addAll(List.of(words));
        return Program.of("redis-cli", command).run().output().strip();
    }

    @Test
    void clientsOfThreeKindsAndCertificatesThatChange() throws Exception {
        int port = Ports.reserve();
        Node node = start(Maker.VEDETTE, Node.Kind.SERVER, port, "tls-auth-clients optional", "save \"\"");
        assertTrue(node.log().contains("TLS connections are encrypted by"), node.log());
        assertEquals("PONG", redisCli(port, "PING"));
        String large = "x".repeat(3_000_000);
        RedisURI uri = RedisURI.builder()
                .withHost("127.0.0.1")
                .withPort(port)
                .withSsl(true)
                .withVerifyPeer(SslVerifyMode.CA)
                .build();
        try (RedisClient lettuce = RedisClient.create(uri)) {
            lettuce.setOptions(ClientOptions.builder()
                    .sslOptions(SslOptions.builder()
                            .trustManager(certificates.authority().toFile())
                            .build())
                    .build());
            try (StatefulRedisConnection<String, String> connection = lettuce.connect()) {
                assertEquals("OK", connection.sync().set("large", large));
                assertEquals(large, connection.sync().get("large"));
            }
        }
        try (Jedis jedis = jedis(port);
                TestClient client = node.connect()) {
            assertEquals(large, jedis.getDel("large"));
            Eventually.equal("unpinned", "0", () -> client.info("memory", "mem_large_values"));

            certificates.issue("another");
            String failed = client.call(
                            "CONFIG",
                            "SET",
                            "tls-cert-file",
                            certificates.certificate("another").toString())
                    .text();
            assertTrue(String.valueOf(failed).contains("the key does not match any certificate in"), failed);
            assertEquals("PONG", redisCli(port, "PING"), "nothing has changed");
            client.text(
                    "CONFIG",
                    "SET",
                    "tls-cert-file",
                    certificates.certificate("another").toString(),
                    "tls-key-file",
                    certificates.key("another").toString(),
                    "tls-auth-clients",
                    "yes");
            assertEquals("PONG", redisCli(port, "PING"));
            assertThrows(RuntimeException.class, () -> jedis(port).ping(), "it shows no certificate");
            assertEquals("PONG", jedis.ping(), "a connection that there was goes on");

            int other = Ports.reserve();
            client.text("CONFIG", "SET", "tls-port", Integer.toString(other));
            Eventually.equal("the answer at the other port", "PONG", () -> redisCli(other, "PING"));
            assertEquals("PONG", jedis.ping(), "and so it does when the port is another");
        }
    }

    @Test
    void tlsCanBeEnabledOnARunningServer() throws Exception {
        int port = Ports.reserve();
        try (TestClient client =
                start(Maker.VEDETTE, Node.Kind.SERVER, 0, "save \"\"").connect()) {
            assertEquals("OK", client.text("CONFIG", "SET", "tls-port", Integer.toString(port)));
            Eventually.equal("the reply on the new port", "PONG", () -> redisCli(port, "PING"));
        }
    }

    private Jedis jedis(int port) {
        return new Jedis(
                new HostAndPort("127.0.0.1", port),
                DefaultJedisClientConfig.builder()
                        .sslOptions(redis.clients.jedis.SslOptions.builder()
                                .sslVerifyMode(redis.clients.jedis.SslVerifyMode.INSECURE)
                                .build())
                        .build());
    }

    @Test
    void theConsoleAsksOverTlsAndHasAnEncryptedPage() throws Exception {
        int port = Ports.reserve();
        start(Maker.VEDETTE, Node.Kind.SERVER, port, "save \"\"");
        int page = Ports.reserve();
        String certificate = certificates.certificate("node").toString();
        String key = certificates.key("node").toString();
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        try (InputStream authority = Files.newInputStream(certificates.authority())) {
            trusted.setCertificateEntry(
                    "authority", CertificateFactory.getInstance("X.509").generateCertificate(authority));
        }
        TrustManagerFactory managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        managers.init(trusted);
        SSLContext trusting = SSLContext.getInstance("TLS");
        trusting.init(null, managers.getTrustManagers(), null);
        try (RunningProgram console = Program.bin(
                                "vedette-console",
                                "--port=" + page,
                                "--https-cert=" + certificate,
                                "--https-key=" + key,
                                "--node=127.0.0.1:" + port,
                                "--tls",
                                "--tls-auto-reload-interval=1",
                                "--cacert=" + certificates.authority(),
                                "--cert=" + certificate,
                                "--key=" + key)
                        .in(directory)
                        .start();
                HttpClient browser =
                        HttpClient.newBuilder().sslContext(trusting).build()) {
            console.awaitOutput("Console is at https://127.0.0.1:" + page);
            HttpRequest state = HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + page + "/api/state"))
                    .build();
            Eventually.match(
                    "the console shows the server",
                    () -> browser.send(state, HttpResponse.BodyHandlers.ofString())
                            .body(),
                    body -> body.contains("\"software\":\"Vedette "));

            HttpRequest metrics = HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + page + "/metrics"))
                    .build();
            String scraped =
                    browser.send(metrics, HttpResponse.BodyHandlers.ofString()).body();
            assertTrue(scraped.contains("vedette_console_tls_cert_expires_in_seconds{use=\"https\"}"), scraped);
            assertTrue(scraped.contains("redis_tls_server_cert_expires_in_seconds{instance="), scraped);

            OpenSslTool openssl = new OpenSslTool(directory.resolve("certificates"));
            openssl.authority("next");
            openssl.key("node", "-algorithm ed25519");
            openssl.issueTo("/CN=renewed", "node", "next", 2);
            Eventually.match(
                    "the console presents the renewed certificate",
                    () -> openssl.attempt("openssl s_client -connect 127.0.0.1:" + page)
                            .output(),
                    output -> output.contains("renewed"));
            console.awaitOutput("TLS materials reloaded successfully: client certificate");
            HttpRequest plain = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + page + "/health"))
                    .build();
            assertThrows(IOException.class, () -> browser.send(plain, HttpResponse.BodyHandlers.discarding()));
            assertEquals("", console.err());
        }
    }

    @Test
    void theConsoleRefusesANodeOfAnotherCa() throws Exception {
        int port = Ports.reserve();
        start(Maker.REDIS, Node.Kind.SERVER, port, "tls-auth-clients no");
        int page = Ports.reserve();
        try (RunningProgram console = Program.bin(
                                "vedette-console",
                                "--port=" + page,
                                "--node=127.0.0.1:" + port,
                                "--tls",
                                "--cacert="
                                        + Certificates.in(directory.resolve("other"))
                                                .authority())
                        .in(directory)
                        .start();
                HttpClient browser = HttpClient.newHttpClient()) {
            console.awaitOutput("Console is at");
            HttpRequest state = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + page + "/api/state"))
                    .build();
            Eventually.match(
                    "the console shows the reason",
                    () -> browser.send(state, HttpResponse.BodyHandlers.ofString())
                            .body(),
                    body -> body.contains("is not signed by a trusted CA"));
        }
    }

    /** One sentinel and one replica are Redis's, and both sentinels must agree. */
    @Test
    void aFamilyFailsOver() throws Exception {
        String encrypted = "tls-replication yes";
        int masterPort = Ports.reserve();
        String following = "replicaof 127.0.0.1 " + masterPort;
        String quick = "repl-diskless-sync-delay 0";
        Node master = start(Maker.VEDETTE, Node.Kind.SERVER, masterPort, encrypted, quick);
        Node ours = start(Maker.VEDETTE, Node.Kind.SERVER, Ports.reserve(), encrypted, quick, following);
        Node redis = start(
                Maker.REDIS, Node.Kind.SERVER, Ports.reserve(), encrypted, quick, following, "replica-priority 1");
        try (TestClient client = master.connect()) {
            client.text("SET", "before", "1");
        }
        ours.awaitSynced(master);
        redis.awaitSynced(master);
        List<Node> sentinels = new ArrayList<>();
        for (Maker maker : Maker.values()) {
            Node sentinel = start(
                    maker,
                    Node.Kind.SENTINEL,
                    Ports.reserve(),
                    encrypted,
                    "sentinel monitor family 127.0.0.1 " + masterPort + " 2",
                    "sentinel down-after-milliseconds family 2000");
            sentinels.add(sentinel);
            try (TestClient client = sentinel.connect()) {
                client.text("SENTINEL", "DEBUG", "info-period", "500", "publish-period", "200");
            }
        }
        for (Node sentinel : sentinels) {
            awaitField(sentinel, "num-slaves", "2");
            awaitField(sentinel, "num-other-sentinels", "1");
        }
        master.signal("KILL");
        redis.awaitInfo("replication", "role", "master");
        try (TestClient client = redis.connect()) {
            client.text("SET", "after", "1");
        }
        Eventually.equal("the write after the failover", "1", () -> {
            try (TestClient client = ours.connect()) {
                return client.text("GET", "after");
            }
        });
        ours.awaitUp();
    }

    private static void awaitField(Node sentinel, String field, String value) {
        Eventually.equal(
                field + " at " + sentinel,
                value,
                () -> String.valueOf(TestClient.fields(sentinel.port(), "SENTINEL", "MASTER", "family")
                        .get(field)));
    }
}
