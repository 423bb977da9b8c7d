package dev.vedette.json;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The commands that search and modify arrays. */
final class ArrayHandlers {

    private ArrayHandlers() {}

    static void append(JsonCall json) {
        insert(json, 3, null);
    }

    static void insert(JsonCall json) {
        insert(json, 4, json.integer(3, 0));
    }

    /** Inserts the arguments from {@code firstValue} on before an index, or at the end for null. */
    private static void insert(JsonCall json, int firstValue, @Nullable Long index) {
        Path path = json.path(2);
        List<Node> values = new ArrayList<>();
        int deepest = 0;
        long bytes = 0;
        for (int arg = firstValue; arg < json.args.count(); arg++) {
            CanonicalWriter.Parsed value = json.json(arg, json.draft());
            values.add(value.node());
            deepest = Math.max(deepest, value.depth());
            bytes += value.node().textLength();
            json.budget.checkGrowth(0, bytes);
        }
        int addedDepth = 1 + deepest;
        Update<Integer> update = new Update<>(json, path, Kind.ARRAY, (array, match) -> {
            json.budget.checkDepth(match.depth + addedDepth);
            json.budget.spend(values.size());
            int size = Containers.size(array);
            long position = index == null ? size : index < 0 ? index + size : index;
            if (position < 0 || position > size) {
                throw indexOutOfBounds();
            }
            return new Update.Outcome<>(
                    Containers.insert(array, (int) position, values, json.draft()), size + values.size());
        });
        update.reply(json.out::integer);
    }

    static Refusal indexOutOfBounds() {
        return new Refusal("ERR index out of bounds");
    }

    static void pop(JsonCall json) {
        json.requireAtMost(4);
        Path path = json.path(2);
        long index = json.integer(3, -1);
        Update<Optional<Node>> update = new Update<>(json, path, Kind.ARRAY, (array, match) -> {
            if (Containers.isEmpty(array)) {
                return new Update.Outcome<>(array, Optional.empty());
            }
            int position = nearest(index, Containers.size(array));
            return new Update.Outcome<>(
                    Containers.update(array, List.of(new Containers.Change(position, null)), json.draft()),
                    Optional.ofNullable(Containers.element(array, position)));
        });
        update.reply(element -> json.replyText(element.orElse(null)));
    }

    static void trim(JsonCall json) {
        Path path = json.path(2);
        long start = json.integer(3, 0);
        long stop = json.integer(4, 0);
        Update<Integer> update = new Update<>(json, path, Kind.ARRAY, (array, match) -> {
            int size = Containers.size(array);
            int from = start >= size ? size : nearest(start, size);
            int to = size == 0 ? 0 : Math.max(from, nearest(stop, size) + 1);
            json.budget.spend(Math.min(to - from, size - (to - from)));
            return new Update.Outcome<>(
                    to - from == size ? array : Containers.slice(array, from, to, json.draft()), to - from);
        });
        update.reply(json.out::integer);
    }

    /** Returns the position that is nearest to an index, which counts from the end if it is negative. */
    private static int nearest(long index, int size) {
        return Math.clamp(index < 0 ? index + size : index, 0, Math.max(0, size - 1));
    }

    static void indexOf(JsonCall json) {
        json.requireAtMost(6);
        Path path = json.path(2);
        Node wanted = json.operand(3);
        long start = json.integer(4, 0);
        long stop = json.integer(5, 0);
        List<Match> matches = json.select(path, JsonCall.existing(json.read(1)).root());
        ReadHandlers.replyIntegers(json, path, matches, Kind.ARRAY, array -> {
            int size = Containers.size(array);
            long end = stop <= 0 ? stop + size : stop;
            for (Cursor element = Cursor.before(array, nearest(start, size));
                    element.next() && element.position() < end; ) {
                json.budget.spendBytes(element.scannedBytes());
                if (Comparison.equal(element.value(), wanted, true, json.budget)) {
                    return element.position();
                }
            }
            return -1;
        });
    }
}
