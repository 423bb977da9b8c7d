package dev.vedette.store.type.sortedset;

import dev.vedette.keyspace.PackableValue;
import dev.vedette.keyspace.ValueType;
import dev.vedette.store.command.Command;
import dev.vedette.store.extension.CommandWriter;
import dev.vedette.store.type.spi.DataType;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Decimals;
import dev.vedette.wire.rdb.RdbWriter;
import java.io.IOException;
import java.util.List;

/** Sorted sets and geospatial indexes. */
public final class SortedSetType implements DataType<SortedSetValue> {

    @Override
    public String name() {
        return ValueType.ZSET.word();
    }

    @Override
    public List<List<Command>> commands() {
        return List.of(
                SortedSetCommands.FAMILY,
                SortedSetRangeCommands.FAMILY,
                SortedSetAlgebraCommands.FAMILY,
                GeoCommands.FAMILY);
    }

    @Override
    public void write(SortedSetValue sorted, RdbWriter out) throws IOException {
        out.beginZset(sorted.size());
        for (MemberCursor at = descending(sorted); at.next(); ) {
            at.writeTo(out);
            out.score(at.score());
        }
    }

    @Override
    public boolean rewrite(byte[] key, SortedSetValue sorted, CommandWriter out) throws IOException {
        out.beginElements("ZADD", key, sorted.size(), 2);
        for (MemberCursor at = descending(sorted); at.next(); ) {
            byte[] text = score(at.score());
            out.element(text, 0, text.length);
            out.argument(at.view());
        }
        return true;
    }

    @Override
    public PackableValue emptyPackable() {
        SortedSetValue empty = new SortedSetValue();
        empty.startPacked();
        return empty;
    }

    /** This order loads fastest, here and in Redis, because each member is inserted at the front. */
    private static MemberCursor descending(SortedSetValue sorted) {
        return sorted.ranked((int) sorted.size() - 1, true);
    }

    /** Formats a score so that it parses back to the same double. */
    private static byte[] score(double score) {
        if (Double.isInfinite(score)) {
            return ByteText.bytes(score > 0 ? "inf" : "-inf");
        }
        return score == Math.rint(score)
                        && Math.abs(score) < 1e15
                        && !Double.valueOf(score).equals(-0.0)
                ? Decimals.bytes((long) score)
                : ByteText.bytes(Double.toString(score));
    }
}
