package dev.vedette.json;

/**
 * A run of consecutive entries of a large container, as canonical text with a comma after each entry. A long value is
 * stored outside the text, so that an update of its neighbours does not copy it.
 */
final class Chunk extends Rope {

    /** Replaces a value in {@link #text} that is stored in {@link #references}. */
    static final char REFERENCE = '#';

    static final Object[] NO_REFERENCES = {};
    static final Chunk EMPTY = new Chunk(new byte[0], NO_REFERENCES, 0);

    private static final int OBJECT_BYTES = 48;

    final byte[] text;
    /** The long values in order, in the form of {@link Node#stored}. */
    final Object[] references;

    Chunk(byte[] text, Object[] references, int entries) {
        this.text = text;
        this.references = references;
        this.entries = entries;
        chunks = 1;
        textLength = text.length;
        memoryBytes = entries == 0 ? 0 : OBJECT_BYTES + Node.arrayBytes(text.length);
        memoryBytes += references.length == 0 ? 0 : Node.arrayBytes(4L * references.length);
        for (Object reference : references) {
            Node value = Node.of(reference);
            textLength += value.textLength() - 1;
            memoryBytes += value.memoryBytes();
        }
    }

    void writeTo(TextBuffer out, boolean object) {
        if (references.length == 0) {
            out.add(text, 0, text.length);
            return;
        }
        for (Cursor entry = new Cursor(this, object, 0); entry.next(); ) {
            out.addName(entry.nameOrNull());
            entry.value().writeTo(out);
            out.add(',');
        }
    }
}
