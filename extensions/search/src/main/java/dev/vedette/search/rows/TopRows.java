package dev.vedette.search.rows;

import dev.vedette.search.limits.Limits;
import dev.vedette.search.limits.QueryMemory;
import dev.vedette.search.limits.SearchException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.ToLongFunction;

/** Keeps the first rows of an order while the rest pass by, and accounts for their memory. Thread: the query's own. */
public final class TopRows<T> {

    private final int count;
    private final Comparator<T> order;
    private final ToLongFunction<T> bytes;
    private final QueryMemory memory;
    private final PriorityQueue<T> lastFirst;

    public TopRows(int count, Comparator<T> order, ToLongFunction<T> bytes, QueryMemory memory) {
        this.count = count;
        this.order = order;
        this.bytes = bytes;
        this.memory = memory;
        lastFirst = new PriorityQueue<>(order.reversed());
    }

    /** @throws SearchException if the kept rows exceed a limit */
    public void add(T row) {
        if (lastFirst.size() == count) {
            if (count == 0 || order.compare(row, lastFirst.element()) >= 0) {
                return;
            }
            memory.giveBack(bytes.applyAsLong(lastFirst.remove()));
        } else if (lastFirst.size() == Limits.RESULTS_MAX) {
            throw new SearchException("The result has more than the limit of " + Limits.RESULTS_MAX
                    + " rows; narrow the query or use a smaller LIMIT");
        }
        memory.take(bytes.applyAsLong(row));
        lastFirst.add(row);
    }

    /** Removes the rows and returns them in order. Their memory stays taken. */
    public List<T> drain() {
        List<T> rows = new ArrayList<>(lastFirst);
        lastFirst.clear();
        rows.sort(order);
        return rows;
    }
}
