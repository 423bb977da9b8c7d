package dev.vedette.timeseries.series;

/** A name and its value, both with one byte per char. */
public record Label(String name, String value) {

    /** The heap size, with the entry in the index, but without the text. */
    private static final int OVERHEAD_BYTES = 200;

    /** Returns the term under which a series with this label is indexed. Different labels may share one. */
    public String term() {
        return name + '=' + value;
    }

    long heapBytes() {
        return OVERHEAD_BYTES + 2L * (name.length() + value.length());
    }
}
