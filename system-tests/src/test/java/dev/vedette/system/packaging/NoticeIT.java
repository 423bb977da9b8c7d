package dev.vedette.system.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** NOTICE names the licence of every third-party jar in the distribution. */
class NoticeIT {

    private static final Path LIB = Path.of("..", "launcher", "target", "dist", "lib");
    private static final String OWN_JARS = "{launcher,vedette-*,web-console,*-verticle}.jar";
    private static final Pattern ENTRY = Pattern.compile("(?m)^  (\\S+\\.jar) ");

    @Test
    void listsEveryBundledJar() throws IOException {
        Set<Path> unlisted = jars("*.jar");
        unlisted.removeAll(jars(OWN_JARS));
        assertTrue(unlisted.contains(LIB.resolve("vertx-core.jar")), unlisted.toString());
        for (var entry = ENTRY.matcher(Files.readString(Path.of("..", "NOTICE"))); entry.find(); ) {
            assertTrue(unlisted.removeAll(jars(entry.group(1))), entry.group(1) + " is not bundled");
        }
        assertEquals(Set.of(), unlisted);
    }

    @Test
    void namesTheJarsOfTheS3Client() throws IOException {
        assertTrue(Files.exists(LIB.resolve("s3/s3.jar")));
        assertTrue(Files.readString(Path.of("..", "NOTICE")).contains("in lib/s3/"));
    }

    private static Set<Path> jars(String glob) throws IOException {
        Set<Path> jars = new TreeSet<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(LIB, glob)) {
            files.forEach(jars::add);
        }
        return jars;
    }
}
