package dev.vedette.wire.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Certificates;
import io.netty.buffer.ByteBuf;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.OpenSsl;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** In-memory handshakes on both engines: every directive admits what it allows and refuses the rest. */
class EncryptionTest {

    private static final String AES128 = "ECDHE-ECDSA-AES128-GCM-SHA256";
    private static final String AES256 = "ECDHE-ECDSA-AES256-GCM-SHA384";

    @TempDir
    Path directory;

    private Certificates certificates;

    /** The distribution has BoringSSL for Linux only. */
    static Stream<String> libraries() {
        return OS.LINUX.isCurrentOs() ? Stream.of("jdk", "boringssl") : Stream.of("jdk");
    }

    @BeforeEach
    void makeCertificates() throws Exception {
        certificates = Certificates.in(directory).issue("server").issue("client");
    }

    private Endpoints with(String library) {
        return new Endpoints(directory, library);
    }

    @ParameterizedTest
    @MethodSource("libraries")
    void dataArrivesAndCloseNotifyCloses(String library) throws Exception {
        Handshake pair = Handshake.of(with(library).server(), with(library).server());
        assertEquals("up", pair.outcome());
        assertEquals("TLSv1.3", pair.serverSession().getProtocol());
        pair.assertCarriesDataAndCloses();
    }

    @ParameterizedTest
    @MethodSource("libraries")
    void authClients(String library) throws Exception {
        Endpoints ends = with(library);
        Certificates.in(directory.resolve("other")).issue("client");
        Encryption foreign = ends.clientAs("other/client");
        for (String protocol : List.of("TLSv1.2", "TLSv1.3")) {
            Encryption yes = ends.server("tls-protocols", protocol);
            Encryption optional = ends.server("tls-protocols", protocol, "tls-auth-clients", "optional");
            Encryption no = ends.server("tls-protocols", protocol, "tls-auth-clients", "no");
            assertEquals("up", Handshake.of(yes, ends.client()).outcome());
            assertFalse(Handshake.of(yes, ends.anonymousClient()).accepted().isSuccess());
            assertFalse(Handshake.of(yes, foreign).accepted().isSuccess());
            assertEquals("up", Handshake.of(optional, ends.anonymousClient()).outcome());
            assertFalse(Handshake.of(optional, foreign).accepted().isSuccess());
            assertEquals("up", Handshake.of(no, foreign).outcome());
        }
    }

    @ParameterizedTest
    @MethodSource("libraries")
    void outgoingConnectionsRefuseAServerOfAnotherCa(String library) throws Exception {
        Certificates.in(directory.resolve("other")).issue("server");
        Encryption foreign = new Endpoints(directory.resolve("other"), "jdk").server("tls-auth-clients", "no");
        assertFalse(Handshake.of(foreign, with(library).server()).connected().isSuccess());
        Encryption jvmCas = Encryption.ofClient(null, null, Map.of(), Runnable::run);
        assertFalse(Handshake.of(foreign, jvmCas).connected().isSuccess());
    }

    @Test
    void withTheSystemsCasTheCertificateMustNameTheHost() throws Exception {
        Encryption server = with("jdk").server("tls-auth-clients", "no");
        Map<String, String> environment =
                Map.of("SSL_CERT_FILE", directory.resolve("ca.crt").toString());
        Encryption client = Encryption.ofClient(null, null, environment, Runnable::run);
        for (String named : List.of("localhost", "127.0.0.1")) {
            assertEquals("up", Handshake.of(server, client, named).outcome());
        }
        for (String other : List.of("db.example", "127.0.0.2")) {
            String outcome = Handshake.of(server, client, other).outcome();
            assertTrue(outcome.contains("No subject alternative") && outcome.contains(other), outcome);
        }
    }

    @ParameterizedTest
    @MethodSource("libraries")
    void outgoingConnectionsPresentTheClientCertificate(String library) throws Exception {
        Encryption replica =
                with(library).server("tls-client-cert-file", "client.crt", "tls-client-key-file", "client.key");
        Handshake pair = Handshake.of(with("jdk").server(), replica);
        assertEquals("CN=client", pair.serverSession().getPeerPrincipal().getName());
    }

    @ParameterizedTest
    @MethodSource("libraries")
    void protocols(String library) throws Exception {
        Endpoints ends = with(library);
        for (String allowed : List.of("TLSv1.2", "TLSv1.3")) {
            Encryption restricted = ends.server("tls-protocols", allowed);
            for (String offered : List.of("TLSv1.2", "TLSv1.3")) {
                Encryption peer = ends.client("tls-protocols", offered);
                assertEquals(
                        allowed.equals(offered), Handshake.of(restricted, peer).isUp());
                assertEquals(
                        allowed.equals(offered), Handshake.of(peer, restricted).isUp());
            }
        }
        assertTrue(ends.refusal("tls-protocols", "SSLv3").startsWith("Invalid tls-protocols specified."));
    }

