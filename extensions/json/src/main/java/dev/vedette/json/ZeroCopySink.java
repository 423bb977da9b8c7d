package dev.vedette.json;

import dev.vedette.keyspace.Blob;
import dev.vedette.store.extension.ReplyWriter;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;

/** Writes a document's text into a bulk string. Long runs of chunks are sent from their own memory, and need no heap. */
final class ZeroCopySink implements TextSink {

    private final ReplyWriter out;
    private final JsonValue document;
    private final List<MemorySegment> run = new ArrayList<>();

    private ZeroCopySink(ReplyWriter out, JsonValue document) {
        this.out = out;
        this.document = document;
    }

    /** Writes a value of a document that the current command does not modify. */
    static void write(Node value, JsonValue document, ReplyWriter out) {
        ZeroCopySink sink = new ZeroCopySink(out, document);
        value.writeTo(sink);
        sink.endRun();
    }

    @Override
    public void add(byte[] source, int from, int to) {
        endRun();
        out.bulkPart(source, from, to - from);
    }

    @Override
    public void add(Blob source, int from, int to) {
        if (to > from) {
            run.add(source.view(from, to - from));
        }
    }

    private void endRun() {
        if (!run.isEmpty()) {
            out.bulkParts(document, run);
            run.clear();
        }
    }
}
