package dev.vedette.json;

import dev.vedette.keyspace.Blob;
import dev.vedette.store.extension.ReplyWriter;
import java.util.function.Consumer;

/** Writes text into a reply's bulk string. */
record BulkSink(ReplyWriter out) implements TextSink {

    /** Writes a bulk string, for which {@code content} must produce exactly {@code length} bytes. */
    static void reply(ReplyWriter out, long length, Consumer<TextSink> content) {
        out.beginBulk(length);
        content.accept(new BulkSink(out));
        out.endBulk();
    }

    @Override
    public void add(byte[] source, int from, int to) {
        out.bulkPart(source, from, to - from);
    }

    @Override
    public void add(Blob source, int from, int to) {
        out.bulkPart(source, from, to - from);
    }
}
