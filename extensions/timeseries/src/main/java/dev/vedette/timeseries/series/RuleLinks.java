package dev.vedette.timeseries.series;

import dev.vedette.store.extension.OtherKeys;
import dev.vedette.syntax.ByteText;
import dev.vedette.timeseries.aggregate.Aggregator;
import dev.vedette.timeseries.aggregate.Buckets;
import dev.vedette.timeseries.samples.Sample;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Connects the two ends of compaction rules. A rule is active only while each end names the other. So a key can be deleted, evicted or
 * moved without a change to its partner, and the ends can be loaded in any order.
 */
public record RuleLinks(OtherKeys keys) {

    private @Nullable SeriesValue find(@Nullable String key) {
        return key == null ? null : keys.read(ByteText.bytes(key), SeriesValue.class);
    }

    /** Returns the writable form of a series that exists. */
    SeriesValue writable(String key) {
        return Objects.requireNonNull(keys.write(ByteText.bytes(key), SeriesValue.class));
    }

    boolean isActive(SeriesValue source, Rule rule) {
        SeriesValue destination = find(rule.destination);
        return destination != null && destination != source && source.key.equals(destination.source);
    }

    public List<Rule> activeRules(SeriesValue source) {
        return source.rules.stream().filter(rule -> isActive(source, rule)).toList();
    }

    private @Nullable Rule ruleInto(SeriesValue destination) {
        SeriesValue source = find(destination.source);
        return source == null || source == destination
                ? null
                : source.rules.stream()
                        .filter(rule -> rule.destination.equals(destination.key))
                        .findAny()
                        .orElse(null);
    }

    /** Returns the key of the series that is compacted into this one, or null. */
    public @Nullable String sourceOf(SeriesValue destination) {
        return ruleInto(destination) == null ? null : destination.source;
    }

    /** Returns the result so far of the bucket that the source has not closed yet, or null. */
    public @Nullable Sample openBucket(SeriesValue destination) {
        Rule rule = ruleInto(destination);
        return rule == null ? null : rule.result();
    }

    /** Creates a rule between two writable series. Neither has an active source, and the destination has no active rule. */
    public void link(SeriesValue source, SeriesValue destination, Aggregator aggregator, Buckets buckets) {
        dropInactive(source);
        dropInactive(destination);
        source.rules.add(new Rule(destination.key, aggregator, buckets));
        destination.source = source.key;
    }

    /** Removes a rule of a writable series. Returns false if there is no such active rule. */
    public boolean unlink(SeriesValue source, String destination) {
        if (activeRules(source).stream().noneMatch(rule -> rule.destination.equals(destination))) {
            return false;
        }
        source.rules.removeIf(rule -> rule.destination.equals(destination));
        writable(destination).source = null;
        return true;
    }

    private void dropInactive(SeriesValue series) {
        series.rules.retainAll(Set.copyOf(activeRules(series)));
        series.source = sourceOf(series);
    }

    /** Updates the partners of a writable series that is about to get another key. A partner that it overwrites is unlinked. */
    public void rename(SeriesValue series, String newKey) {
        dropInactive(series);
        series.rules.removeIf(rule -> rule.destination.equals(newKey));
        for (Rule rule : series.rules) {
            writable(rule.destination).source = newKey;
            keys.modified(ByteText.bytes(rule.destination), null);
        }
        String source = series.source;
        if (newKey.equals(source)) {
            series.source = null;
        } else if (source != null) {
            List<Rule> rules = writable(source).rules;
            rules.removeIf(rule -> rule.destination.equals(newKey));
            rules.stream()
                    .filter(rule -> rule.destination.equals(series.key))
                    .forEach(rule -> rule.destination = newKey);
            keys.modified(ByteText.bytes(source), null);
        }
    }
}
