package dev.vedette.json;

import dev.vedette.keyspace.Blob;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A long string. An append rewrites only the last page.
 *
 * @param pages the canonical text between the quotes, cut between characters
 * @param contentBytes the length of the content as UTF-8, without escapes
 */
record LongString(Rope pages, long contentBytes) implements Tree {

    /** A shorter string stays in the text of its container. */
    static final int BYTES_MIN = ChunkBuilder.WEIGHT;

    static final int PAGE_BYTES = 16 << 10;

    private static final int OBJECT_BYTES = 24;

    /** Concatenates strings of any length. */
    static final class Builder {
        private final Draft draft;
        private final List<Chunk> pages = new ArrayList<>();
        /** An opening quote, and the text of the current page. */
        private final TextBuffer text = new TextBuffer(32);

        private @Nullable Rope prefix;
        private long contentBytes;

        /** Starts with a string of the draft's document, and shares its pages. */
        Builder(Node first, Draft draft) {
            this.draft = draft;
            text.add('"');
            if (first instanceof LongString shared) {
                prefix = shared.pages;
                contentBytes = shared.contentBytes;
                Blob last = prefix.chunk(prefix.chunks - 1).blob;
                text.add(last, 0, last.length());
            } else {
                add(first);
            }
        }

        void add(Node string) {
            contentBytes += Strings.contentBytes(string);
            for (int i = 0; i < Strings.pieceCount(string); i++) {
                Packed piece = Strings.piece(string, i);
                for (int at = piece.from + 1; at < piece.to - 1; ) {
                    if (text.length > PAGE_BYTES) {
                        endPage();
                    }
                    int to = TextScanner.pieceEnd(piece.bytes, at, piece.to, PAGE_BYTES);
                    text.add(piece.bytes, at, to);
                    at = to;
                }
            }
        }

        private void endPage() {
            Chunk page = draft.allocate(text.length - 1);
            page.blob.write(0, text.bytes, 1, text.length - 1);
            pages.add(page);
            text.length = 1;
        }

        Node finish() {
            if (prefix == null && pages.isEmpty() && text.length < BYTES_MIN) {
                text.add('"');
                return text.toPacked();
            }
            endPage();
            return new LongString(
                    prefix == null ? Rope.of(pages) : prefix.replace(prefix.chunks - 1, pages), contentBytes);
        }
    }

    /** Returns one page as a string of its own. */
    Packed page(int ordinal) {
        return new LongString(pages.chunk(ordinal), 0).flatten();
    }

    @Override
    public Kind kind() {
        return Kind.STRING;
    }

    @Override
    public long textLength() {
        return pages.textLength + 2;
    }

    @Override
    public void writeTo(TextSink out) {
        out.add('"');
        for (int i = 0; i < pages.chunks; i++) {
            Blob page = pages.chunk(i).blob;
            out.add(page, 0, page.length());
        }
        out.add('"');
    }

    @Override
    public long memoryBytes() {
        return OBJECT_BYTES + pages.memoryBytes;
    }

    @Override
    public void countReference(int change) {
        pages.countReference(change);
    }

    @Override
    public LongString copy(Draft target) {
        return new LongString(pages.copy(target), contentBytes);
    }
}
