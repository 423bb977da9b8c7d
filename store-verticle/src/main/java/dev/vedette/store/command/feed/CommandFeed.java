package dev.vedette.store.command.feed;

import dev.vedette.commands.Args;
import dev.vedette.commands.RedisIndexCommands;
import dev.vedette.keyspace.Keyspace;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.command.PagedArgument;
import dev.vedette.store.state.change.ByteQueue;
import dev.vedette.store.state.session.Session;
import dev.vedette.store.state.session.SessionTransport;
import io.vertx.core.buffer.Buffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Applies a trusted command stream, from the master or an AOF, without ACL or state checks. Thread: the store's event
 * loop.
 *
 * <p>A command's bytes count as applied once it has run, and a transaction's bytes only at its EXEC. A stream that ends
 * inside a transaction therefore leaves no partial effects.
 */
public abstract class CommandFeed implements SessionTransport {

    private static final byte[] NONE = new byte[0];
    /** An empty buffer larger than this is released. */
    private static final int KEPT_BYTES_MAX = 4 << 20;

    /** From this length on, the parsed part of a command or transaction leaves {@link #pending}. */
    private static final int SPILLED_BYTES_MIN = 64 * 1024;

    private final boolean isFile;
    private final Keyspace keyspace;
    private final Dispatcher dispatcher;
    private final RequestParser parser;
    private final Lookahead ahead = new Lookahead();

    /** Input that has not been applied yet. The bytes before {@link #parsed} have been parsed. */
    private byte[] pending = NONE;

    private int length;
    private int parsed;

    /** The unapplied bytes that precede {@link #pending}, off-heap. Those of a file are only counted. */
    private final ByteQueue spilled = new ByteQueue();

    private long spilledBytes;

    /** While commands are running, the offset up to which {@link #pending} has been applied or spilled. */
    private int ranUpTo;
    /** The last parsed command if it was postponed, for example by CLIENT PAUSE; otherwise null. */
    private @Nullable Args paused;

    /** The error count up to which errors have been passed to {@link #tolerates}. */
    private long judgedErrors;
    /** The first error that was not tolerated. */
    private @Nullable FailedCommand fatal;

    /** Imposes no practical size limit, because the stream's writer has already validated its commands. */
    public static class Limits implements RequestParser.Limits {
        private final boolean isFile;

        public Limits(boolean isFile) {
            this.isFile = isFile;
        }

        @Override
        public boolean isFile() {
            return isFile;
        }

        @Override
        public long bulkBytesMax() {
            return Integer.MAX_VALUE - 64;
        }

        /** Short arguments take less memory in one array than in an array each. */
        @Override
        public int contiguousBytesMax() {
            return Integer.MAX_VALUE - 64;
        }

        @Override
        public boolean isUnauthenticated() {
            return false;
        }
    }

    /** Receives long arguments in the keyspace's memory. */
    private final class PagedLimits extends Limits {
        PagedLimits(boolean isFile) {
            super(isFile);
        }

        @Override
        public int pagedBytesMin(Args head) {
            return dispatcher.longRequests().pagedBytesMin(head, session().inTransaction());
        }

        @Override
        public PagedArgument newArgument(int length) {
            return dispatcher.longRequests().newArgument(length);
        }
    }

    public CommandFeed(Keyspace keyspace, Dispatcher dispatcher, boolean isFile) {
        this.keyspace = keyspace;
        this.dispatcher = dispatcher;
        this.isFile = isFile;
        this.parser = new RequestParser(new PagedLimits(isFile));
    }

    public final Dispatcher dispatcher() {
        return dispatcher;
    }

    /** Returns the session that the commands run in. */
    public abstract Session session();

    /** Called with a byte range that has been applied: a command, a transaction or ignorable input. */
    protected abstract void ran(byte[] bytes, int from, int to);

    /** Like {@link #ran}, for a long command or transaction of {@code count} bytes. For a file, the queue is empty. */
    protected abstract void ranLong(ByteQueue bytes, long count);

    /** Handles a message that is not part of the stream, and returns true. Returns false for a command. Not called inside a transaction. */
    protected boolean takesMessage(Args args) {
        return false;
    }

    /** Returns the error with which the feed stops before this command, or null to run it. */
    protected @Nullable String refusal(Args args) {
        return null;
    }

    /** Called on a protocol error. */
    protected abstract void broken(String error);

    /** Called for every error reply. Returns whether the feed may continue after it. */
    protected abstract boolean tolerates(FailedCommand failure);

    /** The feed has stopped at this command, which does not count as executed. */
    protected abstract void rejected(FailedCommand failure);

    /** Buffers input without running it. */
    public final void add(Buffer bytes) {
        int more = bytes.length();
        makeRoom(more);
        bytes.getBytes(0, more, pending, length);
        length += more;
    }

    /** Buffers input without running it. */
    public final void add(byte[] bytes, int count) {
        makeRoom(count);
        System.arraycopy(bytes, 0, pending, length, count);
        length += count;
    }

