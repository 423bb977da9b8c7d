package dev.vedette.search.find;

import dev.vedette.search.rows.Rows;
import dev.vedette.search.rows.Rows.Row;
import dev.vedette.store.extension.ReplyWriter;
import dev.vedette.syntax.NumberText;
import java.util.List;

/**
 * The result of FT.SEARCH, ready to be written on the event loop.
 *
 * @param contents for each row, its names and values in turn
 */
record SearchReply(SearchArguments arguments, Rows found, List<List<byte[]>> contents) {

    private static final int SORT_KEY_DIGITS = 17;

    void write(ReplyWriter out) {
        if (out.protocol() == 2) {
            out.array(1 + (long) found.rows().size() * partsPerRow());
            out.integer(found.total());
            writeRows(out, false);
            return;
        }
        out.map(5);
        out.simple("attributes");
        out.array(0);
        out.simple("format");
        out.simple("STRING");
        out.simple("results");
        out.array(found.rows().size());
        writeRows(out, true);
        out.simple("total_results");
        out.integer(found.total());
        out.simple("warning");
        out.array(0);
    }

    private int partsPerRow() {
        return 1
                + (arguments.withScores() ? 1 : 0)
                + (arguments.withSortKeys() ? 1 : 0)
                + (arguments.hasContent() ? 1 : 0);
    }

    private void writeRows(ReplyWriter out, boolean asMaps) {
        for (int i = 0; i < found.rows().size(); i++) {
            if (asMaps) {
                out.map(partsPerRow() + 1);
            }
            writeRow(out, found.rows().get(i), contents.get(i), asMaps);
            if (asMaps) {
                out.simple("values");
                out.array(0);
            }
        }
    }

    private void writeRow(ReplyWriter out, Row row, List<byte[]> content, boolean labelled) {
        label(out, labelled, "id");
        out.bulk(row.key());
        if (arguments.withScores()) {
            label(out, labelled, "score");
            out.dbl(row.score());
        }
        if (arguments.withSortKeys()) {
            label(out, labelled, "sortkey");
            Object value = row.sortValue();
            if (value == null) {
                out.nil();
            } else {
                out.bulk(value instanceof Double number ? "#" + NumberText.of(number, SORT_KEY_DIGITS) : "$" + value);
            }
        }
        if (arguments.hasContent()) {
            label(out, labelled, "extra_attributes");
            out.map(content.size() / 2);
            content.forEach(out::bulk);
        }
    }

    private static void label(ReplyWriter out, boolean labelled, String name) {
        if (labelled) {
            out.simple(name);
        }
    }
}
