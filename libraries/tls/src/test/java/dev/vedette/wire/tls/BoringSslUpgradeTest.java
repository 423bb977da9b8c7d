package dev.vedette.wire.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.vedette.testkit.Certificates;
import dev.vedette.testkit.Need;
import dev.vedette.testkit.Needs;
import io.netty.pkitesting.CertificateBuilder.Algorithm;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With tls-library auto, a sentinel's connections use BoringSSL where it works, and the JDK elsewhere. */
@Needs(Need.LINUX)
class BoringSslUpgradeTest {

    @TempDir
    Path directory;

    private Certificates certificates;
    private Endpoints ends;

    @BeforeEach
    void makeCertificates() throws Exception {
        certificates = Certificates.in(directory).issue("server").issue("client");
        ends = new Endpoints(directory, "auto");
    }

    private Encryption as(String name) throws TlsException {
        return ends.server("tls-cert-file", name + ".crt", "tls-key-file", name + ".key");
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void bothEndsUpgradeAndCarryData(String protocol) throws Exception {
        Handshake pair = Handshake.withRetries(ends.server("tls-protocols", protocol), as("client"));
        assertEquals("boringssl boringssl", pair.libraries());
        assertEquals("CN=client", pair.serverSession().getPeerPrincipal().getName());
        pair.assertCarriesDataAndCloses();
    }

    @Test
    void otherClientsAndRestrictedServersKeepTheJdk() throws Exception {
        assertEquals("jdk jdk", Handshake.of(ends.server(), as("client")).libraries());
        assertEquals(
                "jdk jdk", Handshake.withRetries(ends.server(), ends.client()).libraries());
        assertEquals(
                "jdk boringssl",
                Handshake.withRetries(ends.server("tls-library", "jdk"), as("client"))
                        .libraries());
        Handshake restricted =
                Handshake.withRetries(ends.server("tls-ciphersuites", "TLS_AES_256_GCM_SHA384"), as("client"));
        assertEquals("jdk boringssl", restricted.libraries());
        assertEquals("TLS_AES_256_GCM_SHA384", restricted.cipher());
    }

    @Test
    void aClientWithAnUncommonKeyDoesNotUpgrade() throws Exception {
        certificates.issue("edwards", Algorithm.ed25519);
        assertEquals(
                "jdk jdk", Handshake.withRetries(ends.server(), as("edwards")).libraries());
    }

    @Test
    void aServerWithAnUncommonKeyIsReachedByTheSecondAttempt() throws Exception {
        certificates.issue("edwards", Algorithm.ed25519);
        Encryption sentinel = as("client");
        assertFalse(Handshake.withRetries(as("edwards"), sentinel).isUp());
        assertEquals("jdk jdk", Handshake.withRetries(as("edwards"), sentinel).libraries());
    }

    @Test
    void upgradedConnectionsVerifyBothPeers() throws Exception {
        Certificates.in(directory.resolve("other")).issue("client");
        assertFalse(Handshake.withRetries(ends.server(), as("other/client"))
                .accepted()
                .isSuccess());
        assertFalse(Handshake.withRetries(as("other/client"), as("client"))
                .connected()
                .isSuccess());
    }
}
