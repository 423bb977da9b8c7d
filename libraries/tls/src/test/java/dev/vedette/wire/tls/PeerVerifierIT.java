package dev.vedette.wire.tls;

import static dev.vedette.testkit.OpenSslTool.CA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.OpenSslTool;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which client certificates are accepted, on both engines. {@code openssl verify} confirms each expectation. */
class PeerVerifierIT {

    private static final String UP = "up";
    private static final String NO_SUBJECT = "/";

    @TempDir
    Path directory;

    private OpenSslTool openssl;

    @BeforeEach
    void makeCa() throws Exception {
        openssl = new OpenSslTool(directory);
        openssl.authority("ca");
        openssl.issue("server", "ca", 2);
    }

    /**
     * Checks a client that presents client.crt, followed by {@code sent}, against a server that trusts {@code trusted}.
     *
     * @param expected {@link #UP}, or a part of the server's error
     */
    private void assertClient(String expected, String trusted, String sent) throws Exception {
        assertOurs(expected, trusted, sent);
        OpenSslTool.Result reference = openssl.attempt("openssl verify -no-CApath -no-CAstore -purpose sslclient"
                + " -CAfile trusted.crt -untrusted sent.crt client.crt");
        assertEquals(expected.equals(UP), reference.succeeded(), reference.output());
    }

    private void assertOurs(String expected, String trusted, String sent) throws Exception {
        openssl.run("cat " + trusted + " > trusted.crt; cat client.crt " + sent + " > sent.crt");
        for (String library : EncryptionTest.libraries().toList()) {
            Endpoints ends = new Endpoints(directory, library);
            Handshake handshake = Handshake.of(
                    ends.server("tls-ca-cert-file", "trusted.crt"), ends.client("tls-cert-file", "sent.crt"));
            assertEquals(expected.equals(UP), handshake.accepted().isSuccess(), library + ": " + handshake.outcome());
            assertTrue(handshake.outcome().contains(expected), library + ": " + handshake.outcome());
        }
    }

    @Test
    void aSelfSignedClientIsAcceptedUntilItExpires() throws Exception {
        openssl.issue("client", "client", 2);
        assertClient(UP, "ca.crt client.crt", "");
        assertClient("is not signed by a trusted CA", "ca.crt", "");
        openssl.issue("client", "client", -1);
        assertClient("'CN=client' has expired", "ca.crt client.crt", "");
    }

    @Test
    void everyCertificateOfTheChainMustBeValidNow() throws Exception {
        openssl.issue("client", "ca", -1);
        assertClient("'CN=client' has expired", "ca.crt", "");

        openssl.issue("middle", "ca", -1, CA);
        openssl.issue("client", "middle", 2);
        assertClient("'CN=middle' has expired", "ca.crt", "middle.crt");
        assertClient("'CN=middle' has expired", "ca.crt middle.crt", "");

        openssl.issue("root", "root", -1, CA);
        openssl.issue("middle", "root", 2, CA);
        assertClient("'CN=root' has expired", "root.crt", "middle.crt");
        assertClient("'CN=root' has expired", "root.crt middle.crt", "");

        openssl.run("cp root.crt expired.crt");
        openssl.authority("root");
        assertClient(UP, "expired.crt root.crt", "middle.crt");
    }

    @Test
    void aCaWithTheSameNameAndAnotherKeyIsNotTrusted() throws Exception {
        openssl.issueTo("/CN=ca", "other", "other", 2, CA);
        openssl.issue("client", "other", 2);
        assertClient("is not signed by a trusted CA", "ca.crt", "other.crt");
        assertClient(UP, "other.crt ca.crt", "");
        assertOurs(UP, "ca.crt other.crt", "");
    }

    @Test
    void onlyCasMaySign() throws Exception {
        openssl.issue("leaf", "ca", 2, "basicConstraints=CA:false");
        openssl.issue("client", "leaf", 2);
        assertClient("invalid chain", "ca.crt", "leaf.crt");
        assertClient("invalid chain", "ca.crt leaf.crt", "");
        assertClient("may not sign", "leaf.crt", "");
        openssl.issue("leaf", "leaf", 2, "basicConstraints=CA:false");
        assertClient("invalid chain", "leaf.crt", "");
    }

    @Test
    void theConstraintsOfTheRootApply() throws Exception {
        openssl.issue("root", "root", 2, CA + ",pathlen:0", "nameConstraints=critical,permitted;DNS:inside.example");
        openssl.issue("client", "root", 2, "subjectAltName=DNS:a.inside.example");
        assertClient(UP, "root.crt", "");
        openssl.issue("client", "root", 2, "subjectAltName=DNS:a.outside.example");
        assertClient("invalid chain", "root.crt", "");
        openssl.issue("middle", "root", 2, CA);
        openssl.issue("client", "middle", 2, "subjectAltName=DNS:a.inside.example");
        assertClient("invalid chain", "root.crt", "middle.crt");
    }

    @Test
    void aVersion1RootIsAccepted() throws Exception {
        openssl.key("root", OpenSslTool.P256);
        openssl.run(
                "openssl req -new -key root.key -subj /CN=root | openssl x509 -req -signkey root.key -out root.crt");
        openssl.issue("client", "root", 2);
        assertClient(UP, "root.crt", "");
    }

