package dev.vedette.tools.transfer.verify;

import dev.vedette.client.Endpoint;
import dev.vedette.client.topology.Member;
import dev.vedette.tools.command.ErrorKind;
import dev.vedette.tools.command.Table;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.compare.Comparison;
import dev.vedette.tools.compare.Differences;
import dev.vedette.tools.compare.FileKeys;
import dev.vedette.tools.compare.KeySource;
import dev.vedette.tools.compare.Scope;
import dev.vedette.tools.compare.ServerKeys;
import dev.vedette.tools.compare.Traffic;
import dev.vedette.tools.connection.Probe;
import dev.vedette.tools.disk.Staging;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.tools.transfer.deployment.CommandProbe;
import dev.vedette.tools.transfer.deployment.Side;
import dev.vedette.tools.transfer.destination.TransferTarget;
import dev.vedette.tools.transfer.report.Findings;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads a target for the Verify step, in the best way that its user's permissions allow. */
final class ReadAccess {

    static final String REMEDY = "Grant the permissions %R~* +@read +function|list";

    private static final String KEY = Probe.KEY;
    private static final List<String> READS = List.of(
            "SCAN 0 COUNT 1", "DUMP " + KEY, "EXISTS " + KEY, "TYPE " + KEY, "PEXPIRETIME " + KEY, "FUNCTION LIST");

    private enum Method {
        KEYS,
        SNAPSHOT,
        COUNTS
    }

    private final TransferTarget target;
    private final ServerConnections nodes;
    private final PrintWriter out;
    private Method method = Method.KEYS;

    ReadAccess(TransferTarget target, PrintWriter out) {
        this.target = target;
        this.nodes = target.side().nodes();
        this.out = out;
    }

    /**
     * Describes the first read that the server forbids, or returns null. A redirection means that the read is allowed.
     *
     * @param allKeys false to accept a user who is limited to some key patterns
     */
    static @Nullable String refusal(ServerConnections nodes, Endpoint server, boolean allKeys) throws ToolException {
        for (String command : READS) {
            String[] arguments = command.split(" ", -1);
            // The comparison works with a server that lacks the newer commands, unless that hides data.
            boolean essential = switch (arguments[0]) {
                case "PEXPIRETIME" -> false;
                case "FUNCTION" -> nodes.info(server).number("number_of_libraries", 0) > 0;
                default -> true;
            };
            Reply reply;
            try (Probe probe = nodes.probe(server)) {
                reply = probe.send(List.of(arguments));
            }
            if (reply instanceof Reply.Error(String error)
                    && ErrorKind.of(error) == ErrorKind.REFUSAL
                    && (ErrorKind.isAclDenial(error) ? allKeys || !ErrorKind.isKeyDenial(error) : essential)) {
                return server + " refuses " + arguments[0] + " (" + error.strip() + ")";
            }
        }
        return null;
    }

    /**
     * Selects the method. Returns whether single keys can be read.
     *
     * @param countsSuffice false if the user has asked for a comparison of the values
     */
    boolean check(boolean countsSuffice, Findings findings) throws ToolException {
        String refusal = null;
        for (Member master : target.masters()) {
            if (refusal == null && refusal(nodes, master.address(), true) != null) {
                refusal = refusal(nodes, master.address(), mayWriteAnyKey(nodes, master.address()));
            }
        }
        if (refusal == null) {
            return true;
        }
        for (Member master : target.masters()) {
            if (!CommandProbe.permitsPsync(nodes, master.address())) {
                if (countsSuffice) {
                    findings.omission(
                            refusal + ", so only the numbers of keys can be compared. " + REMEDY + ", or +psync.");
                } else {
                    findings.problem("cannot verify the copy: " + refusal + ". " + REMEDY + ", or +psync");
                }
                method = Method.COUNTS;
                return false;
            }
        }
        findings.warning(refusal + ", so the comparison needs a snapshot of the target. " + REMEDY + " to avoid that.");
        method = Method.SNAPSHOT;
        return false;
    }

    /** The ACL is checked before the invalid expiry time, which keeps this SET from writing. */
    private static boolean mayWriteAnyKey(ServerConnections nodes, Endpoint server) throws ToolException {
        Reply reply = nodes.send(server, "SET", KEY, "", "PX", "0");
        return !ErrorKind.isStandardRefusal(String.valueOf(reply.text()));
    }

    /** Compares the target with the files, and closes them. */
    Differences compare(FileKeys files, Scope scope) throws ToolException {
        return compare(files, scope, new Differences(out));
    }

    Differences compare(FileKeys files, Scope scope, Differences found) throws ToolException {
        try (files;
                Staging staging = method == Method.SNAPSHOT ? Staging.temporary("compare") : null;
                KeySource copies = staging == null ? keysOf(target) : snapshots(staging)) {
            Comparison comparison =
                    new Comparison(files, new IncludedKeys(copies, target.exclusions()), scope, Traffic.NONE, found);
            return method == Method.COUNTS ? comparison.counts() : comparison.everything();
        } catch (IOException failure) {
            throw ToolException.failed("cannot store a snapshot of the target in TMPDIR", failure);
        }
    }

    private FileKeys snapshots(Staging staging) throws ToolException, IOException {
        List<FileKeys.Part> parts = new ArrayList<>();
        for (Member master : target.masters()) {
            Path file = staging.file(parts.size() + ".rdb");
            nodes.download(master.address(), file);
            parts.add(new FileKeys.Part(file, master.slots(), master.address().toString()));
        }
        return new FileKeys(parts, IntUnaryOperator.identity());
    }

    static ServerKeys keysOf(TransferTarget target) throws ToolException {
        return keysOf(target.side(), target.masters());
    }

    static ServerKeys keysOf(Side side, List<Member> shards) throws ToolException {
        return new ServerKeys(
                side.nodes().connector(),
                shards.stream().collect(Collectors.toMap(shard -> shard.address(), Member::slots)));
    }

    /** Returns false if keys can only be counted. */
    boolean comparesValues() {
        return method != Method.COUNTS;
    }

    /** Describes a comparison that has found no difference. */
    String describeSuccess(Differences found) {
        String keys = Table.count(found.keys(), "key");
        return method == Method.COUNTS
                ? "Counted " + keys + ", and the target has acknowledged every write." + caveat()
                : "Compared " + keys + " and found no difference.";
    }

    /** Returns a sentence with a leading space for the closing report, or an empty string. */
    String caveat() {
        return method == Method.COUNTS ? " Its data was NOT COMPARED, because its user may not read it." : "";
    }
}
