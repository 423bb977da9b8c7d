package dev.vedette.tools.transfer.fence;

import dev.vedette.client.Endpoint;
import dev.vedette.client.topology.Member;
import dev.vedette.info.InfoFields;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.servers.ConnectedReplicas;
import dev.vedette.tools.transfer.copy.LiveCopy;
import dev.vedette.tools.transfer.deployment.Side;
import dev.vedette.tools.transfer.deployment.WriteMinimum;
import dev.vedette.tools.transfer.report.ClosingReport;
import dev.vedette.tools.transfer.report.Findings;
import dev.vedette.wire.resp.Reply;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The Fence step: makes the source refuse writes until an operator undoes that. Replicas are fenced before their masters, so a
 * failover cannot reopen the source. A master that cannot be fenced fails the transfer; such a replica is only reported.
 */
public final class Fence {

    private static final String UNDO = "undo the fence";
    private static final String SENTINEL_CHANNEL = "__sentinel__:hello";

    private final Side source;
    private final LiveCopy copy;
    private final PrintWriter out;
    private final FailoverCandidates candidates;

    /** The servers that may be fenced. A server is added before the command is sent, because the reply can be lost. */
    private final Map<Endpoint, ServerFence> engaged = new LinkedHashMap<>();

    /** The replicas that are not fenced, with the reasons. */
    private final Map<Endpoint, String> gaps = new LinkedHashMap<>();

    private boolean lifted;

    public Fence(Side source, LiveCopy copy, PrintWriter out) {
        this.source = source;
        this.copy = copy;
        this.out = out;
        this.candidates = new FailoverCandidates(source.nodes());
    }

    /** Refuses a target whose masters an earlier transfer has fenced, with the command that reopens all its servers. */
    public static void requireUnfenced(Side target, List<Member> masters) throws ToolException {
        List<Endpoint> addresses = masters.stream().map(Member::address).toList();
        List<ServerFence> fences = existingFences(target, addresses);
        if (!fences.isEmpty()) {
            List<Endpoint> replicas = new FailoverCandidates(target.nodes()).find(addresses, new LinkedHashMap<>());
            fences.addAll(existingFences(target, replicas));
            throw ToolException.refused("an earlier transfer has fenced the target with " + WriteMinimum.REPLICAS
                    + ", so it refuses writes. Make sure that no client still writes to it.\n"
                    + ClosingReport.line(UNDO, undoCommand(fences)));
        }
    }

    private static List<ServerFence> existingFences(Side side, List<Endpoint> nodes) throws ToolException {
        List<ServerFence> fences = new ArrayList<>();
        for (Endpoint node : nodes) {
            WriteMinimum minimum = WriteMinimum.of(side.nodes(), node);
            if (minimum != null && minimum.isFence()) {
                fences.add(ServerFence.plan(side, node));
            }
        }
        return fences;
    }

    public void check(Findings findings) throws ToolException {
        List<ServerFence> planned = planReplicas();
        for (Endpoint master : copy.writableMasters()) {
            ServerFence fence = ServerFence.plan(source, master);
            planned.add(fence);
            if (fence.isPause() && findings.attempt(() -> requirePausable(master))) {
                findings.warning(master + " refuses CONFIG, so the fence will be a CLIENT PAUSE."
                        + " Writes will hang instead of failing, until you run CLIENT UNPAUSE.");
            }
            if (source.nodes().info(master).text("redis_version").matches("[0-6]\\..*")) {
                findings.warning("before Redis 7.0, scripts may write despite the fence; stop their clients first.");
            }
        }
        out.println("After the transfer, the source stays fenced until you undo that. The fence does not expire.");
        // The Ctrl-C that starts the cut-over also kills a reader such as tee, which loses all later output.
        printUndo(planned);
        limits(planned).forEach(findings::warning);
        gaps.clear();
    }

    private void requirePausable(Endpoint master) throws ToolException {
        // A server checks the permission before the timeout.
        String error = String.valueOf(source.nodes()
                .send(master, "CLIENT", "PAUSE", "invalid", "WRITE")
                .text());
        String obstacle;
        if (!error.startsWith("ERR timeout")) {
            obstacle = "CLIENT PAUSE (" + error + ")";
        } else if (maybeMonitored(master)) {
            obstacle = "Sentinel would take a CLIENT PAUSE for a failure";
        } else {
            return;
        }
        throw ToolException.refused(
                "cannot fence " + master + ": it refuses CONFIG, and " + obstacle
                        + ". Grant the permissions +config|get +config|set +config|rewrite, or stop the clients and copy without a fence");
    }

    private boolean maybeMonitored(Endpoint master) throws ToolException {
        InfoFields info = source.nodes().info(master);
        if (info.number("cluster_enabled", 0) == 1 || info.number("pubsub_channels", 0) == 0) {
            return false;
        }
        Reply subscribers = source.nodes().queryIfAllowed(master, "PUBSUB", "NUMSUB", SENTINEL_CHANNEL);
        return subscribers.isError()
                ? !ConnectedReplicas.offsets(info).isEmpty()
                : !"0".equals(subscribers.elements().getLast().text());
    }

