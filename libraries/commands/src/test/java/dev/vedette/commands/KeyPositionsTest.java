package dev.vedette.commands;

import static dev.vedette.commands.KeySpec.READ;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyPositionsTest {

    private static final Map<String, SharedCommand<Void>> COMMANDS = Map.of(
            "get", command(KeySpec.at(1, READ)),
            "mset", command(KeySpec.range(1, -1, 2, READ)),
            "blpop", command(KeySpec.range(1, -2, 1, READ)),
            "pfmerge", command(KeySpec.at(1, READ), KeySpec.range(2, -1, 1, READ)),
            "zunionstore", command(KeySpec.at(1, READ), KeySpec.counted(2, READ)),
            "georadius", command(KeySpec.at(1, READ), KeySpec.after("STORE", 2, READ)),
            "xread", command(new KeySpec(0, "STREAMS", 1, new KeySpec.Range(-1, 1, 2), READ)));

    private static SharedCommand<Void> command(KeySpec... specs) {
        return new SharedCommand<Void>("command", "", null).keys(specs);
    }

    @ParameterizedTest
    @CsvSource({
        "get a, a",
        "get, invalid",
        "mset a 1 b 2, a b",
        "blpop a b 0, a b",
        "blpop 0, invalid",
        "pfmerge a, a",
        "pfmerge a b c, a b c",
        "zunionstore a 2 b c WEIGHTS 1 2, a b c",
        "zunionstore a 3 b c, invalid",
        "zunionstore a -1 b, invalid",
        "zunionstore a x b, invalid",
        "zunionstore a 9223372036854775807 b, invalid",
        "georadius a 1 2, a",
        "georadius store 1 Store b, store b",
        "georadius a 1 STORE, invalid",
        "xread COUNT 1 STREAMS a b 0 0, a b"
    })
    void findsTheKeys(String line, String expected) {
        Args args = Args.of(line.split(" "));
        List<KeyPositions.Key> keys = KeyPositions.of(Objects.requireNonNull(COMMANDS.get(args.text(0))), args);
        assertEquals(
                expected,
                keys == null
                        ? "invalid"
                        : keys.stream().map(key -> args.text(key.arg())).collect(Collectors.joining(" ")));
    }

    @Test
    void anyArgumentsGiveKeysWithinTheCommand() {
        List<String> pool = List.of(
                "a", "", "0", "1", "2", "-1", "2147483647", "4294967297", "-9223372036854775808", "store", "streams");
        for (int seed = 0; seed < 2000; seed++) {
            Random random = new Random(seed);
            Args args = Args.of(Stream.generate(() -> pool.get(random.nextInt(pool.size())))
                    .limit(1 + random.nextInt(7))
                    .toArray(String[]::new));
            for (SharedCommand<Void> command : COMMANDS.values()) {
                List<KeyPositions.Key> keys = KeyPositions.of(command, args);
                assertTrue(
                        keys == null || keys.stream().allMatch(key -> key.arg() >= 1 && key.arg() < args.count()),
                        "seed " + seed + ": " + keys + " in " + args.latinFrom(0));
            }
        }
    }

    @Test
    void theFinderLocatesKeysThatNoSpecificationDescribes() {
        SharedCommand<Void> sort =
                command(KeySpec.at(1, READ), KeySpec.unknown(KeySpec.OVERWRITE)).keyFinder(_ -> new int[] {1, 3});
        assertEquals(
                List.of(new KeyPositions.Key(1, READ), new KeyPositions.Key(3, KeySpec.OVERWRITE)),
                KeyPositions.of(sort, Args.of("sort", "a", "STORE", "b")));
    }

    @Test
    void shardChannelsAreNotKeys() {
        SharedCommand<Void> publish = command(KeySpec.at(1, KeySpec.NOT_KEY));
        assertFalse(KeyPositions.has(publish));
        assertEquals(List.of(), KeyPositions.of(publish, Args.of("spublish", "channel", "text")));
    }
}
