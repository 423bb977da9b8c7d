package dev.vedette.store.state.change;

import dev.vedette.commands.Args;
import dev.vedette.syntax.Decimals;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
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

    /** Receives one iteration's batch: the first {@code length} bytes of an array that is never modified again. */
    @FunctionalInterface
    public interface Reader {
        void batch(long startOffset, byte[] bytes, int length);
    }

    /** Receives each batch for the AOF. When it is called, the batch ends at the stream's current offset and sequence. */
    @FunctionalInterface
    public interface Recorder {
        /** @param streamBytes how many of the bytes belong to the replication stream; the rest are local to a replica */
        void record(byte[] bytes, int length, int streamBytes);
    }

    /** Receives each command of a master's own changes, even while the stream is closed. The array is only lent. */
    @FunctionalInterface
    public interface Tap {
        void command(byte[] array, int from, int to);
    }

    private static final byte[] MULTI = "*1\r\n$5\r\nMULTI\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] EXEC = "*1\r\n$4\r\nEXEC\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] NONE = new byte[0];
    private static final int UNIT_BYTES_MIN = 1024;
    private static final int KEPT_BYTES_MAX = 256 * 1024;

    private boolean open;
    private long offset;
    private int selected = -1;

    private byte[] batch = new byte[4096];
    private int batchLength;
    private final Runnable onFirst;
    private @Nullable Recorder recorder;
    private @Nullable Tap tap;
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

    private byte[] unit = NONE;
    private int unitLength;
    private int[] ends = new int[8];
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

    /** Sets or removes the tap. Set one only between commands. */
    public void setTap(@Nullable Tap newTap) {
        tap = newTap;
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
        open = true;
        selected = -1;
        batchLength = 0;
        local.take();
    }

    /** Stops recording writes. The offset is kept. */
    public void close() {
        open = false;
        batchLength = 0;
        unitLength = 0;
        count = 0;
    }

    /** Returns the offset after the last change. */
    public long offset() {
        return offset;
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
        ensureUnit(length);
        System.arraycopy(resp, from, unit, unitLength, length);
        unitLength += length;
        end(database);
    }

    /** Adds a command. */
    public void add(int database, Args args) {
        if (!collects()) {
            return;
        }
        header('*', args.count());
        for (int i = 0; i < args.count(); i++) {
            word(args.array(i), args.offset(i), args.length(i));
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
        ensureUnit(length + 2);
        System.arraycopy(array, from, unit, unitLength, length);
        unitLength += length;
        unit[unitLength++] = '\r';
        unit[unitLength++] = '\n';
    }

    /** Appends an integer argument, in decimal, to the started command. */
    public void word(long number) {
        header('$', Decimals.length(number));
        ensureUnit(Decimals.LENGTH_MAX + 2);
        unitLength = Decimals.write(number, unit, unitLength);
        unit[unitLength++] = '\r';
        unit[unitLength++] = '\n';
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
        ends[count] = unitLength;
        databases[count++] = database;
    }

    private void header(char type, int number) {
        ensureUnit(3 + Decimals.LENGTH_MAX);
        unit[unitLength++] = (byte) type;
        unitLength = Decimals.write(number, unit, unitLength);
        unit[unitLength++] = '\r';
        unit[unitLength++] = '\n';
    }

    private void ensureUnit(int more) {
        if (unit.length - unitLength < more) {
            int wanted = Math.max(UNIT_BYTES_MIN, Math.addExact(unitLength, more));
            unit = Arrays.copyOf(unit, (int) Math.max(wanted, Math.min(unit.length * 2L, Integer.MAX_VALUE - 16)));
        }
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
        unitLength = 0;
        if (unit.length > KEPT_BYTES_MAX) {
            unit = NONE;
        }
    }

    private void endStreamUnit(boolean wrap) {
        for (int i = 0; i < count; i++) {
            int start = i == 0 ? 0 : ends[i - 1];
            if (tap != null) {
                tap.command(unit, start, ends[i]);
            }
            if (databases[i] != selected) {
                select(databases[i]);
            }
            if (wrap && i == 0) {
                append(MULTI, 0, MULTI.length);
            }
            if (count == 1 && takeOver(unit, unitLength)) {
                unit = NONE;
            } else {
                append(unit, start, ends[i] - start);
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
            int start = i == 0 ? 0 : ends[i - 1];
            appendLocal(unit, start, ends[i] - start);
        }
        if (wrap) {
            appendLocal(EXEC);
        }
        if (database != masterDatabase.getAsInt()) {
            appendLocal(selectMasterDatabase());
        }
    }

    /** Adds an annotation line to the AOF, before the next appended bytes. */
    public void annotate(byte[] line) {
        appendLocal(line);
    }

    private void appendLocal(byte[] bytes) {
        appendLocal(bytes, 0, bytes.length);
    }

    private void appendLocal(byte[] bytes, int from, int length) {
        if (isEmpty()) {
            onFirst.run();
        }
        local.begin(batch, batchLength);
        local.addLocal(bytes, from, length, deferringLocal);
        sequenceShift += length;
    }

    private boolean isEmpty() {
        return batchLength == 0 && local.isEmpty();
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

    /** Appends raw bytes: the master's stream on a replica, or a PING for replicas. */
    public void append(byte[] bytes, int from, int length) {
        if (!isOpen() || length == 0) {
            return;
        }
        if (isEmpty()) {
            onFirst.run();
        }
        local.addStream(bytes, from, length);
        if (batch.length - batchLength < length) {
            batch = Arrays.copyOf(batch, Math.max(batch.length * 2, Math.addExact(batchLength, length)));
        }
        System.arraycopy(bytes, from, batch, batchLength, length);
        batchLength += length;
        offset += length;
    }

    /**
     * Zero-copy form of {@link #append} for a large array at the start of a batch. If it returns true, the caller must
     * not use the array again; otherwise the caller must call {@link #append}.
     */
    public boolean takeOver(byte[] bytes, int length) {
        if (!isOpen() || length <= KEPT_BYTES_MAX || !isEmpty()) {
            return false;
        }
        onFirst.run();
        batch = bytes;
        batchLength = length;
        offset += length;
        return true;
    }

    /** Passes the changes accumulated since the last call to the reader. */
    public void take(Reader reader) {
        if (isEmpty()) {
            return;
        }
        int length = batchLength;
        batchLength = 0;
        byte[] bytes = batch;
        if (bytes.length > KEPT_BYTES_MAX) {
            batch = new byte[4096];
        } else {
            bytes = Arrays.copyOf(batch, length);
        }
        byte[] merged = local.take();
        if (recorder != null && merged != null) {
            recorder.record(merged, merged.length, length);
        } else if (recorder != null) {
            recorder.record(bytes, length, length);
        }
        if (length > 0) {
            reader.batch(offset - length, bytes, length);
        }
    }
}