    /** Prints the undo command first, in case the process is killed. */
    public void engage() throws ToolException {
        List<ServerFence> replicas = planReplicas();
        List<ServerFence> masters = new ArrayList<>();
        for (Endpoint master : copy.writableMasters()) {
            masters.add(ServerFence.plan(source, master));
            if (masters.getLast().isPause()) {
                requirePausable(master);
            }
        }
        printUndo(Stream.concat(replicas.stream(), masters.stream()).toList());
        replicas.forEach(this::engageReplica);
        for (ServerFence master : masters) {
            engaged.put(master.node, master);
            master.engage();
        }
    }

    /** Fences the replicas that have joined or restarted. Throws unless each master is fenced and its writes are copied. */
    public void confirm() throws ToolException {
        List<ServerFence> late = planReplicas();
        late.removeIf(fence -> fence.isInherited() && engaged.containsKey(fence.node));
        if (!late.isEmpty()) {
            printUndo(late);
            late.forEach(this::engageReplica);
        }
        copy.catchUp();
        for (Endpoint master : copy.writableMasters()) {
            ServerFence fence = engaged.get(master);
            if (fence == null || !fence.holds()) {
                throw ToolException.failed(master
                        + " has restarted or been promoted, or its fence was undone, so the comparison is not valid");
            }
        }
    }

    /** Adds to {@link #gaps}. Those servers are not tried again, because their timeouts would prolong the outage. */
    private List<ServerFence> planReplicas() throws ToolException {
        List<ServerFence> planned = new ArrayList<>();
        for (Endpoint replica : candidates.find(copy.writableMasters(), gaps)) {
            try {
                ServerFence fence = ServerFence.plan(source, replica);
                if (fence.isPause()) {
                    // A paused replica would stop replicating.
                    gaps.put(replica, "CONFIG is refused");
                } else {
                    planned.add(fence);
                }
            } catch (ToolException failure) {
                gaps.put(replica, String.valueOf(failure.getMessage()));
            }
        }
        return planned;
    }

    private void engageReplica(ServerFence replica) {
        engaged.put(replica.node, replica);
        try {
            replica.engage();
        } catch (ToolException failure) {
            gaps.put(replica.node, String.valueOf(failure.getMessage()));
        }
    }

    /** Undoes this run's fence, masters first. An earlier run's fence stays, because the clients may have moved since. */
    public void lift() {
        lifted = !engaged.isEmpty();
        for (ServerFence fence : List.copyOf(engaged.values()).reversed()) {
            try {
                if (!fence.isInherited()) {
                    fence.lift();
                    engaged.remove(fence.node);
                }
            } catch (ToolException failure) {
                out.println("Warning: cannot undo the fence: " + failure.getMessage());
            }
        }
    }

    public void describe(ClosingReport report) {
        if (engaged.isEmpty()) {
            if (lifted) {
                report.source("unchanged, and accepts writes again.");
            }
            return;
        }
        report.command(UNDO, undoCommand(engaged.values()));
        if (lifted) {
            report.source("has its data, but is still fenced on "
                    + engaged.keySet().stream().map(Endpoint::toString).collect(Collectors.joining(", ")) + ".");
            return;
        }
        String state = engaged.values().stream().anyMatch(ServerFence::isPause)
                ? "fenced by a pause. It serves reads and holds all writes, which run if you undo the fence."
                : "fenced. It serves reads, and refuses writes with NOREPLICAS until you undo the fence.";
        report.source(state
                + limits(engaged.values()).stream()
                        .map(limit -> " Warning: " + limit)
                        .collect(Collectors.joining()));
    }

    /** Describes the events that would end the fence. */
    private List<String> limits(Collection<ServerFence> fences) {
        List<String> limits = new ArrayList<>();
        String unsaved = fences.stream()
                .filter(fence -> fence.unsaved() != null)
                .map(fence -> fence.node + " (" + fence.unsaved() + ")")
                .collect(Collectors.joining(", "));
        if (!unsaved.isEmpty()) {
            limits.add("a restart ends the fence on " + unsaved + ".");
        }
        gaps.forEach((node, reason) -> limits.add(
                "cannot fence " + node + " (" + reason + "). Stop it, or it may accept writes after a failover."));
        return limits;
    }

    private void printUndo(List<ServerFence> fences) {
        out.println(ClosingReport.line(UNDO, undoCommand(fences)));
    }

    /** A server that is down must not keep the others fenced. */
    private static String undoCommand(Collection<ServerFence> fences) {
        return fences.stream().map(ServerFence::undoCommand).collect(Collectors.joining("; "));
    }
}
