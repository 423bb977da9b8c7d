package dev.vedette.process.system;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * Sets the process's score for the kernel's OOM killer ({@code oom-score-adj}). A higher score is killed first. Turning
 * the directive off restores the inherited score.
 *
 * <p>Runs on the server's event loop.
 */
public final class OomScore {

    private static final int MAX = 1000;

    private final Path file;
    private final System.Logger log;
    private @Nullable Integer inherited;

    public OomScore(System.Logger log) {
        this(Path.of("/proc/self/oom_score_adj"), log);
    }

    OomScore(Path file, System.Logger log) {
        this.file = file;
        this.log = log;
    }

    /**
     * Sets the score, and logs a failure.
     *
     * @param mode no, yes (relative to the inherited score) or absolute
     * @return whether the kernel accepted the score
     */
    public boolean set(String mode, int value) {
        Integer before = inherited;
        boolean off = mode.equals("no");
        if (off && before == null) {
            return true;
        }
        try {
            if (before == null) {
                before = Integer.valueOf(
                        Files.readString(file, StandardCharsets.US_ASCII).strip());
                inherited = before;
            }
            int score = off ? before : mode.equals("absolute") ? value : before + value;
            // The proc file needs the number in a single write, and must be opened with WRITE only.
            Files.writeString(
                    file, Math.clamp(score, -MAX, MAX) + "\n", StandardCharsets.US_ASCII, StandardOpenOption.WRITE);
            if (off) {
                inherited = null;
            }
            return true;
        } catch (IOException | NumberFormatException refused) {
            log.log(Level.WARNING, "Unable to set oom_score_adj: " + refused.getMessage());
            return false;
        }
    }
}
