package dev.vedette.search.engine.fields;

import dev.vedette.search.schema.Attribute;
import org.apache.lucene.util.BytesRef;

/** The amount that one occurrence adds to a term's frequency. As in Redis, it is a whole number, and at least 1. */
public final class Frequencies {

    private static final int STEM_DIVISOR = 5;

    private Frequencies() {}

    public static int of(Attribute field) {
        return field.type() instanceof Attribute.Text text ? Math.max(1, (int) text.weight()) : 1;
    }

    public static int of(Attribute field, BytesRef term) {
        return TermBytes.isStem(term) ? Math.max(1, of(field) / STEM_DIVISOR) : of(field);
    }
}
