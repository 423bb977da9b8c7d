package dev.vedette.store.persistence.snapshot;

import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.Value;
import dev.vedette.store.extension.CommandWriter;
import dev.vedette.store.type.DataTypes;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Decimals;
import dev.vedette.topology.StandbyPosition;
import dev.vedette.wire.rdb.DumpPayload;
import dev.vedette.wire.rdb.RdbPieces;
import dev.vedette.wire.rdb.RdbSink;
import java.io.IOException;

/**
 * Writes a dataset as RESP commands, for an AOF base with {@code aof-use-rdb-preamble no}. A value that its type does not rewrite is
 * written as RESTORE.
 */
final class DataSetCommands implements DataSetWriter, CommandWriter {

    private static final int BATCH_ELEMENTS_MAX = 64;
    private static final byte[] NO_TTL = {'0'};

    private final DumpStyle style;
    private final CommandBuffer output;
    /** The elements of a command whose length is not known yet. */
    private final CommandBuffer batch;

    // The collection being written.
    private byte[] command = {};
    private byte[] key = {};
    private int argumentsEach;
    private long argumentsLeft;
    private int batchElements;
    private boolean batchWritten;

    DataSetCommands(DumpStyle style, RdbSink out) {
        this.style = style;
        this.output = new CommandBuffer(out);
        this.batch = new CommandBuffer(output);
    }

    @Override
    public void begin() throws IOException {
        if (style.stamped()) {
            byte[] stamp = ByteText.bytes("#TS:" + style.nowMillis() / 1000 + "\r\n");
            output.write(stamp, 0, stamp.length);
        }
        for (StandbyPosition position : style.standby().all()) {
            command(ByteText.bytes("PING"), ByteText.bytes(position.text()));
        }
        for (byte[] library : style.functions()) {
            command(ByteText.bytes("FUNCTION"), ByteText.bytes("LOAD"), library);
        }
    }

    @Override
    public void selectDb(int database) throws IOException {
        command(ByteText.bytes("SELECT"), Decimals.bytes(database));
    }

    @Override
    public void write(Object entry) throws IOException {
        byte[] name = Entries.key(entry);
        Value value = Entries.value(entry);
        if (value == null) {
            command(ByteText.bytes("SET"), name, Entries.stringBytes(entry));
        } else if (!DataTypes.of(value).rewrite(name, value, this)) {
            restore(name, value);
        }
        long expireAt = Entries.expireAt(entry);
        if (expireAt >= 0) {
            command(ByteText.bytes("PEXPIREAT"), name, Decimals.bytes(expireAt));
        }
    }

    /** The index definitions come last, so that the indexes are built in the background and do not delay the load. */
    @Override
    public void end() throws IOException {
        if (!style.definitions().isEmpty()) {
            selectDb(0);
        }
        for (byte[][] definition : style.definitions()) {
            command(definition);
        }
        flush();
    }

    void flush() throws IOException {
        output.flush();
    }

    // ------------------------------------------------------------------ commands

    @Override
    public void command(byte[]... words) throws IOException {
        output.header('*', words.length);
        for (byte[] word : words) {
            output.argument(word, 0, word.length);
        }
    }

    @Override
    public void beginElements(String commandName, byte[] name, long count, int argumentsEach) {
        command = ByteText.bytes(commandName);
        key = name;
        argumentsLeft = count * argumentsEach;
        this.argumentsEach = argumentsEach;
    }

    @Override
    public void element(byte[] array, int offset, int count) throws IOException {
        batchElements++;
        argument(array, offset, count);
    }

    @Override
    public void element(long count, RdbPieces pieces) throws IOException {
        batchElements++;
        argument(count, pieces);
    }

    @Override
    public void argument(byte[] array, int offset, int count) throws IOException {
        destination(count).argument(array, offset, count);
        endArgument();
    }

    @Override
    public void argument(long count, RdbPieces pieces) throws IOException {
        destination(count).argument(count, pieces);
        endArgument();
    }

    /** An element that does not fit the batch is the last of its command, so the receiver buffers only one large element. */
    private CommandBuffer destination(long argumentBytes) throws IOException {
        if (!batchWritten && !batch.fits(argumentBytes)) {
            writeBatch();
        }
        return batchWritten ? output : batch;
    }

    private void endArgument() throws IOException {
        if (--argumentsLeft % argumentsEach != 0) {
            return;
        }
        if (!batchWritten && (argumentsLeft == 0 || batchElements == BATCH_ELEMENTS_MAX)) {
            writeBatch();
        }
        if (batchWritten) {
            batchWritten = false;
            batchElements = 0;
        }
    }

    private void writeBatch() throws IOException {
        output.header('*', 2 + (long) batchElements * argumentsEach);
        output.argument(command, 0, command.length);
        output.argument(key, 0, key.length);
        batch.flush();
        batchWritten = true;
    }

    /** Serializes the value twice, because the payload's length comes first. */
    @Override
    public void restore(byte[] name, Value value) throws IOException {
        DumpPayload.Encoder payload = new EntryPayloads(style.compression(), style.nowMillis()).valueEncoder(value);
        beginElements("RESTORE", name, 1, 2);
        element(NO_TTL, 0, NO_TTL.length);
        argument(payload.length(), payload::writeTo);
    }
}
