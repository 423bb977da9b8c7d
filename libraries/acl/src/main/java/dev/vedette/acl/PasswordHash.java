package dev.vedette.acl;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collection;
import java.util.HexFormat;

/** Hashes ACL passwords: SHA-256, written as 64 lowercase hexadecimal digits. */
public final class PasswordHash {

    private static final int LENGTH = 64;

    private PasswordHash() {}

    public static String of(byte[] password) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(password));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    /** Returns true if the text has the format of a hash. */
    public static boolean isWellFormed(String text) {
        return text.length() == LENGTH && text.chars().allMatch(c -> c >= '0' && c <= '9' || c >= 'a' && c <= 'f');
    }

    /** Returns true if the password matches one of the hashes. Compares all of them in constant time. */
    public static boolean isAmong(Collection<String> hashes, byte[] password) {
        byte[] given = of(password).getBytes(StandardCharsets.US_ASCII);
        boolean found = false;
        for (String known : hashes) {
            found |= MessageDigest.isEqual(given, known.getBytes(StandardCharsets.US_ASCII));
        }
        return found;
    }
}
