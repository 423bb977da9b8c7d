package dev.vedette.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Locates files of the checkout in which the tests run. */
public final class Checkout {

    private static final Path ROOT = findRoot();
    private static final int CLUSTER_PORTS = 10;

    private Checkout() {}

    private static Path findRoot() {
        for (Path directory = Path.of("").toAbsolutePath(); directory != null; directory = directory.getParent()) {
            if (Files.exists(directory.resolve("bin/vedette-env.sh"))) {
                return directory;
            }
        }
        throw new IllegalStateException("The working directory is not inside a checkout");
    }

    /** Returns the absolute path of a file, given its path from the checkout's root. */
    public static Path file(String path) {
        return ROOT.resolve(path);
    }

    /** Returns a program in bin/, or in the directory that the property {@code vedette.programs} names. */
    public static Path bin(String program) {
        return file(System.getProperty("vedette.programs", "bin")).resolve(program);
    }

    /**
     * Copies the shipped cluster.xml into {@code directory}, with another cluster name and its own ports. The default range
     * has only ten ports, which concurrent tests would exhaust.
     */
    public static Path clusterConfig(Path directory, String name) throws IOException {
        int first = Ports.range(2 * CLUSTER_PORTS);
        return Files.writeString(
                directory.resolve("cluster.xml"),
                Files.readString(file("cluster.xml"))
                        .replace("<cluster-name>vedette<", "<cluster-name>" + name + "<")
                        .replace(">5701<", ">" + first + "<")
                        .replace(">5711<", ">" + (first + CLUSTER_PORTS) + "<"));
    }
}