    @ParameterizedTest
    @MethodSource("libraries")
    void ciphers(String library) throws Exception {
        Endpoints ends = with(library);
        Encryption offers128 = ends.client("tls-protocols", "TLSv1.2", "tls-ciphers", AES128);
        Encryption offers256 = ends.client("tls-protocols", "TLSv1.2", "tls-ciphers", AES256);
        for (String list : List.of(AES256, "DEFAULT:!AES128:@SECLEVEL=2", "EECDH+AESGCM:-AES128")) {
            for (String prefer : List.of("yes", "no")) {
                Encryption restricted = ends.server("tls-ciphers", list, "tls-prefer-server-ciphers", prefer);
                assertEquals("up", Handshake.of(restricted, offers256).outcome());
                assertEquals("refused", Handshake.of(restricted, offers128).cipher());
                assertEquals(
                        "refused",
                        Handshake.of(offers128, restricted, "localhost").cipher());
                assertEquals("up", Handshake.of(restricted, ends.client()).outcome(), "TLS 1.3 is unaffected");
            }
        }
        for (String invalid : List.of("nonsense", "HIGH:!ALL", "HIGH:@SECLEVEL=4", "HIGH:@X", "[A|B]")) {
            assertTrue(ends.refusal("tls-ciphers", invalid).startsWith("Failed to configure ciphers: " + invalid));
        }
    }

    @ParameterizedTest
    @MethodSource("libraries")
    void preferServerCiphers(String library) throws Exception {
        Endpoints ends = with(library);
        Encryption client = ends.client("tls-protocols", "TLSv1.2", "tls-ciphers", AES256 + ":" + AES128);
        String list = AES128 + ":" + AES256;
        assertTrue(
                Handshake.of(ends.server("tls-ciphers", list), client).cipher().contains("AES_256"));
        Encryption preferring = ends.server("tls-ciphers", list, "tls-prefer-server-ciphers", "yes");
        assertTrue(Handshake.of(preferring, client).cipher().contains("AES_128"));
    }

    @Test
    void ciphersuitesTogetherWithCiphers() throws Exception {
        Endpoints ends = with("auto");
        String chacha = "TLS_CHACHA20_POLY1305_SHA256";
        Encryption server =
                ends.server("tls-auth-clients", "no", "tls-ciphersuites", chacha, "tls-ciphers", "DEFAULT:!AES128");
        assertEquals(chacha, Handshake.of(server, ends.client()).cipher());
        assertFalse(Handshake.of(server, ends.client("tls-ciphersuites", "TLS_AES_256_GCM_SHA384"))
                .isUp());
        assertTrue(Handshake.of(server, ends.client("tls-protocols", "TLSv1.2", "tls-ciphers", AES256))
                .isUp());
        assertFalse(Handshake.of(server, ends.client("tls-protocols", "TLSv1.2", "tls-ciphers", AES128))
                .isUp());
        assertTrue(
                ends.refusal("tls-ciphersuites", "TLS_NONE").startsWith("Failed to configure ciphersuites: TLS_NONE"));
    }

    @Test
    void theLibraryIsChosenByWhatItCanEnforce() throws Exception {
        Endpoints ends = with("auto");
        assertTrue(ends.server().library().startsWith("the JDK"));
        assertEquals(
                OpenSsl.isAvailable(),
                ends.server("tls-auth-clients", "no", "tls-ciphers", "HIGH")
                        .library()
                        .equals("BoringSSL"));
        assertTrue(ends.server("tls-auth-clients", "no", "tls-ciphers", AES256 + ":ECDHE-ECDSA-AES256-SHA384")
                .library()
                .startsWith("the JDK"));
        assertEquals(
                "tls-library is boringssl, but BoringSSL cannot apply tls-ciphersuites",
                with("boringssl").refusal("tls-ciphersuites", "TLS_AES_256_GCM_SHA384"));
    }

    @ParameterizedTest
    @MethodSource("libraries")
    void namesAreSentAsSniAndAddressesAreNot(String library) throws Exception {
        Encryption client = with(library).server();
        assertTrue(clientHello(client, "master").contains("\0\0\6master"));
        assertTrue(clientHello(client, "master.example.").contains("\0\0\16master.example"));
        assertFalse(clientHello(client, "127.0.0.1").contains("127.0.0.1"));
        assertFalse(clientHello(client, "fe80::1234").contains("fe80::1234"));
        assertEquals(library.equals("jdk"), clientHello(client, "redis_master").contains("redis_master"));
    }

    private static String clientHello(Encryption client, String host) {
        EmbeddedChannel channel = new EmbeddedChannel();
        client.connect(channel, host, false);
        ByteBuf hello = channel.readOutbound();
        String text = hello.toString(StandardCharsets.ISO_8859_1);
        hello.release();
        return text;
    }

