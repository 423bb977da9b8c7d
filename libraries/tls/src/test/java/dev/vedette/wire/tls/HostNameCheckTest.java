package dev.vedette.wire.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.net.HostPort;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostNameCheckTest {

    @TempDir
    Path directory;

    private final X509Bundle authority;

    HostNameCheckTest() throws Exception {
        authority = new CertificateBuilder()
                .ecp256()
                .subject("CN=CA")
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
    }

    @BeforeEach
    void trust() throws Exception {
        Files.writeString(directory.resolve("ca.crt"), authority.getRootCertificatePEM());
    }

    /** Writes FILE.crt and FILE.key. */
    private void issue(String file, String commonName, String... hosts) throws Exception {
        CertificateBuilder builder = new CertificateBuilder().ecp256().subject("CN=" + commonName);
        for (String host : hosts) {
            if (HostPort.isIp(host)) {
                builder.addSanIpAddress(host);
            } else {
                builder.addSanDnsName(host);
            }
        }
        X509Bundle bundle = builder.buildIssuedBy(authority);
        Files.writeString(directory.resolve(file + ".crt"), bundle.getCertificatePEM());
        Files.writeString(directory.resolve(file + ".key"), bundle.getPrivateKeyPEM());
    }

    private Encryption server(String commonName, String... hosts) throws Exception {
        issue("server", commonName, hosts);
        return new Endpoints(directory, "jdk").server("tls-auth-clients", "no");
    }

    private Encryption tool(String caFile, String peerNames) throws TlsException {
        return Encryption.ofClient(
                directory.resolve(caFile), null, Map.of("VEDETTE_TLS_PEER_NAMES", peerNames), Runnable::run);
    }

    @ParameterizedTest
    @CsvSource({
        "server, db1.example, DB1.example., true",
        "server, db1.example, db2.example, false",
        "server, db1.example, 127.0.0.1, false",
        "server, localhost, 127.0.0.1, true",
        "server, localhost, 127.0.0.2, false",
        "*.db.example, '', one.db.example, true",
        "*.db.example, '', two.one.db.example, false",
        "*.db.example, '', db.example, false",
        "server, 10.0.0.1, 10.0.0.1, true",
        "server, 10.0.0.1, 10.0.0.11, false",
        "server, 2001:db8::1, 2001:DB8:0:0:0:0:0:1, true",
        "db1.example, db2.example, db1.example, false",
        "db1.example, '', db1.example, true",
        "db1.example, '', db2.example, false",
        "db1, '', db1, true",
        "server, '', 127.0.0.1, true",
        "server, '', 10.0.0.1, false",
        "db1.example, '', 127.0.0.1, false",
        "Server-only, '', db1.example, false"
    })
    void aToolChecksTheName(String commonName, String alternative, String dialed, boolean accepted) throws Exception {
        Encryption server = alternative.isEmpty() ? server(commonName) : server(commonName, alternative);
        String outcome = Handshake.of(server, tool("ca.crt", ""), dialed).outcome();
        assertTrue(accepted ? outcome.equals("up") : outcome.contains("not for " + dialed), outcome);
    }

    @Test
    void aListedNameOrATrustedLeafReplacesTheHost() throws Exception {
        Encryption server = server("server", "db1.example");
        assertTrue(Handshake.of(server, tool("ca.crt", "db0.example, db1.example"), "10.0.0.1")
                .isUp());
        assertTrue(Handshake.of(server, tool("ca.crt", "*"), "10.0.0.1").isUp());
        assertFalse(
                Handshake.of(server, tool("ca.crt", "db2.example"), "10.0.0.1").isUp());
        assertTrue(Handshake.of(server, tool("server.crt", ""), "10.0.0.1").isUp());
        assertTrue(Handshake.of(server("Server-only"), tool("ca.crt", "Server-only"), "10.0.0.1")
                .isUp());
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdk", "boringssl"})
    void aNodeAcceptsThePeersNameOrItsOwnIdentity(String library) throws Exception {
        issue("server", "node", "db1.example");
        Encryption node = new Endpoints(directory, library).node("db1.example");
        Encryption plain = new Endpoints(directory, library).server();
        assertEquals(List.of(), node.warnings());
        assertTrue(
                Handshake.of(server("node", "db2.example"), node, "db2.example").isUp());
        assertTrue(
                Handshake.of(server("node", "db1.example"), node, "db2.example").isUp());
        for (Encryption other : List.of(server("node", "web.example"), server("web", "db1.example"), server("node"))) {
            assertTrue(Handshake.of(other, node, "db2.example").outcome().contains("not for db2.example"));
            assertTrue(Handshake.of(other, plain, "db2.example").isUp());
        }
    }

    @Test
    void aNodeThatItsOwnCertificateDoesNotNameStillChecksItsPeers() throws Exception {
        issue("server", "node", "db1.example");
        Encryption node = new Endpoints(directory, "jdk").node("10.0.0.1");
        assertTrue(node.warnings().getFirst().contains("does not name 10.0.0.1"));
        assertTrue(Handshake.of(server("node", "db2.example"), node, "10.0.0.2")
                .outcome()
                .contains("not for 10.0.0.2"));
        assertTrue(Handshake.of(server("node", "db1.example"), node, "10.0.0.2").isUp(), "a shared certificate");
    }
}
