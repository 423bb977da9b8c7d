package dev.vedette.wire.resp;

import org.jetbrains.annotations.ApiStatus;

/** The versions that Vedette emulates. Clients, tools and scripts use them for feature detection. */
public final class RedisVersion {

    /** The Redis version that INFO and HELLO report by default. */
    public static final String TEXT = "7.4.1";

    /** {@link #TEXT} in the form that {@link #number} returns. */
    public static final int NUMBER = number(TEXT);

    /** The Valkey version whose scripting API is implemented. */
    @ApiStatus.Internal
    public static final String VALKEY = "9.1.0";

    /** The directive that makes a server report another Redis version. */
    @ApiStatus.Internal
    public static final String DIRECTIVE = "reported-redis-version";

    private RedisVersion() {}

    /** Returns a version as a number with one byte each for major, minor and patch, or -1 if it is malformed. */
    @ApiStatus.Internal
    public static int number(String version) {
        String[] parts = version.split("\\.", -1);
        int number = 0;
        for (String part : parts) {
            if (parts.length != 3 || !part.matches("[0-9]{1,3}") || Integer.parseInt(part) > 255) {
                return -1;
            }
            number = number << 8 | Integer.parseInt(part);
        }
        return number;
    }
}
