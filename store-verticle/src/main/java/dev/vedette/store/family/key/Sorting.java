package dev.vedette.store.family.key;

import dev.vedette.keyspace.Value;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.WorkingMemory;
import dev.vedette.store.platform.collation.Collation;
import dev.vedette.store.platform.collation.ServerCollation;
import dev.vedette.store.state.reply.Replies;
import dev.vedette.store.type.list.ListValue;
import dev.vedette.store.type.set.SetValue;
import dev.vedette.store.type.sortedset.MemberCursor;
import dev.vedette.store.type.sortedset.PartialSort;
import dev.vedette.store.type.sortedset.SortedSetValue;
import dev.vedette.syntax.Doubles;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One execution of SORT: its options, elements and result. */
final class Sorting {

    /** The heap size of an element besides its content. */
    private static final int ELEMENT_BYTES = 64;

    /** An element with its sort key. */
    private static final class Element {
        final byte[] array;

        double score;
        byte @Nullable [] weight;
        /** The weight's index in {@link Collation.Texts}. */
        int number;

        Element(byte[] array) {
            this.array = array;
        }
    }

    /** Receives the results in order. The array is null if a GET pattern found no value. */
    private interface Sink {
        void accept(byte @Nullable [] array, int offset, int length);
    }

    boolean descending;
    boolean alphabetical;
    /** True if BY has no {@code *}, which skips sorting and keeps the collection's own order. */
    boolean unsorted;

    long limitStart;
    long limitCount = -1;
    int storeArg;
    /** True if distinct elements can tie. Their order then differs between servers. */
    private boolean mayTie;
    /** True if a replica might reject a weight, or read the options differently. */
    private boolean ambiguous;

    final List<SortPattern> gets = new ArrayList<>();

    private final Call call;
    private final WorkingMemory memory;
    private final ServerCollation collation;
    private @Nullable SortPattern by;
    private List<Element> elements = new ArrayList<>();
    private long heapBytes;

    Sorting(Call call, ServerCollation collation) {
        this.call = call;
        this.memory = new WorkingMemory(call);
        this.collation = collation;
    }

    /** Sets the BY pattern. */
    void by(byte[] pattern) {
        // Redis does not sort if any BY is constant. Here the last one applies.
        ambiguous |= by != null;
        by = new SortPattern(pattern);
        unsorted = by.isConstant();
    }

    /** Sorts a list, set or sorted set; null is treated as empty. Fails the call if a sort key is not a number or the heap is too small. */
    void run(@Nullable Value value) {
        if (unsorted && value instanceof SetValue && (storeArg != 0 || call.inScript())) {
            // A set has no defined order. Sort it anyway, so that stored results and scripts are deterministic.
            unsorted = false;
            alphabetical = true;
            by = null;
        }
        mayTie = alphabetical && by != null;
        int size = value == null ? 0 : (int) value.size();
        int start = Math.clamp(limitStart, 0, size);
        int end = limitCount < 0 ? size : (int) Math.min(size, start + Math.min(limitCount, size));
        if (value == null || start == end && unsorted) {
            return;
        }
        if (unsorted) {
            collect(value, start, end - start);
            return;
        }
        collect(value, 0, size);
        computeSortKeys();
        if (call.failed()) {
            return;
        }
        // STORE uses byte order, so that replicas with another locale store the same result.
        Collation words = alphabetical && storeArg == 0 ? collation.current() : null;
        if (words == null) {
            sort(alphabetical ? Sorting::compareWeights : Sorting::compareScores, start, end);
        } else {
            sort(words, start, end);
        }
        elements = elements.subList(start, end);
    }

    /** Returns whether a replica that runs the same command could get another result. Call after {@link #run}. */
    boolean mayDifferOnReplicas() {
        return mayTie || ambiguous;
    }

    private void sort(Comparator<Element> ascending, int start, int end) {
        Comparator<Element> order = descending ? ascending.reversed() : ascending;
        if (mayTie && start < end && end - start < elements.size()) {
            Element[] all = elements.toArray(Element[]::new);
            PartialSort.sort(all, end, order);
            elements = Arrays.asList(all);
        } else {
            elements.sort(order);
        }
    }

    private void sort(Collation words, int start, int end) {
        try (Collation.Texts texts = words.texts()) {
            int number = 0;
            for (Element element : elements) {
                if (element.weight != null) {
                    texts.add(element.weight);
                    element.number = number++;
                }
            }
            sort(
                    (a, b) -> a.weight == null || b.weight == null
                            ? compareWeights(a, b)
                            : texts.compare(a.number, b.number),
                    start,
                    end);
        }
    }

