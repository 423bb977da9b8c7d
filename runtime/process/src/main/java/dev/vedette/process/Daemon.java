package dev.vedette.process;

import dev.vedette.syntax.BytePath;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.ProcessWords;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Implements {@code daemonize yes}. A JVM cannot fork, so the process starts a copy of itself in a new session without
 * a terminal, then exits. An environment variable marks the copy as the daemon.
 */
public final class Daemon {

    private static final String MARK = "VEDETTE_DAEMON";

    private Daemon() {}

    /** Returns true if this process is the background copy. */
    public static boolean isRunning() {
        return System.getenv(MARK) != null;
    }

    /**
     * Runs this process's command line again in the background.
     *
     * @return the exit status for this process
     */
    public static int start(System.Logger log) {
        try {
            start();
            return 0;
        } catch (IOException e) {
            log.log(System.Logger.Level.WARNING, "Can't run in the background: " + e.getMessage());
            return 1;
        }
    }

    private static void start() throws IOException {
        List<String> command = new ArrayList<>();
        if (Files.isExecutable(Path.of("/usr/bin/setsid"))) {
            command.add("/usr/bin/setsid");
        }
        String[] words =
                ByteText.of(Files.readAllBytes(Path.of("/proc/self/cmdline"))).split("\0", -1);
        command.addAll(List.of(words).subList(0, words.length - 1));
        command.set(
                command.indexOf(words[0]),
                BytePath.text(Path.of("/proc/self/exe").toRealPath()));
        ProcessBuilder builder = new ProcessBuilder(ProcessWords.of(command));
        builder.environment().put(MARK, "yes");
        builder.redirectInput(new File("/dev/null"))
                .redirectOutput(new File("/dev/null"))
                .redirectError(new File("/dev/null"))
                .start();
    }
}
