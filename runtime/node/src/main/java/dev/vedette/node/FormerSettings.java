package dev.vedette.node;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Group;
import dev.vedette.topology.MapJson;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A group's users, directives and removed hosts as release 7b429bc5 has stored them: in {@code group-settings.json}, and in the map's
 * definitions. They are only read, until the map has adopted the group.
 *
 * @param entries by name, a version and a text. Names and texts are URL-encoded byte strings
 */
record FormerSettings(Map<String, String> entries) {
    static final FormerSettings NONE = new FormerSettings(Map.of());

    private static final Pattern ENCODED = Pattern.compile("(?:[\\w.*+-]|%[0-9A-F]{2})*+");
    private static final Pattern ENTRY = Pattern.compile("\\d{1,18} " + ENCODED.pattern());

    /** Throws IllegalArgumentException for a damaged text. */
    static FormerSettings parse(String json) {
        FormerSettings settings = MapJson.read(json, FormerSettings.class);
        settings.entries.forEach((name, entry) -> {
            if (!ENCODED.matcher(name).matches()
                    || !ENTRY.matcher(String.valueOf(entry)).matches()) {
                throw new IllegalArgumentException("the entry '" + name + "' is malformed");
            }
        });
        return settings;
    }

    /** Adds a map's entries, unless these have a later version of them. */
    FormerSettings with(@Nullable ClusterMap map) {
        Map<String, String> merged = new HashMap<>(entries);
        Comparator<String> age =
                Comparator.comparingLong(FormerSettings::version).thenComparing(Comparator.naturalOrder());
        if (map != null) {
            map.definitions().entries().forEach((name, entry) -> merged.merge(name, entry, BinaryOperator.maxBy(age)));
        }
        return new FormerSettings(merged);
    }

    /**
     * Returns these settings as a group.
     *
     * @param base has the ID, the durability and the possible members
     * @param addresses returns the addresses of a removed host
     */
    Group toGroup(Group base, Function<String, Group.Member> addresses) {
        Map<String, Group.Member> removed = new HashMap<>();
        texts("removed/").forEach((id, host) -> removed.put(id, addresses.apply(host)));
        Map<String, Group.Member> members = new HashMap<>(base.members());
        members.keySet().removeAll(removed.keySet());
        // A directive's value follows an equals sign, and an empty text means that it has been unset.
        Map<String, String> directives = texts("directive/");
        directives.values().removeIf(String::isEmpty);
        directives.replaceAll((_, text) -> text.substring(1));
        long revision = entries.values().stream()
                .mapToLong(FormerSettings::version)
                .max()
                .orElse(0);
        Group.Settings settings = new Group.Settings(
                texts("user/"), directives, texts("member-login").get(""));
        return new Group(base.id(), revision, members, removed, base.durability(), settings, List.of());
    }

    private Map<String, String> texts(String prefix) {
        Map<String, String> texts = new HashMap<>();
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

    private static String decode(String text) {
        return URLDecoder.decode(text, StandardCharsets.ISO_8859_1);
    }
}
