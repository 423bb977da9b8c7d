package dev.vedette.store.state.disk;

import dev.vedette.store.state.gate.ReplyGate;
import dev.vedette.store.state.gate.ReplyGate.Verdict;
import org.jspecify.annotations.Nullable;

/** The AOF's status, for INFO, the write checks and the reply gate. Written by {@code AppendOnlyFile}; owned by the event loop. */
public final class AppendOnlyState implements ReplyGate.Reader {

    /** The states of {@code AppendOnlyFile}. */
    public enum Phase {
        OFF,
        SUSPENDED,
        NEEDS_BASE,
        ON
    }

    public Phase phase = Phase.OFF;

    /** Gates replies and replication on the disk. */
    public final DiskProgress progress = new DiskProgress();

    /** True while {@code appendonly} is on, even if the first base file is not complete yet. */
    public boolean enabled;
    /** True during DEBUG LOADAOF. Replication from a master must not start meanwhile. */
    public boolean reloading;

    public boolean rewriteInProgress;
    public boolean rewriteScheduled;
    /** Wall-clock start time of the current rewrite. */
    public long rewriteStartMillis;
    /** Duration of the last rewrite, or -1 if there was none. */
    public long lastRewriteSeconds = -1;

    public boolean lastRewriteFailed;
    /** Rewrites started since the server started. */
    public long rewrites;

    public int consecutiveFailures;

    /** True during EXEC. A rewrite requested by a queued command starts after the transaction. */
    public boolean inTransaction;

    /** Why the AOF cannot be written at present, or null. */
    public @Nullable String writeError;

    /** Total size of the base and incremental files. */
    public long currentBytes;
    /** The value of {@link #currentBytes} after the last rewrite or at start-up. */
    public long rewrittenBytes;
    /** How often writes had to wait for a slow disk (INFO aof_delayed_fsync). */
    public long delayedSyncs;
    /** Bytes submitted to the writer thread but not yet written. */
    public long waitingBytes;

    @Override
    public Verdict check(ReplyGate.Position position) {
        return progress.holds(position.sequence(), position.writeSequence()) ? Verdict.HOLD : Verdict.PASS;
    }

    @Override
    public boolean spansEpochs() {
        return true;
    }

    @Override
    public @Nullable String failure(long sequence) {
        return progress.hasFailed(sequence)
                ? "MISCONF Errors writing to the AOF file: " + writeError
                        + ". The command was executed, but a restart may undo it."
                : null;
    }
}
