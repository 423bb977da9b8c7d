package dev.vedette.tools.shards;

import dev.vedette.info.InfoFields;
import dev.vedette.tools.backup.CredentialOptions;
import dev.vedette.tools.backup.ToolException;
import dev.vedette.tools.nodes.FunctionLibraries;
import dev.vedette.tools.nodes.Layout;
import dev.vedette.tools.nodes.Member;
import dev.vedette.tools.nodes.NodeAddress;
import dev.vedette.tools.nodes.NodeConnections;
import dev.vedette.tools.nodes.StableCluster;
import dev.vedette.tools.nodes.Table;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.resp.Reply;
import java.io.PrintWriter;
import java.util.ArrayList;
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
    }

    private static final int ATTEMPTS_MAX = 3;
    private static final long POLL_MILLIS = 20;

    private final NodeConnections nodes;
    private final Options options;
    private final PrintWriter out;
    private final Reporter reporter;
    private Layout layout;
    private int slotsMoved;
    private int slotsTotal;

    /** Throws unless the cluster is in a state in which slots can be moved. */
    Resharding(NodeConnections nodes, Layout layout, Options options, PrintWriter out, Reporter reporter)
            throws ToolException {
        CredentialOptions.require(options.batchSlots > 0, "--batch must be positive");
        this.nodes = nodes;
        this.layout = layout;
        this.options = options;
        this.out = out;
        this.reporter = reporter;
        StableCluster.require(nodes, layout);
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
     * Plans the moves and reports them.
     *
     * @param outsiders the addresses, by node id, of masters that have not joined yet
     */
    List<Rebalancing.Move> plan(List<Rebalancing.Share> shares, Map<String, NodeAddress> outsiders)
            throws ToolException {
        if (shares.stream().noneMatch(share -> share.weight() > 0)) {
            throw ToolException.refused("no shard would be left to take the slots");
        }
        List<Rebalancing.Move> moves = Rebalancing.plan(shares, options.batchSlots);
        if (moves.isEmpty()) {
            out.println("No slots need to move.");
            return moves;
        }
        List<PlannedTransfer> transfers = new ArrayList<>();
        for (Rebalancing.Move move : moves) {
            NodeAddress source = layout.masterOf(move.sourceId()).address();
            NodeAddress outsider = outsiders.get(move.targetId());
            NodeAddress target =
                    outsider == null ? layout.masterOf(move.targetId()).address() : outsider;
            transfers.add(new PlannedTransfer(
                    source.toString(),
                    target.toString(),
                    move.slots().size(),
                    nodes.keysIn(source, move.slots()),
                    Table.slots(move.slots())));
        }
        reporter.plan(transfers);
        return moves;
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
            }
            show(0);
        } catch (ToolException failure) {
            throw ToolException.failed(failure.getMessage() + System.lineSeparator() + slotsMoved + " of " + slotsTotal
                    + " slots have moved, and none is half moved. Run the command again to continue.");
        } finally {
            reporter.progressEnded();
        }
        out.printf(
                Locale.ROOT,
                "Moved %s in %.1f s.%n",
                Table.count(slotsTotal, "slot"),
                (System.nanoTime() - startNanos) / 1e9);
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
            String failure = migrate(source.address(), target.address(), move.slots());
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
    private @Nullable String migrate(NodeAddress source, NodeAddress target, SlotSet slots) {
        try {
            String id = nodes.text(target, NodeConnections.withRanges(slots, "CLUSTER", "MIGRATION", "IMPORT"));
            while (true) {
                Map<String, String> atTarget = status(target, id);
                Map<String, String> atSource = status(source, id);
                String state = atTarget.getOrDefault("state", "failed");
                if (state.equals("completed")) {
                    return null;
                }
                if (StableCluster.ENDED.contains(state)) {
                    String error = atTarget.getOrDefault("last_error", "the target has restarted");
                    String other = atSource.getOrDefault("last_error", "");
                    return other.isEmpty() || state.equals("canceled") ? error : other;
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

    private Map<String, String> status(NodeAddress node, String id) throws ToolException {
        List<Reply> tasks =
                nodes.call(node, "CLUSTER", "MIGRATION", "STATUS", "ID", id).elements();
        return tasks.isEmpty() ? Map.of() : tasks.getFirst().fields();
    }

    private void show(long slotsOfThisMove) {
        reporter.progress(slotsMoved + slotsOfThisMove, slotsTotal, "slots");
    }
}
