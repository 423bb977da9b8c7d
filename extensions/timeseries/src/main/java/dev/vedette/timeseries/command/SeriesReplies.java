package dev.vedette.timeseries.command;

import dev.vedette.store.extension.ReplyWriter;
import dev.vedette.syntax.ByteText;
import dev.vedette.timeseries.samples.Rows;
import dev.vedette.timeseries.series.Label;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The parts that the replies of several commands share. */
final class SeriesReplies {

    private SeriesReplies() {}

    /** Starts a map in RESP3. In RESP2, each entry is one array, which {@link #entry} starts. */
    static void entries(ReplyWriter out, int count) {
        if (out.protocol() == 3) {
            out.map(count);
        } else {
            out.array(count);
        }
    }

    /** Writes the name of an entry that has several values. */
    static void entry(ReplyWriter out, String name, int values) {
        if (out.protocol() == 3) {
            text(out, name);
            out.array(values);
        } else {
            out.array(1 + values);
            text(out, name);
        }
    }

    static void text(ReplyWriter out, @Nullable String bytes) {
        if (bytes == null) {
            out.nil();
        } else {
            out.bulk(ByteText.bytes(bytes));
        }
    }

    static void labels(ReplyWriter out, List<Label> labels) {
        entries(out, labels.size());
        labels.forEach(label -> label(out, label.name(), label.value()));
    }

    static void label(ReplyWriter out, String name, @Nullable String value) {
        if (out.protocol() == 2) {
            out.array(2);
        }
        text(out, name);
        text(out, value);
    }

    /** Writes an array of rows. It stops when the reply has exceeded its limit. */
    static void rows(ReplyWriter out, Rows rows, int columns, long limit) {
        int mark = out.open();
        int count = 0;
        for (; count < Math.min(limit, Integer.MAX_VALUE) && !out.isMuted() && rows.next(); count++) {
            row(out, rows, columns);
        }
        out.closeArray(mark, count);
    }

    /** Writes the first row, or an empty array. */
    static void firstRow(ReplyWriter out, Rows rows) {
        if (rows.next()) {
            row(out, rows, 1);
        } else {
            out.array(0);
        }
    }

    private static void row(ReplyWriter out, Rows rows, int columns) {
        out.array(1 + columns);
        out.integer(rows.time());
        for (int i = 0; i < columns; i++) {
            if (out.protocol() == 3) {
                out.dbl(rows.value(i));
            } else {
                out.simple(SampleText.format(rows.value(i)));
            }
        }
    }
}
