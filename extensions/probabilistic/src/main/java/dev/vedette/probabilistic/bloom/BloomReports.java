package dev.vedette.probabilistic.bloom;

import dev.vedette.probabilistic.sketch.SketchCalls;
import dev.vedette.store.extension.ModuleCall;
import dev.vedette.store.extension.ReplyWriter;
import dev.vedette.syntax.Doubles;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The handlers of BF.CARD, BF.INFO and BF.DEBUG. */
final class BloomReports {

    // The overheads that Redis includes in the reported size.
    private static final int FILTER_BYTES = 32;
    private static final int LAYER_BYTES = 64;

    private enum Field {
        CAPACITY("Capacity"),
        SIZE("Size"),
        FILTERS("Number of filters"),
        ITEMS("Number of items inserted"),
        EXPANSION("Expansion rate");

        private final String label;

        Field(String label) {
            this.label = label;
        }
    }

    private BloomReports() {}

    static void card(ModuleCall call) {
        BloomValue filter = call.read(1, BloomValue.class);
        if (!call.failed()) {
            call.out().integer(filter == null ? 0 : filter.items());
        }
    }

    static void info(ModuleCall call) {
        if (call.argc() > 3) {
            SketchCalls.failArity(call);
            return;
        }
        BloomValue filter = SketchCalls.required(call, call.read(1, BloomValue.class), BloomHandlers.NOT_FOUND);
        if (filter == null) {
            return;
        }
        List<Field> fields = Stream.of(Field.values())
                .filter(field ->
                        call.argc() == 2 || call.args().is(2, field.name().toLowerCase(Locale.ROOT)))
                .toList();
        ReplyWriter out = call.out();
        if (fields.isEmpty()) {
            call.fail("Invalid information value");
        } else if (fields.size() == 1 && out.protocol() == 2) {
            out.array(1);
            writeValue(out, filter, fields.getFirst());
        } else {
            out.map(fields.size());
            for (Field field : fields) {
                out.simple(field.label);
                writeValue(out, filter, field);
            }
        }
    }

    private static void writeValue(ReplyWriter out, BloomValue filter, Field field) {
        long value = switch (field) {
            case CAPACITY -> filter.capacity();
            case SIZE ->
                FILTER_BYTES
                        + filter.layers().stream()
                                .mapToLong(layer -> LAYER_BYTES + layer.shape.bytes())
                                .sum();
            case FILTERS -> filter.layers().size();
            case ITEMS -> filter.items();
            case EXPANSION -> filter.expansion();
        };
        if (field == Field.EXPANSION && value == 0) {
            out.nil();
        } else {
            out.integer(value);
        }
    }

    static void debug(ModuleCall call) {
        BloomValue filter = SketchCalls.required(call, call.read(1, BloomValue.class), BloomHandlers.NOT_FOUND);
        if (filter == null) {
            return;
        }
        call.out().array(1L + filter.layers().size());
        call.out().bulk("size:" + filter.items());
        for (BloomLayer layer : filter.layers()) {
            BloomShape shape = layer.shape;
            call.out()
                    .bulk("bytes:" + shape.bytes() + " bits:" + shape.bits() + " hashes:" + shape.hashes()
                            + " hashwidth:64 capacity:" + shape.capacity() + " size:" + layer.items + " ratio:"
                            + Doubles.text(shape.errorRate()));
        }
    }
}
