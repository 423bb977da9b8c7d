package dev.vedette.tools.cli;

import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.syntax.Quoting;
import dev.vedette.testkit.Checkout;
import dev.vedette.testkit.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs generated input through {@code vedette cli} and a redis-cli, against the same server, and compares their output. */
final class CliComparison {

    private static final String FIXED = """
    flushall
    rpush list a b c d e f g h i j k
    lrange list 0 -1
    select 3
    zadd z 3 a 1e20 b inf c -inf d 0.1 e 1.5e-9 f
    zrange z 0 -1 withscores
    multi
    2 incr n
    lpop n
    exec
    0 ping
    get
    hgetall missing
    smembers missing
    blpop missing 0.001
    debug protocol push
    echo first\rping
    """;

    private static final List<String> PIECES = List.of(
            " ", " ", "a", "b", "\t", "\r", "\"", "'", "\\", "\\n", "\\xff", "\\x0", "\"x y\"", "''", "\u20ac", "\f",
            "#", "\0");

    private static final List<String> SCALARS = List.of(
            "7",
            "true",
            "false",
            "''",
            "'a\\nb\\255'",
            "{double=3}",
            "{double=1e20}",
            "{double=-1/0}",
            "{ok='fine \\200'}",
            "{err='ERR bad \\200'}",
            "{verbatim_string={format='txt',string='x\\ny\\200'}}");

    private CliComparison() {}

    /** Returns lines with arbitrary quoting and line ends, and scripts that return nested replies of every type. */
    static String script(long seed, int lines) {
        Random random = new Random(seed);
        StringBuilder script = new StringBuilder(FIXED);
        for (int i = 0; i < lines; i++) {
            script.append("eval \"return ARGV\" 0 ");
            random.ints(random.nextInt(8), 0, PIECES.size()).forEach(piece -> script.append(PIECES.get(piece)));
            script.append(random.nextBoolean() ? "\n" : "\r\n\n").append(eval(value(random, 3, false)));
        }
        return script.toString();
    }

    /** Returns scripts whose maps have aggregates as values, which redis-cli 7.0 lays out differently. */
    static String nestedMaps(long seed, int lines) {
        Random random = new Random(seed);
        return Stream.generate(() -> eval(value(random, 3, true))).limit(lines).collect(Collectors.joining());
    }

    private static String eval(String value) {
        return "eval " + Quoting.quote("redis.setresp(3) return " + value) + " 0\n";
    }

    private static String value(Random random, int depth, boolean nestsInMaps) {
        int kind = depth == 0 ? 0 : random.nextInt(4);
        if (kind == 0) {
            return SCALARS.get(random.nextInt(SCALARS.size()));
        }
        String elements = Stream.generate(() -> value(random, kind == 1 || nestsInMaps ? depth - 1 : 0, nestsInMaps))
                .limit(random.nextInt(10) == 0 ? 11 : random.nextInt(3))
                .collect(Collectors.joining(",", "{", "}"));
        return kind == 1 ? elements : (kind == 2 ? "{map=" : "{set=") + elements + "}";
    }

    static void inPipe(String reference, int port, String input) throws IOException {
        for (String options : List.of("--raw", "--no-raw", "-3", "-3 --no-raw")) {
            compare(reference, "$CLI -p " + port + " " + options, input);
        }
    }

    /** The output goes to a terminal, which script(1) provides. */
    static void onTerminal(String reference, int port, Path input) throws IOException {
        for (String options : List.of("-2", "-3", "-3 --raw")) {
            compare(reference, "script -qec \"$CLI -p " + port + " " + options + " < " + input + "\" /dev/null", "");
        }
    }

    private static void compare(String reference, String command, String input) throws IOException {
        List<String> expected = output(reference, command, input);
        assertTrue(expected.contains("QUEUED") || expected.contains("QUEUED^M"), expected::toString);
        assertIterableEquals(expected, output(Checkout.file("bin/vedette") + " cli", command, input), command);
    }

    /** Leaves out the duration that redis-cli prints after a slow command. */
    private static List<String> output(String program, String command, String input) throws IOException {
        return Program.shell(command + " | cat -v")
                .env("CLI", program)
                .env("SHELL", "/bin/sh")
                .input(input)
                .output()
                .lines()
                .filter(line -> !line.matches("\\([\\d.]+s\\).*"))
                .toList();
    }
}
