package dev.vedette.search.query;

import dev.vedette.search.limits.SearchException;
import dev.vedette.search.query.Pattern.Kind;
import dev.vedette.search.schema.Attribute;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Parses a list of tags in braces. */
final class TagClauses {

    /** Punctuation that needs no escape in a tag. */
    private static final String LITERAL = "-.,/+!#&?^=`'";

    private TagClauses() {}

    /** Reads from after the opening brace. A null field matches nothing. */
    static Node read(QueryScanner in, @Nullable Attribute field) {
        List<Pattern> patterns = new ArrayList<>();
        do {
            in.countClause();
            Pattern pattern = pattern(in);
            if (field != null) {
                patterns.add(normalize(pattern, field));
            }
            in.skipSpace();
        } while (in.take('|'));
        if (!in.take('}')) {
            throw unexpected(in);
        }
        // Dialect 1 tolerates surplus closing braces.
        while (in.isDialect1() && in.peek() == '}') {
            in.take('}');
        }
        return field == null ? new Node.None() : new Node.Tags(field, patterns);
    }

    private static Pattern normalize(Pattern pattern, Attribute field) {
        if (pattern.kind() == Kind.EXACT && pattern.text().isEmpty() && !field.has(Attribute.Option.INDEXEMPTY)) {
            throw Patterns.emptyIsNotIndexed();
        }
        return field.has(Attribute.Option.CASESENSITIVE)
                ? pattern
                : new Pattern(pattern.kind(), pattern.text().toLowerCase(Locale.ROOT));
    }

    private static Pattern pattern(QueryScanner in) {
        in.skipSpace();
        if (Patterns.isWildcard(in)) {
            return new Pattern(Kind.WILDCARD, Patterns.wildcard(in));
        }
        boolean leadingStar = in.take('*');
        String tag;
        if (in.peek() == '"' || in.peek() == '\'') {
            tag = QueryScanner.unescape(in.quoted());
        } else if (in.isParameterAt(0)) {
            tag = QueryScanner.unescape(in.parameterText());
        } else {
            tag = unquoted(in);
        }
        return new Pattern(Patterns.affix(leadingStar, in.take('*')), tag);
    }

    /** Reads words and literal punctuation. Inner whitespace becomes one space. */
    private static String unquoted(QueryScanner in) {
        // A leading hyphen is more likely an attempt to negate than a part of the tag.
        if (!continuesTag(in) || in.peek() == '-' && !QueryScanner.isDigit(in.peek(1))) {
            throw unexpected(in);
        }
        StringBuilder tag = new StringBuilder();
        while (continuesTag(in)) {
            if (in.isWordAt(0)) {
                tag.append(in.word());
            } else {
                tag.append((char) in.peek());
                in.moveTo(in.position() + 1);
            }
            if (QueryScanner.isSpace(in.peek())) {
                in.skipSpace();
                tag.append(continuesTag(in) ? " " : "");
            }
        }
        return tag.toString();
    }

    private static boolean continuesTag(QueryScanner in) {
        return in.isWordAt(0) || in.peek() != QueryScanner.END && LITERAL.indexOf(in.peek()) >= 0;
    }

    private static SearchException unexpected(QueryScanner in) {
        int at = in.position() - (in.peek(-1) == '*' && in.isWordAt(0) ? 1 : 0);
        in.moveTo(at);
        int c = in.peek();
        if (c == QueryScanner.END || c == '}' || c == '|' || QueryScanner.isSpace(c) || in.isWordAt(0)) {
            return in.syntaxError();
        }
        return in.syntaxError(
                at, "in a tag, write \\" + (char) c + " for " + (char) c + ", or put the tag in double quotes");
    }
}
