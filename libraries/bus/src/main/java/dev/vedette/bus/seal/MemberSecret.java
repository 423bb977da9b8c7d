package dev.vedette.bus.seal;

import dev.vedette.file.ConfigurationFile;
import dev.vedette.syntax.BytePath;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.SecretFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.KDF;
import javax.crypto.spec.HKDFParameterSpec;

/**
 * The shared secret of the Hazelcast cluster's members. The file has one line, or two during a rotation. The first
 * secret encrypts, and either one can decrypt. Empty lines and lines that start with {@code #} are ignored, and so is a UTF-8 byte-order mark.
 */
public final class MemberSecret {

    /** The secret is used without key stretching, so it must be long enough to resist brute force. */
    static final int LENGTH_MIN = 32;

    private static final int SECRETS_MAX = 2;
    private static final int DERIVED_BYTES = 32;

    private final List<String> secrets;

    private MemberSecret(List<String> secrets) {
        this.secrets = List.copyOf(secrets);
    }

    /**
     * Reads the secret file.
     *
     * @throws IOException if the file has no usable secret; the one-line message names the file but never the secret
     */
    public static MemberSecret read(Path file) throws IOException {
        try {
            return of(SecretFile.bytes(file)
                    .lines()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .toList());
        } catch (NoSuchFileException e) {
            throw unusable(file, "there is no such file", e);
        } catch (IOException e) {
            throw unusable(file, ConfigurationFile.reason(e), e);
        } catch (IllegalArgumentException e) {
            throw unusable(file, String.valueOf(e.getMessage()), e);
        }
    }

    /** Validates and wraps secrets that have one byte per char. */
    static MemberSecret of(List<String> secrets) {
        if (secrets.isEmpty()) {
            throw new IllegalArgumentException("the file contains no secret");
        }
        if (secrets.size() > SECRETS_MAX) {
            throw new IllegalArgumentException(
                    "the file has " + secrets.size() + " secrets; use one, or two during a rotation");
        }
        if (secrets.stream().anyMatch(secret -> secret.length() < LENGTH_MIN)) {
            throw new IllegalArgumentException("a secret must have at least " + LENGTH_MIN
                    + " characters; generate one with 'openssl rand -base64 32'");
        }
        return new MemberSecret(secrets);
    }

    private static IOException unusable(Path file, String reason, Throwable cause) {
        return new IOException(
                "Cannot use the cluster secret in " + ByteText.decode(BytePath.text(file)) + ": " + reason, cause);
    }

    /** Returns the key material of each secret, starting with the one used for encryption. */
    List<byte[]> bytes() {
        return secrets.stream()
                .map(secret -> secret.getBytes(StandardCharsets.ISO_8859_1))
                .toList();
    }

    /** Returns a value for this purpose from each secret, starting with the one used for encryption. It does not reveal the secret. */
    public List<String> derive(String purpose) {
        List<String> derived = new ArrayList<>();
        for (byte[] secret : bytes()) {
            try {
                HKDFParameterSpec parameters = HKDFParameterSpec.ofExtract()
                        .addIKM(secret)
                        .thenExpand(purpose.getBytes(StandardCharsets.UTF_8), DERIVED_BYTES);
                derived.add(
                        HexFormat.of().formatHex(KDF.getInstance("HKDF-SHA256").deriveData(parameters)));
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException(e); // Every JDK since 25 has HKDF.
            }
        }
        return List.copyOf(derived);
    }

    /** Never reveals the secret. */
    @Override
    public String toString() {
        return secrets.size() == 1 ? "a secret" : secrets.size() + " secrets";
    }
}
