package dev.vedette.syntax;

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Names keys and function libraries in messages. */
public final class DataNames {

    private static final Pattern LIBRARY_NAME = Pattern.compile("#![^\\n]*?\\bname=[\"']?(\\w{1,200})");

    private static final int DESCRIBED_KEY_BYTES_MAX = 200;

    private DataNames() {}

    /** Names a key for a one-line message. A long name is shortened. */
    public static String describeKey(byte[] key, int database) {
        int shown = Math.min(key.length, DESCRIBED_KEY_BYTES_MAX);
        return "key " + Quoting.quote(Arrays.copyOf(key, shown)) + (shown < key.length ? "..." : "") + " in database "
                + database;
    }

    /** Names a function library for a one-line message. */
    public static String describeLibrary(byte[] code) {
        Matcher name = LIBRARY_NAME.matcher(ByteText.of(code));
        return name.lookingAt() ? "function library \"" + name.group(1) + '"' : "an unnamed function library";
    }
}
