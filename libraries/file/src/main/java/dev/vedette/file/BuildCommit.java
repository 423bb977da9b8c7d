package dev.vedette.file;

import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;

/**
 * The Git commit of this build. It is in a file beside the jars, because a jar that changed with each commit would invalidate the AOT caches.
 *
 * @param id eight hexadecimal digits, as in Redis; all zeros if the commit is unknown
 * @param modified whether the checkout had uncommitted changes
 */
public record BuildCommit(String id, boolean modified) {

    private static final BuildCommit UNKNOWN = new BuildCommit("00000000", false);

    public static final BuildCommit CURRENT = read();

    private static BuildCommit read() {
        CodeSource jar = BuildCommit.class.getProtectionDomain().getCodeSource();
        // The test library's class loader gives its classes no location.
        URL location = jar == null ? null : jar.getLocation();
        try {
            return location == null || !location.getProtocol().equals("file")
                    ? UNKNOWN
                    : parse(Files.readString(Path.of(location.toURI()).resolveSibling("commit")));
        } catch (IOException | URISyntaxException | IllegalArgumentException notInstalled) {
            return UNKNOWN;
        }
    }

    /** Parses the output of {@code git describe --always --dirty}, without tags. */
    static BuildCommit parse(String text) {
        String line = text.strip();
        return line.matches("[0-9a-f]{8,}(-dirty)?")
                ? new BuildCommit(line.substring(0, UNKNOWN.id.length()), line.endsWith("-dirty"))
                : UNKNOWN;
    }

    /** Returns the text for {@code --version}. */
    public String describe() {
        return equals(UNKNOWN) ? "unknown" : id + (modified ? "-dirty" : "");
    }
}