    /** Collects {@code count} elements in the collection's own order, starting at index {@code from}. */
    private void collect(Value value, int from, int count) {
        boolean down = unsorted && descending;
        int first = down ? (int) value.size() - 1 - from : from;
        switch (value) {
            case ListValue list -> {
                ListValue.Cursor cursor = down ? list.backward(first) : list.forward(first);
                while (elements.size() < count && cursor.next() && reserve(cursor.length())) {
                    elements.add(new Element(cursor.toArray()));
                }
            }
            case SetValue set -> {
                SetValue.Members members = set.members();
                for (int passed = 0; passed < from; passed++) {
                    members.next();
                }
                while (elements.size() < count && members.next() && reserve(members.length())) {
                    elements.add(new Element(Arrays.copyOf(members.array(), members.length())));
                }
            }
            case SortedSetValue sorted -> {
                MemberCursor ranked = sorted.ranked(first, down);
                while (elements.size() < count && ranked.next() && reserve(ranked.length())) {
                    elements.add(new Element(ranked.toArray()));
                }
            }
            default -> throw new IllegalArgumentException("cannot sort a value of type: " + value.type());
        }
    }

    /** Accounts for a copy on the heap. Fails the call and returns false if the copies do not fit. */
    private boolean reserve(int length) {
        heapBytes += (long) ELEMENT_BYTES + length;
        return memory.fitsOnHeap(heapBytes);
    }

    private void computeSortKeys() {
        for (int i = 0; i < elements.size() && !call.failed(); i++) {
            Element element = elements.get(i);
            SortPattern pattern = by;
            byte[] weight =
                    pattern == null ? element.array : pattern.value(call, element.array, 0, element.array.length);
            if (alphabetical) {
                element.weight = weight;
                if (pattern != null && weight != null) {
                    reserve(weight.length);
                }
            } else if (weight != null) {
                element.score = score(weight);
                if (Double.isNaN(element.score)) {
                    call.fail("ERR One or more scores can't be converted into double");
                } else if (storeArg != 0 && !Doubles.isPortable(weight, 0, weight.length, element.score)) {
                    ambiguous = true;
                }
            }
        }
    }

    /**
     * Parses a weight like C's strtod: leading whitespace is skipped and an empty string is 0. Returns NaN if it is
     * invalid.
     */
    private static double score(byte[] weight) {
        int from = 0;
        while (from < weight.length && (weight[from] == ' ' || weight[from] >= '\t' && weight[from] <= '\r')) {
            from++;
        }
        int end = from;
        while (end < weight.length && weight[end] != 0) {
            end++;
        }
        if (end == 0) {
            return 0;
        }
        double score = Doubles.parse(weight, from, end - from);
        boolean outOfRange = Double.isInfinite(score) && !Character.isLetter(weight[end - 1]);
        return outOfRange ? Double.NaN : score;
    }

    private static int compareScores(Element a, Element b) {
        int order = a.score < b.score ? -1 : a.score > b.score ? 1 : 0;
        return order != 0 ? order : Arrays.compareUnsigned(a.array, b.array);
    }

    @SuppressWarnings("ReferenceEquality")
    private static int compareWeights(Element a, Element b) {
        byte[] first = a.weight;
        byte[] second = b.weight;
        if (first == null || second == null) {
            return first == second ? 0 : first == null ? -1 : 1;
        }
        return Arrays.compareUnsigned(first, second);
    }

    // ------------------------------------------------------------------ result

    /** Replies with the elements, or with the values of the GET patterns for each element. */
    void reply(Replies out) {
        out.array((long) elements.size() * Math.max(1, gets.size()));
        forEach((array, offset, length) -> {
            if (array == null) {
                out.nil();
            } else {
                out.bulk(array, offset, length);
            }
        });
    }

    /** Returns the result as a list for STORE. Missing values become empty strings. */
    ListValue toList(int listMaxListpackSize) {
        ListValue list = new ListValue(listMaxListpackSize);
        call.keyspace().attach(list);
        byte[] nothing = new byte[0];
        forEach((array, offset, length) -> list.pushLast(array == null ? nothing : array, offset, length));
        return list;
    }

    private void forEach(Sink sink) {
        for (Element element : elements) {
            if (gets.isEmpty()) {
                sink.accept(element.array, 0, element.array.length);
            }
            for (SortPattern pattern : gets) {
                byte[] value = pattern.value(call, element.array, 0, element.array.length);
                sink.accept(value, 0, value == null ? 0 : value.length);
            }
        }
    }
}
