package dev.vedette.tools.transfer.verify;

import dev.vedette.info.InfoFields;
import dev.vedette.tools.backup.ErrorKind;
import dev.vedette.tools.backup.ToolException;
import dev.vedette.tools.nodes.ConnectedReplicas;
import dev.vedette.tools.nodes.Member;
import dev.vedette.tools.nodes.NodeAddress;
import dev.vedette.tools.nodes.NodeConnections;
import dev.vedette.tools.nodes.Patience;
import dev.vedette.tools.transfer.deployment.CommandProbe;
import dev.vedette.tools.transfer.destination.TransferTarget;
import dev.vedette.tools.transfer.report.ClosingReport;
import dev.vedette.tools.transfer.report.Findings;
import dev.vedette.wire.resp.Reply;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gets the written data onto the disks of the target's masters and connected replicas, by each one's kind of persistence. */
public final class Durability {

    /** With {@code appendfsync everysec}, an fsync starts within this time after a write, unless one is still pending. */
    private static final Duration FSYNC_DELAY = Duration.ofSeconds(2);

    private enum Persistence {
        AOF,
        SAVE_POINTS,
        /** No AOF, and CONFIG GET is unavailable. */
        UNKNOWN,
        NONE
    }

    private final TransferTarget target;
    private final NodeConnections nodes;
    private final PrintWriter out;
    private final SaveHistory history;
    private final List<String> unsaved = new ArrayList<>();

    /** The masters that persist but refuse to save, with the command that would save each. */
    private final Map<NodeAddress, String> refused = new LinkedHashMap<>();

    /** The nodes whose {@code appendfsync no} is temporarily {@code always}. */
    private final Set<NodeAddress> forced = new HashSet<>();

    private final Map<NodeAddress, FsyncRequest> requests = new HashMap<>();
    private final Set<NodeAddress> fsynced = new HashSet<>();
    private long writtenNanos;

    public Durability(TransferTarget target, PrintWriter out) {
        this.target = target;
        this.nodes = target.side().nodes();
        this.out = out;
        history = new SaveHistory(nodes);
    }

    /** {@code deletes} is true if the transfer flushes the target first, which can also empty its RDB file. */
    public void check(boolean deletes, Findings findings) throws ToolException {
        for (Member master : target.masters()) {
            NodeAddress node = master.address();
            Persistence persistence = persistence(node);
            if (persistence == Persistence.NONE) {
                findings.warning(
                        node + " has no persistence: after a restart it is empty, or has the data of its last SAVE.");
            } else if (persistence != Persistence.AOF) {
                history.inspect(node);
                checkSaves(node, deletes && persistence == Persistence.SAVE_POINTS, findings);
            }
        }
    }

    private void checkSaves(NodeAddress node, boolean required, Findings findings) throws ToolException {
        if (nodes.info(node).text("rdb_last_bgsave_status").equals("err")) {
            findings.problem("the last save of " + node + " failed; fix the cause in its log, and run BGSAVE");
        }
        String refusal = CommandProbe.refusal(nodes, node, "BGSAVE");
        if (refusal != null && required) {
            findings.problem("cannot save the data on " + node + "; allow BGSAVE: " + refusal);
        } else if (refusal != null) {
            findings.warning(node + " refuses BGSAVE, so the transfer tries SAVE, which blocks its clients."
                    + " If that is refused too, a crash before the next save loses the data,"
                    + " and the transfer fails if the node is known to persist.");
        }
    }

    /** Call this before the first write or flush. */
    public void beginWrites() throws ToolException {
        for (Member master : target.masters()) {
            if (persistence(master.address()) == Persistence.UNKNOWN) {
                history.beginWrites(master.address());
            }
        }
    }

