package dev.vedette.json;

import dev.vedette.commands.Errors;
import dev.vedette.keyspace.Value;
import dev.vedette.keyspace.ValueDigest;
import dev.vedette.keyspace.ValueType;
import dev.vedette.wire.rdb.ModuleReader;
import dev.vedette.wire.rdb.ModuleWriter;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A JSON document in the keyspace: a mutable reference to an immutable tree. A copy shares the tree. */
final class JsonValue extends Value {

    private static final int OBJECT_BYTES = 24;
    private static final int DIGEST_BYTES_PER_PART = 64;

    /** In the form of {@link Node#stored}. */
    private Object root;

    JsonValue(Node root) {
        this.root = root.stored();
    }

    Node root() {
        return Node.of(root);
    }

    void setRoot(Node newRoot) {
        root = newRoot.stored();
    }

    /** Writes the field of encoding version 3. */
    void write(ModuleWriter out) throws IOException {
        Packed text = root().flatten();
        out.string(text.bytes, text.from, text.length());
    }

    /**
     * Reads encoding version 3 (text) or 4 (CBOR). Returns null for any other version, and for a document that cannot be
     * represented: one such key must not prevent a dump from loading.
     */
    static @Nullable Value read(ModuleReader in) throws IOException {
        if (in.version() != JsonType.TEXT_VERSION && in.version() != JsonType.CBOR_VERSION) {
            return null;
        }
        byte[] field = in.string();
        try {
            return new JsonValue(
                    in.version() == JsonType.TEXT_VERSION
                            ? TextParser.parse(field, 0, field.length, Budget.forReplay())
                                    .node()
                            : CborParser.parse(field, Budget.forReplay()));
        } catch (Refusal invalid) {
            if (invalid.unsupported) {
                return null;
            }
            throw in.corrupt(Errors.withoutCode(invalid.reply()));
        }
    }

    @Override
    public ValueType type() {
        return ValueType.MODULE;
    }

    @Override
    public String typeName() {
        return JsonType.NAME;
    }

    @Override
    public String encoding() {
        return "raw";
    }

    /** Returns the length of the document's text. */
    @Override
    public long size() {
        return root().textLength();
    }

    @Override
    public long memoryBytes() {
        return OBJECT_BYTES + root().memoryBytes();
    }

    @Override
    public void digest(ValueDigest digest) {
        Packed text = root().flatten();
        digest.ordered(text.bytes, text.from, text.length());
    }

    @Override
    public long digestEffort() {
        return 1 + size() / DIGEST_BYTES_PER_PART;
    }

    @Override
    public Value copy() {
        return new JsonValue(root());
    }
}
