package dev.vedette.tools.transfer.copy;

import dev.vedette.syntax.ByteText;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The names of the keys that have changed, on either side and in any database, since they were last compared. If a change names
 * no key, or the names exceed the memory limit, the set is incomplete until the next {@link #restart}. Thread-safe.
 */
public final class ChangedKeys {

    private static final int OVERHEAD_BYTES_PER_KEY = 100;

    /** Old servers replicate a script verbatim, and it may write undeclared keys. */
    private static final Set<String> ANY_KEY = Set.of("flushall", "flushdb", "swapdb", "eval", "evalsha");

    private final long bytesMax;
    private final Predicate<String> excluded;
    private final Set<String> commands = new HashSet<>();
    private Set<String> keys = new HashSet<>();
    private long bytes;
    private @Nullable String gap = "no earlier comparison is available";

    ChangedKeys(long bytesMax, Predicate<String> excluded) {
        this.excluded = excluded;
        this.bytesMax = bytesMax;
    }

    /** Starts collecting. The caller then compares all keys. */
    public synchronized void restart() {
        take();
        gap = null;
    }

    /** Records a write from the source's replication stream. */
    synchronized void record(StreamCommand command) {
        commands.add(command.name);
        if (ANY_KEY.contains(command.name)) {
            invalidate("the source ran " + command.name.toUpperCase(Locale.ROOT));
        } else if (gap == null) {
            for (StreamCommand part : command.split()) {
                part.keys().forEach(key -> add(ByteText.of(key)));
            }
        }
    }

    public synchronized void add(String key) {
        if (gap == null && !excluded.test(key) && keys.add(key)) {
            bytes += key.length() + OVERHEAD_BYTES_PER_KEY;
        }
        if (bytes > bytesMax) {
            invalidate("keys changed faster than they could be compared");
        }
    }

    public synchronized void invalidate(String reason) {
        take();
        gap = Objects.requireNonNullElse(gap, reason);
    }

    /** Returns why the set is incomplete, or null. */
    public synchronized @Nullable String gap() {
        return gap;
    }

    public synchronized boolean mayContain(String key) {
        return gap != null || keys.contains(key);
    }

    /** Returns whether the source has ever sent this command, named in lower case. */
    public synchronized boolean sourceRuns(String command) {
        return commands.contains(command);
    }

    /** Returns true if the keys should be compared now, to stay within the memory limit. */
    public synchronized boolean isFillingUp() {
        return bytes > bytesMax / 4;
    }

    /** Removes and returns all names. */
    public synchronized List<String> take() {
        List<String> taken = List.copyOf(keys);
        keys = new HashSet<>();
        bytes = 0;
        return taken;
    }
}
