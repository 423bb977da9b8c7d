package dev.vedette.store.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Quoting;
import dev.vedette.testkit.RealRedis;
import dev.vedette.testkit.Round;
import dev.vedette.wire.resp.Reply;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real redis-server reads the same values from the same file. */
class ConfigRedisIT {

    /** Directives that accept any string and have no effect on a standalone server. */
    private static final List<String> TEXTS = List.of("masterauth", "masteruser");

    @TempDir
    Path folder;

    private static List<String> values(RealRedis redis) throws Exception {
        List<String> values = new ArrayList<>();
        for (String name : TEXTS) {
            List<Reply> answer = redis.command("config", "get", name).elements();
            values.add(ByteText.of(((Reply.Bulk) answer.get(1)).bytes()));
        }
        return values;
    }

    private static List<String> values(ServerConfig config) {
        return TEXTS.stream().map(config::getString).toList();
    }

    @Test
    void theSameFileMeansTheSame() throws Exception {
        long seed = Round.seed();
        Random random = new Random(seed);
        for (int round = 0; round < 3; round++) {
            String file = TEXTS.stream()
                    .map(name -> "\t" + name + "  " + spelled(random) + " \r\n")
                    .collect(Collectors.joining("#\u00fc \"\n"));
            Files.write(folder.resolve("typed.conf"), ByteText.bytes(file + "# the end"));
            ServerConfig ours = ServerConfig.parse(folder.resolve("typed.conf"), "", folder, false);
            try (RealRedis redis = RealRedis.start(
                    folder, "--include", folder.resolve("typed.conf").toString())) {
                assertEquals(values(redis), values(ours), "seed " + seed);
            }
            // Redis must also read the output of CONFIG REWRITE.
            ConfigRewriter.rewrite(ours, List.of(), false);
            Path rewritten = folder.resolve("rewritten.conf");
            Files.write(
                    rewritten,
                    Files.readAllLines(folder.resolve("typed.conf"), StandardCharsets.ISO_8859_1).stream()
                            .filter(line -> line.startsWith("master"))
                            .toList(),
                    StandardCharsets.ISO_8859_1);
            try (RealRedis redis = RealRedis.start(folder, "--include", rewritten.toString())) {
                assertEquals(values(ours), values(redis), "seed " + seed);
            }
        }
    }

    /** Returns a random value without NUL bytes, in a random quoting style. */
    private static String spelled(Random random) {
        String value = random.ints(1 + random.nextInt(12), 1, 256)
                .mapToObj(b -> String.valueOf((char) b))
                .collect(Collectors.joining());
        boolean plain = value.chars().noneMatch(c -> c == '\'' || c == '\\' || c == '\n');
        return plain && random.nextBoolean() ? "'" + value + "'" : Quoting.quote(value);
    }
}
