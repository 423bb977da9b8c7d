package dev.vedette.store.persistence.snapshot;

import dev.vedette.keyspace.Access;
import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.Value;
import dev.vedette.store.type.DataTypes;
import dev.vedette.syntax.Quoting;
import dev.vedette.wire.rdb.DataFeature;
import dev.vedette.wire.rdb.RdbSink;
import dev.vedette.wire.rdb.RdbWriter;
import java.io.IOException;

/** Writes a dataset in RDB format. Entries that a snapshot holds may be written from any thread. */
final class DataSetDump implements DataSetWriter {

    private final DumpStyle style;
    private final RdbWriter out;

    DataSetDump(DumpStyle style, RdbSink sink) {
        this.style = style;
        this.out = new RdbWriter(sink, style.compression(), style.checksum());
    }

    @Override
    public void begin() throws IOException {
        style.begin(out);
    }

    @Override
    public void selectDb(int database) throws IOException {
        out.selectDb(database);
    }

    @Override
    public void resizeDb(long keys, long withTimeToLive) throws IOException {
        out.resizeDb(keys, withTimeToLive);
    }

    /** Writes a key with its TTL, eviction metadata and value. */
    @Override
    public void write(Object entry) throws IOException {
        long expireAt = Entries.expireAt(entry);
        if (expireAt >= 0) {
            out.expireAtMillis(expireAt);
        }
        switch (style.usage()) {
            case IDLE -> out.idleSeconds(Access.idleSeconds(Entries.access(entry), style.nowMillis()));
            case FREQUENCY ->
                out.frequency(Access.counter(Entries.access(entry), style.nowMillis(), style.lfuDecayMinutes()));
            case NOTHING -> {}
        }
        Value value = Entries.value(entry);
        if (value != null) {
            requireVersionFor(entry, value);
        }
        out.nextKey(Entries.keyArray(entry), Entries.keyOffset(entry), Entries.keyLength(entry));
        writeValue(out, entry);
    }

    private void requireVersionFor(Object entry, Value value) throws IOException {
        for (DataFeature feature : DatasetFeatures.of(value, style.nowMillis())) {
            if (!out.version().holds(feature)) {
                throw new IOException("Can't store key " + Quoting.quote(Entries.key(entry)) + " in RDB version "
                        + out.version().number() + ": it has " + feature.requirement());
            }
        }
    }

    /** Writes an entry's type and value without its key. */
    static void writeValue(RdbWriter out, Object entry) throws IOException {
        Value value = Entries.value(entry);
        if (value != null) {
            DataTypes.of(value).write(value, out);
        } else if (Entries.isInteger(entry)) {
            out.string(Entries.integer(entry));
        } else {
            out.string(Entries.stringArray(entry), Entries.stringOffset(entry), Entries.stringLength(entry));
        }
    }

    @Override
    public void end() throws IOException {
        out.end();
    }
}
