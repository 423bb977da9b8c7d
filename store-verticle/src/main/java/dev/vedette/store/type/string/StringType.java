package dev.vedette.store.type.string;

import dev.vedette.keyspace.StringValue;
import dev.vedette.keyspace.ValueType;
import dev.vedette.store.command.Command;
import dev.vedette.store.extension.CommandWriter;
import dev.vedette.store.type.spi.DataType;
import dev.vedette.syntax.Decimals;
import dev.vedette.wire.rdb.RdbPieces;
import dev.vedette.wire.rdb.RdbWriter;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.List;

/** Strings, bitmaps and HyperLogLogs. Only a string too large for a cell is a value object; see {@code Entries}. */
public final class StringType implements DataType<StringValue> {

    @Override
    public String name() {
        return ValueType.STRING.word();
    }

    @Override
    public List<List<Command>> commands() {
        return List.of(
                StringCommands.FAMILY, ComparisonCommands.FAMILY, BitCommands.FAMILY, HyperLogLogCommands.FAMILY);
    }

    @Override
    public void write(StringValue string, RdbWriter out) throws IOException {
        out.string(string.length(), pieces(string));
    }

    /** Splits a long string, so that the receiver never buffers it whole. */
    @Override
    public boolean rewrite(byte[] key, StringValue string, CommandWriter out) throws IOException {
        if (string.length() <= StringValue.PAGE_BYTES) {
            out.beginElements("SET", key, 1, 1);
            out.element(string.length(), pieces(string));
            return true;
        }
        long at = 0;
        for (MemorySegment page : string.views(0, string.length())) {
            byte[] offset = Decimals.bytes(at);
            out.beginElements("SETRANGE", key, 1, 2);
            out.element(offset, 0, offset.length);
            out.argument(page);
            at += page.byteSize();
        }
        return true;
    }

    private static RdbPieces pieces(StringValue string) {
        return RdbPieces.of(string.views(0, string.length()));
    }
}
