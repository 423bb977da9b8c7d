package dev.vedette.wire.rdb;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** A server that receives data: a replica, or the target of a converted dump. Patch releases are not distinguished. */
@ApiStatus.Internal
public record ServerVersion(Product product, int major, int minor) {

    /** The server implementations, whose version numbers are unrelated from 8.0 on. */
    public enum Product {
        REDIS,
        VALKEY,
        VEDETTE
    }

    /** This server, which can hold everything that this codec reads. */
    public static final ServerVersion VEDETTE = new ServerVersion(Product.VEDETTE, 0, 0);

    private static final Pattern NAME =
            Pattern.compile("(redis|valkey)[-: ]?(\\d{1,3})(?:\\.(\\d{1,3})(?:\\.\\d{1,3})?)?");

    public static ServerVersion redis(int major, int minor) {
        return new ServerVersion(Product.REDIS, major, minor);
    }

    public static ServerVersion valkey(int major, int minor) {
        return new ServerVersion(Product.VALKEY, major, minor);
    }

    /**
     * Parses a name such as {@code redis-7.4}, {@code valkey-9.1.0} or {@code vedette}. Returns null if the name is
     * invalid or older than Redis 5.0 or Valkey 7.2.
     */
    public static @Nullable ServerVersion parse(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        if (lower.equals("vedette")) {
            return VEDETTE;
        }
        Matcher parts = NAME.matcher(lower);
        if (!parts.matches()) {
            return null;
        }
        int major = Integer.parseInt(parts.group(2));
        int minor = parts.group(3) == null ? 0 : Integer.parseInt(parts.group(3));
        ServerVersion version = parts.group(1).equals("redis") ? redis(major, minor) : valkey(major, minor);
        return version.isAtLeast(redis(5, 0)) || version.isAtLeast(valkey(7, 2)) ? version : null;
    }

    /** Returns true if this is the same product as {@code oldest}, and not older. False for null. */
    public boolean isAtLeast(@Nullable ServerVersion oldest) {
        return oldest != null
                && product == oldest.product
                && (major != oldest.major ? major > oldest.major : minor >= oldest.minor);
    }

    /** Returns true if this server has the feature. */
    public boolean meets(Requirement requirement) {
        return product == Product.VEDETTE || isAtLeast(requirement.redis()) || isAtLeast(requirement.valkey());
    }

    @Override
    public String toString() {
        return switch (product) {
            case REDIS -> "Redis " + major + "." + minor;
            case VALKEY -> "Valkey " + major + "." + minor;
            case VEDETTE -> "Vedette";
        };
    }
}