    /**
     * Throws if a master fails to save, or persists but refuses to. Any other unsaved node is named by {@link #describe}.
     *
     * @param awaitReplicas waits until the replicas have all writes
     */
    public void persist(Findings.Check awaitReplicas) throws ToolException {
        out.println("Saving the target's data.");
        for (Member master : target.masters()) {
            requestFsync(master);
        }
        awaitReplicas.run();
        writtenNanos = System.nanoTime();
        for (Member master : target.masters()) {
            if (!persist(master.address())) {
                unsaved.add(master.toString());
                noteIfPersisting(master.address());
            }
            ConnectedReplicas.offsets(nodes.info(master.address())).keySet().forEach(this::persistReplica);
        }
        if (!refused.isEmpty()) {
            throw ToolException.failed("the data is verified, but a crash would lose it: the commands that save it are"
                    + " disabled or not permitted on "
                    + refused.keySet().stream().map(NodeAddress::toString).collect(Collectors.joining(", "))
                    + ". Save it as a user who may, or wait for the server's next automatic save.");
        }
    }

    private void noteIfPersisting(NodeAddress node) throws ToolException {
        Persistence persistence = persistence(node);
        if (persistence == Persistence.SAVE_POINTS || (persistence == Persistence.UNKNOWN && history.persists(node))) {
            refused.put(node, "BGSAVE");
        } else if (persistence == Persistence.AOF
                && !nodes.setting(node, "appendfsync").isEmpty()) {
            // With a hidden policy, the data is in the AOF and only its fsync cannot be observed.
            refused.put(node, "BGREWRITEAOF");
        }
    }

    /** Restores the fsync policies, and adds the commands that save the masters on which {@link #persist} was refused. */
    public void finish(ClosingReport report) {
        requests.values().forEach(FsyncRequest::close);
        forced.removeIf(node -> setPolicy(node, "no"));
        forced.forEach(node -> report.command(
                "restore the fsync policy", target.side().cli(node, "CONFIG", "SET", "appendfsync", "no")));
        refused.forEach((node, command) -> report.command(
                "save the data once that is allowed", target.side().cli(node, command)));
    }

    /** Returns false if the node has no persistence or refuses the command. */
    private boolean persist(NodeAddress node) throws ToolException {
        return switch (persistence(node)) {
            case AOF -> fsyncAof(node);
            case SAVE_POINTS, UNKNOWN ->
                snapshot(node, "BGSAVE", "rdb_last_bgsave_status") || snapshot(node, "SAVE", "rdb_last_bgsave_status");
            case NONE -> false;
        };
    }

    /** Returns the end of a sentence about the target's data. */
    public String describe() {
        return unsaved.isEmpty() ? ", saved to disk" : ", but it is not saved to disk on " + String.join(", ", unsaved);
    }

    /** The tool may have no route to a replica or no account on it, and a restarted replica resynchronizes. */
    private void persistReplica(NodeAddress replica) {
        try {
            if (persist(replica)) {
                return;
            }
        } catch (ToolException failure) {
            out.println("Warning: cannot save on the replica " + replica + ": " + failure.getMessage());
        }
        unsaved.add("the replica " + replica);
    }

    private Persistence persistence(NodeAddress node) throws ToolException {
        if (nodes.info(node).number("aof_enabled", 0) == 1) {
            return Persistence.AOF;
        }
        String savePoints =
                nodes.queryIfAllowed(node, "CONFIG", "GET", "save").fields().get("save");
        return savePoints == null
                ? Persistence.UNKNOWN
                : savePoints.isEmpty() ? Persistence.NONE : Persistence.SAVE_POINTS;
    }

