package dev.vedette.json;

import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Operations on arrays and objects in either representation. Updates return a new container. */
final class Containers {

    /** A new value for the entry at a position. Null removes the entry. */
    record Change(int position, @Nullable Node value) {}

    record Member(Packed name, Node value) {}

    private Containers() {}

    static int size(Node container) {
        if (container instanceof Indexed indexed) {
            return indexed.rope.entries;
        }
        return Cursor.before(container, Integer.MAX_VALUE).position() + 1;
    }

    static boolean isEmpty(Node value) {
        return value.kind().isContainer() && value.textLength() == 2;
    }

    /** Returns a cursor at the member with this name, or null. */
    static @Nullable Cursor member(Node object, Packed name) {
        if (object instanceof Indexed indexed) {
            return indexed.find(name);
        }
        Cursor member = Cursor.of(object);
        return member.advanceTo(name) ? member : null;
    }

    /** Returns the element at this position, or null if the array is shorter. */
    static @Nullable Node element(Node array, int position) {
        Cursor element = Cursor.before(array, position);
        return element.next() ? element.value() : null;
    }

    /** Replaces and removes entries. The changes must be sorted by position, with at most one per position. */
    static Node update(Node container, List<Change> changes, Draft draft) {
        if (changes.isEmpty()) {
            return container;
        }
        if (container instanceof Indexed indexed) {
            return indexed.update(changes, draft);
        }
        Node only = changes.size() == 1 ? changes.getFirst().value() : null;
        if (only != null && container.textLength() + only.textLength() <= Packed.CONTAINER_BYTES_MAX) {
            TextCursor replaced = new TextCursor(container);
            replaced.skipUntil(changes.getFirst().position() + 1);
            return replaced.withValue(only);
        }
        ContainerBuilder result = new ContainerBuilder(container, draft);
        Cursor entry = Cursor.of(container);
        for (Change change : changes) {
            result.addUntil(entry, change.position());
            Node value = change.value();
            if (entry.next() && value != null) {
                result.add(entry.nameOrNull(), value);
            }
        }
        result.addAll(entry);
        return result.finish();
    }

    /** Inserts elements before a position, which may be the array's size. */
    static Node insert(Node array, int position, List<Node> values, Draft draft) {
        if (array instanceof Indexed indexed) {
            return indexed.insert(position, values, draft);
        }
        ContainerBuilder result = new ContainerBuilder(array, draft);
        Cursor element = Cursor.of(array);
        result.addUntil(element, position);
        values.forEach(value -> result.add(null, value));
        result.addAll(element);
        return result.finish();
    }

    /** Appends members whose names are not in the object yet. */
    static Node append(Node object, List<Member> members, Draft draft) {
        if (members.isEmpty()) {
            return object;
        }
        if (object instanceof Indexed indexed) {
            return indexed.append(members, draft);
        }
        ContainerBuilder result = new ContainerBuilder(object, draft);
        result.addAll(Cursor.of(object));
        members.forEach(member -> result.add(member.name(), member.value()));
        return result.finish();
    }

    /** Returns the elements from {@code from} up to, but excluding, {@code to}. */
    static Node slice(Node array, int from, int to, Draft draft) {
        if (array instanceof Indexed indexed) {
            return indexed.slice(from, to, draft);
        }
        ContainerBuilder result = new ContainerBuilder(array, draft);
        result.addUntil(Cursor.before(array, from), to);
        return result.finish();
    }

    /** Of several members with one name, keeps the first position and the last value. */
    static Node withoutDuplicates(Node object, Draft draft) {
        // For each position, the position of its final value, or -1 to drop it.
        int[] sources = null;
        for (Cursor entry = Cursor.of(object); entry.next(); ) {
            Packed name = entry.name();
            Cursor first = object instanceof Indexed indexed && !indexed.mayRepeat(name) ? null : member(object, name);
            if (first != null && first.position() < entry.position()) {
                sources = sources == null ? IntStream.range(0, size(object)).toArray() : sources;
                sources[first.position()] = entry.position();
                sources[entry.position()] = -1;
            }
        }
        if (sources == null) {
            return object;
        }
        ContainerBuilder result = new ContainerBuilder(object, draft);
        for (Cursor entry = Cursor.of(object); entry.next(); ) {
            int source = sources[entry.position()];
            if (source == entry.position()) {
                result.add(entry.name(), entry.value());
            } else if (source >= 0) {
                result.add(entry.name(), Objects.requireNonNull(element(object, source)));
            }
        }
        return result.finish();
    }
}
