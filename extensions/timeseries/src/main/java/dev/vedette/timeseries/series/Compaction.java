package dev.vedette.timeseries.series;

import dev.vedette.syntax.ByteText;
import dev.vedette.timeseries.samples.Sample;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Changes the samples of a writable series, and keeps the destinations of its rules up to date. Rules do not chain. */
public record Compaction(RuleLinks links) {

    public SeriesValue.Outcome add(SeriesValue series, long time, double value, DuplicatePolicy policy) {
        SeriesValue.Outcome outcome = series.add(time, value, policy);
        for (Rule rule : series.rules) {
            if (outcome == SeriesValue.Outcome.APPENDED) {
                Sample closed = rule.add(time, value);
                if (closed != null) {
                    update(series, rule, "ts.add:dest", destination -> store(destination, closed));
                }
            } else if (outcome == SeriesValue.Outcome.INSERTED) {
                if (time >= rule.buckets.start(series.samples().lastTime())) {
                    rule.reopen(series);
                } else {
                    update(series, rule, null, destination -> store(destination, rule.recompute(series, time)));
                }
            }
        }
        return outcome;
    }

    /** Returns whether a change at this timestamp would write to a destination that may be on another shard at the moment. */
    public boolean needsMovedDestination(SeriesValue series, long time) {
        for (Rule rule : series.rules) {
            if (!series.samples().isEmpty()
                    && rule.buckets.start(time)
                            != rule.buckets.start(series.samples().lastTime())
                    && links.keys().mayHaveMoved(ByteText.bytes(rule.destination))) {
                return true;
            }
        }
        return false;
    }

    /** Returns false if a removal from this timestamp on would have to recompute a bucket that is no longer retained. */
    public boolean canRemoveFrom(SeriesValue series, long from) {
        return links.activeRules(series).stream().allMatch(rule -> rule.buckets.start(from) >= series.retainedFrom());
    }

    /** Removes the samples between two inclusive bounds, and returns their number. */
    public long remove(SeriesValue series, long from, long to) {
        long formerLast = series.samples().lastTime();
        long removed = series.samples().remove(from, to);
        if (removed > 0) {
            series.rules.forEach(rule ->
                    removeBuckets(series, rule, from, Math.min(to, formerLast), rule.buckets.start(formerLast)));
        }
        return removed;
    }

    private void removeBuckets(SeriesValue series, Rule rule, long from, long to, long formerOpenStart) {
        if (to >= formerOpenStart) {
            rule.reopen(series);
        }
        long openStart = series.samples().isEmpty()
                ? Rule.NO_BUCKET
                : rule.buckets.start(series.samples().lastTime());
        if (from >= formerOpenStart && openStart == formerOpenStart) {
            return;
        }
        update(series, rule, null, destination -> {
            destination.samples().remove(rule.buckets.start(from), Math.min(to, formerOpenStart - 1));
            // Only the outer buckets can have samples left.
            for (long time : new long[] {from, to}) {
                if (time < openStart) {
                    store(destination, rule.recompute(series, time));
                }
            }
            // If the open bucket has become empty, an earlier one is open again.
            destination.samples().remove(openStart, openStart);
        });
    }

    private static void store(SeriesValue destination, @Nullable Sample result) {
        if (result != null) {
            destination.add(result.time(), result.value(), DuplicatePolicy.LAST);
        }
    }

    private void update(SeriesValue source, Rule rule, @Nullable String event, Consumer<SeriesValue> change) {
        if (links.isActive(source, rule)) {
            change.accept(links.writable(rule.destination));
            links.keys().modified(ByteText.bytes(rule.destination), event);
        }
    }
}
