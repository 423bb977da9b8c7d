package dev.vedette.search.cluster;

import dev.vedette.search.engine.IndexSizes;
import dev.vedette.search.rows.IndexStatus;
import dev.vedette.search.rows.Rows;
import dev.vedette.search.rows.Rows.Row;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.LongStream;

/** Encodes and decodes a shard's reply to each {@link ShardRequest.Operation}. */
final class ShardReplies {

    private static final int NO_VALUE = 0;
    private static final int NUMBER = 1;
    private static final int TEXT = 2;

    private ShardReplies() {}

    static byte[] encodeRows(Rows rows) {
        Encoder out = new Encoder();
        Map<String, Integer> names = new HashMap<>();
        out.number(rows.total());
        out.list(rows.rows(), row -> {
            out.bytes(row.key());
            out.real(row.score());
            switch (row.sortValue()) {
                case null -> out.number(NO_VALUE);
                case Double number -> {
                    out.number(NUMBER);
                    out.real(number);
                }
                case Object text -> {
                    out.number(TEXT);
                    out.text(text.toString());
                }
            }
            out.list(row.distances().entrySet(), distance -> {
                writeName(out, names, distance.getKey());
                out.real(distance.getValue());
            });
            out.list(row.fields().entrySet(), field -> {
                writeName(out, names, field.getKey());
                out.bytes(field.getValue());
            });
        });
        return out.toBytes();
    }

    static Rows decodeRows(byte[] message) {
        List<String> names = new ArrayList<>();
        return Decoder.read(message, in -> new Rows(in.count(), in.list(() -> readRow(in, names))));
    }

    private static Row readRow(Decoder in, List<String> names) {
        byte[] key = in.bytes();
        double score = in.real();
        Object sortValue = switch (in.integer(NO_VALUE, TEXT)) {
            case NUMBER -> in.real();
            case TEXT -> in.text();
            default -> null;
        };
        Map<String, Double> distances = new LinkedHashMap<>();
        for (int left = in.size(); left > 0; left--) {
            distances.put(readName(in, names), in.real());
        }
        SequencedMap<String, byte[]> fields = new LinkedHashMap<>();
        for (int left = in.size(); left > 0; left--) {
            fields.put(readName(in, names), in.bytes());
        }
        return new Row(key, score, sortValue, distances, fields);
    }

    /** Names are numbered in the order of their first use, and only that use includes the text. */
    private static void writeName(Encoder out, Map<String, Integer> names, String name) {
        Integer known = names.putIfAbsent(name, names.size());
        if (known != null) {
            out.number(known);
        } else {
            out.number(names.size() - 1L);
            out.text(name);
        }
    }

    private static String readName(Decoder in, List<String> names) {
        int number = in.integer(0, names.size());
        if (number == names.size()) {
            names.add(in.text());
        }
        return names.get(number);
    }

    static byte[] encodeTags(List<String> tags) {
        Encoder out = new Encoder();
        out.list(tags, out::text);
        return out.toBytes();
    }

    static List<String> decodeTags(byte[] message) {
        return Decoder.read(message, in -> in.list(in::text));
    }

    static byte[] encodeStatus(IndexStatus status) {
        Encoder out = new Encoder();
        out.number(status.documents());
        IndexSizes sizes = status.sizes();
        IndexSizes.Bytes bytes = sizes.bytes();
        LongStream.of(sizes.documentIds(), sizes.terms(), sizes.records(), sizes.positions())
                .forEach(out::number);
        LongStream.of(bytes.dictionaries(), bytes.postings(), bytes.positions(), bytes.documents(), bytes.vectors())
                .forEach(out::number);
        out.number(status.memoryBytes());
        out.flag(status.indexing());
        out.real(status.indexedFraction());
        out.number(status.failures());
        out.list(status.recentFailures(), failure -> {
            out.text(failure.key());
            out.text(failure.reason());
        });
        return out.toBytes();
    }

    static IndexStatus decodeStatus(byte[] message) {
        return Decoder.read(
                message,
                in -> new IndexStatus(
                        in.count(),
                        new IndexSizes(
                                in.count(),
                                in.count(),
                                in.count(),
                                in.count(),
                                new IndexSizes.Bytes(in.count(), in.count(), in.count(), in.count(), in.count())),
                        in.count(),
                        in.flag(),
                        in.real(),
                        in.count(),
                        in.list(() -> new IndexStatus.Failure(in.text(), in.text()))));
    }
}
