package dev.vedette.console.shell;

import dev.vedette.console.api.Secrets;
import dev.vedette.console.client.Escapes;
import dev.vedette.health.view.NodeView;
import dev.vedette.messages.Message;
import dev.vedette.syntax.ByteText;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Identifies destructive or blocking shell commands, and words the confirmation prompt for each. */
final class DangerousCommands {
    /** With at least this many keys, KEYS noticeably blocks other clients. */
    static final long MANY_KEYS = 100_000;

    private static final Pattern IN_SCRIPT = Pattern.compile("(?i)flushall|flushdb|swapdb");
    private static final int VALUE_BYTES_MAX = 80;

    /** Container commands and their dangerous subcommands. */
    private static final Map<String, Set<String>> SUBCOMMANDS = Map.of(
            "CLUSTER",
                    Set.of(
                            "RESET",
                            "FAILOVER",
                            "FORGET",
                            "FLUSHSLOTS",
                            "FLUSHSLOT",
                            "DELSLOTS",
                            "DELSLOTSRANGE",
                            "SETSLOT",
                            "REPLICATE",
                            "MIGRATESLOTS"),
            "SENTINEL", Set.of("FAILOVER", "RESET", "REMOVE", "SET", "CONFIG", "SIMULATE-FAILURE", "VOTER", "DEBUG"),
            "ACL", Set.of("SETUSER", "DELUSER", "LOAD"),
            "CLIENT", Set.of("KILL", "PAUSE"),
            "SCRIPT", Set.of("FLUSH", "KILL"),
            "FUNCTION", Set.of("FLUSH", "DELETE", "RESTORE", "KILL"),
            "MODULE", Set.of("LOAD", "LOADEX", "UNLOAD"));

    private DangerousCommands() {}

    /**
     * Returns the confirmation prompt, which names the node and its role. Empty if the command needs no confirmation.
     *
     * @param settings the current values of the settings in {@link #changedSettings}, as far as they are known
     */
    static Message question(List<String> command, NodeView node, long database, Map<String, String> settings) {
        Message effect = effect(command, node, database, settings);
        String role = node.silent() ? "unreachable" : node.replacedBy().isEmpty() ? node.role() : "replaced";
        return effect.isEmpty()
                ? effect
                : Message.of(
                        "confirm.at", "node", node.id(), "role", Message.of("node-role." + role), "effect", effect);
    }

    /** Returns the names that a CONFIG SET would change; empty for any other command. */
    static List<String> changedSettings(List<String> command) {
        return word(command, 0).equals("CONFIG") && word(command, 1).equals("SET")
                ? IntStream.range(1, command.size() / 2)
                        .mapToObj(i -> ByteText.lower(command.get(2 * i)))
                        .toList()
                : List.of();
    }

    /** Returns whether the command is a RECOVER-SHARD without DRYRUN. */
    static boolean isRecovery(List<String> command) {
        int optionsAt = recoveryOptionsAt(command);
        return optionsAt > 0 && command.stream().skip(optionsAt).noneMatch("DRYRUN"::equalsIgnoreCase);
    }

    /** Returns the index of the first option of a RECOVER-SHARD, or 0 for any other command. */
    private static int recoveryOptionsAt(List<String> command) {
        return switch (word(command, 0) + " " + word(command, 1)) {
            case "CLUSTER RECOVER-SHARD" -> 2;
            case "SENTINEL QUORUM" -> word(command, 2).equals("RECOVER-SHARD") ? 4 : 0;
            default -> 0;
        };
    }

    private static Message effect(List<String> command, NodeView node, long database, Map<String, String> settings) {
        String name = word(command, 0);
        String sub = word(command, 1);
        Message replicas = node.role().equals("master") ? Message.of("confirm.replicas-too") : Message.NONE;
        if (recoveryOptionsAt(command) > 0) {
            return isRecovery(command) ? Message.of("recovery.loss") : Message.NONE;
        }
        if (SUBCOMMANDS.getOrDefault(name, Set.of()).contains(sub)) {
            return Message.of("confirm." + name.toLowerCase(Locale.ROOT), "command", name + " " + sub);
        }
        return switch (name) {
            case "FLUSHALL" -> Message.of("confirm.flushall", "replicas", replicas);
            case "FLUSHDB" -> Message.of("confirm.flushdb", "db", database, "replicas", replicas);
            case "FT.DROPINDEX" -> dropIndex(command, word(command, 2).equals("DD"), replicas);
            case "FT.DROP" -> dropIndex(command, !word(command, 2).equals("KEEPDOCS"), replicas);
            case "SWAPDB", "DEBUG", "SAVE", "MIGRATE" -> Message.of("confirm." + name.toLowerCase(Locale.ROOT));
            case "SHUTDOWN", "FAILOVER" ->
                sub.equals("ABORT")
                        ? Message.NONE
                        : Message.of("confirm." + name.toLowerCase(Locale.ROOT), "node", node.id());
            case "REPLICAOF", "SLAVEOF" ->
                Message.of(sub.equals("NO") ? "confirm.no-one" : "confirm.replicaof", "command", name);
            case "KEYS" -> node.keys() >= MANY_KEYS ? Message.of("confirm.keys") : Message.NONE;
            case "EVAL" ->
                command.size() > 1 && IN_SCRIPT.matcher(command.get(1)).find()
                        ? Message.of("confirm.eval")
                        : Message.NONE;
            case "SENTINEL" ->
                sub.equals("QUORUM") && !word(command, 2).equals("STATUS")
                        ? Message.of("confirm.quorum")
                        : Message.NONE;
            case "CLUSTER" -> sub.equals("RECOVER-VOTERS") ? Message.of("confirm.quorum") : Message.NONE;
            case "CONFIG" -> sub.equals("REWRITE") ? Message.of("confirm.rewrite") : changes(command, settings);
            default -> Message.NONE;
        };
    }

    private static Message dropIndex(List<String> command, boolean deletesKeys, Message replicas) {
        if (command.size() < 2) {
            return Message.NONE;
        }
        return deletesKeys
                ? Message.of("confirm.dropindex-keys", "index", shown(command.get(1)), "replicas", replicas)
                : Message.of("confirm.dropindex", "index", shown(command.get(1)));
    }

    private static Message changes(List<String> command, Map<String, String> settings) {
        List<String> names = changedSettings(command);
        return IntStream.range(0, names.size())
                .mapToObj(i -> {
                    String name = names.get(i);
                    String wording = Secrets.isSecretSetting(name)
                            ? "confirm.set-secret"
                            : settings.containsKey(name) ? "confirm.set-from" : "confirm.set";
                    return Message.of(
                            wording,
                            "name",
                            shown(name),
                            "old",
                            shown(settings.getOrDefault(name, "")),
                            "new",
                            shown(command.get(2 * i + 3)));
                })
                .reduce(Message::and)
                .orElse(Message.NONE);
    }

    private static String shown(String bytes) {
        return bytes.isEmpty() ? "\"\"" : Escapes.abbreviated(bytes, VALUE_BYTES_MAX);
    }

    private static String word(List<String> command, int index) {
        return index < command.size() ? command.get(index).toUpperCase(Locale.ROOT) : "";
    }
}
