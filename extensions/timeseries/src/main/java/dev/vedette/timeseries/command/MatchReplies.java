package dev.vedette.timeseries.command;

import dev.vedette.store.extension.ReplyWriter;
import dev.vedette.timeseries.aggregate.Aggregator;
import dev.vedette.timeseries.query.Aggregation;
import dev.vedette.timeseries.query.RangeQuery;
import dev.vedette.timeseries.query.ReducedRows;
import dev.vedette.timeseries.samples.Rows;
import dev.vedette.timeseries.series.Label;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Writes the reply of a label query. It reads no key, so it also serves the matches of other shards. */
record MatchReplies(LabelQuery query, ReplyWriter out) {

    /** @param matches in the order of their keys */
    void write(List<Match> matches) {
        RangeQuery range = query.range();
        LabelQuery.Grouping grouping = query.grouping();
        if (query.keysOnly()) {
            out.set(matches.size());
            matches.forEach(match -> SeriesReplies.text(out, match.key()));
        } else if (range == null) {
            SeriesReplies.entries(out, matches.size());
            matches.forEach(this::newest);
        } else if (grouping == null) {
            SeriesReplies.entries(out, matches.size());
            matches.forEach(match -> range(match, range));
        } else {
            groups(matches, range, grouping);
        }
    }

    private void newest(Match match) {
        SeriesReplies.entry(out, match.key(), 2);
        labels(match.labels());
        SeriesReplies.firstRow(out, match.rows().get());
    }

    private void range(Match match, RangeQuery range) {
        SeriesReplies.entry(out, match.key(), out.protocol() == 3 ? 3 : 2);
        labels(match.labels());
        Aggregation aggregation = range.aggregation();
        metadata(
                "aggregators",
                aggregation == null
                        ? List.of()
                        : aggregation.aggregators().stream()
                                .map(Aggregator::word)
                                .toList());
        SeriesReplies.rows(out, match.rows().get(), range.columns(), range.limit());
    }

    /** A series without the label belongs to no group. */
    private void groups(List<Match> matches, RangeQuery range, LabelQuery.Grouping grouping) {
        Map<String, List<Match>> groups = new TreeMap<>();
        for (Match match : matches) {
            String value = Label.find(match.labels(), grouping.label());
            if (value != null) {
                groups.computeIfAbsent(value, _ -> new ArrayList<>(1)).add(match);
            }
        }
        SeriesReplies.entries(out, groups.size());
        groups.forEach(
                (value, members) -> group(new Label(grouping.label(), value), members, range, grouping.reducer()));
    }

    private void group(Label label, List<Match> members, RangeQuery range, Aggregator reducer) {
        List<String> sources = members.stream().map(Match::key).toList();
        SeriesReplies.entry(out, label.term(), out.protocol() == 3 ? 4 : 2);
        labels(
                out.protocol() == 3 && query.withLabels()
                        ? List.of(label)
                        : List.of(
                                label,
                                new Label("__reducer__", reducer.word()),
                                new Label("__source__", String.join(",", sources))));
        metadata("reducers", List.of(reducer.word()));
        metadata("sources", sources);
        List<Rows> inputs = members.stream().map(member -> member.rows().get()).toList();
        SeriesReplies.rows(out, new ReducedRows(inputs, reducer, range.reverse()), 1, range.limit());
    }

    private void labels(List<Label> labels) {
        if (query.withLabels()) {
            SeriesReplies.labels(out, labels);
            return;
        }
        SeriesReplies.entries(out, query.selectedLabels().size());
        for (String name : query.selectedLabels()) {
            Label found = labels.stream()
                    .filter(label -> label.name().equalsIgnoreCase(name))
                    .findFirst()
                    .orElse(null);
            SeriesReplies.label(out, found == null ? name : found.name(), found == null ? null : found.value());
        }
    }

    /** Only RESP3 replies have these parts. */
    private void metadata(String name, List<String> values) {
        if (out.protocol() == 3) {
            out.map(1);
            out.bulk(name);
            out.array(values.size());
            values.forEach(value -> SeriesReplies.text(out, value));
        }
    }
}
