package dev.vedette.search.query;

import dev.vedette.search.limits.SearchException;
import dev.vedette.search.query.Pattern.Kind;

/** The syntax that words and tags share. */
final class Patterns {

    private Patterns() {}

    static Kind affix(boolean leadingStar, boolean trailingStar) {
        if (leadingStar) {
            return trailingStar ? Kind.INFIX : Kind.SUFFIX;
        }
        return trailingStar ? Kind.PREFIX : Kind.EXACT;
    }

    static boolean isWildcard(QueryScanner in) {
        return in.peek() == 'w' && in.peek(1) == '\'';
    }

    /** Reads {@code w'pattern'} or {@code w'$name'}, and returns the pattern with its escapes. */
    static String wildcard(QueryScanner in) {
        in.take('w');
        if (in.isParameterAt(1)) {
            in.take('\'');
            String pattern = in.parameterText();
            in.expect('\'');
            return pattern;
        }
        return in.quoted();
    }

    static SearchException emptyIsNotIndexed() {
        return new SearchException("Use `INDEXEMPTY` in field creation in order to index and query for empty strings");
    }
}
