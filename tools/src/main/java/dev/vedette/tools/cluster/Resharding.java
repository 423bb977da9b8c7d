package dev.vedette.tools.cluster;

import dev.vedette.client.Endpoint;
import dev.vedette.client.ShardedGroups;
import dev.vedette.client.topology.Member;
import dev.vedette.info.InfoFields;
import dev.vedette.tools.command.Table;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.CredentialOptions;
import dev.vedette.tools.servers.FunctionLibraries;
import dev.vedette.tools.servers.Layout;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.tools.servers.StableCluster;
import dev.vedette.topology.Rebalancing;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.resp.Reply;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Plans and performs slot moves, one atomic migration at a time. */
final class Resharding {

    /** The options of the commands that move slots. */
    static final class Options {
        @Option(names = "--dry-run", description = "Print the plan and change nothing.")
        boolean dryRun;

        @Option(
                names = "--batch",
                paramLabel = "SLOTS",
                description = "Slots per atomic migration. Default: ${DEFAULT-VALUE}")
        int batchSlots = 4096;

        @Option(
                names = "--allow-eviction",
                description = "Move slots even if their target must evict keys. Implied for shards that already evict.")
        boolean allowEviction;
    }

    private static final int ATTEMPTS_MAX = 3;
    private static final long POLL_MILLIS = 20;
    private static final String EVICTING = "the target has reached maxmemory and evicts keys";

    private final ServerConnections nodes;
    private final Options options;
    private final PrintWriter out;
    private final Reporter reporter;
    private final MemoryEstimate memory;
    private final EvictionWatch evictions;
    private Layout layout;
    private int slotsMoved;
    private int slotsTotal;

    /** Throws unless the cluster is in a state in which slots can be moved. */
    Resharding(ServerConnections nodes, Layout layout, Options options, PrintWriter out, Reporter reporter)
            throws ToolException {
        CredentialOptions.require(options.batchSlots > 0, "--batch must be positive");
        this.nodes = nodes;
        this.layout = layout;
        this.options = options;
        this.out = out;
        this.reporter = reporter;
        memory = new MemoryEstimate(nodes, options.allowEviction, out);
        evictions = new EvictionWatch(nodes);
        Member master = StableCluster.require(nodes, layout).getFirst();
        String info = nodes.queryIfAllowed(master.address(), "CLUSTER", "INFO").text();
        if (String.valueOf(info).contains(ShardedGroups.INFO_FIELD)) {
            throw ToolException.refused(ShardedGroups.PLACED_BY_VOTERS);
        }
    }

    /** Returns each master's slots with its weight, which is 1 unless given by node id. */
    List<Rebalancing.Share> shares(Map<String, Double> weights) {
        return layout.masters().stream()
                .filter(master -> !master.isFailed())
                .map(master ->
                        new Rebalancing.Share(master.id(), master.slots(), weights.getOrDefault(master.id(), 1.0)))
                .toList();
    }

    /**
     * Plans the moves and reports them. Refuses them if they would make a target evict keys.
     *
     * @param outsiders the addresses, by node id, of masters that have not joined yet
     */
    List<Rebalancing.Move> plan(List<Rebalancing.Share> shares, Map<String, Endpoint> outsiders) throws ToolException {
        if (shares.stream().noneMatch(share -> share.weight() > 0)) {
            throw ToolException.refused("no shard would be left to take the slots");
        }
        List<Rebalancing.Move> moves = Rebalancing.plan(shares, options.batchSlots);
        if (moves.isEmpty()) {
            out.println("No slots need to move.");
            return moves;
        }
        List<PlannedTransfer> transfers = new ArrayList<>();
        Map<String, Endpoint> targets = new LinkedHashMap<>();
        for (Rebalancing.Move move : moves) {
            Endpoint source = layout.masterOf(move.sourceId()).address();
            Endpoint outsider = outsiders.get(move.targetId());
            Endpoint target =
                    outsider == null ? layout.masterOf(move.targetId()).address() : outsider;
            long keys = nodes.keysIn(source, move.slots());
            transfers.add(new PlannedTransfer(
                    source.toString(), target.toString(), move.slots().size(), keys, Table.slots(move.slots())));
            memory.add(move.targetId(), source, keys);
            targets.put(move.targetId(), target);
        }
        reporter.plan(transfers);
        for (Map.Entry<String, Endpoint> target : targets.entrySet()) {
            memory.check(target.getKey(), target.getValue(), target.getValue(), false);
        }
        return moves;
    }

    /** Refuses unless the node can hold the data that this master will have after the planned moves, or may evict. */
    void requireMemory(Member master, Endpoint node) throws ToolException {
        memory.check(master.id(), master.address(), node, true);
    }

    /** Returns true for a dry run, and reports its end. */
    boolean stopsAfterPlan() {
        if (options.dryRun) {
            reporter.dryRunEnded();
        }
        return options.dryRun;
    }

