package dev.vedette.store.platform.collation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.config.ServerConfig;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class CollationTest {

    private static List<String> sorted(Collation collation, List<String> words) {
        try (Collation.Texts texts = collation.texts()) {
            words.forEach(word -> texts.add(word.getBytes(StandardCharsets.UTF_8)));
            return IntStream.range(0, words.size())
                    .boxed()
                    .sorted(texts::compare)
                    .map(words::get)
                    .toList();
        }
    }

    private static List<String> shuffled(List<String> words) {
        List<String> shuffled = new ArrayList<>(words);
        Collections.shuffle(shuffled, new Random(1));
        return shuffled;
    }

    /**
     * The file has the order of SORT ALPHA in redis-server 7.0.15, which is the same in de_DE.UTF-8 and en_US.UTF-8.
     */
    @Test
    void aLocaleThatIsNotInstalledSortsAsRedisDoesWhereItIs() throws IOException {
        List<String> words;
        try (InputStream in = CollationTest.class.getResourceAsStream("/collation/de_DE.UTF-8.txt")) {
            words = new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        }
        Collation collation = known(ServerCollation.general("de_DE.UTF-8"));
        assertEquals(words, sorted(collation, shuffled(words)));
    }

    private static Collation known(@Nullable Collation collation) {
        assertNotNull(collation);
        return collation;
    }

    @Test
    void theCLibrarySortsByItsOwnLocales() {
        List<String> words = List.of("", "B", "a", "a\u00e4", "b", "\u00e4", "long".repeat(50_000));
        Collation collation = assertInstanceOf(SystemCollation.class, SystemCollation.of("C.UTF-8"));
        assertEquals(words.stream().sorted().toList(), sorted(collation, shuffled(words)));
        assertNull(SystemCollation.of("xx_XX.UTF-8"));
    }

    @Test
    void theDirectiveComesBeforeTheEnvironment() throws FatalConfigException {
        ServerConfig config = ServerConfig.of(Path.of(""), "locale-collate C");
        ServerCollation collation = ServerCollation.of(config, "de_DE.UTF-8");
        assertNull(collation.current());
        assertNull(config.set(List.of("locale-collate", ""), true, false));
        assertNotNull(collation.current());
        assertEquals(
                "ERR CONFIG SET failed (possibly related to argument 'locale-collate') - Invalid locale name",
                config.set(List.of("locale-collate", "nonsense"), true, false));
        assertNotNull(collation.current());
        assertThrows(
                FatalConfigException.class,
                () -> ServerCollation.of(ServerConfig.of(Path.of(""), "locale-collate nonsense"), ""));
    }

    @Test
    void theEnvironmentIsReadAsTheCLibraryReadsIt() throws FatalConfigException {
        assertEquals("C", ServerCollation.inherited(Map.of("LC_ALL", "C", "LC_COLLATE", "de_DE", "LANG", "en_US")));
        assertEquals("de_DE", ServerCollation.inherited(Map.of("LC_ALL", "", "LC_COLLATE", "de_DE", "LANG", "en_US")));
        assertEquals("", ServerCollation.inherited(Map.of("LC_CTYPE", "C.UTF-8")));
        ServerConfig config = ServerConfig.of(Path.of(""));
        assertNull(ServerCollation.of(config, "nonsense").current());
        assertNull(ServerCollation.of(config, "C.UTF-8").current());
    }
}
