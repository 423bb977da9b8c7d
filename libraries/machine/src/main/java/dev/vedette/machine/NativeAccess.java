package dev.vedette.machine;

/**
 * Whether the JVM allows native calls without a warning. The programs in {@code bin/} enable that. An application that
 * embeds the server may not, and the store then omits the calls that only improve speed or memory use.
 */
public final class NativeAccess {

    /** True if the JVM was started with {@code --enable-native-access}. */
    public static final boolean ENABLED = NativeAccess.class.getModule().isNativeAccessEnabled();

    private NativeAccess() {}
}
