package dev.vedette.tools.host;

import java.time.Instant;

/**
 * One key on one server at one moment.
 *
 * @param type the name that TYPE returns
 * @param expireAtMillis Unix time, or -1 for none
 */
public record KeyState(String type, long digest, long expireAtMillis) {

    public static final KeyState MISSING = new KeyState("none", 0, -1);

    /** Allows for clock skew, and for copies that were made with relative TTLs. */
    public static final long CLOCK_SKEW_MILLIS = 1000;

    public boolean exists() {
        return !type.equals(MISSING.type);
    }

    public boolean matches(KeyState other, long toleranceMillis) {
        return type.equals(other.type)
                && digest == other.digest
                && (expireAtMillis < 0) == (other.expireAtMillis < 0)
                && Math.abs(expireAtMillis - other.expireAtMillis) <= toleranceMillis;
    }

    /** Like {@link #matches}, but a key whose expiry time has come also matches a missing one. */
    public boolean matchesOrExpired(KeyState other, long toleranceMillis) {
        if (exists() == other.exists()) {
            return matches(other, toleranceMillis);
        }
        long expiry = Math.max(expireAtMillis, other.expireAtMillis);
        return expiry >= 0 && expiry < System.currentTimeMillis() + CLOCK_SKEW_MILLIS;
    }

    /** Describes how an existing key's copy differs from this state. */
    public String describeDifference(KeyState copy) {
        if (!type.equals(copy.type)) {
            return "has the type " + copy.type + " instead of " + type;
        }
        return digest != copy.digest ? "has another value" : "expires " + copy.expiry() + " instead of " + expiry();
    }

    private String expiry() {
        return expireAtMillis < 0 ? "never" : "at " + Instant.ofEpochMilli(expireAtMillis);
    }

    /** Returns whether the key exists and does not expire before this Unix time. */
    public boolean existsUntil(long timeMillis) {
        return exists() && (expireAtMillis < 0 || expireAtMillis >= timeMillis);
    }
}
