package dev.vedette.system.manual;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares output with the manual, except for the build's version, column widths, progress lines and the winners of elections. */
final class VaryingOutput {

    private VaryingOutput() {}

    static void assertMatches(Example example, String actual) {
        Example expected = new Example(example.command(), masked(example.output().stream()));
        assertTrue(
                expected.matches(
                        masked(actual.lines()).stream().map(line -> line + "\n").collect(Collectors.joining())),
                "`" + example.command() + "` prints " + example.output() + ", but printed:\n" + actual);
    }

    private static List<String> masked(Stream<String> lines) {
        return lines.filter(line -> !line.matches("bash: line \\d+: +\\d+ Killed .*|Waiting: .*"))
                .map(line -> line.replaceAll(" +", " ")
                        .replaceAll("Vedette \\d[\\w.-]*( \\([\\w-]+\\))?", "VERSION")
                        .replaceAll(", commit [\\w-]+$", ", COMMIT")
                        .replaceAll(" sentinel (leader|follower) ", " VOTER ")
                        .replaceAll(" (master - up VERSION -|replica - in sync VERSION \\d+ B) ", " IN-SYNC "))
                .toList();
    }
}
