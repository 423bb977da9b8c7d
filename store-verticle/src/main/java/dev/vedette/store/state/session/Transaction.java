package dev.vedette.store.state.session;

import dev.vedette.commands.Args;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The commands that a client has queued since MULTI. */
public final class Transaction {

    private final List<Args> queued = new ArrayList<>();
    private long anyFlags;
    private long commonFlags = -1;
    private long heldBytes;
    private long pagedBytes;
    private boolean aborted;
    private boolean running;
    private int selected = -1;

    /** Queues a command. If EXEC is certain to fail, only the flags are kept. */
    public void add(Args args, long flags, boolean watchBroken) {
        if (!aborted && !watchBroken) {
            queued.add(args.retainedCopy());
            heldBytes += args.heldBytes();
            pagedBytes += args.longArgumentBytes();
        }
        anyFlags |= flags;
        commonFlags &= flags;
    }

    /** Runs the queued commands, and frees each one's long arguments before the next starts. */
    public void run(Consumer<Args> runner) {
        running = true;
        try {
            for (Args args : queued) {
                // A running command's long arguments may become data.
                heldBytes -= args.longArgumentBytes();
                pagedBytes -= args.longArgumentBytes();
                runner.accept(args);
                args.release();
            }
        } finally {
            running = false;
            release();
        }
    }

    /** Frees the long arguments. A running transaction keeps them, because it completes even if its client is closed. */
    void release() {
        if (!running) {
            queued.forEach(Args::release);
        }
    }

    /** Records that a command was rejected, so that EXEC fails with EXECABORT. */
    public void abort() {
        aborted = true;
    }

    /** Records a queued SELECT, so that the ACL checks of later commands use its database. */
    public void select(int database) {
        selected = database;
    }

    /** Returns the database in which the next queued command will run. */
    public int database(int selectedBeforeMulti) {
        return selected < 0 ? selectedBeforeMulti : selected;
    }

    public boolean isAborted() {
        return aborted;
    }

    public List<Args> queued() {
        return queued;
    }

    /** Returns the union of the commands' {@code CommandFlag} bits. */
    public long anyFlags() {
        return anyFlags;
    }

    /** Returns the intersection of the commands' {@code CommandFlag} bits. */
    public long commonFlags() {
        return commonFlags;
    }

    public long heldBytes() {
        return heldBytes;
    }

    /** Returns the part of {@link #heldBytes} that is long arguments, which are off-heap. */
    public long pagedBytes() {
        return pagedBytes;
    }
}
