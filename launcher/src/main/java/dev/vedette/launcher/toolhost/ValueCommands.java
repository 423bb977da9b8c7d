package dev.vedette.launcher.toolhost;

import dev.vedette.keyspace.Value;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.extension.CommandWriter;
import dev.vedette.store.type.DataTypes;
import dev.vedette.store.type.ValueInspector;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.rdb.DumpPayload;
import dev.vedette.wire.rdb.RdbMeta;
import dev.vedette.wire.rdb.RdbPieces;
import dev.vedette.wire.rdb.RdbReader;
import dev.vedette.wire.rdb.RdbVersion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/** Turns one value into the commands that its type declares for AOF rewrites and slot migration. */
final class ValueCommands implements CommandWriter {

    private final RdbVersion format;
    private final long payloadBytesMax;
    private final Consumer<byte[][]> commands;
    private final List<byte[]> arguments = new ArrayList<>();
    private int argumentsEach;
    private boolean divided;

    ValueCommands(RdbVersion format, long payloadBytesMax, Consumer<byte[][]> commands) {
        this.format = format;
        this.payloadBytesMax = payloadBytesMax;
        this.commands = commands;
    }

    /** Loads the reader's next value off-heap, and returns whether its type has written commands. */
    boolean divide(RdbReader reader, byte[] key) throws IOException {
        ValueInspector loader = new ValueInspector(ServerConfig.defaults(Path.of(""))) {
            @Override
            public void string(byte[] name, byte[] value, RdbMeta meta) {}

            @Override
            protected void inspect(byte[] name, RdbMeta meta, Value value) throws IOException {
                divided = DataTypes.of(value).rewrite(key, value, ValueCommands.this);
            }
        };
        try {
            reader.next(loader);
            return divided;
        } finally {
            loader.release();
        }
    }

    @Override
    public long payloadBytesMax() {
        return payloadBytesMax;
    }

    @Override
    public void command(byte[]... command) {
        // Streams have had counters only since Redis 7.0.
        boolean uncounted =
                format == RdbVersion.REDIS_5 && ByteText.of(command[0]).equals("XSETID");
        commands.accept(uncounted ? Arrays.copyOf(command, 3) : command);
    }

    @Override
    public void restore(byte[] key, Value value) {
        byte[] payload =
                DumpPayload.write(true, format, out -> DataTypes.of(value).write(value, out));
        command(ByteText.bytes("RESTORE"), key, ByteText.bytes("0"), payload);
    }

    @Override
    public void beginElements(String name, byte[] key, long count, int each) {
        arguments.clear();
        Collections.addAll(arguments, ByteText.bytes(name), key);
        argumentsEach = each;
    }

    @Override
    public void element(byte[] array, int offset, int length) {
        argument(array, offset, length);
    }

    @Override
    public void element(long length, RdbPieces pieces) throws IOException {
        argument(length, pieces);
    }

    @Override
    public void argument(byte[] array, int offset, int length) {
        add(Arrays.copyOfRange(array, offset, offset + length));
    }

    @Override
    public void argument(long length, RdbPieces pieces) throws IOException {
        ByteBuffer whole = ByteBuffer.allocate(Math.toIntExact(length));
        pieces.writeTo(piece -> whole.put(piece.asByteBuffer()));
        add(whole.array());
    }

    private void add(byte[] argument) {
        arguments.add(argument);
        if (arguments.size() == 2 + argumentsEach) {
            command(arguments.toArray(byte[][]::new));
            arguments.subList(2, arguments.size()).clear();
        }
    }
}
