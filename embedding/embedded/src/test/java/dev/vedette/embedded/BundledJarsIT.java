package dev.vedette.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;

/** Guards the trimming of Ratis's shaded libraries against an upgrade that needs more of them. */
class BundledJarsIT {

    private static final Path BUNDLE = Path.of("target/classes/META-INF/vedette");
    private static final Pattern SHADED = Pattern.compile("org/apache/ratis/thirdparty/[\\w/$]+");

    /** These serve only Ratis's own transports. */
    private static final Pattern UNUSED = Pattern.compile(".*(/thirdparty/|Grpc|NettyUtils|TlsConf).*");

    @Test
    void isSmallAndHasEveryShadedClassThatRatisCanReach() throws IOException {
        Map<String, List<String>> references = new HashMap<>();
        long bytes = 0;
        for (String name : Files.readString(BUNDLE.resolve("classpath")).strip().split(":")) {
            bytes += Files.size(BUNDLE.resolve(name));
            if (name.contains("ratis") || name.contains("consensus")) {
                read(BUNDLE.resolve(name), references);
            }
        }
        assertTrue(bytes < 31_000_000, bytes + " bytes");
        Set<String> reached = new TreeSet<>(references.keySet());
        reached.removeIf(UNUSED.asMatchPredicate());
        for (Queue<String> pending = new ArrayDeque<>(reached); !pending.isEmpty(); ) {
            references.getOrDefault(pending.remove(), List.of()).stream()
                    .filter(reached::add)
                    .forEach(pending::add);
        }
        assertTrue(reached.contains("org/apache/ratis/thirdparty/com/google/protobuf/ByteString"));
        reached.removeAll(references.keySet());
        reached.removeIf(name -> name.contains("/annotation")); // The JVM ignores a missing annotation.
        assertEquals(Set.of(), reached);
    }

    private static void read(Path file, Map<String, List<String>> references) throws IOException {
        try (ZipFile jar = new ZipFile(file.toFile())) {
            for (ZipEntry entry : Collections.list(jar.entries())) {
                String content = new String(jar.getInputStream(entry).readAllBytes(), StandardCharsets.ISO_8859_1);
                references.put(
                        entry.getName().replace(".class", ""),
                        SHADED.matcher(content)
                                .results()
                                .map(MatchResult::group)
                                .toList());
            }
        }
    }
}
