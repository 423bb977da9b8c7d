package dev.vedette.timeseries.series;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A name and its value, both with one byte per char. */
public record Label(String name, String value) {

    /** The heap size, with the entry in the index, but without the text. */
    private static final int OVERHEAD_BYTES = 232;

    /** Returns the value of the first label with this name, or null. */
    public static @Nullable String find(List<Label> labels, String name) {
        for (Label label : labels) {
            if (label.name.equals(name)) {
                return label.value;
            }
        }
        return null;
    }

    /** Returns the term under which a series with this label is indexed. Different labels may share one. */
    public String term() {
        return name + '=' + value;
    }

    long heapBytes() {
        return OVERHEAD_BYTES + 2L * (name.length() + value.length());
    }
}
