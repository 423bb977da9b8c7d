package dev.vedette.search.text;

import java.util.Set;

/** Words that are not indexed, and that queries ignore. */
public final class StopWords {

    /** The default of every index, whatever its language. */
    public static final Set<String> ENGLISH = Set.of(
            ("a an and are as at be but by for if in into is it no not of on or such that the their then there these they"
                            + " this to was will with")
                    .split(" "));

    private StopWords() {}
}
