package dev.vedette.json;

import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Operations on arrays and objects in either representation. Updates return a new container. */
final class Containers {

    /** A new value for the entry at a position. Null removes the entry. */
    record Change(int position, @Nullable Node value) {}

    record Member(Packed name, Node value) {}

    /** An update of more than one in this many entries rebuilds an indexed container, which is cheaper. */
    private static final int REBUILD_SHARE = 4;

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
        Cursor member = new Cursor(object);
        return member.advanceTo(name) ? member : null;
    }

    /** Returns the element at this position, or null if the array is shorter. */
    static @Nullable Node element(Node array, int position) {
        Cursor element = Cursor.before(array, position);
        return element.next() ? element.value() : null;
    }

    /** Replaces and removes entries. The changes must be sorted by position, with at most one per position. */
    static Node update(Node container, List<Change> changes) {
        if (changes.isEmpty()) {
            return container;
        }
        if (container instanceof Indexed indexed && isFew(changes.size(), indexed)) {
            return indexed.update(changes);
        }
        ContainerBuilder result = new ContainerBuilder(container);
        Cursor entry = new Cursor(container);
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

    private static boolean isFew(int changes, Indexed container) {
        return changes <= 1 + container.rope.entries / REBUILD_SHARE;
    }

    /** Inserts elements before a position, which may be the array's size. */
    static Node insert(Node array, int position, List<Node> values) {
        if (array instanceof Indexed indexed) {
            return indexed.insert(position, values);
        }
        ContainerBuilder result = new ContainerBuilder(array);
        Cursor element = new Cursor(array);
        result.addUntil(element, position);
        values.forEach(value -> result.add(null, value));
        result.addAll(element);
        return result.finish();
    }

    /** Appends members whose names are not in the object yet. */
    static Node append(Node object, List<Member> members) {
        if (members.isEmpty()) {
            return object;
        }
        if (object instanceof Indexed indexed && isFew(members.size(), indexed)) {
            Indexed result = indexed;
            for (Member member : members) {
                result = result.append(member.name(), member.value());
            }
            return result;
        }
        ContainerBuilder result = new ContainerBuilder(object);
        result.addAll(new Cursor(object));
        members.forEach(member -> result.add(member.name(), member.value()));
        return result.finish();
    }

    /** Returns the elements from {@code from} up to, but excluding, {@code to}. */
    static Node slice(Node array, int from, int to) {
        // A capped list loses a few elements per call, so that case must not copy the others.
        if (array instanceof Indexed indexed && isFew(size(array) - (to - from), indexed)) {
            return indexed.update(IntStream.concat(IntStream.range(0, from), IntStream.range(to, size(array)))
                    .mapToObj(position -> new Change(position, null))
                    .toList());
        }
        ContainerBuilder result = new ContainerBuilder(array);
        result.addUntil(Cursor.before(array, from), to);
        return result.finish();
    }
}
