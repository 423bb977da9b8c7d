package dev.vedette.machine;

/**
 * The OS, for choosing native libraries, system calls and socket behaviour. For differences between file systems, use
 * {@link dev.vedette.file.PortableFiles}.
 */
public enum OperatingSystem {
    LINUX,
    MACOS,
    WINDOWS,
    OTHER;

    public static final OperatingSystem CURRENT = named(System.getProperty("os.name", ""));

    private static OperatingSystem named(String name) {
        if (name.startsWith("Windows")) {
            return WINDOWS;
        }
        if (name.startsWith("Mac")) {
            return MACOS;
        }
        return name.equals("Linux") ? LINUX : OTHER;
    }

    public boolean isCurrent() {
        return this == CURRENT;
    }
}
