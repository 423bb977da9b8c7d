package dev.vedette.tools.transfer.verify;

import dev.vedette.client.Endpoint;
import dev.vedette.client.topology.Member;
import dev.vedette.info.InfoFields;
import dev.vedette.tools.command.ErrorKind;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.servers.ConnectedReplicas;
import dev.vedette.tools.servers.Patience;
import dev.vedette.tools.servers.ServerConnections;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gets the written data onto the disks of the target's masters and connected replicas, by each one's kind of persistence. */
public final class Durability {

    public static final String ALLOW_MEMORY_ONLY = "--allow-memory-only";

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
    private final ServerConnections nodes;
    private final PrintWriter out;
    private final boolean allowsMemoryOnly;
    private boolean hasMasterInMemory;

    /** The servers that are configured without persistence. */
    private final List<String> inMemory = new ArrayList<>();

    /** The other servers whose data is not known to be on disk. */
    private final List<String> unsaved = new ArrayList<>();

    /** The masters that refuse to save, with the command that would save each. */
    private final Map<Endpoint, String> refused = new LinkedHashMap<>();

    /** The servers whose {@code appendfsync no} is temporarily {@code always}. */
    private final Set<Endpoint> forced = new HashSet<>();

    private final Map<Endpoint, FsyncRequest> requests = new HashMap<>();
    private final Set<Endpoint> fsynced = new HashSet<>();
    private long writtenNanos;

    public Durability(TransferTarget target, boolean allowsMemoryOnly, PrintWriter out) {
        this.allowsMemoryOnly = allowsMemoryOnly;
        this.target = target;
        this.nodes = target.side().nodes();
        this.out = out;
    }

    /** {@code deletes} is true if the transfer flushes the target first, which can also empty its RDB file. */
    public void check(boolean deletes, Findings findings) throws ToolException {
        for (Member master : target.masters()) {
            Endpoint server = master.address();
            Persistence persistence = persistence(server);
            if (persistence == Persistence.NONE) {
                hasMasterInMemory = true;
                findings.warning(
                        server + " has no persistence: after a restart it is empty, or has the data of its last SAVE.");
            } else if (persistence != Persistence.AOF) {
                checkSaves(server, deletes && persistence == Persistence.SAVE_POINTS, findings);
            }
            checkPermission(server, server, findings);
            for (Endpoint replica :
                    ConnectedReplicas.offsets(nodes.info(server)).keySet()) {
                try {
                    checkPermission(replica, server, findings);
                } catch (ToolException failure) {
                    // The master's WAITAOF confirms the fsyncs of replicas that the tool cannot query.
                    if (persistence != Persistence.AOF || refuses(server, "WAITAOF", "0", "0", "1")) {
                        findings.omission(
                                "cannot save the data on the replica " + replica + " (" + failure.getMessage() + ").");
                    }
                }
            }
        }
    }

    /** Refuses a target that would keep the data only in memory, unless an option accepts that. */
    public void requirePersistence(Findings findings) throws ToolException {
        for (Member master : target.masters()) {
            if (!allowsMemoryOnly && isMemoryOnly(master.address())) {
                findings.problem("a restart of " + master.address()
                        + " would lose the data; set appendonly or save there, or pass " + ALLOW_MEMORY_ONLY);
            }
        }
    }

    /** Like {@link #requirePersistence}, except that a source which is known to have no persistence needs none from its successor. */
    public void checkAgainst(ServerConnections source, List<Member> shards, Findings findings) throws ToolException {
        for (Member shard : shards) {
            if (persistence(source, shard.address()) != Persistence.NONE) {
                requirePersistence(findings);
                return;
            }
        }
    }

    /** Returns whether a restore into this target may need {@link #ALLOW_MEMORY_ONLY}. Call after {@link #check}. */
    public boolean mayBeMemoryOnly() {
        return allowsMemoryOnly || hasMasterInMemory;
    }

    private boolean isMemoryOnly(Endpoint master) throws ToolException {
        if (persistence(master) != Persistence.NONE) {
            return false;
        }
        for (Endpoint replica : ConnectedReplicas.offsets(nodes.info(master)).keySet()) {
            try {
                if (persistence(replica) != Persistence.NONE) {
                    return false;
                }
            } catch (ToolException unknown) {
                return false; // check() reports this replica
            }
        }
        return true;
    }

