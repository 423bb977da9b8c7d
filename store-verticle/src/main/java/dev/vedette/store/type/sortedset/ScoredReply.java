package dev.vedette.store.type.sortedset;

import dev.vedette.store.state.reply.Replies;

/** Writes an array of members, optionally with scores: flat in RESP2, as nested pairs in RESP3. */
record ScoredReply(Replies out, boolean withScores) {

    /** Writes the array header for the given number of members. */
    static ScoredReply begin(Replies out, long members, boolean withScores) {
        out.array(withScores && out.protocol() == 2 ? 2 * members : members);
        return new ScoredReply(out, withScores);
    }

    /** Writes the cursor's current member. */
    void member(MemberCursor member) {
        if (withScores && out.protocol() == 3) {
            out.array(2);
        }
        member.writeTo(out);
        if (withScores) {
            out.dbl(member.score());
        }
    }
}
