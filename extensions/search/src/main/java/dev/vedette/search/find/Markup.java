package dev.vedette.search.find;

import dev.vedette.search.arguments.ArgumentReader;
import dev.vedette.search.text.Words;
import dev.vedette.search.text.Words.Word;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** HIGHLIGHT and SUMMARIZE: their options, and their effect on a text. */
final class Markup {

    /** Tags and separators are repeated for each match, so their length multiplies the size of the reply. */
    private static final int INSERTION_LENGTH_MAX = 256;

    /** LEN counts words of this average length, including one space. */
    private static final int WORD_LENGTH = 6;

    /** Matches belong to one fragment if their positions differ by at most this many words. */
    private static final int FRAGMENT_GAP_MAX = 8;

    private static final Pattern WHITESPACE = Pattern.compile("[\\s\\v]+");

    /** @param position the number of words before it */
    private record Match(Word word, int position) {}

    /** The fields of each option: null without the option, and empty for all fields. */
    private @Nullable Set<String> highlighted;

    private @Nullable Set<String> summarized;
    private String openTag = "<b>";
    private String closeTag = "</b>";
    private String separator = "... ";
    private int fragmentsMax = 3;
    private int fragmentWords = 20;

    void readHighlight(ArgumentReader in) {
        highlighted = fields(in, "HIGHLIGHT");
        if (in.accept("tags")) {
            openTag = insertion(in, "HIGHLIGHT");
            closeTag = insertion(in, "HIGHLIGHT");
        }
    }

    void readSummarize(ArgumentReader in) {
        summarized = fields(in, "SUMMARIZE");
        while (true) {
            if (in.accept("frags")) {
                fragmentsMax = in.atLeast("SUMMARIZE", 0);
            } else if (in.accept("len")) {
                fragmentWords = in.atLeast("SUMMARIZE", 0);
            } else if (in.accept("separator")) {
                separator = insertion(in, "SUMMARIZE");
            } else {
                return;
            }
        }
    }

    private static Set<String> fields(ArgumentReader in, String option) {
        return in.accept("fields") ? new HashSet<>(in.texts(option)) : Set.of();
    }

    private static String insertion(ArgumentReader in, String option) {
        String text = in.text(option);
        if (text.length() > INSERTION_LENGTH_MAX) {
            throw ArgumentReader.badArguments(
                    option, "a tag or separator exceeds the limit of " + INSERTION_LENGTH_MAX + " characters");
        }
        return text;
    }

    /** Returns the fields that either option names. */
    Set<String> namedFields() {
        Set<String> names = new HashSet<>(highlighted == null ? Set.of() : highlighted);
        names.addAll(summarized == null ? Set.of() : summarized);
        return names;
    }

    boolean isRequested() {
        return highlighted != null || summarized != null;
    }

    /** @param names the names by which FIELDS may refer to a field */
    boolean appliesTo(List<String> names) {
        return selects(highlighted, names) || selects(summarized, names);
    }

    private static boolean selects(@Nullable Set<String> fields, List<String> names) {
        return fields != null && (fields.isEmpty() || names.stream().anyMatch(fields::contains));
    }

    String apply(List<String> names, String text, Predicate<String> isMatch) {
        List<Match> matches = new ArrayList<>();
        int[] position = {0};
        Words.forEach(text, word -> {
            if (isMatch.test(word.text())) {
                matches.add(new Match(word, position[0]));
            }
            position[0]++;
        });
        boolean highlights = selects(highlighted, names);
        if (!selects(summarized, names)) {
            return excerpt(text, 0, text.length(), highlights ? matches : List.of());
        }
        return matches.isEmpty() ? beginning(text) : summary(text, fragments(matches), highlights);
    }

    /** Returns the groups of nearby matches that have the most distinct words, in the order of the text. */
    private List<List<Match>> fragments(List<Match> matches) {
        record Fragment(List<Match> matches, long distinctWords) {}
        List<Fragment> fragments = new ArrayList<>();
        int first = 0;
        for (int end = 1; end <= matches.size(); end++) {
            if (end == matches.size()
                    || matches.get(end).position() - matches.get(end - 1).position() > FRAGMENT_GAP_MAX
                    || matches.get(end).position() - matches.get(first).position() >= fragmentWords) {
                List<Match> group = matches.subList(first, end);
                fragments.add(new Fragment(
                        group,
                        group.stream()
                                .map(match -> match.word().text())
                                .distinct()
                                .count()));
                first = end;
            }
        }
        return fragments.stream()
                .sorted(Comparator.comparingLong(Fragment::distinctWords).reversed())
                .limit(fragmentsMax)
                .map(Fragment::matches)
                .sorted(Comparator.comparingInt(group -> group.getFirst().position()))
                .toList();
    }

    /** The context of a fragment ends before the next fragment's match. As in Redis, it omits the word at each edge. */
    private String summary(String text, List<List<Match>> fragments, boolean highlights) {
        long context = (long) fragmentWords * WORD_LENGTH / 2;
        StringBuilder summary = new StringBuilder();
        for (int i = 0; i < fragments.size(); i++) {
            List<Match> fragment = fragments.get(i);
            int start = fragment.getFirst().word().start();
            int end = fragment.getLast().word().end();
            int floor = i == 0 ? 0 : fragments.get(i - 1).getLast().word().end();
            int ceiling = i + 1 == fragments.size()
                    ? text.length()
                    : fragments.get(i + 1).getFirst().word().start();
            int from = nextWordStart(text, (int) Math.max(floor, start - context), start);
            int to = previousWordEnd(text, (int) Math.min(ceiling, end + context), end);
            if (to == end && end < ceiling && text.charAt(end) == ' ') {
                to++; // Redis keeps the space after a match that has no context.
            }
            summary.append(oneLine(excerpt(text, from, to, highlights ? fragment : List.of())));
            summary.append(separator);
        }
        return summary.toString();
    }

    /** The summary of a text without a match. */
    private String beginning(String text) {
        long length = (long) fragmentWords * WORD_LENGTH * fragmentsMax;
        return oneLine(length >= text.length() ? text : text.substring(0, previousWordEnd(text, (int) length, 0)));
    }

    private String excerpt(String text, int from, int to, List<Match> tagged) {
        StringBuilder result = new StringBuilder();
        int copied = from;
        for (Match match : tagged) {
            Word word = match.word();
            result.append(text, copied, word.start()).append(openTag);
            result.append(text, word.start(), word.end()).append(closeTag);
            copied = word.end();
        }
        return result.append(text, copied, to).toString();
    }

    private static int nextWordStart(String text, int from, int limit) {
        int at = from;
        while (at < limit && !isBreak(text.charAt(at))) {
            at++;
        }
        while (at < limit && isBreak(text.charAt(at))) {
            at++;
        }
        return at;
    }

    private static int previousWordEnd(String text, int from, int limit) {
        int at = from;
        while (at > limit && !isBreak(text.charAt(at - 1))) {
            at--;
        }
        while (at > limit && isBreak(text.charAt(at - 1))) {
            at--;
        }
        return at;
    }

    private static boolean isBreak(char c) {
        return c < ' ' || Words.isSeparator(c) || Words.isLineBreak(c);
    }

    private static String oneLine(String text) {
        return WHITESPACE.matcher(text).replaceAll(" ");
    }
}
