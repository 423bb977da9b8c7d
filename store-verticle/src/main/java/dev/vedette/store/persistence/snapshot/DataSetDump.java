package dev.vedette.store.persistence.snapshot;

import dev.vedette.wire.rdb.RdbSink;
import dev.vedette.wire.rdb.RdbWriter;
import java.io.IOException;

/** Writes a dataset in RDB format. */
final class DataSetDump implements DataSetWriter {

    private final DumpStyle style;
    private final RdbWriter out;
    private final EntryWriter entries;

    DataSetDump(DumpStyle style, RdbSink sink) {
        this.style = style;
        this.out = style.writer(sink);
        this.entries = style.entries(out);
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

    @Override
    public void write(Object entry) throws IOException {
        entries.write(entry);
    }

    @Override
    public void end() throws IOException {
        out.end();
    }
}
