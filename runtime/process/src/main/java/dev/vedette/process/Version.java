package dev.vedette.process;

/** Vedette's version. */
public final class Version {

    /** The version in the jar's manifest, or {@code dev} when running from class files. */
    public static final String VEDETTE = vedette();

    private Version() {}

    private static String vedette() {
        String version = Version.class.getPackage().getImplementationVersion();
        return version == null ? "dev" : version;
    }
}
