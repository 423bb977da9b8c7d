package dev.vedette.store.type.sortedset;

import dev.vedette.store.state.session.Replies;

/** Writes an array of members, optionally with scores: flat in RESP2, as nested pairs in RESP3. */
record ScoredReply(Replies out, boolean withScores) {

    /** Writes the array header for the given number of members. */
    static ScoredReply begin(Replies out, long members, boolean withScores) {
        out.array(withScores && out.protocol() == 2 ? 2 * members : members);
        return new ScoredReply(out, withScores);
    }

    void member(byte[] array, int offset, int length, double score) {
        if (withScores && out.protocol() == 3) {
            out.array(2);
        }
        out.bulk(array, offset, length);
        if (withScores) {
            out.dbl(score);
        }
    }

    /** Writes the current member of {@code ranked}. */
    void member(SortedSetValue.Ranked ranked) {
        member(ranked.array(), ranked.offset(), ranked.length(), ranked.score());
    }

    /** Writes an element of a {@link ScoredMembers}. */
    void element(byte[] element) {
        int from = ScoreTree.HEADER;
        member(element, from, element.length - from, ScoreTree.score(element));
    }
}
