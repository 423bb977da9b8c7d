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

    /** Gates replies and replication on the disk. */
    public final DiskProgress progress = new DiskProgress();

    public final BackgroundJob rewrite = new BackgroundJob();

    private Phase phase = Phase.OFF;
    private boolean reloading;

    private int consecutiveFailures;
    private boolean inTransaction;
    private @Nullable String writeError;
    private long currentBytes;
    private long rewrittenBytes;
    private long delayedSyncs;
    private long waitingBytes;

    public void enter(Phase next) {
        phase = next;
    }

    /** True while {@code appendonly} is on, even if the first base file is not complete yet. */
    public boolean isEnabled() {
        return phase != Phase.OFF;
    }

    public void opened(long baseBytes, long allBytes) {
        rewrittenBytes = baseBytes;
        currentBytes = allBytes;
    }

    public void appended(long bytes) {
        currentBytes += bytes;
    }

    public void rewritten(long bytes) {
        opened(bytes, bytes);
        rewrite.recordOutcome(true);
        forgetFailures();
    }

    public void rewriteFailed() {
        rewrite.recordOutcome(false);
        consecutiveFailures++;
    }

    /** Ends the backoff of automatic rewrites. */
    public void forgetFailures() {
        consecutiveFailures = 0;
    }

    /** Makes the server refuse writes for the given reason, or accept them again if it is null. */
    public void refuseWrites(@Nullable String reason) {
        writeError = reason;
    }

    public void countDelayedSync() {
        delayedSyncs++;
    }

    public void sampleQueue(long bytes) {
        waitingBytes = bytes;
    }

    public void deferRewrites(boolean defer) {
        inTransaction = defer;
    }

    public void markReloading(boolean active) {
        reloading = active;
    }

    public Phase phase() {
        return phase;
    }

    /** True during DEBUG LOADAOF. Replication from a master must not start meanwhile. */
    public boolean isReloading() {
        return reloading;
    }

    /** True during EXEC. A rewrite requested by a queued command starts after the transaction. */
    public boolean defersRewrites() {
        return inTransaction;
    }

    /** Why the AOF cannot be written at present, or null. */
    public @Nullable String writeError() {
        return writeError;
    }

    public int consecutiveFailures() {
        return consecutiveFailures;
    }

    /** Total size of the base and incremental files. */
    public long currentBytes() {
        return currentBytes;
    }

    /** The value of {@link #currentBytes} after the last rewrite or at start-up. */
    public long rewrittenBytes() {
        return rewrittenBytes;
    }

    /** How often writes had to wait for a slow disk (INFO aof_delayed_fsync). */
    public long delayedSyncs() {
        return delayedSyncs;
    }

    /** Bytes submitted to the writer thread but not yet written. */
    public long waitingBytes() {
        return waitingBytes;
    }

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
