package dev.vedette.timeseries.command;

import dev.vedette.store.extension.ModuleCall;
import dev.vedette.timeseries.query.RangeQuery;
import dev.vedette.timeseries.series.Label;
import dev.vedette.timeseries.series.SeriesValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Refuses a label query whose temporary objects would not fit on the heap. Only GROUPBY and shards need any for each series. */
record QueryMemory(ModuleCall call, LabelQuery query) {

    /** This much fits into the heap's spare part, so small queries also work on a full server. */
    private static final long UNCHECKED_BYTES = 4 << 20;

    /** A member's {@link Match} and its positions in lists. */
    private static final int MEMBER_BYTES = 72;

    private static final int GROUP_BYTES = 120;
    private static final int MEMBERS_PER_CHECK = 4096;

    // A match and a label on the server that merges the shards' replies, first as a reply and then as a Match.
    private static final int SHARD_MATCH_BYTES = 520;
    private static final int SHARD_LABEL_BYTES = 280;

    /**
     * Returns the heap that GROUPBY needs. The groups are reduced one at a time, with an open cursor on each member. Refuses the query if
     * even this calculation does not fit.
     */
    long groupingBytes(List<SeriesValue> selected) {
        RangeQuery range = query.range();
        LabelQuery.Grouping grouping = query.grouping();
        if (range == null || grouping == null) {
            return 0;
        }
        Map<String, Long> groups = new HashMap<>();
        long members = 0;
        long largest = 0;
        for (SeriesValue series : selected) {
            String group = Label.find(series.options().labels(), grouping.label());
            if (group != null) {
                // The reply joins the members' keys, and encodes that text.
                long bytes = range.cursorBytes(series) + 2L * series.key().length();
                largest = Math.max(largest, groups.merge(group, bytes, Long::sum));
                members++;
                if (members % MEMBERS_PER_CHECK == 0) {
                    check((long) groups.size() * GROUP_BYTES);
                }
            }
        }
        return members * MEMBER_BYTES + (long) groups.size() * GROUP_BYTES + largest;
    }

    /** Returns the heap that the merging server needs for these matches, without their rows. */
    long mergedBytes(List<Match> matches) {
        long bytes = 0;
        for (Match match : matches) {
            bytes += SHARD_MATCH_BYTES + 2L * match.key().length();
            for (Label label : match.labels()) {
                bytes += query.needs(label)
                        ? SHARD_LABEL_BYTES
                                + 2L * (label.name().length() + label.value().length())
                        : 0;
            }
        }
        return bytes;
    }

    boolean fits(long bytes) {
        return bytes <= UNCHECKED_BYTES || call.hasRoomFor(bytes);
    }

    void check(long bytes) {
        if (!fits(bytes)) {
            throw new Refusal(
                    "OOM TSDB: the query matches too many series for the free Java heap; narrow the FILTER, or raise -Xmx");
        }
    }
}