    private void checkSaves(Endpoint server, boolean required, Findings findings) throws ToolException {
        if (nodes.info(server).text("rdb_last_bgsave_status").equals("err")) {
            findings.problem("the last save of " + server + " failed; fix the cause in its log, and run BGSAVE");
        }
        String refusal = CommandProbe.refusal(nodes, server, "BGSAVE");
        if (refusal != null && required) {
            findings.problem("cannot save the data on " + server + "; allow BGSAVE: " + refusal);
        } else if (refusal != null) {
            findings.warning(server + " refuses BGSAVE, so the transfer tries SAVE, which blocks its clients.");
        }
    }

    /** SAVE cannot be probed without running it. A server that refuses both CONFIG and BGSAVE is taken to refuse it too. */
    private void checkPermission(Endpoint server, Endpoint master, Findings findings) throws ToolException {
        Persistence persistence = persistence(server);
        if (persistence == Persistence.UNKNOWN && refuses(server, "BGSAVE")) {
            findings.omission("cannot save the data on " + server + ", so a crash could lose it; allow BGSAVE.");
        } else if (persistence == Persistence.AOF
                && nodes.setting(server, "appendfsync").isEmpty()
                && refuses(server, "BGREWRITEAOF")
                && refuses(master, "WAITAOF", "0", "0", "1")) {
            findings.omission("cannot confirm an fsync on " + server
                    + ", so a crash could lose the data; allow CONFIG GET, WAITAOF or BGREWRITEAOF.");
        }
    }

    private boolean refuses(Endpoint server, String... command) throws ToolException {
        return !CommandProbe.unavailable(nodes, server, List.<byte[][]>of(ServerConnections.utf8(command)))
                .isEmpty();
    }

    /**
     * Throws if a master fails to save. A server that refuses to, and a replica that fails, are named by {@link #caveat}.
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
            Endpoint server = master.address();
            if (!persist(server, master.toString())) {
                refused.put(server, persistence(server) == Persistence.AOF ? "BGREWRITEAOF" : "BGSAVE");
            }
            ConnectedReplicas.offsets(nodes.info(server)).keySet().forEach(this::persistReplica);
        }
    }

    /** Restores the fsync policies, and adds the commands that save the masters on which {@link #persist} was refused. */
    public void finish(ClosingReport report) {
        requests.values().forEach(FsyncRequest::close);
        forced.removeIf(server -> setPolicy(server, "no"));
        forced.forEach(server -> report.command(
                "restore the fsync policy", target.side().cli(server, "CONFIG", "SET", "appendfsync", "no")));
        refused.forEach((server, command) -> report.command(
                "save the data once that is allowed", target.side().cli(server, command)));
    }

    /** Saves the server's data and records the outcome under this name. Returns false if the server refuses the commands. */
    private boolean persist(Endpoint server, String name) throws ToolException {
        Persistence persistence = persistence(server);
        if (persistence == Persistence.NONE) {
            inMemory.add(name);
            return true;
        }
        boolean saved = persistence == Persistence.AOF
                ? fsyncAof(server)
                : snapshot(server, "BGSAVE", "rdb_last_bgsave_status")
                        || snapshot(server, "SAVE", "rdb_last_bgsave_status");
        if (!saved) {
            unsaved.add(name);
        }
        return saved;
    }

    /** Returns the end of a sentence about the target's data. */
    public String describe() {
        String memory =
                inMemory.isEmpty() ? "" : ", in memory only (persistence is off) on " + String.join(", ", inMemory);
        if (!unsaved.isEmpty()) {
            return memory + ", but it is not saved to disk on " + String.join(", ", unsaved);
        }
        return inMemory.isEmpty() ? ", saved to disk" : memory;
    }

    /** Returns a sentence with a leading space about the servers that may persist but were not saved, or an empty string. */
    public String caveat() {
        return unsaved.isEmpty()
                ? ""
                : " The data could not be saved on " + String.join(", ", unsaved) + ", so a crash would lose it there.";
    }

    /** The tool may have no route to a replica or no account on it. The other servers are still saved then. */
    private void persistReplica(Endpoint replica) {
        String name = "the replica " + replica;
        try {
            if (!fsynced.contains(replica)) {
                persist(replica, name);
            }
        } catch (ToolException failure) {
            out.println("Warning: cannot save on " + name + ": " + failure.getMessage());
            unsaved.add(name);
        }
    }

    private Persistence persistence(Endpoint server) throws ToolException {
        return persistence(nodes, server);
    }

    private static Persistence persistence(ServerConnections nodes, Endpoint server) throws ToolException {
        if (nodes.info(server).number("aof_enabled", 0) == 1) {
            return Persistence.AOF;
        }
        String savePoints =
                nodes.queryIfAllowed(server, "CONFIG", "GET", "save").fields().get("save");
        return savePoints == null
                ? Persistence.UNKNOWN
                : savePoints.isEmpty() ? Persistence.NONE : Persistence.SAVE_POINTS;
    }

