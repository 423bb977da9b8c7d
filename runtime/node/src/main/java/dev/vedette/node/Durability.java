package dev.vedette.node;

import dev.vedette.controller.node.DirectoryOwner;
import dev.vedette.controller.node.Hello;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.topology.Group;
import dev.vedette.topology.WriteQuorum;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The directives that decide whether an acknowledged write survives. They belong to the group, so that one host's file cannot lower them.
 *
 * @param own this host's values, from its defaults, its file and its command line
 * @param founding the values for a new group: the defaults, unless a flag overrides them
 */
record Durability(Map<String, String> own, Map<String, String> founding, Set<String> given) {
    private static final Map<String, String> DEFAULTS =
            Map.of("appendonly", "yes", "appendfsync", "always", "no-appendfsync-on-rewrite", "no");

    /** Call before the group's directives cover the configuration. */
    static Durability of(ServerConfig config, Set<String> flagged) {
        Set<String> given = Stream.concat(DEFAULTS.keySet().stream(), Stream.of(Group.WRITE_QUORUM))
                .filter(config::isGiven)
                .collect(Collectors.toSet());
        DEFAULTS.forEach(config::changeDefault);
        Map<String, String> own = new TreeMap<>(DEFAULTS);
        Map<String, String> founding = new TreeMap<>(DEFAULTS);
        for (String name : given) {
            own.put(name, String.valueOf(config.show(name)));
            if (flagged.contains(name)) {
                founding.put(name, String.valueOf(config.show(name)));
            }
        }
        return new Durability(own, founding, given);
    }

    /** Adds a flag that a founding fixes in the same way, such as {@code --shards}, unless its value is null. */
    Durability with(String flag, @Nullable String value) {
        Map<String, String> values = new TreeMap<>(founding);
        values.compute(flag, (_, _) -> value);
        return new Durability(own, values, given);
    }

    /** Returns the values that the group has fixed for this host. A host of an earlier release has none, and keeps its own. */
    Map<String, String> fixed(@Nullable DirectoryOwner owner, Group group) {
        Map<String, String> values = new TreeMap<>(owner == null ? founding : owner.durability());
        values.putAll(group.durability());
        return values;
    }

    /** Returns the values for a member's {@link Hello}, which a new member takes. */
    Map<String, String> inForce(DirectoryOwner owner, Group group) {
        Map<String, String> values = new TreeMap<>(own);
        values.putAll(fixed(owner, group));
        return values;
    }

    /** Returns a log line for each of the host's own directives that the group overrides. */
    List<String> ignored(ServerConfig config) {
        return given.stream()
                .sorted()
                .filter(name -> !Objects.equals(own.get(name), config.show(name)))
                .map(name -> "Ignoring '" + name + " " + own.get(name) + "', because the group has '"
                        + config.show(name) + "'. Change that with 'vedette group set'.")
                .toList();
    }

    /** Describes which acknowledged writes the group can lose. */
    static String guarantee(ServerConfig config) {
        if (!WriteQuorum.parse(config.getString(Group.WRITE_QUORUM)).enabled()) {
            return "The servers replicate asynchronously. A failover can lose acknowledged writes: those that the replica has not received,"
                    + " and those that an isolated master accepts. Quorum mode prevents that, and needs three hosts with data.";
        }
        return DEFAULTS.entrySet().stream().allMatch(entry -> entry.getValue().equals(config.show(entry.getKey())))
                ? "Quorum mode is on, and each write is fsynced before it is acknowledged."
                : "Quorum mode is on. Without appendonly yes and appendfsync always, a crash of all hosts can lose writes, and needs an operator.";
    }
}
