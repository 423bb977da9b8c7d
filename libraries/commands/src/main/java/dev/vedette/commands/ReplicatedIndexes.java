package dev.vedette.commands;

import dev.vedette.syntax.ByteText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jetbrains.annotations.ApiStatus;

/**
 * Reduces a master's index commands to the definitions that they leave, without validating them. Unlike Redis's FT.INFO, the
 * result has all aliases and options. Thread-safe.
 */
@ApiStatus.Internal
public final class ReplicatedIndexes {

    private final Map<String, List<String>> creates = new TreeMap<>();
    private final Map<String, String> aliases = new TreeMap<>();

    /** Applies a command in its {@linkplain RedisIndexCommands public form}. Ignores those that change no definition. */
    public synchronized void apply(Args command) {
        if (command.count() < 2 || !command.latin(0).regionMatches(true, 0, "FT.", 0, 3)) {
            return;
        }
        List<String> arguments = command.latinFrom(0);
        String name = arguments.get(1);
        String index = creates.containsKey(name) ? name : aliases.getOrDefault(name, name);
        switch (ByteText.lower(arguments.getFirst())) {
            case "ft.create" -> creates.put(name, new ArrayList<>(arguments));
            case "ft.alter" -> creates.getOrDefault(index, new ArrayList<>()).addAll(addedAttributes(arguments));
            case "ft.drop", "ft.dropindex" -> {
                creates.remove(index);
                aliases.values().removeIf(index::equals);
            }
            case "ft.aliasadd", "ft.aliasupdate" -> aliases.put(name, arguments.getLast());
            case "ft.aliasdel" -> aliases.remove(name);
            default -> {}
        }
    }

    private static List<String> addedAttributes(List<String> alter) {
        List<String> added = new ArrayList<>(alter.stream()
                .skip(2)
                .dropWhile(argument -> !argument.equalsIgnoreCase("ADD"))
                .skip(1)
                .toList());
        // Without AS, a name such as "weight" would become an option of the previous attribute.
        if (added.size() > 1 && !added.get(1).equalsIgnoreCase("AS")) {
            added.addAll(1, List.of("AS", added.getFirst()));
        }
        return added;
    }

    public synchronized void clear() {
        creates.clear();
        aliases.clear();
    }

    /** Returns an FT.CREATE for each index, then an FT.ALIASADD for each alias. */
    public synchronized List<byte[][]> definitions() {
        List<byte[][]> commands = new ArrayList<>();
        creates.values().forEach(create -> commands.add(ByteText.bytes(withInitialScan(create))));
        aliases.forEach((alias, index) -> commands.add(ByteText.bytes(List.of("FT.ALIASADD", alias, index))));
        return commands;
    }

    /** A recreated index must cover the keys that were copied before it. */
    private static List<String> withInitialScan(List<String> create) {
        List<String> result = new ArrayList<>(create);
        int options = (int) create.stream()
                .skip(2)
                .takeWhile(argument -> !argument.equalsIgnoreCase("SCHEMA"))
                .count();
        result.subList(2, 2 + options).removeIf("SKIPINITIALSCAN"::equalsIgnoreCase);
        return result;
    }
}
