package dev.vedette.store.sharding.migration;

import dev.vedette.store.state.client.HeldSlots;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Migration;
import dev.vedette.topology.Shard;
import dev.vedette.topology.migration.SlotCustody;
import dev.vedette.topology.migration.SourceRules;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Runs this master's side of every migration in the map, and remembers the recent ones. */
public final class SlotMigrations {

    private static final int HISTORY_MAX = 1000;

    final MigrationHost host;

    private final LeftoverKeys leftovers;
    private final ChangeSlots changeSlots;
    private final Map<String, SlotExport> exports = new LinkedHashMap<>();
    private final Map<String, SlotImport> imports = new LinkedHashMap<>();
    /** Newest first. */
    private final ArrayDeque<MigrationTask> tasks = new ArrayDeque<>();

    private List<SlotExport> recording = List.of();

    private SlotMigrations(MigrationHost host) {
        this.host = host;
        leftovers = new LeftoverKeys(host);
        changeSlots = new ChangeSlots(host.commands());
    }

    /** Starts following the map. Call after routing has done so. */
    public static SlotMigrations start(MigrationHost host) {
        SlotMigrations migrations = new SlotMigrations(host);
        host.agent().onMap(migrations::follow);
        host.dataset().keyChanges.onEmptied(() -> migrations.failAll("the data was flushed or reloaded"));
        ClusterMap stored = host.agent().map();
        if (stored != null) {
            migrations.leftovers.follow(SlotCustody.of(stored, host.agent().nodeId()));
        }
        return migrations;
    }

    private void follow(ClusterMap map) {
        Shard shard = map.shardOf(host.agent().nodeId());
        for (SlotImport ended : List.copyOf(imports.values())) {
            Migration migration = ended.task.migration;
            if (map.migration(migration.id()) == null) {
                imports.remove(migration.id());
                ended.ended(isCommitted(map, migration));
            }
        }
        for (SlotExport ended : List.copyOf(exports.values())) {
            if (map.migration(ended.task.migration.id()) == null) {
                ended.ended(isCommitted(map, ended.task.migration));
            }
        }
        leftovers.follow(SlotCustody.of(map, host.agent().nodeId()));
        if (shard != null && host.isLeading()) {
            map.migrations().forEach(migration -> begin(map, shard, migration));
        }
    }

    private static boolean isCommitted(ClusterMap map, Migration migration) {
        Shard target = map.shards().get(migration.targetShardId());
        return target != null && target.slots().contains(migration.slots().first());
    }

    private void begin(ClusterMap map, Shard own, Migration migration) {
        String id = migration.id();
        if (migration.sourceShardId().equals(own.id()) && !exports.containsKey(id)) {
            SlotExport export = new SlotExport(host, map, migration, this::exportsChanged);
            exports.put(id, export);
            remember(export.task);
            export.start();
        } else if (migration.targetShardId().equals(own.id()) && !imports.containsKey(id)) {
            SlotImport slotImport = new SlotImport(host, map, migration, leftovers);
            imports.put(id, slotImport);
            remember(slotImport.task);
        }
    }

    private void remember(MigrationTask task) {
        tasks.addFirst(task);
        for (Iterator<MigrationTask> oldest = tasks.descendingIterator();
                tasks.size() > HISTORY_MAX && oldest.hasNext(); ) {
            if (oldest.next().result() != null) {
                oldest.remove();
            }
        }
    }

    /** Holds the slots, and taps the change stream, as the exports' phases require. */
    private void exportsChanged() {
        exports.values().removeIf(export -> export.phase() == SourceRules.Phase.DONE);
        recording = exports.values().stream().filter(SlotExport::isRecording).toList();
        host.dataset().changes.setTap(recording.isEmpty() ? null : this::changed);
        HeldSlots held = host.clients().heldSlots;
        if (held.set(slotsWith(SourceRules.Access.HOLD), slotsWith(SourceRules.Access.REFUSE))) {
            host.soon(held::resumeClients);
        }
    }

    private BitSet slotsWith(SourceRules.Access access) {
        BitSet slots = new BitSet();
        exports.values().stream()
                .filter(export -> export.phase().access() == access)
                .forEach(export -> slots.or(export.slots));
        return slots;
    }

    private void changed(byte[] array, int from, int to) {
        int slot = changeSlots.slotOf(array, from);
        for (SlotExport export : recording) {
            if (slot >= 0 && export.slots.get(slot)) {
                export.changed(array, from, to);
            }
        }
    }

    /** Stops the copying of all migrations, and proposes to abort them. */
    public void failAll(String cause) {
        List.copyOf(exports.values()).forEach(export -> export.fail(cause));
        List.copyOf(imports.values()).forEach(slotImport -> slotImport.fail(cause));
    }

    /** Proposes to abort a migration in progress. It may still be committed. */
    void cancel(MigrationTask task) {
        task.cancelled();
        SlotExport export = exports.get(task.migration.id());
        SlotImport slotImport = imports.get(task.migration.id());
        if (export != null) {
            export.fail(task.error());
        } else if (slotImport != null) {
            slotImport.fail(task.error());
        }
    }

    @Nullable
    SlotImport importOf(String id) {
        return imports.get(id);
    }

    /** Returns the migrations in progress and the recent ones, newest first. */
    List<MigrationTask> tasks() {
        return List.copyOf(tasks);
    }
}
