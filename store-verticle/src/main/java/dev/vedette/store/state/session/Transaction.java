package dev.vedette.store.state.session;

import dev.vedette.commands.Args;
import java.util.ArrayList;
import java.util.List;

/** The commands that a client has queued since MULTI. */
public final class Transaction {

    private final List<Args> queued = new ArrayList<>();
    private long anyFlags;
    private long commonFlags = -1;
    private long heldBytes;
    private boolean aborted;
    private int selected = -1;

    /** Queues a command. If EXEC is certain to fail, only the flags are kept. */
    public void add(Args args, long flags, boolean watchBroken) {
        if (!aborted && !watchBroken) {
            queued.add(args.copy());
            heldBytes += args.heldBytes();
        }
        anyFlags |= flags;
        commonFlags &= flags;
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
}
