package dev.vedette.wire.tls;

import dev.vedette.file.ConfigurationFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The blocks of one PEM file. Text between blocks is ignored, as in OpenSSL. Every error names the file and the cause.
 *
 * <p>The JDK decodes plain certificates and unencrypted PKCS #8 keys. All other formats go to {@link OpenSslFormats}, so
 * the common case does not pay for loading Bouncy Castle's signed jars.
 */
final class PemFile {

    static final String CERTIFICATE = "Failed to load certificate: ";
    static final String PRIVATE_KEY = "Failed to load private key: ";
    static final String CA = "Failed to configure CA certificate(s) file/directory: ";
    static final String DH_PARAMETERS = "Failed to load DH parameters: ";

    private static final int MAX_BYTES = 16 << 20;
    private static final Pattern BEGIN = Pattern.compile("-----BEGIN ([A-Z0-9. ]+)-----");
    private static final List<String> KEY_ALGORITHMS = List.of("RSA", "EC", "EdDSA", "RSASSA-PSS");

    /** @param body the lines between BEGIN and END: Base64, preceded by headers in a legacy encrypted key */
    record Block(String label, String body) {

        byte[] der() {
            return Base64.getDecoder().decode(body.replaceAll("\\s", ""));
        }
    }

    private final String errorPrefix;
    private final List<Block> blocks = new ArrayList<>();

    private PemFile(String errorPrefix) {
        this.errorPrefix = errorPrefix;
    }

    /** Reads a file. Its errors start with {@code failure}, one of this class's constants. */
    static PemFile read(Path path, String failure) throws TlsException {
        PemFile file = new PemFile(failure + path + ": ");
        String text;
        try {
            text = new String(bytes(path), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw file.error(ConfigurationFile.reason(e), e);
        }
        Matcher begin = BEGIN.matcher(text);
        for (int from = 0; begin.find(from); ) {
            String label = begin.group(1);
            from = text.indexOf("-----END " + label + "-----", begin.end());
            if (from < 0) {
                throw file.error("the " + label + " block has no END line; the file is truncated", null);
            }
            file.blocks.add(new Block(label, text.substring(begin.end(), from)));
        }
        return file;
    }

    /** Reads a whole file, up to a limit that no certificate bundle reaches. */
    static byte[] bytes(Path path) throws IOException {
        try (InputStream in = Files.newInputStream(path)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new IOException("the file is larger than 16 MB");
            }
            return bytes;
        }
    }

    /** Returns the certificates in file order, at least one. */
    List<StoredCertificate> certificates() throws TlsException {
        List<StoredCertificate> found = new ArrayList<>();
        for (Block block : blocks) {
            try {
                switch (block.label) {
                    case "CERTIFICATE", "X509 CERTIFICATE" ->
                        found.add(new StoredCertificate(LenientCertificates.parse(block.der())));
                    case "TRUSTED CERTIFICATE" -> found.add(OpenSslFormats.trustedCertificate(block.der()));
                    default -> {}
                }
            } catch (CertificateException | IllegalArgumentException e) {
                throw error("certificate " + (found.size() + 1) + " is malformed: " + Encryption.reason(e), e);
            }
        }
        if (found.isEmpty()) {
            throw missing("certificate");
        }
        return found;
    }

    /**
     * Returns the first private key.
     *
     * @param password one byte in each char; ignored if the key is not encrypted
     */
    PrivateKey privateKey(@Nullable String password) throws TlsException {
        Block block = blocks.stream()
                .filter(any -> any.label.endsWith("PRIVATE KEY"))
                .findFirst()
                .orElseThrow(() -> missing("private key"));
        try {
            byte[] pkcs8 = block.label.equals("PRIVATE KEY") ? block.der() : OpenSslFormats.pkcs8(block, password);
            for (String algorithm : KEY_ALGORITHMS) {
                try {
                    return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
                } catch (InvalidKeySpecException otherAlgorithm) {
                    // Only the factory of the key's own algorithm accepts it.
                }
            }
            throw new InvalidKeySpecException(OpenSslFormats.whyUnsupported(pkcs8));
        } catch (GeneralSecurityException e) {
            throw error(String.valueOf(e.getMessage()), e);
        } catch (IllegalArgumentException e) {
            throw error("the key is malformed: " + e.getMessage(), e);
        }
    }

    /** Fails unless the file has Diffie-Hellman parameters. */
    void requireDhParameters() throws TlsException {
        if (blocks.stream().noneMatch(block -> block.label.endsWith("DH PARAMETERS"))) {
            throw error("failed to read DH params.", null);
        }
    }

    private TlsException missing(String wanted) {
        List<String> labels = blocks.stream().map(Block::label).distinct().toList();
        return error(
                "no PEM " + wanted + " found"
                        + (labels.isEmpty()
                                ? "; DER and PKCS #12 files must be converted to PEM"
                                : ", only " + String.join(", ", labels)),
                null);
    }

    TlsException error(String reason, @Nullable Throwable cause) {
        return new TlsException(errorPrefix + reason, cause);
    }
}
