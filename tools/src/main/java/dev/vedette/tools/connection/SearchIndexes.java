package dev.vedette.tools.connection;

import dev.vedette.info.InfoFields;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Quoting;
import dev.vedette.tools.command.ErrorKind;
import dev.vedette.tools.command.ToolException;
import dev.vedette.wire.rdb.DefinitionRecord;
import dev.vedette.wire.resp.Reply;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The search indexes and aliases of some nodes or files. The first of each name applies. All strings have one byte per char. */
public final class SearchIndexes {

    /** Sends a command to one node. Returns an error only if it is a refusal, as {@link Probe#query} does. */
    @FunctionalInterface
    public interface Node {
        Reply send(String... command) throws ToolException;
    }

    private final Map<String, List<String>> creates = new TreeMap<>();
    private final Map<String, String> aliases = new TreeMap<>();
    private final Map<String, String> unreadable = new TreeMap<>();
    private boolean denied;
    private boolean approximate;

    /** Adds the commands of a {@link DefinitionRecord}. A file cannot make a tool send any other command than these two. */
    public void add(List<byte[][]> definitions) {
        for (byte[][] definition : definitions) {
            List<String> command = Stream.of(definition).map(ByteText::of).toList();
            if (command.size() > 2 && command.getFirst().equalsIgnoreCase("FT.CREATE")) {
                creates.putIfAbsent(command.get(1), command);
            } else if (command.size() == 3 && command.getFirst().equalsIgnoreCase("FT.ALIASADD")) {
                aliases.putIfAbsent(command.get(1), command.get(2));
            } else {
                unreadable.put(DefinitionRecord.name(definition), "the file defines it with an unknown command");
            }
        }
    }

    /** Adds a node's indexes. A node without FT._LIST has none. */
    public void add(Node node) throws ToolException {
        Reply list = node.send("FT._LIST");
        if (list instanceof Reply.Error(String error) && !ErrorKind.isUnknownCommand(error)) {
            denied |= reportedCount(node) != 0;
        }
        for (String name : ServerReader.texts(list)) {
            if (creates.containsKey(name) || unreadable.containsKey(name)) {
                continue;
            }
            Reply info = node.send("FT.INFO", name);
            if (info instanceof Reply.Error(String error)) {
                unreadable.put(name, "FT.INFO fails: " + error);
            } else {
                add(name, new IndexInfo(name, info));
            }
        }
    }

    /** Returns whether the node is known to have an index. */
    public static boolean existOn(Node node) throws ToolException {
        Reply list = node.send("FT._LIST");
        return list instanceof Reply.Error(String error)
                ? !ErrorKind.isUnknownCommand(error) && reportedCount(node) > 0
                : !list.elements().isEmpty();
    }

    /** Returns the number of indexes in INFO, which needs fewer permissions than FT._LIST, or -1. */
    private static long reportedCount(Node node) throws ToolException {
        return InfoFields.parse(
                        Objects.requireNonNullElse(node.send("INFO", "search").text(), ""))
                .number("search_number_of_indexes", -1);
    }

    private void add(String name, IndexInfo info) {
        try {
            creates.put(name, info.createCommand());
            info.aliases().forEach(alias -> aliases.putIfAbsent(alias, name));
            approximate |= !info.isComplete();
        } catch (IllegalArgumentException unknown) {
            unreadable.put(name, String.valueOf(unknown.getMessage()));
        }
    }

    /** Returns the FT.CREATE of each index, by name. */
    public Map<String, List<String>> creates() {
        return Collections.unmodifiableMap(creates);
    }

    /** Returns the index of each alias. */
    public Map<String, String> aliases() {
        return Collections.unmodifiableMap(aliases);
    }

    /** Returns the reason for each index whose definition is unknown. */
    public Map<String, String> unreadable() {
        return Collections.unmodifiableMap(unreadable);
    }

    /** Returns whether a node has refused to list its indexes. */
    public boolean isDenied() {
        return denied;
    }

    /** Treats the definitions from Redis's FT.INFO as exact, for a copy that will get them by replication instead. */
    public void assumeExact() {
        approximate = false;
    }

    /** Returns a sentence for each kind of index that these definitions lack, or have only in part. */
    public List<String> omissions() {
        List<String> sentences = new ArrayList<>();
        if (denied) {
            sentences.add("a server refuses FT._LIST. If it has search indexes, they are not copied.");
        }
        if (!unreadable.isEmpty()) {
            sentences.add(describeOmitted("search indexes", unreadable));
        }
        if (approximate) {
            sentences.add("the search indexes lack any aliases, synonyms, PHONETIC and some vector options, which"
                    + " Redis's FT.INFO omits.");
        }
        return sentences;
    }

    /** Returns a sentence that lists indexes or aliases by name, each with the reason why it is not copied. */
    public static String describeOmitted(String kind, Map<String, String> reasons) {
        return reasons.entrySet().stream()
                .map(entry -> Quoting.quote(entry.getKey()) + " ("
                        + entry.getValue().replaceFirst("(?s), with args beginning with.*", "") + ")")
                .collect(Collectors.joining(", ", "these " + kind + " are not copied: ", "."));
    }

    /** Returns the commands for a {@link DefinitionRecord}. */
    public List<byte[][]> definitions() {
        List<byte[][]> commands = new ArrayList<>();
        creates.values().forEach(command -> commands.add(ByteText.bytes(command)));
        aliases.forEach((alias, index) -> commands.add(ByteText.bytes(List.of("FT.ALIASADD", alias, index))));
        return commands;
    }
}
