package dev.vedette.console.access;

import dev.vedette.console.api.Caller;
import dev.vedette.console.api.Role;
import dev.vedette.messages.Message;
import io.vertx.ext.auth.hashing.HashingStrategy;
import java.util.Base64;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A local user, stored as one line of the users file.
 *
 * @param hash the password's salted PBKDF2-HMAC-SHA512 hash, in vertx-auth's format
 */
public record Account(String name, Role role, String hash) {

    private static final int PASSWORD_LENGTH_MIN = 8;
    private static final int PASSWORD_LENGTH_MAX = 256;
    private static final String ITERATIONS = "210000";
    /**
     * Excludes the colon, which ends the name in Basic credentials and appears in single sign-on names ("sso:NAME").
     */
    private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}._@-]{1,64}");

    private static final Pattern HASH =
            Pattern.compile("\\$pbkdf2\\$it=[1-9]\\d{0,6}\\$[A-Za-z0-9+/]{24}\\$[A-Za-z0-9+/=]+");
    private static final HashingStrategy HASHING = HashingStrategy.load();

    /** Checked for unknown names, so that timing does not reveal which users exist. Accepts no password. */
    static final Account DECOY =
            new Account("decoy", Role.VIEWER, "$pbkdf2$it=" + ITERATIONS + "$" + "A".repeat(24) + "$" + "A".repeat(86));

    public Account {
        if (!NAME.matcher(name).matches()) {
            throw new InvalidAccount(Message.of("users.bad-name"));
        }
        if (!HASH.matcher(hash).matches()) {
            throw new IllegalArgumentException("The password must be a hash; vedette-console --set-user writes one.");
        }
    }

    /** Creates an account. Hashing the password is deliberately slow. */
    public static Account create(String name, Role role, String password) {
        if (password.length() < PASSWORD_LENGTH_MIN || password.length() > PASSWORD_LENGTH_MAX) {
            throw new InvalidAccount(
                    Message.of("users.bad-password", "min", PASSWORD_LENGTH_MIN, "max", PASSWORD_LENGTH_MAX));
        }
        String salt = Base64.getEncoder().encodeToString(Tokens.bytes(18));
        return new Account(name, role, HASHING.hash("pbkdf2", Map.of("it", ITERATIONS), salt, password));
    }

    /** Verifies a password. As slow as {@link #create}. */
    boolean accepts(String password) {
        return !password.isEmpty() && HASHING.verify(hash, password);
    }

    Caller caller() {
        return new Caller(name, role);
    }

    @Override
    public String toString() {
        return name + " (" + role.label() + ")";
    }
}