    /** A rewrite is the last resort, because it discards the history that a restore to a point in time needs. */
    private boolean fsyncAof(NodeAddress node) throws ToolException {
        String policy = nodes.setting(node, "appendfsync");
        FsyncRequest request = policy.equals("no") ? null : requests.get(node);
        Set<NodeAddress> confirmed = request == null ? null : request.confirmed();
        Patience patience = nodes.patience();
        // With a hidden policy, no fsync may ever come.
        while (confirmed != null && confirmed.isEmpty() && !policy.isEmpty() && !patience.isExhausted()) {
            confirmed = Objects.requireNonNull(request).confirmed();
        }
        fsynced.addAll(Objects.requireNonNullElse(confirmed, Set.of()));
        if (fsynced.contains(node)) {
            return true;
        }
        if (confirmed != null || policy.isEmpty() || policy.equals("no")) {
            return snapshot(node, "BGREWRITEAOF", "aof_last_bgrewrite_status");
        }
        nodes.await(() -> {
            boolean due = policy.equals("always") || System.nanoTime() - writtenNanos > FSYNC_DELAY.toNanos();
            InfoFields info = nodes.info(node);
            return due && info.number("aof_pending_bio_fsync", 0) == 0
                    ? saving(node, info)
                    : node + " is fsyncing its AOF";
        });
        requireOk(node, "aof_last_write_status");
        return true;
    }

    private void requestFsync(Member master) throws ToolException {
        NodeAddress node = master.address();
        if (CommandProbe.refusal(nodes, node, "SET", CommandProbe.unusedKey(master), "") != null
                || !enableFsync(node)) {
            return;
        }
        Set<NodeAddress> replicas =
                new HashSet<>(ConnectedReplicas.offsets(nodes.info(node)).keySet());
        replicas.removeIf(replica -> !enableFsync(replica));
        FsyncRequest request = new FsyncRequest(nodes, master, replicas);
        requests.put(node, request);
        if (!request.hasWritten()) {
            // Only a write makes the changed policy fsync.
            forced.removeIf(other -> setPolicy(other, "no"));
        }
    }

    /** Returns whether the node has an AOF that it may fsync. {@link #persist} reports an unreachable one. */
    private boolean enableFsync(NodeAddress node) {
        try {
            boolean hasAof = persistence(node) == Persistence.AOF;
            if (!hasAof || !nodes.setting(node, "appendfsync").equals("no")) {
                return hasAof;
            }
        } catch (ToolException unreachable) {
            return false;
        }
        // The first change has no effect, and only tests the permission.
        if (!setPolicy(node, "no")) {
            return false;
        }
        out.println(node + " has 'appendfsync always' instead of 'no' until this command ends.");
        forced.add(node);
        return setPolicy(node, "always");
    }

    private boolean setPolicy(NodeAddress node, String policy) {
        try {
            return !nodes.send(node, "CONFIG", "SET", "appendfsync", policy).isError();
        } catch (ToolException unreachable) {
            return false;
        }
    }

    /** Starts a new snapshot and waits for it. Returns false if the command is disabled or not permitted. */
    private boolean snapshot(NodeAddress node, String command, String statusField) throws ToolException {
        Reply reply;
        do {
            nodes.await(() -> saving(node, nodes.info(node)));
            reply = nodes.send(node, command);
        } while (reply instanceof Reply.Error(String busy) && busy.matches(".*(already in progress|child process).*"));
        // A save that fails to start is not a refusal. Queueing the command distinguishes the two.
        if (reply instanceof Reply.Error(String error)
                && (ErrorKind.isStandardRefusal(error)
                        || (CommandProbe.isUnavailable(error)
                                && error.equals(CommandProbe.refusal(nodes, node, command))))) {
            return false;
        }
        NodeConnections.checked(node, command, reply);
        nodes.await(() -> saving(node, nodes.info(node)));
        requireOk(node, statusField);
        return true;
    }

    private static @Nullable String saving(NodeAddress node, InfoFields info) {
        return Stream.of(
                                "rdb_bgsave_in_progress",
                                "aof_rewrite_in_progress",
                                "aof_rewrite_scheduled",
                                "module_fork_in_progress")
                        .allMatch(field -> info.number(field, 0) == 0)
                ? null
                : node + " is saving (" + info.number("current_save_keys_processed", 0) + " keys)";
    }

    private void requireOk(NodeAddress node, String statusField) throws ToolException {
        if (!nodes.info(node).text(statusField).equals("ok")) {
            throw ToolException.failed(node + " could not save the data; its log has the cause");
        }
    }
}