    /** A rewrite is the last resort, because it discards the history that a restore to a point in time needs. */
    private boolean fsyncAof(Endpoint server) throws ToolException {
        String policy = nodes.setting(server, "appendfsync");
        FsyncRequest request = policy.equals("no") ? null : requests.get(server);
        Set<Endpoint> confirmed = request == null ? null : request.confirmed();
        Patience patience = nodes.patience();
        // With a hidden policy, no fsync may ever come.
        while (confirmed != null && confirmed.isEmpty() && !policy.isEmpty() && !patience.isExhausted()) {
            confirmed = Objects.requireNonNull(request).confirmed();
        }
        fsynced.addAll(Objects.requireNonNullElse(confirmed, Set.of()));
        if (fsynced.contains(server)) {
            return true;
        }
        if (confirmed != null || policy.isEmpty() || policy.equals("no")) {
            return snapshot(server, "BGREWRITEAOF", "aof_last_bgrewrite_status");
        }
        nodes.await(() -> {
            boolean due = policy.equals("always") || System.nanoTime() - writtenNanos > FSYNC_DELAY.toNanos();
            InfoFields info = nodes.info(server);
            return due && info.number("aof_pending_bio_fsync", 0) == 0
                    ? saving(server, info)
                    : server + " is fsyncing its AOF";
        });
        requireOk(server, "aof_last_write_status");
        return true;
    }

    private void requestFsync(Member master) throws ToolException {
        Endpoint server = master.address();
        if (CommandProbe.refusal(nodes, server, "SET", CommandProbe.unusedKey(master), "") != null
                || !enableFsync(server)) {
            return;
        }
        Set<Endpoint> replicas =
                new HashSet<>(ConnectedReplicas.offsets(nodes.info(server)).keySet());
        replicas.removeIf(replica -> !enableFsync(replica));
        FsyncRequest request = new FsyncRequest(nodes, master, replicas);
        requests.put(server, request);
        if (!request.hasWritten()) {
            // Only a write makes the changed policy fsync.
            forced.removeIf(other -> setPolicy(other, "no"));
        }
    }

    /** Returns whether the server may have an AOF that it fsyncs. For one that cannot be queried, WAITAOF decides. */
    private boolean enableFsync(Endpoint server) {
        try {
            boolean hasAof = persistence(server) == Persistence.AOF;
            if (!hasAof || !nodes.setting(server, "appendfsync").equals("no")) {
                return hasAof;
            }
        } catch (ToolException unreachable) {
            return true;
        }
        // The first change has no effect, and only tests the permission.
        if (!setPolicy(server, "no")) {
            return false;
        }
        out.println(server + " has 'appendfsync always' instead of 'no' until this command ends.");
        forced.add(server);
        return setPolicy(server, "always");
    }

    private boolean setPolicy(Endpoint server, String policy) {
        try {
            return !nodes.send(server, "CONFIG", "SET", "appendfsync", policy).isError();
        } catch (ToolException unreachable) {
            return false;
        }
    }

    /** Starts a new snapshot and waits for it. Returns false if the command is disabled or not permitted. */
    private boolean snapshot(Endpoint server, String command, String statusField) throws ToolException {
        Reply reply;
        do {
            nodes.await(() -> saving(server, nodes.info(server)));
            reply = nodes.send(server, command);
        } while (reply instanceof Reply.Error(String busy) && busy.matches(".*(already in progress|child process).*"));
        // A save that fails to start is not a refusal. Queueing the command distinguishes the two.
        if (reply instanceof Reply.Error(String error)
                && (ErrorKind.isStandardRefusal(error)
                        || (CommandProbe.isUnavailable(error)
                                && error.equals(CommandProbe.refusal(nodes, server, command))))) {
            return false;
        }
        ServerConnections.checked(server, command, reply);
        nodes.await(() -> saving(server, nodes.info(server)));
        requireOk(server, statusField);
        return true;
    }

    private static @Nullable String saving(Endpoint server, InfoFields info) {
        return Stream.of(
                                "rdb_bgsave_in_progress",
                                "aof_rewrite_in_progress",
                                "aof_rewrite_scheduled",
                                "module_fork_in_progress")
                        .allMatch(field -> info.number(field, 0) == 0)
                ? null
                : server + " is saving (" + info.number("current_save_keys_processed", 0) + " keys)";
    }

    private void requireOk(Endpoint server, String statusField) throws ToolException {
        if (!nodes.info(server).text(statusField).equals("ok")) {
            throw ToolException.failed(server + " could not save the data; its log has the cause");
        }
    }
}
