package dev.vedette.system.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.demo.DemoPlan;
import dev.vedette.testkit.Checkout;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Need;
import dev.vedette.testkit.Needs;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.QuickRound;
import dev.vedette.testkit.RunningProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the {@code console} blocks of the README and the tutorial in a shell, on free ports, and compares the output.
 *
 * <ul>
 *   <li>{@code $ } starts a command, and indented lines continue it. Other lines are its output.
 *   <li>{@code ...} matches any text within a line; alone, it matches one or more lines.
 *   <li>{@code A # or: B} matches either line.
 *   <li>A query is repeated until its output matches. Any other command runs once and must succeed.
 *   <li>A command that ends in {@code &}, and the demo, keep running until {@code wait} or the end of the page.
 * </ul>
 */
@QuickRound
class ManualCommandsIT {

    private static final Pattern QUERY =
            Pattern.compile("(grep|redis-cli -p \\d+ (ping|get|mget|info|sentinel get-master-addr-by-name))\\b.*");
    private static final Pattern PORT = Pattern.compile("\\b(6379|6380|6381|26379)\\b");
    private static final String DEMO = "bin/vedette demo";

    /** Makes redis-cli format replies as it does on a terminal. */
    private static final String TERMINAL_CLI = "redis-cli() { command redis-cli --no-raw \"$@\"; }\n";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    private final List<RunningProgram> background = new ArrayList<>();

    @AfterEach
    void stopBackgroundProcesses() {
        background.forEach(RunningProgram::close);
    }

    @Test
    @Needs(Need.REDIS)
    void readme() throws Exception {
        DemoPlan ports = DemoPlan.onFreePorts(directory, 2, 3);
        int master = ports.masterPort();
        // The longer timeout prevents a spurious failover on a busy machine.
        String options = " --port %d --sentinel-port %d --console-port %d --down-after 5000"
                .formatted(master, ports.sentinelPort(), Ports.reserve());
        play(
                "README.md",
                Map.of(6379, master, 6380, master + 1, 6381, master + 2, 26379, ports.sentinelPort()),
                options);
    }

    @Test
    @Needs(Need.REDIS)
    void tutorial() throws Exception {
        play(
                "docs/getting-started/tutorial.md",
                Map.of(6379, Ports.reserve(), 6380, Ports.reserve(), 6381, Ports.reserve(), 26379, Ports.reserve()),
                "");
    }

    @Test
    void wrongOutputDoesNotMatch() {
        Example example = Example.parse(List.of("$ x", "a=...", "b    # or: c")).getFirst();
        assertTrue(example.matches("a=1\r\nc\n"));
        assertFalse(example.matches("a=1\nd\n"));
        assertFalse(example.matches("a=1\nb\nextra\n"));
        assertFalse(example.matches(""));
    }

    private void play(String page, Map<Integer, Integer> ports, String demoOptions) throws Exception {
        List<Example> examples = Example.parse(Page.read(Page.ROOT.resolve(page)).console().stream()
                .map(line ->
                        PORT.matcher(line).replaceAll(port -> String.valueOf(ports.get(Integer.valueOf(port.group())))))
                .toList());
        assertFalse(examples.isEmpty(), page + " has no console blocks");
        for (Example example : examples) {
            String command = example.command();
            String expectation = "`" + command + "` prints " + example.output();
            if (command.equals(DEMO)) {
                RunningProgram demo = start("exec " + command + demoOptions).stopGracefully();
                background.add(demo);
                demo.awaitOutput(example.output().getLast());
                Eventually.match(expectation, demo::out, example::matches);
            } else if (command.endsWith(" &")) {
                background.add(start("exec " + command.substring(0, command.length() - 1)));
            } else if (command.equals("wait")) {
                for (RunningProgram program : background) {
                    assertEquals(0, program.awaitExit(), program.out() + program.err());
                }
            } else if (QUERY.matcher(command).matches()) {
                Eventually.match(expectation, () -> run(command), example::matches);
            } else {
                String output = run(command);
                assertTrue(example.matches(output), expectation + ", but printed: " + output);
            }
        }
    }

    private String run(String command) throws IOException, InterruptedException {
        try (RunningProgram shell = start(TERMINAL_CLI + command)) {
            int status = shell.awaitExit();
            String output = shell.out() + shell.err();
            assertEquals(0, status, command + ": " + output);
            return output;
        }
    }

    /** Starts a shell in the shared working directory, with its output in a subdirectory of its own. */
    private RunningProgram start(String script) throws IOException {
        return Program.of(
                        "bash",
                        "-ec",
                        "cd ..\n" + script.replace("bin/vedette", "\"$0\"/vedette"),
                        Checkout.file("bin").toString())
                .in(Files.createTempDirectory(directory, "shell"))
                .start();
    }
}
