package dev.vedette.tools.backup;

import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Quoting;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.resp.HashSlot;
import dev.vedette.wire.resp.Reply;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the keys and function libraries of two running deployments: servers or clusters of Vedette, Redis or Valkey. It scans
 * both in small batches and changes nothing. Its memory does not grow with the number of keys.
 */
public final class DataComparison {

    /**
     * The totals of a comparison. The three kinds of difference include function libraries.
     *
     * @param keys the keys that were scanned on the source
     * @param missing only on the source
     * @param extra only on the target
     * @param changing keys that were written too often to be compared
     */
    public record Result(long keys, long missing, long extra, long different, long changing) {

        /** Returns true if no difference was found. */
        public boolean isEqual() {
            return missing + extra + different == 0;
        }
    }

    private static final int SUSPECTS_MAX = 100_000;
    private static final int DIFFERENCES_NAMED_MAX = 1000;
    private static final int CHANGING_NAMED_MAX = 10;

    private final PrintWriter out;

    /** The two servers that hold each hash slot. */
    private final ServerPair[] pairs = new ServerPair[SlotSet.SLOTS];

    private final Set<String> suspects = new LinkedHashSet<>();
    private final AtomicLong scanned = new AtomicLong();
    private long keys;
    private long missing;
    private long extra;
    private long different;
    private long changing;

    private DataComparison(PrintWriter out) {
        this.out = out;
    }

    /**
     * Prints the differences and a summary. Each address is the HOST:PORT of a server, or of any node of a cluster.
     *
     * @throws ToolException if a server fails or refuses a command, or if slots move meanwhile
     */
    public static Result deployments(
            String source,
            CredentialOptions sourceAccess,
            String target,
            CredentialOptions targetAccess,
            PrintWriter out)
            throws ToolException {
        sourceAccess.validate();
        targetAccess.validate();
        try (Connector toSource = new Connector(sourceAccess);
                Connector toTarget = new Connector(targetAccess)) {
            Map<ComparedServer, BitSet> sources = SlotOwners.of(toSource, ComparedServer.open(toSource, source));
            Map<ComparedServer, BitSet> targets = SlotOwners.of(toTarget, ComparedServer.open(toTarget, target));
            List<String> sourceIds = runIds(sources.keySet());
            CredentialOptions.require(
                    sourceIds.contains("") || Collections.disjoint(sourceIds, runIds(targets.keySet())),
                    source + " and " + target
                            + " are the same server or cluster; to check its replicas, specify one address");
            return run(source + " and " + target, sources, targets, toSource, out);
        }
    }

    private static List<String> runIds(Set<ComparedServer> servers) throws ToolException {
        List<String> ids = new ArrayList<>();
        for (ComparedServer server : servers) {
            ids.add(server.info("server").text("run_id"));
        }
        return ids;
    }

    /** Compares two sets of servers, which must cover the same slots. */
    static Result run(
            String subject,
            Map<ComparedServer, BitSet> sources,
            Map<ComparedServer, BitSet> targets,
            Connector connector,
            PrintWriter out)
            throws ToolException {
        DataComparison comparison = new DataComparison(out);
        for (Map.Entry<ComparedServer, BitSet> source : sources.entrySet()) {
            for (Map.Entry<ComparedServer, BitSet> target : targets.entrySet()) {
                if (source.getValue().intersects(target.getValue())) {
                    ServerPair pair = new ServerPair(source.getKey(), target.getKey(), connector);
                    source.getValue().stream()
                            .filter(target.getValue()::get)
                            .forEach(slot -> comparison.pairs[slot] = pair);
                    comparison.libraries(pair);
                }
            }
        }
        long total = Math.max(1, keyCount(sources.keySet()) + keyCount(targets.keySet()));
        try (StatusLine _ = StatusLine.of(
                () -> "Comparing " + subject + ": " + Math.min(99, 100 * comparison.scanned.get() / total) + "%")) {
            comparison.scanAll(sources, true);
            comparison.scanAll(targets, false);
        }
        return comparison.finish(subject);
    }

    private static long keyCount(Set<ComparedServer> servers) throws ToolException {
        long total = 0;
        for (ComparedServer server : servers) {
            total += server.keyCounts().values().stream()
                    .mapToLong(Long::longValue)
                    .sum();
        }
        return total;
    }

