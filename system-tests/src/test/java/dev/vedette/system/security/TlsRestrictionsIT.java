package dev.vedette.system.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Checkout;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Need;
import dev.vedette.testkit.Needs;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Node.Kind;
import dev.vedette.testkit.OpenSslTool;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.TestClient;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The TLS directives of running servers and sentinels, with OpenSSL as the client. */
@Needs(Need.LINUX)
class TlsRestrictionsIT {

    private static final String GCM = "ECDHE-RSA-AES256-GCM-SHA384";
    private static final String CLIENT = " -cert client.crt -key client.key";

    @TempDir
    Path directory;

    private final int port = Ports.reserve();
    private Deployment nodes;
    private OpenSslTool openssl;

    @BeforeEach
    void makeCertificates() throws Exception {
        nodes = new Deployment(directory);
        openssl = new OpenSslTool(directory);
        openssl.authority("ca");
        openssl.key("node", "-algorithm rsa");
        openssl.issue("node", "ca", 2);
        openssl.issue("client", "ca", 2);
    }

    @AfterEach
    void close() {
        nodes.kill();
    }

    private String[] config(String... more) {
        List<String> lines = new ArrayList<>(List.of(
                "tls-port " + port,
                "tls-cert-file " + directory.resolve("node.crt"),
                "tls-key-file " + directory.resolve("node.key"),
                "tls-ca-cert-file " + directory.resolve("ca.crt")));
        lines.addAll(List.of(more));
        return lines.toArray(String[]::new);
    }

    /** Sends PING and QUIT, and returns everything that s_client prints. */
    private String connect(String options) throws Exception {
        return openssl.attempt("printf 'PING\\r\\nQUIT\\r\\n' | openssl s_client -ign_eof -connect 127.0.0.1:" + port
                        + " " + options)
                .output();
    }

    private void assertServed(boolean expected, String options) throws Exception {
        String output = connect(options);
        assertEquals(expected, output.contains("+PONG"), options + ": " + output);
    }

