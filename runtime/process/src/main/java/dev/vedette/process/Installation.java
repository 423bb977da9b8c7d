package dev.vedette.process;

import java.nio.file.Path;

/** Locates the installation directory. */
public final class Installation {

    /** Set by the scripts in bin/. */
    private static final String HOME_PROPERTY = "vedette.home";

    private Installation() {}

    /** Returns the directory that contains bin/ and cluster.xml. Defaults to the working directory. */
    public static Path home() {
        return Path.of(System.getProperty(HOME_PROPERTY, "")).toAbsolutePath().normalize();
    }

    /** Returns the path of a program in bin/. */
    public static Path program(String name) {
        return home().resolve("bin").resolve(name);
    }
}
