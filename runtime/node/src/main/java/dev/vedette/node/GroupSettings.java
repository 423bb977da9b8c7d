package dev.vedette.node;

import dev.vedette.topology.MapJson;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The users, directives and removed hosts that apply to a whole group. The Raft map, each node's file and the nodes' messages all hold this
 * form. Each entry has a version, and a merge keeps the higher, so copies can be merged in any order.
 *
 * @param entries by name, a version and a text. Names and texts are URL-encoded byte strings
 */
record GroupSettings(Map<String, String> entries) {

    /** A user's rules, with hashed passwords. They are empty for a deleted user. */
    static final String USER = "user/";

    /** A directive's value after an equals sign. The text is empty once the group no longer sets it. */
    static final String DIRECTIVE = "directive/";

    /** The host of a removed sentinel, by its run ID. A new node at that address has another ID. */
    static final String REMOVED = "removed/";

    /** Every removal changes this entry, so that the voters refuse the second of two concurrent ones. */
    static final String LAST_REMOVAL = "last-removal";

    /** Exists once the nodes log in to each other with the cluster secret. Names the user whose passwords the sentinels accept. */
    static final String MEMBER_LOGIN = "member-login";

    private static final Pattern ENCODED = Pattern.compile("(?:[\\w.*+-]|%[0-9A-F]{2})*+");
    private static final Pattern ENTRY = Pattern.compile("\\d{1,18} " + ENCODED.pattern());

    private static final Comparator<String> AGE =
            Comparator.comparingLong(GroupSettings::version).thenComparing(Comparator.naturalOrder());

    static final GroupSettings NONE = new GroupSettings(Map.of());

    GroupSettings {
        entries = Collections.unmodifiableSortedMap(new TreeMap<>(entries));
        entries.forEach((name, entry) -> {
            if (!ENCODED.matcher(name).matches() || !ENTRY.matcher(entry).matches()) {
                throw new IllegalArgumentException("the entry '" + name + "' is malformed");
            }
        });
    }

    /** Throws IllegalArgumentException unless the text is from {@link #toJson}. */
    static GroupSettings parse(String json) {
        return MapJson.read(json, GroupSettings.class);
    }

    String toJson() {
        return MapJson.write(this);
    }

    GroupSettings merge(GroupSettings other) {
        Map<String, String> merged = new TreeMap<>(entries);
        other.entries.forEach((name, entry) -> merged.merge(name, entry, BinaryOperator.maxBy(AGE)));
        return merged.equals(entries) ? this : new GroupSettings(merged);
    }

    /** Returns a copy in which these texts replace the entries with their names. */
    GroupSettings with(Map<String, String> texts) {
        long version = entries.values().stream()
                        .mapToLong(GroupSettings::version)
                        .max()
                        .orElse(0)
                + 1;
        Map<String, String> next = new TreeMap<>(entries);
        texts.forEach((name, text) -> next.put(encode(name), version + " " + encode(text)));
        return new GroupSettings(next);
    }

    /** Returns the entries that the other copy lacks, or has in another version. */
    GroupSettings without(GroupSettings other) {
        Map<String, String> rest = new TreeMap<>(entries);
        rest.entrySet().removeAll(other.entries.entrySet());
        return new GroupSettings(rest);
    }

    /** Returns each entry alone, oldest first. */
    List<GroupSettings> split() {
        return entries.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(AGE))
                .map(entry -> new GroupSettings(Map.ofEntries(entry)))
                .toList();
    }

    Map<String, String> users() {
        return texts(USER);
    }

    Map<String, String> directives() {
        Map<String, String> values = texts(DIRECTIVE);
        values.values().removeIf(String::isEmpty);
        values.replaceAll((_, text) -> text.substring(1));
        return values;
    }

    /** Returns the removed hosts, by their sentinel's run ID. */
    Map<String, String> removals() {
        return texts(REMOVED);
    }

    /** Returns the text of {@link #MEMBER_LOGIN}, or null. */
    @Nullable
    String sentinelsUser() {
        return texts(MEMBER_LOGIN).get("");
    }

    private Map<String, String> texts(String prefix) {
        Map<String, String> texts = new TreeMap<>();
        entries.forEach((encoded, entry) -> {
            String name = decode(encoded);
            if (name.startsWith(prefix)) {
                texts.put(name.substring(prefix.length()), decode(entry.substring(entry.indexOf(' ') + 1)));
            }
        });
        return texts;
    }

    private static long version(String entry) {
        return Long.parseLong(entry, 0, entry.indexOf(' '), 10);
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.ISO_8859_1);
    }

    private static String decode(String text) {
        return URLDecoder.decode(text, StandardCharsets.ISO_8859_1);
    }
}
