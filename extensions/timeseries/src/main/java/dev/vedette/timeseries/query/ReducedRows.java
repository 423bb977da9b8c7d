package dev.vedette.timeseries.query;

import dev.vedette.timeseries.aggregate.Accumulator;
import dev.vedette.timeseries.aggregate.Aggregator;
import dev.vedette.timeseries.samples.Rows;
import dev.vedette.timeseries.samples.SampleRows;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/** Merges the rows of several series, and combines the values that have the same timestamp. */
public final class ReducedRows extends SampleRows {

    /** The position makes the order of a sum, and so its last digits, the same on every server. */
    private record Input(Rows rows, int position) {}

    private final Aggregator reducer;
    private final PriorityQueue<Input> inputs;

    public ReducedRows(List<Rows> series, Aggregator reducer, boolean reverse) {
        this.reducer = reducer;
        Comparator<Input> byTime = Comparator.comparingLong(input -> input.rows.time());
        inputs = new PriorityQueue<>((reverse ? byTime.reversed() : byTime).thenComparingInt(Input::position));
        for (int i = 0; i < series.size(); i++) {
            advance(new Input(series.get(i), i));
        }
    }

    private void advance(Input input) {
        if (input.rows.next()) {
            inputs.add(input);
        }
    }

    @Override
    public boolean next() {
        if (inputs.isEmpty()) {
            return false;
        }
        time = inputs.element().rows.time();
        Accumulator accumulator = reducer.newAccumulator();
        boolean any = false;
        while (!inputs.isEmpty() && inputs.element().rows.time() == time) {
            Input input = inputs.remove();
            if (reducer.accepts(input.rows.value())) {
                accumulator.add(time, input.rows.value());
                any = true;
            }
            advance(input);
        }
        value = any || reducer.isCount() ? accumulator.result() : Double.NaN;
        return true;
    }
}
