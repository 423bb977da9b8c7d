package dev.vedette.tools.compare;

import java.time.Instant;

/**
 * One key on one server at one moment.
 *
 * @param type the name that TYPE returns
 * @param expireAtMillis Unix time, or -1 for none
 */
public record KeyState(String type, long digest, long expireAtMillis) {

    static final KeyState MISSING = new KeyState("none", 0, -1);

    /** Allows for clock skew, and for copies that were made with relative TTLs. */
    static final long CLOCK_SKEW_MILLIS = 1000;

    /** Returns a Unix time at which a reading will have ended, given the duration of an earlier one or 0. */
    static long horizon(long readingMillis) {
        return System.currentTimeMillis() + 2 * readingMillis + CLOCK_SKEW_MILLIS;
    }

    boolean exists() {
        return !type.equals(MISSING.type);
    }

    boolean matches(KeyState other, long toleranceMillis) {
        return type.equals(other.type)
                && digest == other.digest
                && (expireAtMillis < 0) == (other.expireAtMillis < 0)
                && Math.abs(expireAtMillis - other.expireAtMillis) <= toleranceMillis;
    }

    /** Like {@link #matches}, but a key whose expiry time has come also matches a missing one. */
    boolean matchesOrExpired(KeyState other, long toleranceMillis) {
        if (exists() == other.exists()) {
            return matches(other, toleranceMillis);
        }
        long expiry = Math.max(expireAtMillis, other.expireAtMillis);
        return expiry >= 0 && expiry < System.currentTimeMillis() + CLOCK_SKEW_MILLIS;
    }

    /** Describes how an existing key's copy differs from this state. */
    String describeDifference(KeyState copy) {
        if (!type.equals(copy.type)) {
            return "has the type " + copy.type + " instead of " + type;
        }
        return digest != copy.digest ? "has another value" : "expires " + copy.expiry() + " instead of " + expiry();
    }

    private String expiry() {
        return expireAtMillis < 0 ? "never" : "at " + Instant.ofEpochMilli(expireAtMillis);
    }

    /** Returns whether the key exists and does not expire before this Unix time. */
    boolean existsUntil(long timeMillis) {
        return exists() && (expireAtMillis < 0 || expireAtMillis >= timeMillis);
    }
}
