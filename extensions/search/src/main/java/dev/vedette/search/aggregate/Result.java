package dev.vedette.search.aggregate;

import dev.vedette.search.expression.Values;
import dev.vedette.search.limits.QueryMemory;
import dev.vedette.store.extension.ReplyWriter;
import dev.vedette.syntax.ByteText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The finished rows of an aggregation. They are formatted on the query's thread, so that the event loop only copies bytes.
 *
 * @param total the number of rows without LIMIT and MAX
 * @param rows each alternates names and values. An element is a byte array, a list of elements, or the null value.
 * @param bytes the estimated heap size
 */
record Result(long total, List<List<Object>> rows, long bytes) {

    private static final int ELEMENT_BYTES = 32;

    static Result of(long total, Stage last, QueryMemory memory) {
        Map<String, byte[]> names = new HashMap<>();
        List<List<Object>> finished = new ArrayList<>();
        last.finish(row -> {
            List<Object> elements = new ArrayList<>(2 * row.properties().size());
            row.properties().forEach((name, value) -> {
                elements.add(names.computeIfAbsent(name, ByteText::bytes));
                elements.add(format(value));
            });
            memory.take(size(elements));
            finished.add(elements);
        });
        return new Result(total, finished, size(finished));
    }

    /** Counts shared names in full, because each occurrence takes that space in the reply. */
    private static long size(Object element) {
        if (element instanceof List<?> list) {
            return ELEMENT_BYTES + list.stream().mapToLong(Result::size).sum();
        }
        return ELEMENT_BYTES + (element instanceof byte[] text ? text.length : 0L);
    }

    private static Object format(Object value) {
        return switch (value) {
            case String text -> ByteText.bytes(text);
            case Row.Matches matches -> ByteText.bytes(matches.text());
            case Double number -> ByteText.bytes(Values.format(number));
            case List<?> list -> list.stream().map(Result::format).toList();
            default -> value;
        };
    }

    /** Writes the rows from {@code from} (inclusive) to {@code to} (exclusive) as a reply of FT.AGGREGATE. */
    void write(ReplyWriter out, int from, int to) {
        List<List<Object>> page = rows.subList(from, to);
        if (out.protocol() == 2) {
            out.array(1L + page.size());
            out.integer(total);
            page.forEach(row -> writeElement(out, row));
            return;
        }
        out.map(5);
        out.simple("attributes");
        out.array(0);
        out.simple("format");
        out.simple("STRING");
        out.simple("results");
        out.array(page.size());
        for (List<Object> row : page) {
            out.map(2);
            out.simple("extra_attributes");
            writeRow(out, row);
            out.simple("values");
            out.array(0);
        }
        out.simple("total_results");
        out.integer(total);
        out.simple("warning");
        out.array(0);
    }

    /** Writes all rows as a reply of FT.HYBRID. */
    void writeHybrid(ReplyWriter out, double elapsedMillis, boolean profileFollows) {
        if (profileFollows && out.protocol() == 2) {
            out.array(9); // The profile has no name in RESP2.
        } else {
            out.map(profileFollows ? 5 : 4);
        }
        out.simple("total_results");
        out.integer(total);
        out.simple("results");
        out.array(rows.size());
        rows.forEach(row -> writeRow(out, row));
        out.simple("warnings");
        out.array(0);
        out.simple("execution_time");
        out.dbl(elapsedMillis);
    }

    private static void writeRow(ReplyWriter out, List<Object> row) {
        out.map(row.size() / 2);
        row.forEach(element -> writeElement(out, element));
    }

    private static void writeElement(ReplyWriter out, Object element) {
        switch (element) {
            case byte[] text -> out.bulk(text);
            case List<?> list -> {
                out.array(list.size());
                list.forEach(inner -> writeElement(out, inner));
            }
            default -> out.nil();
        }
    }
}
