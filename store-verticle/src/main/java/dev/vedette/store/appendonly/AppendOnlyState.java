package dev.vedette.store.appendonly;

import org.jspecify.annotations.Nullable;

/**
 * How the append-only file stands, for INFO and the checks that depend on it. Plain fields, written by
 * {@link AppendOnlyFile}; owned by the event loop.
 */
public final class AppendOnlyState {

    /** For clients whose replies wait for the disk. */
    public final DiskProgress progress = new DiskProgress();

    /** Whether changes are written, if only behind a first base that is not complete yet. */
    public boolean enabled;
    /** DEBUG LOADAOF is under way: no master's stream may begin. */
    public boolean reloading;

    public boolean rewriteInProgress;
    public boolean rewriteScheduled;
    /** Wall-clock milliseconds at which the rewrite under way began. */
    public long rewriteStartMillis;
    /** Seconds that the last rewrite took, or -1. */
    public long lastRewriteSeconds = -1;

    public boolean lastRewriteFailed;
    /** Rewrites begun since the start. */
    public long rewrites;

    public int consecutiveFailures;

    /** Queued commands are being run: a rewrite that one of them asks for comes behind all. */
    public boolean inTransaction;

    /** Clients that wait until the disk has something: those of WAITAOF. */
    public int waitingClients;

    /** Why nothing can be written to the file at present, or null. */
    public @Nullable String writeError;

    /** Bytes of all files that are needed. */
    public long currentBytes;
    /** What {@link #currentBytes} was after the last rewrite, or at the start. */
    public long rewrittenBytes;
    /** How often the disk took so long that writes had to wait. */
    public long delayedSyncs;
    /** Changes that wait to be written, in bytes. */
    public long waitingBytes;
}