    /** Performs the moves. Each one happens completely or not at all. */
    void perform(List<Rebalancing.Move> moves) throws ToolException {
        if (moves.isEmpty()) {
            return;
        }
        long startNanos = System.nanoTime();
        slotsTotal = moves.stream().mapToInt(move -> move.slots().size()).sum();
        try {
            for (Rebalancing.Move move : moves) {
                perform(move);
                slotsMoved += move.slots().size();
                requireNoUnexpectedEviction();
            }
            show(0);
            moves.stream().map(Rebalancing.Move::targetId).distinct().forEach(this::observeAfterMoves);
            requireNoUnexpectedEviction();
        } catch (ToolException failure) {
            String next = evictions.hasUnexpected()
                    ? "Raise maxmemory before you run the command again, or it will evict more keys."
                    : "Run the command again to continue.";
            throw ToolException.failed(failure.getMessage() + System.lineSeparator() + evictions.report() + slotsMoved
                    + " of " + slotsTotal + " slots have moved, and none is half moved. " + next);
        } finally {
            reporter.progressEnded();
        }
        out.printf(
                Locale.ROOT,
                "Moved %s in %.1f s.%n",
                Table.count(slotsTotal, "slot"),
                (System.nanoTime() - startNanos) / 1e9);
        out.print(evictions.report());
        out.flush();
    }

    private void requireNoUnexpectedEviction() throws ToolException {
        if (evictions.hasUnexpected()) {
            throw ToolException.failed(EVICTING);
        }
    }

    /** A target that is above its limit keeps evicting after a migration has completed. */
    private void observeAfterMoves(String targetId) {
        try {
            evictions.observe(layout.masterOf(targetId).address(), memory.mayEvict(targetId));
        } catch (ToolException failure) {
            out.println("Warning: cannot count the evicted keys: " + failure.getMessage());
        }
    }

    /** Tries again if a node was lost, because a failover aborts the migration. */
    private void perform(Rebalancing.Move move) throws ToolException {
        for (int attempt = 1; ; attempt++) {
            nodes.await(() -> unready(move));
            Member target = layout.masterOf(move.targetId());
            if (move.slots().minus(target.slots()).isEmpty()) {
                return;
            }
            Member source = layout.masterOf(move.sourceId());
            FunctionLibraries.of(nodes, source.address())
                    .copyTo(nodes, target.address(), target.slots().isEmpty(), out);
            String failure =
                    migrate(source.address(), target.address(), move.slots(), memory.mayEvict(move.targetId()));
            if (failure == null) {
                return;
            }
            nodes.await(() -> unready(move));
            Member targetNow = layout.masterOf(move.targetId());
            boolean moved = move.slots().minus(targetNow.slots()).isEmpty();
            boolean failedOver = targetNow.epoch() != target.epoch()
                    || layout.masterOf(move.sourceId()).epoch() != source.epoch();
            if (!moved && (!failedOver || attempt == ATTEMPTS_MAX)) {
                throw ToolException.failed("cannot move slots " + Table.slots(move.slots()) + " from " + source + " to "
                        + target + ": " + failure);
            }
        }
    }

    /** Returns null once both masters serve, agree on the owners of the slots, and have no migration in progress. */
    private @Nullable String unready(Rebalancing.Move move) throws ToolException {
        layout = nodes.refresh(layout);
        for (Member master : List.of(layout.masterOf(move.sourceId()), layout.masterOf(move.targetId()))) {
            Layout seen = nodes.layout(master.address());
            if (!seen.ownership().equals(layout.ownership()) || !seen.self().isMaster()) {
                return master + " does not have the current map";
            }
            if (!nodes.isClusterUp(master.address())) {
                return master + " reports that the cluster is down";
            }
            if (!StableCluster.migrations(nodes, master.address()).isEmpty()) {
                return master + " has another migration in progress";
            }
        }
        return null;
    }

    /** Returns null on success, or else the cause. */
    private @Nullable String migrate(Endpoint source, Endpoint target, SlotSet slots, boolean mayEvict) {
        try {
            evictions.observe(target, mayEvict);
            String id = nodes.text(target, ServerConnections.withRanges(slots, "CLUSTER", "MIGRATION", "IMPORT"));
            while (true) {
                Map<String, String> atTarget = status(target, id);
                Map<String, String> atSource = status(source, id);
                evictions.observe(target, mayEvict);
                String state = atTarget.getOrDefault("state", "failed");
                if (state.equals("completed")) {
                    return null;
                }
                if (StableCluster.ENDED.contains(state)) {
                    String error = atTarget.getOrDefault("last_error", "the target has restarted");
                    String other = atSource.getOrDefault("last_error", "");
                    return other.isEmpty() || state.equals("canceled") ? error : other;
                }
                if (evictions.hasUnexpected()) {
                    nodes.call(target, "CLUSTER", "MIGRATION", "CANCEL", "ID", id);
                    evictions.observe(target, mayEvict);
                    return EVICTING;
                }
                long keys = InfoFields.whole(atSource.getOrDefault("keys_total", ""), 0);
                long copied = Math.min(keys, InfoFields.whole(atSource.getOrDefault("keys_copied", ""), 0));
                show(keys == 0 ? 0 : (slots.size() - 1) * copied / keys);
                nodes.pause(POLL_MILLIS);
            }
        } catch (ToolException failure) {
            return failure.getMessage();
        }
    }

    private Map<String, String> status(Endpoint node, String id) throws ToolException {
        List<Reply> tasks =
                nodes.call(node, "CLUSTER", "MIGRATION", "STATUS", "ID", id).elements();
        return tasks.isEmpty() ? Map.of() : tasks.getFirst().fields();
    }

    private void show(long slotsOfThisMove) {
        reporter.progress(slotsMoved + slotsOfThisMove, slotsTotal, "slots");
    }
}
