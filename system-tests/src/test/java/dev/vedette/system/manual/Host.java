package dev.vedette.system.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.testkit.Checkout;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** A reader's shell, with its own home directory and network namespace. Examples can therefore use their printed addresses and ports. */
final class Host implements AutoCloseable {

    /** A reader would repeat these until the deployment has caught up. */
    private static final Pattern REPEATABLE = Pattern.compile(
            "(vedette (status|group remove|restore \\S+ --list)|grep|ls"
                    + "|redis-cli( -h \\S+)?( -p \\d+)? (ping|get|info|sentinel (ckquorum|get-master-addr-by-name)))\\b.*");

    /** Replies are formatted as on a terminal. The tests run as root, and each host's home is named after its address. */
    private static final String PROFILE = """
            trap 'kill -9 $(jobs -p)' EXIT
            unset REDISCLI_AUTH
            redis-cli() { command redis-cli --no-raw "$@"; }
            sudo() { "$@"; }
            scp() { local to=${!#}; cp "${@:2:$#-2}" "../${to/://}"; }
            ip link set lo up""";

    private final Process shell;
    private final Path outputs;
    private int commands;

    /** Starts the shell. Call {@link #logIn} next. */
    Host(Path home) throws IOException {
        outputs = Files.createDirectories(home.resolve(".outputs"));
        shell = Program.of("unshare", "--net", "--mount", "bash")
                .in(home)
                .env("HOME", home.toString())
                .env("PATH", Checkout.file("bin") + ":" + System.getenv("PATH"))
                .startPiped(outputs.resolve("shell"));
    }

    /** Prepares the shell. Once this returns, its namespace exists. */
    void logIn() throws IOException {
        run(PROFILE);
    }

    long pid() {
        return shell.pid();
    }

    /** Runs a command that must succeed without output. */
    void run(String command) throws IOException {
        play(new Example(command, List.of()));
    }

    /** Runs an example, and checks its output and exit status. */
    void play(Example example) throws IOException {
        if (REPEATABLE.matcher(example.command()).matches()) {
            Eventually.holds(example.command() + " prints its output", () -> playOnce(example));
        } else {
            playOnce(example);
        }
    }

    private void playOnce(Example example) throws IOException {
        String command = example.command();
        Path output = outputs.resolve(++commands + ".out");
        Path statusFile = outputs.resolve(commands + ".status");
        shell.outputWriter()
                .append("{ %s\n} < /dev/null > '%s' 2>&1; echo $? > '%s'\n".formatted(command, output, statusFile))
                .flush();
        String status = Eventually.match(
                command + " has finished", () -> Files.readString(statusFile), text -> text.endsWith("\n"));
        if (!command.endsWith(" &")) {
            VaryingOutput.assertMatches(example, Files.readString(output));
        } else if (!example.output().isEmpty()) {
            Eventually.holds(
                    command + " has started", () -> VaryingOutput.assertMatches(example, Files.readString(output)));
        }
        assertEquals(
                example.output().contains("Health: degraded") ? "1" : "0",
                status.strip(),
                "The exit status of " + command);
    }

    @Override
    public void close() {
        List<ProcessHandle> programs = shell.descendants().toList();
        programs.forEach(ProcessHandle::destroyForcibly);
        shell.destroyForcibly().onExit().join();
        // A dead process has no command, even if nothing reaps it.
        Eventually.equal(
                "whether all programs have exited",
                true,
                () -> programs.stream()
                        .allMatch(program -> program.info().command().isEmpty()));
    }
}
