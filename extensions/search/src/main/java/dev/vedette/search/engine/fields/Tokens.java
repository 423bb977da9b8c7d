package dev.vedette.search.engine.fields;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.tokenattributes.BytesTermAttribute;
import org.apache.lucene.analysis.tokenattributes.PositionIncrementAttribute;
import org.apache.lucene.analysis.tokenattributes.TermFrequencyAttribute;
import org.apache.lucene.util.AttributeFactory;
import org.apache.lucene.util.BytesRef;

/** Passes the terms of one field to Lucene, once. */
final class Tokens extends TokenStream {

    private final BytesTermAttribute term = addAttribute(BytesTermAttribute.class);
    private final PositionIncrementAttribute increment = addAttribute(PositionIncrementAttribute.class);
    private final List<BytesRef> terms = new ArrayList<>();
    private final BitSet sharesPosition = new BitSet();
    private int next;

    Tokens() {
        super(AttributeFactory.DEFAULT_ATTRIBUTE_FACTORY);
    }

    /** Returns one term with this frequency. */
    static Tokens counting(int frequency) {
        Tokens tokens = new Tokens();
        tokens.add(TermBytes.boundary());
        tokens.addAttribute(TermFrequencyAttribute.class).setTermFrequency(frequency);
        return tokens;
    }

    void add(BytesRef bytes) {
        terms.add(bytes);
    }

    void addAtSamePosition(BytesRef bytes) {
        sharesPosition.set(terms.size());
        terms.add(bytes);
    }

    @Override
    public boolean incrementToken() {
        if (next == terms.size()) {
            return false;
        }
        term.setBytesRef(terms.get(next));
        increment.setPositionIncrement(sharesPosition.get(next) ? 0 : 1);
        next++;
        return true;
    }
}
