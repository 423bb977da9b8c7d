package dev.vedette.store.type.sortedset;

import java.util.Comparator;

/**
 * Partial quicksort: moves the smallest items to the front, in order, and leaves the rest unordered.
 *
 * <p>Ties must be broken exactly as in Redis, because GEOSEARCHSTORE with COUNT and SORT with LIMIT are propagated
 * verbatim by a redis-server. This class therefore follows the algorithm that Redis uses, Bentley and McIlroy's
 * quicksort ("Engineering a Sort Function", 1993), with the same pivot choice and three-way partitioning. Partitions
 * that lie past the requested prefix are not sorted.
 */
public final class PartialSort {

    /** Partitions shorter than this use insertion sort. */
    private static final int INSERTION_SORT_THRESHOLD = 7;
    /** Partitions longer than this use the median of nine as the pivot. */
    private static final int MEDIAN_OF_NINE_THRESHOLD = 40;

    private PartialSort() {}

    /** Sorts only the first {@code count} items ({@code count >= 1}) into their final positions. */
    public static <T> void sort(T[] items, int count, Comparator<? super T> order) {
        sort(items, 0, items.length, count - 1, order);
    }

    private static <T> void sort(T[] items, int from, int to, int last, Comparator<? super T> order) {
        int begin = from;
        int end = to;
        while (end - begin >= INSERTION_SORT_THRESHOLD) {
            swap(items, begin, pivot(items, begin, end - begin, order));
            T pivot = items[begin];
            int equalLeft = begin + 1;
            int left = begin + 1;
            int right = end - 1;
            int equalRight = end - 1;
            while (true) {
                for (int sign; left <= right && (sign = order.compare(items[left], pivot)) <= 0; left++) {
                    if (sign == 0) {
                        swap(items, equalLeft++, left);
                    }
                }
                for (int sign; left <= right && (sign = order.compare(items[right], pivot)) >= 0; right--) {
                    if (sign == 0) {
                        swap(items, right, equalRight--);
                    }
                }
                if (left > right) {
                    break;
                }
                swap(items, left++, right--);
            }
            int smaller = left - equalLeft;
            int larger = equalRight - right;
            swapRanges(items, begin, left, Math.min(equalLeft - begin, smaller));
            swapRanges(items, left, end, Math.min(larger, end - equalRight - 1));
            int leftEnd = begin + smaller;
            int rightBegin = end - larger;
            // Recurse into the shorter partition and loop on the longer one, so that adversarial input cannot overflow
            // the stack.
            if (rightBegin > last) {
                end = leftEnd;
            } else if (smaller > larger) {
                sort(items, rightBegin, end, last, order);
                end = leftEnd;
            } else {
                sort(items, begin, leftEnd, last, order);
                begin = rightBegin;
            }
        }
        insert(items, begin, end, order);
    }

    private static <T> void insert(T[] items, int begin, int end, Comparator<? super T> order) {
        for (int i = begin + 1; i < end; i++) {
            for (int at = i; at > begin && order.compare(items[at - 1], items[at]) > 0; at--) {
                swap(items, at, at - 1);
            }
        }
    }

    private static <T> int pivot(T[] items, int begin, int count, Comparator<? super T> order) {
        int first = begin;
        int middle = begin + count / 2;
        int last = begin + count - 1;
        if (count > MEDIAN_OF_NINE_THRESHOLD) {
            int step = count / 8;
            first = median(items, first, first + step, first + 2 * step, order);
            middle = median(items, middle - step, middle, middle + step, order);
            last = median(items, last - 2 * step, last - step, last, order);
        }
        return count > INSERTION_SORT_THRESHOLD ? median(items, first, middle, last, order) : middle;
    }

    private static <T> int median(T[] items, int a, int b, int c, Comparator<? super T> order) {
        if (order.compare(items[a], items[b]) < 0) {
            if (order.compare(items[b], items[c]) < 0) {
                return b;
            }
            return order.compare(items[a], items[c]) < 0 ? c : a;
        }
        if (order.compare(items[b], items[c]) > 0) {
            return b;
        }
        return order.compare(items[a], items[c]) < 0 ? a : c;
    }

    private static <T> void swap(T[] items, int a, int b) {
        T item = items[a];
        items[a] = items[b];
        items[b] = item;
    }

    /** Swaps the {@code count} items starting at {@code begin} with the {@code count} items before {@code end}. */
    private static <T> void swapRanges(T[] items, int begin, int end, int count) {
        for (int i = 0; i < count; i++) {
            swap(items, begin + i, end - count + i);
        }
    }
}