    private void libraries(ServerPair pair) throws ToolException {
        Map<String, String> before = pair.source.libraries();
        pair.catchUp();
        Map<String, String> copy = pair.target.libraries();
        Map<String, String> after = pair.source.libraries();
        Set<String> names = new TreeSet<>(after.keySet());
        names.addAll(copy.keySet());
        for (String name : names) {
            if (!Objects.equals(copy.get(name), before.get(name)) && !Objects.equals(copy.get(name), after.get(name))) {
                report(
                        pair,
                        "function library " + Quoting.quote(name),
                        after.containsKey(name),
                        copy.containsKey(name),
                        "has other code");
            }
        }
    }

    private void scanAll(Map<ComparedServer, BitSet> servers, boolean isSource) throws ToolException {
        for (Map.Entry<ComparedServer, BitSet> server : servers.entrySet()) {
            for (int database : server.getKey().keyCounts().keySet()) {
                scan(server.getKey(), server.getValue(), database, isSource);
            }
        }
    }

    /** Compares a source's keys in full. A target's keys then only need to exist on the source. */
    private void scan(ComparedServer server, BitSet slots, int database, boolean isSource) throws ToolException {
        server.select(database);
        String cursor = "0";
        do {
            List<Reply> page = server.call("SCAN", cursor, "COUNT", Integer.toString(ServerPair.BATCH_KEYS))
                    .elements();
            cursor = ComparedServer.text(page.getFirst());
            Stream<String> owned =
                    page.getLast().elements().stream().map(ComparedServer::text).filter(key -> slots.get(slotOf(key)));
            for (Map.Entry<ServerPair, List<String>> batch : byPair(owned).entrySet()) {
                ServerPair pair = batch.getKey();
                List<String> names = batch.getValue();
                scanned.addAndGet(names.size());
                if (isSource) {
                    keys += names.size();
                    suspects.addAll(pair.suspects(database, names));
                } else {
                    suspects.addAll(pair.source.select(database) ? pair.source.lacking(names) : names);
                }
            }
            if (suspects.size() >= SUSPECTS_MAX) {
                confirmSuspects(database);
            }
        } while (!cursor.equals("0"));
        confirmSuspects(database);
    }

    private static int slotOf(String key) {
        return HashSlot.of(ByteText.bytes(key));
    }

    private Map<ServerPair, List<String>> byPair(Stream<String> names) {
        return names.collect(Collectors.groupingBy(key -> pairs[slotOf(key)]));
    }

    private void confirmSuspects(int database) throws ToolException {
        for (Map.Entry<ServerPair, List<String>> batch :
                byPair(suspects.stream()).entrySet()) {
            for (ServerPair.Mismatch found : batch.getKey().confirm(database, batch.getValue())) {
                String subject = "key " + Quoting.quote(found.key()) + " in database " + database;
                if (!found.changing()) {
                    report(
                            batch.getKey(),
                            subject,
                            found.source().exists(),
                            found.target().exists(),
                            found.source().describeDifference(found.target()));
                } else if (++changing <= CHANGING_NAMED_MAX) {
                    StatusLine.println(out, "NOTE: " + subject + " changes too often to be compared");
                }
            }
        }
        suspects.clear();
    }

    private void report(ServerPair pair, String subject, boolean onSource, boolean onTarget, String difference) {
        String finding = difference;
        if (!onTarget) {
            missing++;
            finding = "is missing";
        } else if (!onSource) {
            extra++;
            finding = "exists only";
        } else {
            different++;
        }
        if (missing + extra + different <= DIFFERENCES_NAMED_MAX) {
            StatusLine.println(out, subject + " " + finding + " on " + pair.target.address());
        }
    }

    private Result finish(String subject) {
        Result result = new Result(keys, missing, extra, different, changing);
        out.println(
                (result.isEqual() ? "OK: " : "DIFFERENT: ") + subject + ": " + keys + (keys == 1 ? " key, " : " keys, ")
                        + (result.isEqual()
                                ? "no difference"
                                : missing + " missing, " + extra + " extra, " + different + " different")
                        + (missing + extra + different > DIFFERENCES_NAMED_MAX
                                ? " (the first " + DIFFERENCES_NAMED_MAX + " are listed)"
                                : "")
                        + (changing > 0 ? "; " + changing + " changed too often to be compared" : ""));
        return result;
    }
}
