package dev.vedette.search.cluster;

import dev.vedette.commands.Args;
import dev.vedette.search.schema.DefinitionChange;
import dev.vedette.search.schema.IndexDefinition;
import dev.vedette.search.schema.LocalDefinitions;
import dev.vedette.store.extension.ExtensionHost;
import dev.vedette.store.extension.ModuleCall;
import dev.vedette.store.extension.Shards;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes a master's definitions equal to those in the map. It does so in a command that the master sends to itself, so that the
 * changes respect write pauses, and reach the replicas and the AOF.
 */
final class MapFollower {

    private static final long CHECK_MILLIS = 100;
    private static final long RETRY_MILLIS = 3000;
    private static final int CHANGES_PER_CALL = 100;

    private final ExtensionHost host;
    private final Shards shards;
    private final LocalDefinitions local;

    /** The local definitions as {@link MapEntries}, or null if they must be read again. */
    private @Nullable Map<String, String> applied;

    /** The version of the map that the local definitions are known to match, or 0. */
    private long currentVersion;

    private boolean contributing;

    MapFollower(ExtensionHost host, Shards shards, LocalDefinitions local) {
        this.host = host;
        this.shards = shards;
        this.local = local;
        host.later(this::check);
    }

    void changedLocally() {
        applied = null;
        currentVersion = 0;
    }

    private Map<String, String> applied() {
        if (applied == null) {
            applied = new LinkedHashMap<>();
            for (byte[][] command : local.definitions()) {
                applied.put(MapEntries.key(Args.of(command).text(1)), MapEntries.text(command));
            }
        }
        return applied;
    }

    private void check() {
        Shards.Committed map = shards.definitions();
        if (map == null || map.version() == currentVersion || !shards.serves(new BitSet())) {
            host.after(CHECK_MILLIS, this::check);
        } else if (applied().equals(map.entries())
                && (map.followed() || map.entries().isEmpty())) {
            currentVersion = map.version();
            host.after(CHECK_MILLIS, this::check);
        } else {
            Broadcast sync = new Broadcast(host, shards, List.of(Broadcast.SYNC, "0"));
            var _ = sync.send(Shards.Shard::local).whenComplete((_, failure) -> {
                if (failure != null) {
                    host.log().log(Level.WARNING, "Could not apply the cluster's search indexes", failure.getCause());
                }
                host.after(failure == null ? CHECK_MILLIS : RETRY_MILLIS, this::check);
            });
        }
    }

    /** Takes one step, and returns whether the local definitions then match a map of at least this version. */
    boolean sync(ModuleCall call, long version) {
        Shards.Committed map = shards.definitions();
        if (map == null || map.version() < version) {
            return false;
        }
        if (!map.followed()) {
            contribute(map.entries());
            return false;
        }
        Map<String, String> wanted = map.entries();
        Map<String, String> have = applied();
        List<String> differing = Stream.concat(have.keySet().stream(), wanted.keySet().stream())
                .filter(key -> !Objects.equals(have.get(key), wanted.get(key)))
                .distinct()
                .sorted(Comparator.comparing(key -> MapEntries.isAlias(wanted.getOrDefault(key, ""))))
                .limit(CHANGES_PER_CALL)
                .toList();
        for (String key : differing) {
            String text = wanted.get(key);
            if (text == null || MapEntries.isAlias(text) && !MapEntries.isAlias(have.getOrDefault(key, text))) {
                apply(call, key, null);
                have.remove(key);
                have.values().removeIf(("@" + key)::equals);
            }
            if (text != null) {
                apply(call, key, find(key, wanted));
                have.put(key, text);
            }
        }
        return differing.size() < CHANGES_PER_CALL;
    }

    private void apply(ModuleCall call, String key, @Nullable IndexDefinition index) {
        DefinitionChange change = new DefinitionChange(MapEntries.name(key), index, false);
        call.propagate(change.command(local.find(change.name())));
        call.definitionsChanged();
        change.applyTo(local);
    }

    private @Nullable IndexDefinition find(String key, Map<String, String> entries) {
        return MapEntries.find(key, name -> entries.getOrDefault(name, ""), host);
    }

    /** Adds the next batch of this shard's own definitions to the map. With an empty batch, the shard starts to follow it. */
    private void contribute(Map<String, String> entries) {
        if (contributing) {
            return;
        }
        Map<String, String> expected = new HashMap<>();
        Map<String, String> added = new HashMap<>();
        List<String> overruled = new ArrayList<>();
        int bytes = 0;
        for (Map.Entry<String, String> own : applied().entrySet()) {
            String key = own.getKey();
            String text = own.getValue();
            String theirs = entries.getOrDefault(key, "");
            if (text.equals(theirs) || bytes > MapEntries.BYTES_MAX / 2) {
                continue;
            }
            if (prevails(key, text, entries)) {
                bytes += MapEntries.checkedSize(key, text);
                expected.put(key, theirs);
                added.put(key, text);
            } else {
                overruled.add(key + " (" + text + ")");
            }
        }
        if (added.isEmpty() && !overruled.isEmpty()) {
            host.log().log(Level.WARNING, "Other shards' definitions replace these of this shard: " + overruled);
        }
        contributing = true;
        shards.define(expected, added, added.isEmpty(), refusal -> {
            if (refusal != null) {
                host.log().log(Level.INFO, "Will try again to add this shard's search indexes to the map: " + refusal);
            }
            host.after(refusal == null ? 0 : 5 * CHECK_MILLIS, () -> contributing = false);
        });
    }

    /** The first definition of a name stays, unless a later one only extends it. An alias needs its index in the map. */
    private boolean prevails(String key, String text, Map<String, String> entries) {
        if (MapEntries.isAlias(text)) {
            return !entries.containsKey(key) && !MapEntries.isAlias(entries.getOrDefault(text.substring(1), text));
        }
        return !entries.containsKey(key) || text.startsWith(entries.get(key) + " ");
    }
}
