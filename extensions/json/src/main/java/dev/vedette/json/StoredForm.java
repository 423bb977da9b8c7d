package dev.vedette.json;

import dev.vedette.commands.Errors;
import dev.vedette.keyspace.Blob;
import dev.vedette.keyspace.Value;
import dev.vedette.wire.rdb.ModuleReader;
import dev.vedette.wire.rdb.ModuleWriter;
import dev.vedette.wire.rdb.RdbPieces;
import dev.vedette.wire.rdb.RdbString;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.MemorySegment;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Writes and reads the one field of a document in a dump. */
final class StoredForm {

    /** The stored bytes are kept until a document proves to be supported. A longer text is checked first, so that it is not in memory twice. */
    private static final int SINGLE_PASS_BYTES_MAX = 16 << 20;

    private record FieldSink(RdbPieces.Sink field) implements TextSink {
        @Override
        public void add(byte[] source, int from, int to) {
            add(MemorySegment.ofArray(source).asSlice(from, to - from));
        }

        @Override
        public void add(Blob source, int from, int to) {
            add(source.view(from, to - from));
        }

        private void add(MemorySegment piece) {
            try {
                field.write(piece);
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
    }

    private StoredForm() {}

    /** Writes encoding version 3. */
    static void write(JsonValue document, ModuleWriter out) throws IOException {
        Node root = document.root();
        if (!(root instanceof Tree)) {
            Packed text = root.flatten();
            out.string(text.bytes, text.from, text.length());
            return;
        }
        out.string(root.textLength(), field -> {
            try {
                root.writeTo(new FieldSink(field));
            } catch (UncheckedIOException failure) {
                throw failure.getCause();
            }
        });
    }

    /**
     * Reads encoding version 3 (text) or 4 (CBOR). Returns null for any other version, and for a document that cannot be
     * represented: one such key must not prevent a dump from loading.
     */
    static @Nullable Value read(ModuleReader in, Consumer<Value> attach) throws IOException {
        if (in.version() != JsonType.TEXT_VERSION && in.version() != JsonType.CBOR_VERSION) {
            return null;
        }
        try (Draft draft = new Draft(new JsonValue(), attach, Budget.forReplay())) {
            draft.commit(
                    in.version() == JsonType.TEXT_VERSION
                            ? parseText(in, draft)
                            : CborParser.parse(in.string(), draft));
            return draft.document;
        } catch (Refusal invalid) {
            if (invalid.unsupported) {
                return null;
            }
            throw in.corrupt(Errors.withoutCode(invalid.reply()));
        }
    }

    private static Node parseText(ModuleReader in, Draft draft) throws IOException {
        RdbString text = in.openString();
        if (text.length() <= PieceParser.UNSPLIT_BYTES_MAX) {
            return TextParser.parse(text.toArray(), 0, text.length(), draft).node();
        }
        if (text.length() > SINGLE_PASS_BYTES_MAX) {
            PieceParser.check(text, draft);
            in.rewind();
            text = in.openString();
        }
        return PieceParser.parse(text, draft).node();
    }
}
