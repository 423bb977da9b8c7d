package dev.vedette.search.text;

import java.util.Set;

/** The languages that {@link Stemmer} supports. This class loads no Lucene class. */
public final class Languages {

    /** In lower case. Chinese is missing because it needs a dictionary to find words. */
    public static final Set<String> NAMES = Set.of(
            ("arabic armenian basque catalan danish dutch english finnish french german greek hindi hungarian indonesian"
                            + " irish italian lithuanian nepali norwegian portuguese romanian russian serbian spanish"
                            + " swedish tamil turkish yiddish")
                    .split(" "));

    private Languages() {}
}