    private void makeRoom(int more) {
        if (pending.length - length < more) {
            // Grow geometrically or straight to the expected size, because a 512 MB command arrives in thousands of
            // reads.
            long expected = (long) parsed + parser.capacityWanted(Math.addExact(length, more) - parsed);
            // The read that completes the command may also hold the next ones.
            long wanted = Math.max(expected + Math.min(expected, KEPT_BYTES_MAX / 4), pending.length * 3L / 2);
            pending = Arrays.copyOf(pending, (int) Math.min(wanted, Integer.MAX_VALUE - 16));
        }
    }

    /** Runs the buffered commands until one is postponed. Returns false on a protocol error or a fatal command error. */
    public final boolean run() {
        ranUpTo = 0;
        try {
            if (runPaused() && !runParsed()) {
                return false;
            }
            FailedCommand failure = fatal;
            if (failure != null) {
                fatal = null;
                rejected(failure);
                return false;
            }
        } finally {
            ahead.clear(NONE);
        }
        if (parsed - ranUpTo >= SPILLED_BYTES_MIN) {
            spill();
        }
        if (ranUpTo > 0) {
            length -= ranUpTo;
            parsed -= ranUpTo;
            System.arraycopy(pending, ranUpTo, pending, 0, length);
        }
        if (length == 0 && pending.length > KEPT_BYTES_MAX) {
            pending = NONE;
        }
        return true;
    }

    /** Returns whether a command is postponed, for example behind a busy script, which holds up all later ones. */
    public final boolean isHeldUp() {
        return paused != null;
    }

    /** Returns the bytes received but not yet applied. */
    protected final long waitingBytes() {
        return spilledBytes + length;
    }

    /** Retries the postponed command, if any. Returns false if it is still postponed. */
    private boolean runPaused() {
        Args waiting = paused;
        paused = null;
        return waiting == null || runAndRelease(waiting);
    }

    /** Returns false if the command has to wait, or if it failed with a fatal error. */
    private boolean runAndRelease(Args args) {
        try {
            if (!session().inTransaction() && takesMessage(args)) {
                ranUpTo = parsed;
                return true;
            }
            if (run(RedisIndexCommands.translate(args))) {
                passOn();
                return true;
            }
            paused = fatal == null ? args.retainedCopy() : null;
            return false;
        } finally {
            args.release();
        }
    }

    private boolean runParsed() {
        while (true) {
            if (!ahead.next()) {
                RequestParser.Found found = ahead.fill(parser, pending, parsed, length);
                if (found == RequestParser.Found.BROKEN) {
                    broken(parser.error());
                    return false;
                }
                if (found != RequestParser.Found.COMMAND) {
                    parsed = parser.next();
                    if (found == RequestParser.Found.MORE) {
                        return true;
                    }
                    passOn();
                    continue;
                }
                ahead.prefetch(keyspace.database(session().database()));
                ahead.next();
            }
            parsed = ahead.end();
            if (!runAndRelease(ahead.args())) {
                return true;
            }
        }
    }

    /** Reports the applied bytes, except inside a transaction, which is reported as a whole after EXEC. */
    private void passOn() {
        if (session().inTransaction()) {
            return;
        }
        if (spilledBytes == 0) {
            ran(pending, ranUpTo, parsed);
            ranUpTo = parsed;
        } else {
            spill();
            ranLong(spilled, spilledBytes);
            dropSpilled();
        }
    }

    private void spill() {
        if (!isFile) {
            spilled.add(pending, ranUpTo, parsed - ranUpTo);
        }
        spilledBytes += parsed - ranUpTo;
        ranUpTo = parsed;
    }

    private void dropSpilled() {
        spilled.clear();
        spilledBytes = 0;
    }

    /** Executes a command. Returns false if it has to wait, or if it failed with a fatal error. */
    private boolean run(Args args) {
        String refusal = refusal(args);
        if (refusal != null) {
            fatal = FailedCommand.of(args, refusal);
            return false;
        }
        judgedErrors = session().replies().errors();
        if (!dispatcher.dispatch(session(), args, null, 0, 0)) {
            return false;
        }
        checkReply(args);
        session().replies().clear();
        return fatal == null;
    }

    @Override
    public final void checkReply(Args args) {
        // The rest of a transaction may fail too. Logging each failure would take memory, which may be the cause.
        if (fatal == null && session().replies().errors() != judgedErrors) {
            judgedErrors = session().replies().errors();
            FailedCommand failure = FailedCommand.of(args, session().replies().lastError());
            if (!tolerates(failure)) {
                fatal = failure;
            }
        }
    }

    /** Discards all input that has not been applied, including an open transaction. */
    public final void forget() {
        parser.reset();
        dropSpilled();
        if (paused != null) {
            paused.release();
        }
        paused = null;
        session().endPostponement();
        length = 0;
        parsed = 0;
        if (session().inTransaction()) {
            dispatcher.discard(session());
        }
    }

    // ------------------------------------------------------------------ Connection methods

    @Override
    public final void flushSoon() {}

    @Override
    public final void closeAfterFlush() {
        closeNow();
    }

    @Override
    public final long pendingInputBytes() {
        return length - parsed + parser.heldBytes();
    }
}
