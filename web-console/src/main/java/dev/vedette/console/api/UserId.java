package dev.vedette.console.api;

import org.jetbrains.annotations.ApiStatus;

/**
 * Identifies a user: a local user by name, a single sign-on user by issuer and subject.
 *
 * @param name the display name; empty if the user is not logged in. An OpenID provider may change it or give it to several users
 * @param issuer the OpenID provider's {@code iss}; empty for a local user
 * @param subject the user's {@code sub} at that provider; empty for a local user
 */
@ApiStatus.Internal
public record UserId(String name, String issuer, String subject) {

    public static UserId local(String name) {
        return new UserId(name, "", "");
    }

    public boolean isLocal() {
        return issuer.isEmpty();
    }

    /** Returns whether both identify the same user, even if the display name has changed. */
    public boolean isSameUser(UserId other) {
        return isLocal() ? equals(other) : issuer.equals(other.issuer) && subject.equals(other.subject);
    }
}
