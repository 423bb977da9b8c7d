package dev.vedette.system.model;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The writes that produced a dataset, oldest first. Immutable. */
record History(List<Write> writes) {

    static final History EMPTY = new History(List.of());

    int size() {
        return writes.size();
    }

    History plus(Write write) {
        return replacing(size(), size(), List.of(write));
    }

    /** Replaces the writes from index {@code from}, inclusive, to index {@code to}, exclusive. */
    History replacing(int from, int to, List<Write> replacement) {
        List<Write> result = new ArrayList<>(writes.subList(0, from));
        result.addAll(replacement);
        result.addAll(writes.subList(to, size()));
        return new History(result);
    }

    /** Returns all prefixes that have at least {@code sizeMin} writes, longest first. */
    List<History> prefixes(int sizeMin) {
        return IntStream.rangeClosed(sizeMin, size())
                .mapToObj(size -> new History(writes.subList(0, size)))
                .toList()
                .reversed();
    }

    Dataset dataset() {
        Dataset dataset = Dataset.empty();
        writes.forEach(dataset::apply);
        return dataset;
    }
}