    @Test
    void errorsNameTheFileAndTheCause() throws Exception {
        Endpoints ends = with("auto");
        Files.writeString(directory.resolve("empty"), "");
        String pem = Files.readString(certificates.certificate("server"));
        Files.writeString(directory.resolve("cut"), pem + pem.substring(0, 100));
        Files.writeString(directory.resolve("corrupt"), pem + pem.replaceFirst("\n.{8}", "\n"));
        assertEquals("No tls-cert-file configured!", ends.refusal("tls-cert-file", ""));
        assertEquals("No tls-key-file configured!", ends.refusal("tls-key-file", ""));
        assertEquals(
                "Failed to load certificate: none: No such file or directory", ends.refusal("tls-cert-file", "none"));
        assertEquals(
                "Failed to load certificate: server.key: no PEM certificate found, only PRIVATE KEY",
                ends.refusal("tls-cert-file", "server.key"));
        assertEquals(
                "Failed to load private key: ca.crt: no PEM private key found, only CERTIFICATE",
                ends.refusal("tls-key-file", "ca.crt"));
        assertEquals(
                "Failed to load private key: client.key: the key does not match any certificate in server.crt",
                ends.refusal("tls-key-file", "client.key"));
        assertTrue(ends.refusal("tls-cert-file", "cut")
                .endsWith("cut: the CERTIFICATE block has no END line; the file is truncated"));
        assertTrue(ends.refusal("tls-ca-cert-file", "corrupt").contains("corrupt: certificate 2 is malformed"));
        assertTrue(ends.refusal("tls-ca-cert-file", "").startsWith("Either tls-ca-cert-file or tls-ca-cert-dir"));
        assertTrue(ends.refusal("tls-ca-cert-dir", "none").endsWith("none: No such file or directory"));
        assertTrue(ends.refusal("tls-dh-params-file", "empty").contains("empty: failed to read DH params"));
    }

    @ParameterizedTest
    @MethodSource("libraries")
    void aCaAddedToTheDirectoryIsTrustedAtOnce(String library) throws Exception {
        Endpoints ends = with(library);
        Path cas = Files.createDirectory(directory.resolve("cas"));
        Encryption server = ends.server("tls-ca-cert-file", "", "tls-ca-cert-dir", "cas");
        assertTrue(server.warnings().getFirst().contains("openssl rehash"));
        assertFalse(Handshake.of(server, ends.client()).isUp());

        Files.copy(certificates.authority(), cas.resolve("ca.pem"));
        Files.createSymbolicLink(cas.resolve("00000000.0"), Path.of("dangling"));
        assertFalse(Handshake.of(server, ends.client()).isUp(), "only hashed names count");
        Files.createSymbolicLink(cas.resolve("0123abcd.0"), Path.of("ca.pem"));
        assertEquals("up", Handshake.of(server, ends.client()).outcome());

        Files.delete(cas.resolve("0123abcd.0"));
        assertFalse(Handshake.of(server, foreignClient(ends)).isUp()); // A refusal forces a scan.
        assertFalse(Handshake.of(server, ends.client()).isUp(), "a removed CA is no longer trusted");
    }

    private Encryption foreignClient(Endpoints ends) throws Exception {
        Certificates.in(directory.resolve("other")).issue("client");
        return ends.clientAs("other/client");
    }

    @ParameterizedTest
    @MethodSource("libraries")
    void aReloadTakesEffectOnlyWhenAllFilesFit(String library) throws Exception {
        Endpoints ends = with(library);
        Encryption server = ends.server();
        Handshake before = Handshake.of(server, ends.client());
        assertFalse(server.reload());

        certificates.issue("renewed");
        Files.write(certificates.certificate("server"), Files.readAllBytes(certificates.certificate("renewed")));
        assertThrows(TlsException.class, server::reload);
        assertEquals("CN=server", presented(server, ends));

        List<CertificateInfo> old = server.certificates();
        Files.write(certificates.key("server"), Files.readAllBytes(certificates.key("renewed")));
        assertTrue(server.reload());
        assertEquals("CN=renewed", presented(server, ends));
        assertFalse(server.certificates().contains(old.getFirst()));
        assertTrue(before.server().isOpen());

        Encryption foreign = foreignClient(ends);
        Files.write(certificates.authority(), Files.readAllBytes(directory.resolve("other/ca.crt")));
        assertTrue(server.reload());
        assertEquals("up", Handshake.of(server, foreign).outcome());
    }

    private static String presented(Encryption server, Endpoints ends) throws Exception {
        return Handshake.of(server, ends.client())
                .clientSession()
                .getPeerPrincipal()
                .getName();
    }
}
