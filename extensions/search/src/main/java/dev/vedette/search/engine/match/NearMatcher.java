package dev.vedette.search.engine.match;

import dev.vedette.search.engine.fields.FieldNames;
import dev.vedette.search.engine.fields.TermBytes;
import dev.vedette.search.engine.match.TextMatcher.Variant;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.query.Node;
import dev.vedette.search.schema.Attribute;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.apache.lucene.index.PostingsEnum;

/**
 * Checks the positions of a phrase's words. An occurrence is a long with the document in its upper half and the position in its
 * lower half, so that sorted occurrences of all candidates can be matched in one pass.
 */
final class NearMatcher {

    /** The product of the words and the candidates whose positions are in memory together. */
    private static final int BATCH_MAX = 1 << 18;

    private final TextMatcher texts;
    private final Postings postings;
    private final Progress progress;

    NearMatcher(TextMatcher texts, Postings postings, Progress progress) {
        this.texts = texts;
        this.postings = postings;
        this.progress = progress;
    }

    /** Returns the candidates in which one value of one attribute has all words near each other. */
    Matches filter(Node.Near near, Matches candidates) throws IOException {
        if (near.words().size() < 2 || candidates.size() == 0) {
            return candidates;
        }
        List<List<Variant>> words = new ArrayList<>();
        for (Node word : near.words()) {
            words.add(variants(word));
        }
        Set<Attribute> fields = new LinkedHashSet<>();
        words.getFirst().forEach(variant -> fields.addAll(variant.fields()));
        BitSet found = new BitSet();
        int batchSize = Math.max(1, BATCH_MAX / words.size());
        for (int from = 0; from < candidates.size(); from += batchSize) {
            Matches.Builder builder = new Matches.Builder();
            for (int i = from; i < Math.min(candidates.size(), from + batchSize); i++) {
                builder.add(candidates.doc(i), 0);
            }
            Matches batch = builder.build();
            for (Attribute field : fields) {
                long[][] occurrences = new long[words.size()][];
                for (int i = 0; i < occurrences.length; i++) {
                    occurrences[i] = occurrences(words.get(i), field, batch);
                }
                long[] boundaries =
                        occurrences(List.of(new Variant(TermBytes.boundary(), List.of(field))), field, batch);
                scan(near, occurrences, boundaries, found);
            }
        }
        return candidates.filter(found::get);
    }

    private List<Variant> variants(Node word) throws IOException {
        return switch (word) {
            case Node.Text text -> texts.variants(text);
            case Node.Weighted weighted -> variants(weighted.child());
            case Node.None _ -> List.of();
            case Node.Or(List<Node> alternatives) -> {
                List<Variant> variants = new ArrayList<>();
                for (Node alternative : alternatives) {
                    variants.addAll(variants(alternative));
                }
                yield variants;
            }
            default -> throw new SearchException("SLOP and INORDER support only words and alternatives of words");
        };
    }

    private long[] occurrences(List<Variant> variants, Attribute field, Matches batch) throws IOException {
        LongStream.Builder found = LongStream.builder();
        for (Variant variant : variants) {
            if (variant.fields().contains(field)) {
                postings.visit(FieldNames.indexed(field), variant.term(), batch, PostingsEnum.POSITIONS, doc -> {
                    for (int left = doc.freq(); left > 0; left--) {
                        found.add((long) doc.docID() << Integer.SIZE | doc.nextPosition());
                    }
                });
            }
        }
        return found.build().sorted().toArray();
    }

    /** Tries the shortest window that starts at each occurrence, until one word has no occurrence left. */
    private void scan(Node.Near near, long[][] words, long[] boundaries, BitSet found) {
        long spanMax = near.slop() < 0 ? Long.MAX_VALUE : near.slop() + words.length - 1L;
        int[] cursors = new int[words.length];
        while (true) {
            int firstWord = 0;
            long first = Long.MAX_VALUE;
            long last = -1;
            for (int i = 0; i < words.length; i++) {
                progress.step();
                while (near.inOrder() && cursors[i] < words[i].length && words[i][cursors[i]] <= last) {
                    cursors[i]++;
                }
                if (cursors[i] == words[i].length) {
                    return;
                }
                long occurrence = words[i][cursors[i]];
                last = Math.max(last, occurrence);
                if (occurrence < first) {
                    first = occurrence;
                    firstWord = i;
                }
            }
            if (last - first <= spanMax
                    && doc(first) == doc(last)
                    && Arrays.binarySearch(boundaries, first) == Arrays.binarySearch(boundaries, last)) {
                found.set(doc(first));
            }
            cursors[firstWord]++;
        }
    }

    private static int doc(long occurrence) {
        return (int) (occurrence >>> Integer.SIZE);
    }
}
