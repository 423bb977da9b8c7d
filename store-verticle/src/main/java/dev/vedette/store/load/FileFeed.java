package dev.vedette.store.load;

import dev.vedette.keyspace.Keyspace;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.command.feed.ClockAnnotation;
import dev.vedette.store.command.feed.CommandFeed;
import dev.vedette.store.command.feed.FailedCommand;
import dev.vedette.store.platform.heap.HeapLimit;
import dev.vedette.store.state.change.ByteQueue;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.session.Session;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Executes the commands of one AOF file, and stops at the first command that cannot be applied. Runs on the event loop. */
final class FileFeed extends CommandFeed {

    private final Instance instance;
    private final String fileName;
    private final boolean staleKeysInBase;
    private final Session session;
    private Runnable resumed = () -> {};
    private long position;
    private boolean errorExpected;
    private long loggedMillis = -1;
    private boolean skipped;
    private boolean malformed;
    private @Nullable String rejection;

    /**
     * @param position the file offset of the first byte that will be fed
     * @param staleKeysInBase whether the base is a plain dump with expired keys. Earlier releases used dump.rdb as the first
     *     base after dropping its expired keys from memory, so a logged command may collide with such a key.
     */
    public FileFeed(
            Instance instance,
            Keyspace keyspace,
            Dispatcher dispatcher,
            String fileName,
            long position,
            boolean staleKeysInBase) {
        super(keyspace, dispatcher, true);
        this.instance = instance;
        this.fileName = fileName;
        this.position = position;
        this.staleKeysInBase = staleKeysInBase;
        session = new Session(-1, this, instance.clock.nowMillis());
        session.becomeMaster();
    }

    /** Sets the listener that runs when the feed continues after {@link #isHeldUp}. */
    public void onResume(Runnable listener) {
        resumed = listener;
    }

    /** Executes the next bytes. Afterwards check {@link #isMalformed} and {@link #rejection}. */
    public void take(byte[] bytes, int count) {
        add(bytes, count);
        instance.clock.tick();
        run();
    }

    /** Returns whether the feed stopped at bytes that are not RESP. */
    public boolean isMalformed() {
        return malformed;
    }

    /** Returns the message for the command that could not be applied, or null. */
    public @Nullable String rejection() {
        return rejection;
    }

    /** Returns whether a command failed because of an expired key in the base. */
    public boolean hasSkippedCommands() {
        return skipped;
    }

    /** Returns the file offset after the last complete command or transaction. */
    public long position() {
        return position;
    }

    /** Returns whether the bytes so far end inside a command or transaction. */
    public boolean isCutShort() {
        return waitingBytes() > 0;
    }

    @Override
    public Session session() {
        return session;
    }

    @Override
    protected void ran(byte[] bytes, int from, int to) {
        position += to - from;
        if (bytes[from] == '#') {
            errorExpected |= Arrays.equals(bytes, from, to, FailedCommand.EXPECTED, 0, FailedCommand.EXPECTED.length);
            loggedMillis = Math.max(loggedMillis, ClockAnnotation.parse(bytes, from, to));
        } else {
            forgetAnnotations();
        }
    }

    @Override
    protected void ranLong(ByteQueue bytes, long count) {
        position += count;
        forgetAnnotations();
    }

    private void forgetAnnotations() {
        errorExpected = false;
        loggedMillis = -1;
    }

    @Override
    public long writeTimeMillis(long nowMillis) {
        return loggedMillis;
    }

    @Override
    protected void broken(String error) {
        malformed = true;
    }

    @Override
    protected boolean tolerates(FailedCommand failure) {
        if (!failure.isUnderstood()) {
            return false;
        }
        if (errorExpected) {
            return true;
        }
        boolean tolerated = failure.isScript() || staleKeysInBase;
        if (tolerated) {
            skipped |= !failure.isScript();
            instance.log.log(System.Logger.Level.WARNING, describe(failure) + " Loading continues.");
        }
        return tolerated;
    }

    @Override
    protected void rejected(FailedCommand failure) {
        if (failure.isHeapFull()) {
            rejection = "Not enough memory for the data set: " + failure.cause() + " at offset " + position
                    + " of the append only file " + fileName + ", which is intact. " + HeapLimit.REMEDY;
            return;
        }
        rejection =
                describe(failure) + " Load the AOF with the server that wrote it and run BGREWRITEAOF there, or remove"
                        + " the command from a copy of the file.";
    }

    private String describe(FailedCommand failure) {
        return (failure.isUnknown() ? "Unknown command '" : "Failed to apply command '") + failure.name()
                + "' reading the append only file " + fileName + " at offset " + position + ": "
                + failure.error().strip()
                + (failure.explanation().isEmpty() ? "." : ". " + failure.explanation());
    }

    @Override
    public void resume() {
        if (rejection == null) {
            run();
        }
        resumed.run();
    }

    @Override
    public boolean isInTask() {
        return true;
    }

    @Override
    public void closeNow() {}

    @Override
    public String remoteAddress() {
        return "";
    }

    @Override
    public String localAddress() {
        return "";
    }
}
