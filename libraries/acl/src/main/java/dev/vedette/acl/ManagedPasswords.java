package dev.vedette.acl;

import dev.vedette.file.ConfigurationFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Passwords of the default user that the deployment manages, as the Helm chart does. Unlike requirepass, they take
 * precedence over {@code user} directives and the ACL file.
 *
 * <p>An environment variable names their file. A directive could be overridden, and a sentinel would store it in a file
 * that older versions must still read.
 */
final class ManagedPasswords {

    private static final String VARIABLE = "VEDETTE_PASSWORD_HASH_FILE";

    private ManagedPasswords() {}

    /**
     * Replaces the user's passwords with the SHA-256 hashes in the file, if there is one. The permissions stay.
     *
     * @return null on success, or an error message, after which the user must be discarded
     */
    static @Nullable String applyTo(User user) {
        String file = System.getenv(VARIABLE);
        if (file == null || file.isEmpty()) {
            return null;
        }
        List<String> hashes;
        try {
            hashes = Files.readAllLines(Path.of(file), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return "Cannot read " + VARIABLE + " '" + file + "': " + ConfigurationFile.reason(e);
        }
        user.apply("resetpass");
        boolean valid = !hashes.isEmpty();
        for (String hash : hashes) {
            valid &= user.apply("#" + hash) == null;
        }
        return valid ? null : VARIABLE + " '" + file + "' must have one SHA-256 hash in lowercase hex on each line";
    }
}
