package dev.vedette.store.sharding;

import dev.vedette.controller.agent.ControlAgent;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.MapRules;
import dev.vedette.topology.Migration;
import dev.vedette.topology.Shard;
import dev.vedette.topology.SlotMark;
import dev.vedette.topology.SlotSet;
import dev.vedette.topology.quorum.Role;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.IntPredicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Commits the slot moves that an earlier version has acknowledged and left in {@code nodes.conf.slots}, then deletes the file.
 * Each line has {@code open} or {@code finished}, the slot, the ids of the source and target shards, and the source's version.
 *
 * <p>A slot changes its owner only if the source cannot have keys of it. Otherwise both shards get their mark, so that
 * clients reach the keys of both.
 */
final class SlotJournal {

    private static final Pattern LINE = Pattern.compile("(?m)^(open|finished) (\\d{1,5}) (\\S+) (\\S+) (\\d{1,18})\n");

    private record Move(boolean finished, int slot, String sourceId, String targetId, long sourceVersion) {
        static Move of(MatchResult line) {
            return new Move(
                    line.group(1).equals("finished"),
                    Integer.parseInt(line.group(2)),
                    line.group(3),
                    line.group(4),
                    Long.parseLong(line.group(5)));
        }
    }

    private final System.Logger log;
    private final ControlAgent agent;
    private final IntPredicate hasKeys;
    private final Executor betweenCommands;
    private final Path file;

    /** The last complete line of each slot that the map does not show yet. */
    private final Map<Integer, Move> moves = new TreeMap<>();

    private boolean pending;
    private boolean committing;

    SlotJournal(Instance instance, ControlAgent agent, IntPredicate hasKeys, Executor betweenCommands) {
        this.log = instance.log;
        this.agent = agent;
        this.hasKeys = hasKeys;
        this.betweenCommands = betweenCommands;
        Path stateFile = instance.config.getPath("cluster-config-file");
        file = stateFile.resolveSibling(stateFile.getFileName() + ".slots");
        if (Files.exists(file)) {
            read();
        }
    }

    private void read() {
        try {
            LINE.matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                    .results()
                    .map(Move::of)
                    .forEach(move -> moves.put(move.slot, move));
            pending = true;
        } catch (IOException failure) {
            giveUp(failure.toString());
        }
    }

    /** Returns whether the map may still route clients past moved keys. */
    boolean isPending() {
        return pending;
    }

    /** Submits the next change, once the voters have confirmed the node's role. Call after each new map. */
    void replay() {
        ClusterMap map = agent.map();
        if (!pending || committing || map == null || agent.state().role() instanceof Role.Waiting) {
            return;
        }
        moves.values()
                .removeIf(move -> !applies(move, map) || (!isComplete(move, map) && missingMark(move, map) == null));
        if (moves.isEmpty()) {
            finish(map);
            return;
        }
        MapChange change = nextChange(map);
        String refusal = MapRules.apply(map, change).refusal();
        if (refusal != null) {
            giveUp(refusal);
            return;
        }
        committing = true;
        // The voters refuse the change only if their map is newer. The next attempt starts from that map.
        agent.submit(
                change,
                _ -> betweenCommands.execute(() -> {
                    committing = false;
                    replay();
                }));
    }

    private boolean applies(Move move, ClusterMap map) {
        Shard source = map.shards().get(move.sourceId);
        Shard target = map.shards().get(move.targetId);
        if (source == null || target == null || !source.slots().contains(move.slot)) {
            return false;
        }
        // An outdated line concerns no keys if the target has none, or has since given the slot back atomically.
        boolean returned = target.leftovers().contains(move.slot) && migrationOf(move, map) == null;
        boolean empty = move.finished && target.ledBy(agent.nodeId()) && !hasKeys.test(move.slot);
        return isComplete(move, map) || !(returned || empty);
    }

    /** The file may come from a backup, and a source that has changed since may have got the slot back. */
    private boolean isComplete(Move move, ClusterMap map) {
        Shard source = source(move, map);
        return move.finished
                && (source.ledBy(agent.nodeId()) ? !hasKeys.test(move.slot) : source.version() == move.sourceVersion);
    }

    private MapChange nextChange(ClusterMap map) {
        Move first = moves.values().iterator().next();
        for (Move move : moves.values()) {
            Migration migration = migrationOf(move, map);
            if (migration != null) {
                return new MapChange.AbortMigration(migration.id()); // it would copy only a part of the slot
            }
        }
        if (!isComplete(first, map)) {
            return new MapChange.MarkSlot(Objects.requireNonNull(missingMark(first, map)));
        }
        SlotSet slots = moves.values().stream()
                .filter(move -> move.sourceId.equals(first.sourceId) && move.targetId.equals(first.targetId))
                .filter(move -> isComplete(move, map))
                .map(move -> SlotSet.of(move.slot, move.slot))
                .reduce(SlotSet.EMPTY, SlotSet::plus);
        return new MapChange.TransferSlots(
                slots, first.sourceId, source(first, map).version(), first.targetId);
    }

    private static Shard source(Move move, ClusterMap map) {
        return Objects.requireNonNull(map.shards().get(move.sourceId));
    }

    private static @Nullable Migration migrationOf(Move move, ClusterMap map) {
        return map.migrations().stream()
                .filter(migration -> migration.slots().contains(move.slot))
                .findAny()
                .orElse(null);
    }

    private static @Nullable SlotMark missingMark(Move move, ClusterMap map) {
        List<String> marked = map.marks().stream()
                .filter(mark -> mark.slot() == move.slot)
                .map(SlotMark::shardId)
                .toList();
        if (!marked.contains(move.targetId)) {
            return new SlotMark(move.slot, move.targetId, true, move.sourceId);
        }
        return marked.contains(move.sourceId) ? null : new SlotMark(move.slot, move.sourceId, false, move.targetId);
    }

    private void finish(ClusterMap map) {
        pending = false;
        log.log(
                Level.INFO,
                "Applied the slot moves in " + file
                        + (map.marks().isEmpty() ? "" : ". Some slots are still open; run 'redis-cli --cluster fix'."));
        try {
            Files.deleteIfExists(file);
        } catch (IOException failure) {
            log.log(Level.WARNING, "Could not delete " + file + ": " + failure + ". Delete it before the next start.");
        }
    }

    private void giveUp(String reason) {
        pending = false;
        log.log(
                Level.WARNING,
                "Could not apply the slot moves in " + file + ": " + reason + ". Moved keys may be unreachable. With"
                        + " write-quorum off, run 'redis-cli --cluster fix' with --cluster-search-multiple-owners,"
                        + " then delete the file.");
    }
}