    /** OpenSSL needs {@code -partial_chain} for these. */
    @Test
    void anIntermediateOrALeafMayBeTrustedWithoutItsRoot() throws Exception {
        openssl.issue("middle", "ca", 2, CA);
        openssl.issue("client", "middle", 2);
        assertOurs(UP, "middle.crt", "");
        assertOurs(UP, "client.crt", "");
        openssl.issue("client", "middle", -1);
        assertOurs("has expired", "client.crt", "");
    }

    @Test
    void aServerCertificateIsNotAClientCertificate() throws Exception {
        openssl.issue("client", "ca", 2, "extendedKeyUsage=critical,clientAuth", "nsCertType=client");
        assertClient(UP, "ca.crt", "");
        for (String extension : new String[] {"extendedKeyUsage=serverAuth", "nsCertType=server", "keyUsage=cRLSign"}) {
            openssl.issue("client", "ca", 2, extension);
            // BoringSSL checks keyUsage itself, with a different error message.
            assertClient(extension.startsWith("keyUsage") ? "server: " : "is not valid for client", "ca.crt", "");
        }
    }

    @Test
    void aClientCertificateIsNotAServerCertificate() throws Exception {
        openssl.issue("server", "ca", 2, "extendedKeyUsage=clientAuth");
        Endpoints ends = new Endpoints(directory, "jdk");
        Handshake handshake = Handshake.of(ends.server("tls-auth-clients", "no"), ends.anonymousClient());
        assertTrue(handshake.outcome().contains("is not valid for server authentication"), handshake.outcome());
    }

    @Test
    void theSettingsOfATrustedCertificateApply() throws Exception {
        openssl.issue("client", "ca", 2);
        for (String settings :
                new String[] {"-trustout", "-addtrust clientAuth -setalias a", "-addreject serverAuth"}) {
            openssl.run("openssl x509 -in ca.crt -out aux.crt " + settings);
            assertClient(UP, "aux.crt", "");
        }
        for (String settings : new String[] {"-addreject clientAuth", "-addtrust serverAuth"}) {
            openssl.run("openssl x509 -in ca.crt -out aux.crt " + settings);
            assertClient("is not trusted for client authentication", "aux.crt", "");
        }
    }

    @Test
    void subjectsMayBeEmpty() throws Exception {
        String name = "subjectAltName=DNS:localhost";
        openssl.issueTo(NO_SUBJECT, "client", "ca", 2, name);
        assertClient(UP, "ca.crt", "");
        openssl.issue("leaf", "ca", 2, "basicConstraints=CA:false");
        openssl.issueTo(NO_SUBJECT, "client", "leaf", 2, name);
        assertClient("invalid chain", "ca.crt", "leaf.crt");

        openssl.issueTo(NO_SUBJECT, "client", "client", 2, name);
        assertClient(UP, "client.crt", "");
        openssl.issueTo(NO_SUBJECT, "other", "other", 2, name);
        assertClient("is not signed by a trusted CA", "other.crt", "");
        openssl.issueTo(NO_SUBJECT, "client", "client", -1, name);
        assertClient("has expired", "client.crt", "");

        openssl.issueTo(NO_SUBJECT, "root", "root", 2, CA, name);
        openssl.issue("client", "root", 2);
        assertOurs(UP, "root.crt", "");
    }

    @Test
    void theSecurityLevelRefusesWeakKeysAndSignatures() throws Exception {
        Endpoints ends = new Endpoints(directory, "auto");
        openssl.key("client", "-algorithm rsa -pkeyopt rsa_keygen_bits:2048");
        openssl.issue("client", "ca", 2);
        assertTrue(Handshake.of(ends.server("tls-ciphers", "HIGH:@SECLEVEL=2"), ends.client())
                .isUp());
        assertFalse(Handshake.of(ends.server("tls-ciphers", "HIGH:@SECLEVEL=3"), ends.client())
                .isUp());
        assertTrue(ends.refusal(
                        "tls-ciphers", "HIGH:@SECLEVEL=3", "tls-cert-file", "client.crt", "tls-key-file", "client.key")
                .endsWith("client.crt: certificate 'CN=client' has a key that is too weak for @SECLEVEL=3"));

        openssl.run("cp client.key weak.key; openssl req -new -key weak.key -subj /CN=weak"
                + " | openssl x509 -req -CA ca.crt -CAkey ca.key -sha1 -out weak.crt");
        String outcome = Handshake.of(ends.server("tls-ciphers", "HIGH:@SECLEVEL=1"), ends.clientAs("weak"))
                .outcome();
        assertTrue(outcome.contains("has a signature that is too weak"), outcome);
    }

    @Test
    void anExpiredCertificateIsReportedAtStartAndNeverReplacesAValidOne() throws Exception {
        Endpoints ends = new Endpoints(directory, "auto");
        Encryption server = ends.server();
        openssl.issue("server", "ca", -1);
        String refusal =
                String.valueOf(assertThrows(TlsException.class, server::reload).getMessage());
        assertTrue(refusal.contains("server.crt: certificate 'CN=server' has expired"), refusal);
        assertTrue(server.certificates().getFirst().expiresInSeconds(System.currentTimeMillis()) > 86_400);

        Encryption started = ends.server();
        assertTrue(started.warnings().getFirst().contains("has expired"));
        assertEquals(0, started.certificates().getFirst().expiresInSeconds(System.currentTimeMillis()));
    }
}
