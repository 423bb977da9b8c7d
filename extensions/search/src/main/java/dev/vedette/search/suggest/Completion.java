package dev.vedette.search.suggest;

import dev.vedette.search.suggest.Dictionary.Page;
import dev.vedette.syntax.ByteText;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.TreeSet;

/**
 * Finds the best suggestions for a prefix. It reads pages in the order of their highest possible score, until no other page
 * can change the result.
 *
 * @param prefix in lower case
 * @param fuzzy whether one character may be inserted, deleted or replaced
 */
record Completion(String prefix, int prefixBytes, boolean fuzzy) {

    private static final float EXACT_SCORE = (float) Integer.MAX_VALUE;
    private static final double TYPO_FACTOR = Math.exp(-2);
    private static final Comparator<Ranked<?>> BEST_FIRST =
            Comparator.<Ranked<?>>comparingDouble(Ranked::score).reversed().thenComparing(Ranked::key);

    record Ranked<T>(float score, String key, T item) {}

    List<Ranked<Suggestion>> best(Dictionary dictionary, int count) {
        String exactKey = prefix + '\0' + ByteText.encode(prefix);
        PriorityQueue<Ranked<Page>> pages = candidates(dictionary, exactKey);
        TreeSet<Ranked<Suggestion>> best = new TreeSet<>(BEST_FIRST);
        while (!pages.isEmpty() && (best.size() < count || BEST_FIRST.compare(pages.element(), best.last()) < 0)) {
            for (Suggestion entry : pages.remove().item().entries()) {
                String text = Suggestion.fold(entry.text());
                if (fuzzy ? nearlyStartsWith(text, prefix) : text.startsWith(prefix)) {
                    String key = entry.key();
                    float base = key.equals(exactKey) ? EXACT_SCORE : entry.score();
                    best.add(new Ranked<>(score(base, entry.characters(), !text.startsWith(prefix)), key, entry));
                }
                if (best.size() > count) {
                    best.removeLast();
                }
            }
        }
        return List.copyOf(best);
    }

    private PriorityQueue<Ranked<Page>> candidates(Dictionary dictionary, String exactKey) {
        PriorityQueue<Ranked<Page>> pages = new PriorityQueue<>(BEST_FIRST);
        for (Page page : dictionary.pagesFrom(fuzzy ? "" : prefix)) {
            boolean hasPrefix = mayStartWith(page, prefix);
            if (hasPrefix || (fuzzy && mayNearlyStartWithPrefix(page))) {
                float base = Math.max(page.scoreMax(), mayStartWith(page, exactKey) ? EXACT_SCORE : 0);
                float bound = score(base, Math.max(page.charactersMin(), prefixBytes), !hasPrefix);
                pages.add(new Ranked<>(bound, page.firstKey(), page));
            } else if (!fuzzy) {
                break;
            }
        }
        return pages;
    }

    /** As in Redis, the text's length in characters is compared with the prefix's length in bytes. */
    private float score(float base, int characters, boolean typo) {
        float weighted = typo ? (float) (base * TYPO_FACTOR) : base;
        return (float) (weighted / Math.sqrt(1 + Math.abs(characters - prefixBytes)));
    }

    private static boolean mayStartWith(Page page, String start) {
        String first = page.firstKey();
        return first.startsWith(start) || (first.compareTo(start) < 0 && start.compareTo(page.lastKey()) <= 0);
    }

    /** Tests the start that all keys share, and one more character. Characters outside the prefix are all equivalent. */
    private boolean mayNearlyStartWithPrefix(Page page) {
        String first = page.firstKey();
        String shared = first.substring(0, Math.min(commonLength(first, page.lastKey()), first.length() - 1));
        return isCompatible(shared)
                && (prefix + first.charAt(shared.length()))
                        .chars()
                        .mapToObj(next -> shared + (char) next)
                        .anyMatch(start -> mayStartWith(page, start) && isCompatible(start));
    }

    private boolean isCompatible(String start) {
        return nearlyStartsWith(start, prefix) || nearlyStartsWith(prefix, start);
    }

    private static boolean nearlyStartsWith(String text, String start) {
        int at = commonLength(text, start);
        int rest = start.length() - at - 1;
        return rest <= 0
                || text.regionMatches(at, start, at + 1, rest)
                || text.regionMatches(at + 1, start, at + 1, rest)
                || text.regionMatches(at + 1, start, at, rest + 1);
    }

    private static int commonLength(String a, String b) {
        int length = 0;
        while (length < Math.min(a.length(), b.length()) && a.charAt(length) == b.charAt(length)) {
            length++;
        }
        return length;
    }
}
