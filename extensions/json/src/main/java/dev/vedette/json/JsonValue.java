package dev.vedette.json;

import dev.vedette.commands.Errors;
import dev.vedette.keyspace.Blob;
import dev.vedette.keyspace.Value;
import dev.vedette.keyspace.ValueDigest;
import dev.vedette.keyspace.ValueType;
import dev.vedette.store.extension.JsonDocument;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A JSON document in the keyspace: a mutable reference to an immutable tree. Only a {@link Draft} changes it. */
final class JsonValue extends Value implements JsonDocument {

    private static final int OBJECT_BYTES = 32;
    /** A shorter text stays in an array, because a blob's handles would add more than a third to it. */
    private static final int BLOB_BYTES_MIN = 400;

    private static final int DIGEST_BYTES_PER_PART = 64;
    private static final byte[] NO_TEXT = {};

    /** A {@link Tree}, or the whole text as a {@link Blob} or an array. */
    private Object root = NO_TEXT;

    /** Returns true until the first commit. */
    @SuppressWarnings("ReferenceEquality")
    boolean isNew() {
        return root == NO_TEXT;
    }

    Node root() {
        if (root instanceof Blob text) {
            return new Slice(text, 0, text.length());
        }
        return root instanceof byte[] text ? new Packed(text, 0, text.length) : (Tree) root;
    }

    Blob allocate(int length) {
        return memory().allocate(length);
    }

    /** Stores the node, and returns the previous root if the caller has to free it. See {@link Draft#commit}. */
    @Nullable
    Tree replaceRoot(Node node, Consumer<Value> attach) {
        Object old = root;
        if (node instanceof Tree || node.textLength() < BLOB_BYTES_MIN) {
            root = node instanceof Tree ? node : node.toArray();
            if (old instanceof Blob blob) {
                blob.free();
            }
        } else {
            Packed text = node.flatten();
            if (old instanceof Blob blob) {
                root = blob.overwritten(text.bytes, text.from, text.length());
            } else {
                attach.accept(this);
                root = memory().copyOf(text.bytes, text.from, text.length());
            }
        }
        return old instanceof Tree tree ? tree : null;
    }

    @Override
    public List<byte[]> select(String path) {
        try {
            Budget budget = new Budget(false, _ -> true, _ -> true);
            budget.allowFor(size());
            // Redis's indexes read $name as $.name, although its JSON commands do not.
            boolean lacksDot = path.length() > 1 && path.charAt(0) == '$' && Character.isLetter(path.charAt(1));
            Path parsed = Path.parse(lacksDot ? path.substring(1) : path);
            // A path runs faster on an array.
            Node start = root instanceof Blob && !parsed.isRoot() ? root().flatten() : root();
            List<Match> matches = Query.select(parsed.segments(), start, budget);
            List<byte[]> texts = new ArrayList<>(matches.size());
            long bytes = 0;
            for (Match match : matches) {
                bytes += match.node.textLength();
                budget.checkReply(bytes);
                texts.add(match.node.toArray());
            }
            return texts;
        } catch (Refusal refusal) {
            throw new IllegalArgumentException(Errors.withoutCode(refusal.reply()), refusal);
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
        if (root instanceof Blob) {
            return OBJECT_BYTES + blobBytes();
        }
        // A tree counts a value that one command has set in several places each time, as it will be after a restart.
        return OBJECT_BYTES + root().memoryBytes();
    }

    @Override
    public void digest(ValueDigest digest) {
        digest.beginOrdered(size());
        root().writeTo(new TextSink() {
            @Override
            public void add(byte[] source, int from, int to) {
                digest.part(source, from, to - from);
            }

            @Override
            public void add(Blob source, int from, int to) {
                digest.part(source, from, to - from);
            }
        });
        digest.endOrdered();
    }

    @Override
    public long digestEffort() {
        return 1 + size() / DIGEST_BYTES_PER_PART;
    }

    @Override
    public Value copy() {
        JsonValue copy = new JsonValue();
        try (Draft draft = new Draft(copy, _ -> copy.allocateLike(this), Budget.forReplay())) {
            draft.commit(root instanceof Tree tree ? tree.copy(draft) : root());
        }
        return copy;
    }

    @Override
    public Value successor() {
        JsonValue next = new JsonValue();
        next.inheritMemory(this);
        next.root = root;
        return next;
    }
}
