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
import java.io.UncheckedIOException;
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
        try {
            sorted.forEach((array, offset, length, score) -> {
                try {
                    out.element(array, offset, length);
                    out.score(score);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    @Override
    public boolean rewrite(byte[] key, SortedSetValue sorted, CommandWriter out) throws IOException {
        out.beginElements("ZADD", key, sorted.size(), 2);
        try {
            sorted.forEach((array, offset, length, score) -> {
                try {
                    byte[] text = score(score);
                    out.element(text, 0, text.length);
                    out.argument(array, offset, length);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        return true;
    }

    @Override
    public PackableValue emptyPackable() {
        return new SortedSetValue(new PackedScores(), null, null);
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