    @ParameterizedTest
    @EnumSource
    void clientCertificatesCiphersAndSuites(Kind kind) throws Exception {
        Path cas = Files.createDirectory(directory.resolve("cas"));
        Node node = nodes.start(
                kind,
                config(
                        "tls-ciphers " + GCM,
                        "tls-ciphersuites TLS_CHACHA20_POLY1305_SHA256",
                        "tls-ca-cert-dir " + cas));
        assertServed(true, "-tls1_2 -cipher " + GCM + CLIENT);
        assertServed(false, "-tls1_2 -cipher 'ALL:!" + GCM + "'" + CLIENT);
        assertServed(true, "-tls1_3 -servername redis_master" + CLIENT);
        assertServed(false, "-tls1_3 -ciphersuites TLS_AES_256_GCM_SHA384:TLS_AES_128_GCM_SHA256" + CLIENT);
        assertServed(false, "-tls1_2");
        assertServed(false, "-tls1_3");
        try (TestClient plain = new TestClient(port)) {
            plain.send("PING");
            assertFalse(plain.readToEnd().contains("PONG"));
        }

        openssl.authority("next");
        openssl.key("client", "-algorithm rsa-pss");
        openssl.issue("client", "next", 2);
        assertServed(false, CLIENT);
        node.awaitLog("certificate 'CN=client' is not signed by a trusted CA (issuer 'CN=next')");
        openssl.run("cp next.crt cas; openssl rehash cas");
        assertServed(true, CLIENT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdk", "boringssl"})
    void legacyProtocolsAndSessionResumption(String library) throws Exception {
        String tls11 = "-tls1_1 -cipher DEFAULT:@SECLEVEL=0";
        Node node = nodes.start(Kind.SERVER, config("tls-library " + library, "tls-auth-clients no"));
        assertServed(false, tls11);
        assertServed(false, "-tls1_2 -cipher kRSA");
        try (TestClient connection = node.connect()) {
            connection.text("CONFIG", "SET", "tls-protocols", "TLSv1.1 TLSv1.2", "tls-ciphers", "DEFAULT");
            assertServed(true, tls11);
            assertServed(true, "-tls1_2 -cipher kRSA");
            assertServed(false, "-tls1_3");

            connection.text("CONFIG", "SET", "tls-protocols", "");
            assertTrue(resumes("-tls1_2"));
            connection.text("CONFIG", "SET", "tls-session-cache-timeout", "1");
            connect("-tls1_2 -sess_out session");
            Eventually.holds(
                    Duration.ofSeconds(20),
                    "the session has timed out",
                    () -> assertTrue(connect("-tls1_2 -sess_in session").contains("New, ")));
            connection.text("CONFIG", "SET", "tls-session-caching", "no", "tls-session-cache-timeout", "300");
            assertFalse(resumes("-tls1_2"));
            assertFalse(resumes("-tls1_3"));
        }
    }

    private boolean resumes(String protocol) throws Exception {
        Files.deleteIfExists(directory.resolve("session"));
        assertServed(true, protocol + " -sess_out session");
        return Files.exists(directory.resolve("session"))
                && connect(protocol + " -sess_in session").contains("Reused, ");
    }

    @ParameterizedTest
    @EnumSource
    void renewedCertificatesAreReloaded(Kind kind) throws Exception {
        Node node = nodes.start(kind, config("tls-auto-reload-interval 1"));
        assertEquals(2, expiresInDays(node));

        Files.writeString(directory.resolve("node.crt"), "");
        node.awaitLog("TLS reload failed; the previous certificates stay in use. Failed to load certificate");
        assertServed(true, CLIENT);

        openssl.issueTo("/CN=renewed", "node", "ca", 30);
        Eventually.match("the new certificate", () -> connect(CLIENT), output -> output.contains("renewed"));
        assertEquals(30, expiresInDays(node));
        assertEquals(
                openssl.run("openssl x509 -in node.crt -noout -serial").strip(),
                "serial=" + node.info("default", "tls_server_cert_serial"));
    }

    private static long expiresInDays(Node node) throws Exception {
        return Math.round(Long.parseLong(node.info("tls", "tls_server_cert_expires_in_seconds")) / 86_400.0);
    }

    @ParameterizedTest
    @EnumSource
    void outgoingConnectionsAreEncryptedAndSendSni(Kind kind) throws Exception {
        try (ServerSocket master = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
            master.setSoTimeout((int) Eventually.LIMIT.toMillis());
            String address = "localhost " + master.getLocalPort();
            String follow = kind == Kind.SERVER
                    ? "replicaof " + address
                    : "sentinel resolve-hostnames yes\nsentinel monitor m " + address + " 2";
            nodes.start(kind, config("tls-replication yes", follow));
            try (Socket accepted = master.accept()) {
                byte[] header = accepted.getInputStream().readNBytes(5);
                assertEquals(22, header[0], "a TLS handshake record");
                byte[] hello = accepted.getInputStream().readNBytes((header[3] & 0xff) << 8 | header[4] & 0xff);
                assertTrue(new String(hello, StandardCharsets.ISO_8859_1).contains("\0\0\11localhost"));
            }
        }
    }

    /** A process of its own, because the test JVM has libraries that the distribution lacks. */
    @Test
    void theEventBusRequiresAClientCertificate() throws Exception {
        Path cluster = Checkout.clusterConfig(directory, "tls-" + port);
        Node node = nodes.add(Kind.SERVER);
        node.setVariable(
                "VEDETTE_CLUSTER_CERT_FILE", directory.resolve("node.crt").toString());
        node.setVariable(
                "VEDETTE_CLUSTER_KEY_FILE", directory.resolve("node.key").toString());
        node.setVariable(
                "VEDETTE_CLUSTER_CA_CERT_FILE", directory.resolve("ca.crt").toString());
        node.start("--cluster-config", cluster.toString());
        Eventually.holds(
                Duration.ofSeconds(60),
                "the node has joined",
                () -> assertTrue(node.log().contains("event bus at port "), node.log()));
        String client = "openssl s_client -tls1_2 -connect 127.0.0.1:"
                + node.log().replaceFirst("(?s).*event bus at port (\\d+).*", "$1");
        openssl.run(client + CLIENT);
        assertFalse(openssl.attempt(client).succeeded());
        assertFalse(openssl.attempt(client + " -cipher kRSA" + CLIENT).succeeded());
        assertTrue(Long.parseLong(node.info("tls", "tls_event_bus_cert_expires_in_seconds")) > 86_400);
    }

    @Test
    void migrateWithTlsClusterRefusesAPlainOrUntrustedTarget() throws Exception {
        Node target = nodes.start(Kind.SERVER, config());
        openssl.authority("other");
        Node source = nodes.start(
                Kind.SERVER,
                config("tls-port 0", "tls-cluster yes", "tls-ca-cert-file " + directory.resolve("other.crt")));
        try (TestClient connection = source.connect()) {
            connection.text("SET", "key", "value");
            Refusals.assertRefused("IOERR", connection, "MIGRATE 127.0.0.1 " + port + " key 0 20000");
            connection.text(
                    "CONFIG",
                    "SET",
                    "tls-ca-cert-file",
                    directory.resolve("ca.crt").toString());
            Refusals.assertRefused("IOERR", connection, "MIGRATE 127.0.0.1 " + target.port() + " key 0 500");
            assertEquals("OK", connection.text("MIGRATE", "127.0.0.1", Integer.toString(port), "key", "0", "20000"));
        }
    }

    @Test
    void boringSslLoadsFromTheInstallationAndBouncyCastleOnlyOnDemand() throws Exception {
        Node node = nodes.add(Kind.SERVER, config("tls-auth-clients no", "tls-ciphers HIGH:!aNULL"));
        Path classes = directory.resolve("classes.log");
        node.setVariable("VEDETTE_JAVA_OPTS", "-Djava.io.tmpdir=/proc/none -Xlog:class+load:file=" + classes);
        node.start();
        node.awaitServing();
        assertServed(true, "");
        node.awaitLog("TLS connections are encrypted by BoringSSL");
        String maps = Files.readString(Path.of("/proc", node.info("server", "process_id"), "maps"));
        assertTrue(maps.contains("/lib/native/libnetty_tcnative_linux_"));
        assertFalse(maps.lines().anyMatch(line -> line.contains("libnetty") && line.endsWith("(deleted)")));
        assertFalse(Files.readString(classes).contains("org.bouncycastle"));
    }
}
