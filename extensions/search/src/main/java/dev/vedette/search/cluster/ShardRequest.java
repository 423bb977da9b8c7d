package dev.vedette.search.cluster;

import dev.vedette.search.limits.Limits;
import dev.vedette.search.query.QueryText;
import dev.vedette.search.rows.RowRequest;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One shard's part of a query: the last argument of {@code _FT.SHARD index request}.
 *
 * @param timeoutMillis at least 1
 * @param definition the index as the sender knows it
 */
record ShardRequest(BitSet slots, long timeoutMillis, DefinitionDigest definition, Operation operation) {

    static final int SLOTS = 16_384;

    private static final int VERSION = 1;
    private static final int FETCH = 0;
    private static final int TAG_VALUES = 1;
    private static final int STATUS = 2;

    /** A method of {@code RowSource}, with its arguments. */
    sealed interface Operation {}

    record Fetch(RowRequest rows) implements Operation {}

    record TagValues(String attribute) implements Operation {}

    record Status() implements Operation {}

    byte[] encode() {
        Encoder out = new Encoder();
        out.number(VERSION);
        writeSlots(out);
        out.number(timeoutMillis);
        out.number(definition.attributes());
        out.number(definition.checksum());
        switch (operation) {
            case Fetch(RowRequest rows) -> {
                out.number(FETCH);
                writeRows(out, rows);
            }
            case TagValues(String attribute) -> {
                out.number(TAG_VALUES);
                out.text(attribute);
            }
            case Status _ -> out.number(STATUS);
        }
        return out.toBytes();
    }

    static ShardRequest decode(byte[] message) {
        return Decoder.read(message, in -> {
            in.number(VERSION, VERSION);
            return new ShardRequest(
                    readSlots(in),
                    in.number(1, Long.MAX_VALUE),
                    new DefinitionDigest(in.integer(0, Integer.MAX_VALUE), in.count()),
                    switch (in.integer(FETCH, STATUS)) {
                        case FETCH -> new Fetch(readRows(in));
                        case TAG_VALUES -> new TagValues(in.text());
                        default -> new Status();
                    });
        });
    }

    /** Writes the start and the exclusive end of each range, and then -1. */
    private void writeSlots(Encoder out) {
        for (int first = slots.nextSetBit(0); first >= 0; ) {
            int end = slots.nextClearBit(first);
            out.number(first);
            out.number(end);
            first = slots.nextSetBit(end);
        }
        out.number(-1);
    }

    private static BitSet readSlots(Decoder in) {
        BitSet slots = new BitSet();
        for (int first = in.integer(-1, SLOTS - 1); first >= 0; first = in.integer(-1, SLOTS - 1)) {
            if (first < slots.length()) {
                throw Decoder.invalid();
            }
            slots.set(first, in.integer(first + 1, SLOTS));
        }
        return slots;
    }

    private static void writeRows(Encoder out, RowRequest rows) {
        QueryText query = rows.query();
        out.text(query.text());
        out.number(query.dialect());
        out.list(query.parameters().entrySet(), parameter -> {
            out.text(parameter.getKey());
            out.bytes(parameter.getValue());
        });
        out.flag(query.verbatim());
        out.flag(query.keepsStopWords());
        out.list(query.inFields(), out::text);
        out.number(query.slop());
        out.flag(query.inOrder());

        out.optional(rows.language(), out::text);
        out.text(rows.scorer());
        out.optional(rows.keys(), keys -> out.list(keys, out::bytes));
        out.optional(rows.sortBy(), out::text);
        out.flag(rows.ascending());
        out.number(rows.count());
        out.flag(rows.loadsAll());
        out.list(rows.loads(), load -> {
            out.text(load.source());
            out.text(load.name());
        });
    }

    /** A shard's rows always start at offset 0. */
    private static RowRequest readRows(Decoder in) {
        QueryText query = new QueryText(
                in.text(),
                in.integer(1, 4),
                readParameters(in),
                in.flag(),
                in.flag(),
                in.list(in::text),
                in.integer(-1, Integer.MAX_VALUE),
                in.flag());
        String language = in.optional(in::text);
        String scorer = in.text();
        List<byte[]> keys = in.optional(() -> in.list(in::bytes));
        return new RowRequest(
                query,
                language,
                scorer,
                keys,
                in.optional(in::text),
                in.flag(),
                0,
                in.integer(0, Limits.RESULTS_MAX),
                in.flag(),
                in.list(() -> new RowRequest.Load(in.text(), in.text())));
    }

    private static Map<String, byte[]> readParameters(Decoder in) {
        Map<String, byte[]> parameters = new LinkedHashMap<>();
        for (int left = in.size(); left > 0; left--) {
            parameters.put(in.text(), in.bytes());
        }
        return parameters;
    }
}
