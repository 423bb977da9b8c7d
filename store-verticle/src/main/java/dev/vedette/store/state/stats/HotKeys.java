package dev.vedette.store.state.stats;

import dev.vedette.store.state.session.ByteKey;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** The measurements of one HOTKEYS session: execution time and network bytes, in total and for the heaviest keys. */
public final class HotKeys {

    /** Null if the metric is not tracked. Weights are nanoseconds. */
    public final @Nullable TopKeys byTime;

    /** Null if the metric is not tracked. Weights are request and reply bytes. */
    public final @Nullable TopKeys byBytes;

    /** One in this many commands is attributed to its keys. */
    public final int sampleRatio;

    private long totalNanos;
    private long totalBytes;

    public HotKeys(boolean tracksTime, boolean tracksBytes, int sampleRatio) {
        this.byTime = tracksTime ? new TopKeys() : null;
        this.byBytes = tracksBytes ? new TopKeys() : null;
        this.sampleRatio = sampleRatio;
    }

    /** Adds a client's command to the totals. */
    public void count(long nanos, long bytes) {
        totalNanos += nanos;
        totalBytes += bytes;
    }

    /** Decides at random whether the next command is attributed to its keys. */
    public boolean samples() {
        return ThreadLocalRandom.current().nextInt(sampleRatio) == 0;
    }

    /** Divides a command's cost equally among its keys. */
    public void attribute(List<ByteKey> keys, long nanos, long bytes) {
        for (ByteKey key : keys) {
            if (byTime != null) {
                byTime.add(key, nanos / keys.size());
            }
            if (byBytes != null) {
                byBytes.add(key, bytes / keys.size());
            }
        }
    }

    public long totalNanos() {
        return totalNanos;
    }

    public long totalBytes() {
        return totalBytes;
    }
}
