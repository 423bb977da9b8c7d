package dev.vedette.json;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A large array or object: a {@link Rope} of its entries in order. An update rewrites only the affected chunks. A container
 * whose chunks have become sparse is rebuilt.
 *
 * <p>Invariant: an object with more than {@link #UNINDEXED_CHUNKS_MAX} chunks has a {@link MemberIndex}.
 */
final class Indexed implements Tree {

    private static final int OBJECT_BYTES = 24;
    private static final int UNINDEXED_CHUNKS_MAX = 2;
    private static final int SPLIT_WEIGHT = 2 * ChunkBuilder.WEIGHT;
    /** A longer text outweighs the overhead of the deepest nesting. */
    private static final int WASTEFUL_BYTES_MAX = 32 << 10;

    private final boolean object;
    final Rope rope;
    private final @Nullable MemberIndex index;

    private Indexed(boolean object, Rope rope, @Nullable MemberIndex index) {
        this.object = object;
        this.rope = rope;
        this.index = index;
    }

    static Node of(boolean object, List<Chunk> chunks, Draft draft) {
        return of(object, Rope.of(chunks), null, draft);
    }

    /** Chooses the representation, and builds an index if one is missing. */
    private static Node of(boolean object, Rope rope, @Nullable MemberIndex index, Draft draft) {
        Indexed container = new Indexed(object, rope, index);
        if (rope.textLength < Packed.CONTAINER_BYTES_MAX / 2 || container.isWasteful()) {
            return container.flatten();
        }
        if (rope.chunks > 2 + rope.textLength / (ChunkBuilder.WEIGHT / 2)) {
            ContainerBuilder dense = new ContainerBuilder(container, draft);
            dense.addAll(Cursor.of(container));
            return dense.finish();
        }
        return object && index == null && rope.chunks > UNINDEXED_CHUNKS_MAX
                ? new Indexed(true, rope, MemberIndex.of(rope, draft))
                : container;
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
    public void writeTo(TextSink out) {
        out.add(object ? '{' : '[');
        for (int position = 0; position < rope.entries; ) {

            Chunk chunk = rope.byPosition(position).chunk();
            position += chunk.entries;
            chunk.writeEntries(out, position == rope.entries);
        }
        out.add(object ? '}' : ']');
    }

    @Override
    public long memoryBytes() {
        return OBJECT_BYTES + rope.memoryBytes + (index == null ? 0 : OBJECT_BYTES + index.buckets().memoryBytes);
    }

    @Override
    public void countReference(int change) {
        rope.countReference(change);
        if (index != null) {
            index.buckets().countReference(change);
        }
    }

    @Override
    public Indexed copy(Draft target) {
        return new Indexed(object, rope.copy(target), index == null ? null : index.copy(target));
    }

    /** Returns a cursor at the first member with this name, or null. */
    @Nullable
    Cursor find(Packed name) {
        if (index != null) {
            return index.find(rope, name);
        }
        Cursor member = Cursor.of(this);
        return member.advanceTo(name) ? member : null;
    }

    /** Returns false if the name of a member is certain to be unique. Faster than {@link #find}. */
    boolean mayRepeat(Packed name) {
        return index == null || index.mayRepeat(name);
    }

    /** See {@link Containers#update}. */
    Node update(List<Containers.Change> changes, Draft draft) {
        Rope updated = rope;
        MemberIndex.Batch removed = index == null ? null : new MemberIndex.Batch(index);
        // Last chunk first, so that the positions of the remaining changes stay valid.
        for (int end = changes.size(); end > 0; ) {
            Rope.Found found = updated.byPosition(changes.get(end - 1).position());
            int first = end - 1;
            while (first > 0 && changes.get(first - 1).position() >= found.firstPosition()) {
                first--;
            }
            ChunkBuilder result = new ChunkBuilder(draft, SPLIT_WEIGHT);
            ChunkCursor entry = new ChunkCursor(found.chunk(), object, 0);
            for (Containers.Change change : changes.subList(first, end)) {
                result.keepUntil(found.chunk(), entry, change.position() - found.firstPosition());
                entry.next();
                Node value = change.value();
                if (value != null) {
                    result.add(entry.nameOrNull(), value);
                } else if (removed != null) {
                    removed.add(entry.name(), found.group());
                }
            }
            result.keepRest(found.chunk(), entry);
            updated = replace(updated, found, result, draft);
            end = first;
        }
        return of(object, updated, removed == null ? null : removed.remove(draft), draft);
    }

    /** Inserts elements into an array. */
    Node insert(int position, List<Node> values, Draft draft) {
        if (position == rope.entries) {
            return of(false, extend(result -> values.forEach(value -> result.add(null, value)), draft), null, draft);
        }
        Rope.Found found = rope.byPosition(position);
        ChunkBuilder result = new ChunkBuilder(draft, SPLIT_WEIGHT);
        ChunkCursor element = new ChunkCursor(found.chunk(), false, 0);
        result.keepUntil(found.chunk(), element, position - found.firstPosition());
        values.forEach(value -> result.add(null, value));
        result.keepRest(found.chunk(), element);
        return of(false, replace(rope, found, result, draft), null, draft);
    }

    /** Appends members whose names are not in the object yet. */
    Node append(List<Containers.Member> members, Draft draft) {
        Rope updated = extend(result -> members.forEach(member -> result.add(member.name(), member.value())), draft);
        if (index == null || !index.canServe(updated)) {
            return of(true, updated, null, draft);
        }
        MemberIndex.Batch added = new MemberIndex.Batch(index);
        for (int i = 0; i < members.size(); i++) {
            added.add(
                    members.get(i).name(), updated.byPosition(rope.entries + i).group());
        }
        return of(true, updated, added.insert(draft), draft);
    }

    /** Returns the rope with further entries at its end. A group that has been split takes no more entries. */
    private Rope extend(Consumer<ChunkBuilder> entries, Draft draft) {
        Chunk last = rope.chunk(rope.chunks - 1);
        List<Chunk> tail = new ArrayList<>(2);
        ChunkBuilder result = new ChunkBuilder(draft, ChunkBuilder.WEIGHT);
        if (last.groups == 0 || ChunkBuilder.weight(last) >= ChunkBuilder.WEIGHT) {
            tail.add(last);
        } else {
            result.keepRest(last, new ChunkCursor(last, object, 0));
        }
        entries.accept(result);
        tail.addAll(result.finish());
        return rope.replace(rope.chunks - 1, tail);
    }

    /** See {@link Containers#slice}. */
    Node slice(int from, int to, Draft draft) {
        return of(false, without(without(rope, to, rope.entries, draft), 0, from, draft), null, draft);
    }

    private static Rope without(Rope elements, int from, int to, Draft draft) {
        Rope updated = elements;
        for (int end = to; end > from; ) {
            Rope.Found found = updated.byPosition(end - 1);
            ChunkBuilder result = new ChunkBuilder(draft, SPLIT_WEIGHT);
            ChunkCursor element = new ChunkCursor(found.chunk(), false, 0);
            result.keepUntil(found.chunk(), element, Math.max(0, from - found.firstPosition()));
            element.skipUntil(end - found.firstPosition());
            result.keepRest(found.chunk(), element);
            updated = updated.replace(found.ordinal(), result.finish());
            end = found.firstPosition();
        }
        return updated;
    }

    /** Replaces a chunk with its edited entries. Splits them if they have grown too heavy, and keeps them in their group. */
    private Rope replace(Rope target, Rope.Found old, ChunkBuilder edited, Draft draft) {
        List<Chunk> chunks = edited.finish();
        if (!chunks.isEmpty() && ChunkBuilder.weight(chunks.getFirst()) >= SPLIT_WEIGHT) {
            ChunkBuilder parts = new ChunkBuilder(draft, ChunkBuilder.WEIGHT);
            chunks.forEach(chunk -> parts.addAll(new ChunkCursor(chunk, object, 0)));
            chunks = parts.finish();
        }
        if (index != null) {
            chunks = chunks.isEmpty() ? List.of(draft.allocate(0)) : chunks;
            chunks.forEach(chunk -> chunk.groups = 0);
            chunks.getFirst().groups = old.chunk().groups;
        }
        return target.replace(old.ordinal(), chunks);
    }
}
