package dev.vedette.store.state.change;

import dev.vedette.bus.local.StreamBytes;
import dev.vedette.commands.Args;
import dev.vedette.syntax.Decimals;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The ordered, RESP-encoded effects of all writes. The byte position is the replication offset, exactly as Redis would
 * count it ({@code master_repl_offset}).
 *
 * <p>Commands add their effects to an <em>execution unit</em> ({@link #add}). {@link #endUnit} appends the unit to the
 * stream, adding SELECT where needed and wrapping multiple commands in MULTI/EXEC so that readers apply them
 * atomically. Once per event-loop iteration, the owner calls {@link #take} to pass the batch to the readers. While the
 * stream is closed, nothing is encoded and the offset does not advance, as in a Redis without a backlog.
 */
public final class ChangeStream {

    /** Receives one iteration's batch. A reader that keeps the bytes must retain them. */
    @FunctionalInterface
    public interface Reader {
        void batch(long startOffset, StreamBytes bytes);
    }

    /** Like {@link Reader}, for the AOF. When it is called, the batch ends at the stream's current offset and sequence. */
    @FunctionalInterface
    public interface Recorder {
        /** @param streamBytes how many of the bytes belong to the replication stream; the rest are local to a replica */
        void record(StreamBytes bytes, long streamBytes);
    }

    /** Receives each command of a master's own changes, even while the stream is closed. The array is only lent. */
    @FunctionalInterface
    public interface Tap {
        void command(byte[] array, int from, int to);
    }

    private static final byte[] MULTI = "*1\r\n$5\r\nMULTI\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] EXEC = "*1\r\n$4\r\nEXEC\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] CRLF = {'\r', '\n'};
    private static final byte[] NONE = new byte[0];
    private static final int TAPPED_BYTES_KEPT = 4 << 20;

    private boolean open;
    private long offset;
    private int selected = -1;

    /** The last run of {@linkplain #appendSignal signals}. */
    private long signalsStart;

    private long signalsEnd = -1;

    private final ByteQueue batch = new ByteQueue();
    private final Runnable onFirst;
    private @Nullable Recorder recorder;
    private @Nullable Tap tap;
    private byte[] tapped = NONE;
    private @Nullable TimeMarks timeMarks;
    private IntSupplier masterDatabase = () -> 0;

    private boolean muted;
    /** The sequence number minus the offset. */
    private long sequenceShift;

    private boolean replica;
    private boolean applyingMaster;
    private boolean deferringLocal;
    private boolean hasLocalWrites;
    /** Whether the current unit was started on a replica. */
    private boolean localUnit;

    private final LocalWrites local = new LocalWrites();

    private final ByteQueue unit = new ByteQueue();
    private final byte[] line = new byte[Decimals.LENGTH_MAX + 3];
    private long[] ends = new long[8];
    private int[] databases = new int[8];
    private int count;
    private boolean held;

    /**
     * Creates a closed stream. {@code onFirst} runs when a batch gets its first byte, and must schedule {@link #take}.
     */
    public ChangeStream(Runnable onFirst) {
        this.onFirst = onFirst;
    }

    /**
     * Passes each batch to the AOF before any other reader gets it.
     *
     * @param selectedByMaster returns the database that the master's stream has selected
     */
    public void recordTo(Recorder file, IntSupplier selectedByMaster) {
        recorder = file;
        masterDatabase = selectedByMaster;
    }

    /** Makes a master date its changes, or stops that for null. */
    public void setTimeMarks(@Nullable TimeMarks marks) {
        timeMarks = marks;
    }

    /** Appends a time mark if one is due, and returns whether it has. Call it on a master, between units. */
    public boolean markTime() {
        byte[] mark = timeMarks == null || !isOpen() ? null : timeMarks.next();
        if (mark != null) {
            appendSignal(mark);
        }
        return mark != null;
    }

    /** Sets or removes the tap. Set one only between commands. */
    public void setTap(@Nullable Tap newTap) {
        tap = newTap;
        tapped = NONE;
    }

    /** On a replica, units are local writes: they go to the AOF but not into the replication stream. */
    public void setReplica(boolean isReplica) {
        replica = isReplica;
    }

    /** Marks the execution of a master's command. Its effects are not recorded, because its original bytes are appended. */
    public void setApplyingMaster(boolean applying) {
        applyingMaster = applying;
    }

    /** While set, local writes are placed after the next appended bytes: the master's command that caused them. */
    public void setDeferringLocal(boolean deferring) {
        deferringLocal = deferring;
    }

    /** Returns whether the data includes local writes, and so differs from the master's at the same offset. */
    public boolean hasLocalWrites() {
        return hasLocalWrites;
    }

    public void setLocalWrites(boolean present) {
        hasLocalWrites = present;
    }

    /** Returns whether commands should add their effects now. */
    public boolean wantsEffects() {
        return collects() && !applyingMaster;
    }

    private boolean collects() {
        return (open || tap != null) && !muted;
    }

    /** Returns the number of bytes produced so far. Unlike the offset, it includes local writes and never decreases. */
    public long sequence() {
        return offset + sequenceShift;
    }

    /** Returns whether writes are being recorded. */
    public boolean isOpen() {
        return open && !muted;
    }

    /** Suspends recording, without changing the offset, while commands are replayed from a file. */
    public void mute(boolean silent) {
        muted = silent;
    }

    /** Starts recording writes at the given offset. */
    public void open(long atOffset) {
        sequenceShift += offset - atOffset;
        offset = atOffset;
        signalsEnd = -1;
        open = true;
        selected = -1;
        batch.clear();
        local.take().release();
    }

    /** Stops recording writes. The offset is kept. */
    public void close() {
        open = false;
        batch.clear();
        unit.clear();
        count = 0;
    }

    /** Returns the offset after the last change. */
    public long offset() {
        return offset;
    }

    /** Returns the offset without any trailing {@linkplain #appendSignal signals}. */
    public long dataOffset() {
        return offset == signalsEnd ? signalsStart : offset;
    }

    /** Returns the number of commands that have been added but are not in the stream yet. */
    int unitSize() {
        return count;
    }

    /** Forces a SELECT before the next change, for a reader that starts at this offset. */
    public void forgetSelected() {
        selected = -1;
    }

    /** Returns the database selected at the end of the stream, or -1 if the next change will select one. */
    public int selected() {
        return selected;
    }

    // ------------------------------------------------------------------ execution unit

    /** Adds a command that is already RESP-encoded, as received from a client. */
    public void addEncoded(int database, byte[] resp, int from, int length) {
        if (!collects()) {
            return;
        }
        unit.add(resp, from, length);
        end(database);
    }

    /** Adds a command. */
    public void add(int database, Args args) {
        if (!collects()) {
            return;
        }
        header('*', args.count());
        for (int i = 0; i < args.count(); i++) {
            word(args, i);
        }
        end(database);
    }

    /** Adds a command. */
    public void add(int database, byte[]... words) {
        if (!collects()) {
            return;
        }
        header('*', words.length);
        for (byte[] word : words) {
            word(word, 0, word.length);
        }
        end(database);
    }

    /**
     * Starts a command with the given number of arguments. Supply them with {@link #word} and finish with {@link #end}.
     * Requires {@link #wantsEffects}.
     */
    public void begin(int words) {
        header('*', words);
    }

    /** Appends an argument to the started command. */
    public void word(byte[] array, int from, int length) {
        header('$', length);
        unit.add(array, from, length);
        unit.add(CRLF, 0, CRLF.length);
    }

    /** Appends a copy of argument {@code i} to the started command. */
    public void word(Args args, int i) {
        if (args.longArgument(i) == null) {
            word(args.array(i), args.offset(i), args.length(i));
        } else {
            word(args.length(i), queue -> args.forEachPiece(i, (_, piece, length) -> queue.add(piece, 0, length)));
        }
    }

    /** Appends an argument to the started command. The writer must add exactly {@code length} bytes to the queue. */
    public void word(int length, Consumer<ByteQueue> writer) {
        header('$', length);
        writer.accept(unit);
        unit.add(CRLF, 0, CRLF.length);
    }

    /** Appends an integer argument, in decimal, to the started command. */
    public void word(long number) {
        header('$', Decimals.length(number));
        endLine(Decimals.write(number, line, 0));
    }

    /** Finishes the started command. */
    public void end(int database) {
        if (count == 0) {
            localUnit = replica;
            hasLocalWrites |= replica;
        }
        if (count == ends.length) {
            ends = Arrays.copyOf(ends, count * 2);
            databases = Arrays.copyOf(databases, count * 2);
        }
        ends[count] = unit.size();
        databases[count++] = database;
    }

    private void header(char type, int number) {
        line[0] = (byte) type;
        endLine(Decimals.write(number, line, 1));
    }

    private void endLine(int length) {
        line[length] = '\r';
        line[length + 1] = '\n';
        unit.add(line, 0, length + 2);
    }

    /**
     * Appends the current unit to the stream.
     *
     * @param atomic whether to wrap multiple commands in MULTI/EXEC
     */
    public void endUnit(boolean atomic) {
        if (count == 0 || held) {
            return;
        }
        if (localUnit) {
            endLocalUnit(atomic && count > 1);
        } else {
            endStreamUnit(atomic && count > 1);
        }
        count = 0;
        unit.clear();
    }

    private long commandBytes(int index) {
        return ends[index] - (index == 0 ? 0 : ends[index - 1]);
    }

    /** Passes the unit's first remaining command to the tap. */
    private void passTo(Tap receiver, int length) {
        byte[] array = length <= tapped.length ? tapped : new byte[length];
        tapped = length <= TAPPED_BYTES_KEPT ? array : tapped;
        unit.copyTo(array, length);
        receiver.command(array, 0, length);
    }

    private void endStreamUnit(boolean wrap) {
        markTime();
        for (int i = 0; i < count; i++) {
            long length = commandBytes(i);
            if (tap != null) {
                passTo(tap, Math.toIntExact(length));
            }
            if (databases[i] != selected) {
                select(databases[i]);
            }
            if (wrap && i == 0) {
                append(MULTI, 0, MULTI.length);
            }
            if (isOpen()) {
                moveToBatch(unit, length);
            } else {
                unit.skip(length);
            }
        }
        if (wrap) {
            append(EXEC, 0, EXEC.length);
        }
    }

    /** Surrounds the unit with SELECTs, so that the master's stream continues in its own database. */
    private void endLocalUnit(boolean wrap) {
        int database = -1;
        for (int i = 0; i < count; i++) {
            if (databases[i] != database) {
                database = databases[i];
                appendLocal(selectCommand(database));
            }
            if (wrap && i == 0) {
                appendLocal(MULTI);
            }
            unit.moveTo(localQueue(commandBytes(i)), commandBytes(i));
        }
        if (wrap) {
            appendLocal(EXEC);
        }
        if (database != masterDatabase.getAsInt()) {
            appendLocal(selectMasterDatabase());
        }
    }

    /** Adds an annotation line to the AOF, before the next appended bytes. */
    public void annotate(byte[] annotation) {
        appendLocal(annotation);
    }

    private void appendLocal(byte[] bytes) {
        localQueue(bytes.length).add(bytes, 0, bytes.length);
    }

    /** Counts a local write of this length, and returns the queue to add it to. */
    private ByteQueue localQueue(long length) {
        scheduleTake();
        sequenceShift += length;
        return local.queueAfter(batch, deferringLocal);
    }

    private void scheduleTake() {
        if (isEmpty()) {
            onFirst.run();
        }
    }

    private boolean isEmpty() {
        return batch.size() == 0 && local.isEmpty();
    }

    /** Returns the SELECT command for the database that the master's stream has selected. */
    public byte[] selectMasterDatabase() {
        return selectCommand(masterDatabase.getAsInt());
    }

    /** While held, {@link #endUnit} does nothing, because the command that is filling the unit has been suspended. */
    public void hold(boolean hold) {
        held = hold;
    }

    private void select(int database) {
        byte[] command = selectCommand(database);
        append(command, 0, command.length);
        selected = database;
    }

    private static byte[] selectCommand(int database) {
        return ("*2\r\n$6\r\nselect\r\n$" + Decimals.length(database) + "\r\n" + database + "\r\n")
                .getBytes(StandardCharsets.US_ASCII);
    }

    // ------------------------------------------------------------------ batch

    /** Appends a command for the replicas that changes no data, such as PING. */
    public void appendSignal(byte[] command) {
        signalsStart = dataOffset();
        append(command, 0, command.length);
        signalsEnd = offset;
    }

    /** Appends raw bytes: the master's stream on a replica, or that of a slot import. */
    public void append(byte[] bytes, int from, int length) {
        if (!isOpen() || length == 0) {
            return;
        }
        scheduleTake();
        local.addStream(bytes, from, length);
        batch.add(bytes, from, length);
        offset += length;
    }

    /** Like the overload above, but moves the queue's bytes without copying them. */
    public void append(ByteQueue bytes) {
        if (isOpen()) {
            moveToBatch(bytes, bytes.size());
        }
    }

    private void moveToBatch(ByteQueue source, long length) {
        scheduleTake();
        local.addStream(source, length);
        source.moveTo(batch, length);
        offset += length;
    }

    /** Returns the number of bytes that the next {@link #take} passes to the AOF. */
    public long batchBytes() {
        return local.isEmpty() ? batch.size() : local.size();
    }

    /** Passes the changes accumulated since the last call to the reader. */
    public void take(Reader reader) {
        if (isEmpty()) {
            return;
        }
        StreamBytes stream = batch.takeAll();
        StreamBytes recorded = local.isEmpty() ? stream.retain() : local.take();
        try {
            if (recorder != null) {
                recorder.record(recorded, stream.length());
            }
            if (stream.length() > 0) {
                reader.batch(offset - stream.length(), stream);
            }
        } finally {
            recorded.release();
            stream.release();
        }
    }
}
