package dev.vedette.json;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A large array or object: a {@link Rope} of its entries in order. An update rewrites only the affected chunks.
 *
 * <p>Invariant: an object with several chunks has a {@link MemberIndex}. The index refers to chunks by ordinal, so an
 * object's chunks are never split or removed. A container whose chunks have become sparse is rebuilt instead.
 */
final class Indexed implements Node {

    private static final int OBJECT_BYTES = 24;
    /** A longer text outweighs the overhead of the deepest nesting. */
    private static final int WASTEFUL_BYTES_MAX = 32 << 10;

    private final boolean object;
    final Rope rope;
    private final @Nullable MemberIndex index;

    private Indexed(boolean object, Rope rope, @Nullable MemberIndex index) {
        this.object = object;
        this.rope = rope;
        this.index = object && rope.chunks > 1 && (index == null || index.isOverloaded(rope.entries))
                ? MemberIndex.of(rope)
                : index;
    }

    static Node of(boolean object, List<Chunk> chunks) {
        Indexed container = new Indexed(object, Rope.of(chunks), null);
        return container.isWasteful() ? container.flatten() : container;
    }

    /** Detects many levels of small containers around one long value. Their overhead would exceed their text. */
    private boolean isWasteful() {
        return rope.chunks == 1 && textLength() <= WASTEFUL_BYTES_MAX && 10 * memoryBytes() > 19 * textLength();
    }

    @Override
    public Kind kind() {
        return object ? Kind.OBJECT : Kind.ARRAY;
    }

    @Override
    public long textLength() {
        return 1 + Math.max(1, rope.textLength);
    }

    @Override
    public void writeTo(TextBuffer out) {
        out.add(object ? '{' : '[');
        rope.writeEntries(out, object);
        out.close(object);
    }

    @Override
    public long memoryBytes() {
        return OBJECT_BYTES + rope.memoryBytes + (index == null ? 0 : index.memoryBytes);
    }

    @Override
    public Object stored() {
        return this;
    }

    /** Returns a cursor at the member with this name, or null. */
    @Nullable
    Cursor find(Packed name) {
        if (index != null) {
            return index.find(rope, name);
        }
        Cursor member = new Cursor(this);
        return member.advanceTo(name) ? member : null;
    }

    /** See {@link Containers#update}. */
    Node update(List<Containers.Change> changes) {
        Rope updated = rope;
        MemberIndex names = index;
        // Last chunk first, so that the positions of the remaining changes stay valid.
        for (int end = changes.size(); end > 0; ) {
            Rope.Found found = updated.byPosition(changes.get(end - 1).position());
            int first = end - 1;
            while (first > 0 && changes.get(first - 1).position() >= found.firstPosition()) {
                first--;
            }
            ChunkBuilder chunk = new ChunkBuilder(Integer.MAX_VALUE);
            int next = first;
            for (Cursor entry = new Cursor(found.chunk(), object, found.firstPosition()); entry.next(); ) {
                boolean changed = next < end && changes.get(next).position() == entry.position();
                Node value = changed ? changes.get(next++).value() : entry.value();
                if (value != null) {
                    chunk.add(entry.nameOrNull(), value);
                } else if (names != null) {
                    names = names.without(entry.name(), found.ordinal());
                }
            }
            updated = updated.replace(found.ordinal(), object ? List.of(chunk.finishOne()) : split(chunk.finishOne()));
            end = first;
        }
        return new Indexed(object, updated, names).compacted();
    }

    /** Inserts elements into an array. */
    Node insert(int position, List<Node> values) {
        Rope.Found found = rope.byPosition(position);
        ChunkBuilder chunk = new ChunkBuilder(Integer.MAX_VALUE);
        Cursor element = new Cursor(found.chunk(), false, found.firstPosition());
        while (element.position() + 1 < position && element.next()) {
            chunk.add(null, element.value());
        }
        values.forEach(value -> chunk.add(null, value));
        chunk.addAll(element);
        return new Indexed(false, rope.replace(found.ordinal(), split(chunk.finishOne())), null).compacted();
    }

    /** Appends a member whose name is not in the object yet. */
    Indexed append(Packed name, Node value) {
        int ordinal = rope.chunks - 1;
        Chunk last = rope.byOrdinal(ordinal).chunk();
        boolean full = ChunkBuilder.weight(last) >= ChunkBuilder.WEIGHT;
        ChunkBuilder chunk = new ChunkBuilder(Integer.MAX_VALUE);
        if (!full) {
            chunk.addAll(new Cursor(last, true, 0));
        }
        chunk.add(name, value);
        Rope updated = rope.replace(ordinal, full ? List.of(last, chunk.finishOne()) : chunk.finish());
        return new Indexed(true, updated, index == null ? null : index.with(name, updated.chunks - 1));
    }

    /** Returns an array's chunk as none if it is empty, and as several if it has grown too heavy. */
    private static List<Chunk> split(Chunk chunk) {
        if (chunk.entries > 0 && ChunkBuilder.weight(chunk) < 2 * ChunkBuilder.WEIGHT) {
            return List.of(chunk);
        }
        ChunkBuilder parts = new ChunkBuilder(ChunkBuilder.WEIGHT);
        parts.addAll(new Cursor(chunk, false, 0));
        return parts.finish();
    }

    /** Packs a container that has become small, and rebuilds one whose chunks are less than half full on average. */
    private Node compacted() {
        if (textLength() <= Packed.CONTAINER_BYTES_MAX / 2 || isWasteful()) {
            return flatten();
        }
        if (rope.chunks <= 2 + textLength() / (ChunkBuilder.WEIGHT / 2)) {
            return this;
        }
        ContainerBuilder dense = new ContainerBuilder(this);
        dense.addAll(new Cursor(this));
        return dense.finish();
    }
}
