package dev.vedette.wire.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.OpenSslTool;
import dev.vedette.testkit.Round;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keys and certificates as the {@code openssl} program writes them. */
class OpenSslFilesIT {

    @TempDir
    Path directory;

    private OpenSslTool openssl;
    private Endpoints ends;

    @BeforeEach
    void makeCertificates() throws Exception {
        openssl = new OpenSslTool(directory);
        ends = new Endpoints(directory, "auto");
        openssl.authority("ca");
        openssl.issue("server", "ca", 2);
    }

    /** Uses the files at both ends, with and without client certificates, which covers both engines. */
    private void assertServes(String... directives) throws Exception {
        Encryption both = ends.server(directives);
        assertEquals("up", Handshake.of(both, both).outcome());
        String[] open = Arrays.copyOf(directives, directives.length + 2);
        open[directives.length] = "tls-auth-clients";
        open[directives.length + 1] = "no";
        assertEquals("up", Handshake.of(ends.server(open), both).outcome());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "pkcs8 -topk8 -v2 des3",
                "pkcs8 -topk8 -v2 aes-128-cbc -v2prf hmacWithSHA1",
                "pkcs8 -topk8 -v2 aes-192-cbc",
                "pkcs8 -topk8 -v2 aes-256-cbc -v2prf hmacWithSHA512",
                "pkcs8 -topk8 -v2 camellia-256-cbc",
                "pkcs8 -topk8 -v2 aria-256-cbc",
                "pkcs8 -topk8 -scrypt",
                "pkcs8 -topk8 -v1 PBE-SHA1-3DES",
                "pkcs8 -topk8 -v1 PBE-MD5-DES -provider legacy -provider default",
                "pkey -traditional -des3",
                "pkey -traditional -aes128",
                "pkey -traditional -aes192",
                "pkey -traditional -aes256"
            })
    void encryptedKeys(String conversion) throws Exception {
        Files.writeString(directory.resolve("password"), "s\u00e9cret");
        String password = Files.readString(directory.resolve("password"), StandardCharsets.ISO_8859_1);
        openssl.run("openssl " + conversion + " -in server.key -passout file:password -out locked.key");
        assertServes("tls-key-file", "locked.key", "tls-key-file-pass", password);
        String failed = "Failed to load private key: locked.key: ";
        assertEquals(
                failed + "the key is encrypted and no password is configured",
                ends.refusal("tls-key-file", "locked.key"));
        assertEquals(
                failed + "the password is wrong, or the encrypted key is corrupt",
                ends.refusal("tls-key-file", "locked.key", "tls-key-file-pass", "wrong"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rsa",
                "rsa-pss",
                "rsa-pss -pkeyopt rsa_pss_keygen_md:sha256 -pkeyopt rsa_pss_keygen_mgf1_md:sha256"
                        + " -pkeyopt rsa_pss_keygen_saltlen:32",
                "ed25519",
                "ed448",
                "ec -pkeyopt ec_paramgen_curve:P-384",
                "ec -pkeyopt ec_paramgen_curve:P-521"
            })
    void keyTypes(String algorithm) throws Exception {
        openssl.key("ca", "-algorithm " + algorithm);
        openssl.key("server", "-algorithm " + algorithm);
        openssl.authority("ca");
        openssl.issue("server", "ca", 2);
        assertServes();
        if (!algorithm.contains("P-")) { // TLS 1.2 ties ECDSA keys to the curves of the key exchange.
            assertServes("tls-protocols", "TLSv1.2");
        }
        openssl.issueTo("/", "server", "server", 2, "subjectAltName=critical,DNS:localhost");
        assertServes("tls-ca-cert-file", "server.crt");
    }

    @Test
    void unsupportedKeysAreNamed() throws Exception {
        openssl.key("other", "-algorithm x25519");
        assertTrue(
                ends.refusal("tls-key-file", "other.key").contains("other.key: unsupported or malformed key of type"));
        openssl.key("server", "-algorithm ec -pkeyopt ec_paramgen_curve:secp256k1");
        openssl.issue("server", "ca", 2);
        assertTrue(ends.refusal().contains("server.key: the key cannot sign"), ends.refusal());
    }

    @Test
    void traditionalKeys() throws Exception {
        for (String generate : List.of("ecparam -genkey -name prime256v1", "genrsa -traditional")) {
            openssl.run("openssl " + generate + " -out server.key");
            openssl.issue("server", "ca", 2);
            assertServes();
        }
    }

    @Test
    void chainsInAnyOrderAndWithDuplicates() throws Exception {
        openssl.issue("upper", "ca", 2, OpenSslTool.CA);
        openssl.issue("lower", "upper", 2, OpenSslTool.CA);
        openssl.issue("server", "lower", 2);
        for (String order :
                List.of("server lower lower upper ca", "ca upper lower server", "upper server ca server lower")) {
            openssl.run("for name in " + order + "; do cat $name.crt; done > chain.crt");
            assertServes("tls-cert-file", "chain.crt");
            assertEquals("server lower upper ca", sentChain("tls-cert-file", "chain.crt"));
        }
        openssl.run("cat ca.crt upper.crt lower.crt > bundle.crt");
        assertEquals("server lower upper", sentChain("tls-ca-cert-file", "bundle.crt"));
    }

    private String sentChain(String directive, String file) throws Exception {
        Encryption server = ends.server(directive, file, "tls-auth-clients", "no");
        return Arrays.stream(Handshake.of(server, ends.anonymousClient())
                        .clientSession()
                        .getPeerCertificates())
                .map(sent -> ((X509Certificate) sent)
                        .getSubjectX500Principal()
                        .getName()
                        .substring("CN=".length()))
                .collect(Collectors.joining(" "));
    }

    @Test
    void filesAsEditorsAndOtherToolsWriteThem() throws Exception {
        openssl.run("openssl x509 -in server.crt -text -trustout > all.pem;"
                + " openssl pkey -in server.key -traditional -aes256 -passout pass:secret >> all.pem");
        String text = Files.readString(directory.resolve("all.pem"));
        for (String variant : List.of(
                text, "\uFEFF" + text.substring(text.indexOf("-----")), text.replace("\n", " \r\n"), text.strip())) {
            Files.writeString(directory.resolve("all.pem"), variant);
            assertServes("tls-cert-file", "all.pem", "tls-key-file", "all.pem", "tls-key-file-pass", "secret");
        }
    }

    @Test
    void aDamagedFileLoadsOrFailsWithItsName() throws Exception {
        openssl.run("openssl x509 -in server.crt -addtrust serverAuth -out trusted.crt;"
                + " openssl pkey -in server.key -traditional -out traditional.key;"
                + " openssl pkey -in server.key -traditional -des3 -passout pass:a -out legacy.key;"
                + " openssl pkcs8 -topk8 -iter 1 -in server.key -passout pass:a -out locked.key");
        long seed = Round.seed();
        Random random = new Random(seed);
        for (String name :
                List.of("server.crt", "trusted.crt", "server.key", "traditional.key", "legacy.key", "locked.key")) {
            byte[] original = Files.readAllBytes(directory.resolve(name));
            Path damaged = directory.resolve("damaged");
            TlsSettings.Identity identity = name.endsWith(".key")
                    ? new TlsSettings.Identity(directory.resolve("server.crt"), damaged, "a")
                    : new TlsSettings.Identity(damaged, directory.resolve("server.key"), null);
            for (int round = 0; round < 150; round++) {
                byte[] bytes = original.clone();
                bytes[random.nextInt(bytes.length)] =
                        (byte) (random.nextBoolean() ? 'A' + random.nextInt(26) : random.nextInt(256));
                Files.write(damaged, bytes);
                try {
                    KeyMaterial.read(identity, List.of());
                } catch (TlsException e) {
                    assertTrue(String.valueOf(e.getMessage()).contains("damaged"), "seed " + seed + ": " + e);
                } catch (RuntimeException e) {
                    throw new AssertionError("seed " + seed + ", " + new String(bytes, StandardCharsets.ISO_8859_1), e);
                }
            }
        }
    }
}
