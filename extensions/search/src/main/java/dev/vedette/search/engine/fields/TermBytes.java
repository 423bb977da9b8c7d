package dev.vedette.search.engine.fields;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vedette.search.document.Digest;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.util.BytesRef;

/**
 * The encoding of terms. A word or tag is its UTF-8 bytes. Every other term starts with a marker byte that UTF-8 never uses, and
 * so sorts after all words.
 */
public final class TermBytes {

    private static final byte SOUND = (byte) 0xfc;
    private static final byte BOUNDARY = (byte) 0xfd;
    private static final byte DIGEST = (byte) 0xfe;
    private static final byte STEM = (byte) 0xff;

    private TermBytes() {}

    public static BytesRef of(String text) {
        return of(text.getBytes(UTF_8));
    }

    /** Returns the bytes themselves, or their SHA-256 digest if they exceed Lucene's limit or look like a digest. */
    public static BytesRef of(byte[] bytes) {
        BytesRef term = new BytesRef(bytes);
        if (bytes.length < IndexWriter.MAX_TERM_LENGTH && !isDigest(term)) {
            return term;
        }
        return marked(DIGEST, Digest.sha256().digest(bytes));
    }

    public static BytesRef stem(String stem) {
        return marked(STEM, stem.getBytes(UTF_8));
    }

    public static BytesRef sound(String code) {
        return marked(SOUND, code.getBytes(UTF_8));
    }

    static boolean isStem(BytesRef term) {
        return term.length > 0 && term.bytes[term.offset] == STEM;
    }

    /** Returns the term that separates two values of a TEXT attribute. */
    public static BytesRef boundary() {
        return new BytesRef(new byte[] {BOUNDARY});
    }

    /** Returns the lower bound of all digests. */
    public static BytesRef firstDigest() {
        return new BytesRef(new byte[] {DIGEST});
    }

    public static boolean isDigest(BytesRef term) {
        return term.length > 0 && term.bytes[term.offset] == DIGEST;
    }

    public static boolean isMarked(BytesRef term) {
        return term.length > 0 && Byte.compareUnsigned(term.bytes[term.offset], SOUND) >= 0;
    }

    private static BytesRef marked(byte marker, byte[] bytes) {
        byte[] term = new byte[bytes.length + 1];
        term[0] = marker;
        System.arraycopy(bytes, 0, term, 1, bytes.length);
        return new BytesRef(term);
    }
}
