package dev.vedette.tools.backup;

import dev.vedette.client.Endpoint;
import dev.vedette.topology.SlotSet;
import java.io.PrintWriter;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Compares the keys and function libraries of two running deployments: servers or clusters of Vedette, Redis or Valkey. It scans
 * both in small batches and changes nothing. Its memory does not grow with the number of keys.
 */
public final class DataComparison {

    /** The delay of a target that is not a replica of its source. */
    @FunctionalInterface
    public interface Lag {
        /** Gives the target time to apply the source's writes so far. */
        void await() throws ToolException;
    }

    /** The masters of a deployment, with the slots of each. */
    public record Masters(Connector connector, Map<Endpoint, SlotSet> slots) {}

    /**
     * The circumstances of a comparison.
     *
     * @param streams null if the writes to the target cannot be held
     * @param fenced true if the source refuses writes. Its clients are waiting, so the first differences end the comparison.
     */
    public record Conditions(Lag lag, OffsetComparison.@Nullable Streams streams, Scope scope, boolean fenced) {}

    private static final int SUSPECTS_MAX = 50_000;
    private static final int FENCED_SUSPECTS_MAX = 1000;
    private static final long UNKNOWN_LAG_MILLIS = 200;

    private final Map<ComparedServer, BitSet> sources;
    private final Map<ComparedServer, BitSet> targets;
    private final Conditions conditions;
    private final Differences found;

    /** The two servers that hold each hash slot. */
    private final ServerPair[] pairs = new ServerPair[SlotSet.SLOTS];

    private final Set<String> suspects = new LinkedHashSet<>();
    private final AtomicLong scanned = new AtomicLong();

    private DataComparison(
            Map<ComparedServer, BitSet> sources,
            Map<ComparedServer, BitSet> targets,
            Conditions conditions,
            PrintWriter out) {
        this.sources = sources;
        this.targets = targets;
        this.conditions = conditions;
        this.found = new Differences(out);
    }

    /**
     * Compares the two sides of a transfer, and prints the differences.
     *
     * @throws ToolException if a server fails or refuses a command, or if slots move meanwhile
     */
    public static Differences transfer(Masters source, Masters target, Conditions conditions, PrintWriter out)
            throws ToolException {
        return new DataComparison(
                        SlotOwners.of(source.connector(), source.slots()),
                        SlotOwners.of(target.connector(), target.slots()),
                        conditions,
                        out)
                .run("the source and the target", source.connector());
    }

    /** Prints the differences and a verdict. Each address is the HOST:PORT of a server, or of any node of a cluster. */
    static Differences deployments(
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
            List<String> sourceIds =
                    sources.keySet().stream().map(ComparedServer::runId).toList();
            CredentialOptions.require(
                    sourceIds.contains("")
                            || targets.keySet().stream()
                                    .map(ComparedServer::runId)
                                    .noneMatch(sourceIds::contains),
                    source + " and " + target
                            + " are the same server or cluster; to check its replicas, specify one address");
            return check(source + " and " + target, sources, targets, toSource, out);
        }
    }

    /** Like {@link #deployments}, for two sets of servers that cover the same slots. */
    static Differences check(
            String subject,
            Map<ComparedServer, BitSet> sources,
            Map<ComparedServer, BitSet> targets,
            Connector connector,
            PrintWriter out)
            throws ToolException {
        Conditions conditions =
                new Conditions(() -> connector.pause(UNKNOWN_LAG_MILLIS), null, Scope.EVERYTHING, false);
        Differences found = new DataComparison(sources, targets, conditions, out).run(subject, connector);
        out.println(found.verdict(subject));
        return found;
    }

    private Differences run(String subject, Connector connector) throws ToolException {
        Set<String> sourceLibraries = new HashSet<>();
        for (ComparedServer source : sources.keySet()) {
            sourceLibraries.addAll(source.libraries().keySet());
        }
        for (Map.Entry<ComparedServer, BitSet> source : sources.entrySet()) {
            for (Map.Entry<ComparedServer, BitSet> target : targets.entrySet()) {
                if (source.getValue().intersects(target.getValue())) {
                    ServerPair pair = new ServerPair(source.getKey(), target.getKey(), connector, conditions);
                    source.getValue().stream().filter(target.getValue()::get).forEach(slot -> pairs[slot] = pair);
                    compareLibraries(pair, sourceLibraries);
                }
            }
        }
        long targetKeys = keyCount(targets);
        long total = Math.max(1, keyCount(sources) + targetKeys);
        try (StatusLine _ =
                StatusLine.of(() -> "Comparing " + subject + ": " + Math.min(99, 100 * scanned.get() / total) + "%")) {
            scanAll(sources, true);
            if (!countsExcludeExtraKeys(targetKeys)) {
                scanAll(targets, false);
            }
        }
        return found;
    }

    /** A target that has every key of an unchanging source, and the same number of keys, has no others. */
    private boolean countsExcludeExtraKeys(long targetKeysBefore) throws ToolException {
        return conditions.fenced()
                && found.keys() == targetKeysBefore
                && found.keys() == keyCount(targets)
                && found.keys() == keyCount(sources);
    }

    private static long keyCount(Map<ComparedServer, BitSet> servers) throws ToolException {
        long total = 0;
        for (ComparedServer server : servers.keySet()) {
            total += server.keyCounts().values().stream()
                    .mapToLong(ComparedServer.KeyCount::keys)
                    .sum();
        }
        return total;
    }

    /** Each target master may have the libraries of all source masters. */
    private void compareLibraries(ServerPair pair, Set<String> sourceLibraries) throws ToolException {
        Map<String, String> before = pair.source.libraries();
        pair.catchUp();
        if (before.equals(pair.target.libraries())) {
            return;
        }
        conditions.lag().await();
        Map<String, String> copy = pair.target.libraries();
        Map<String, String> after = pair.source.libraries();
        Set<String> names = new TreeSet<>(after.keySet());
        if (conditions.scope() == Scope.EVERYTHING) {
            copy.keySet().stream()
                    .filter(name -> !sourceLibraries.contains(name))
                    .forEach(names::add);
        }
        for (String name : names) {
            if (!Objects.equals(copy.get(name), before.get(name)) && !Objects.equals(copy.get(name), after.get(name))) {
                found.addLibrary(name, after.containsKey(name), copy.containsKey(name), pair.target);
            }
        }
    }

    private void scanAll(Map<ComparedServer, BitSet> servers, boolean isSource) throws ToolException {
        for (Map.Entry<ComparedServer, BitSet> server : servers.entrySet()) {
            for (int database : server.getKey().keyCounts().keySet()) {
                if (!isSource && !conditions.scope().forbidsExtraKeys(database, true)) {
                    continue;
                }
                boolean expiring = hasExpiringKeys(server.getKey(), database);
                server.getKey()
                        .scan(database, server.getValue(), keys -> comparePage(database, keys, isSource, expiring));
                confirmSuspects(database);
            }
        }
    }

    private boolean hasExpiringKeys(ComparedServer source, int database) throws ToolException {
        for (ComparedServer target : targets.keySet()) {
            if (target.hasExpiringKeys(database)) {
                return true;
            }
        }
        return source.hasExpiringKeys(database);
    }

    /** Compares a source's keys in full. A target's keys then only need to exist on the source. */
    private boolean comparePage(int database, List<String> keys, boolean isSource, boolean expiring)
            throws ToolException {
        scanned.addAndGet(keys.size());
        for (Map.Entry<ServerPair, List<String>> batch : byPair(keys).entrySet()) {
            ServerPair pair = batch.getKey();
            List<String> names = batch.getValue();
            if (isSource) {
                found.countKeys(names.size());
                suspects.addAll(pair.suspects(database, names, expiring));
            } else {
                suspects.addAll(pair.source.select(database) ? pair.source.lacking(names) : names);
            }
        }
        if (suspects.size() >= (conditions.fenced() ? FENCED_SUSPECTS_MAX : SUSPECTS_MAX)) {
            confirmSuspects(database);
        }
        return !conditions.fenced() || found.total() == 0;
    }

    private Map<ServerPair, List<String>> byPair(Collection<String> keys) {
        return keys.stream().collect(Collectors.groupingBy(key -> pairs[ComparedServer.slotOf(key)]));
    }

    private void confirmSuspects(int database) throws ToolException {
        for (Map.Entry<ServerPair, List<String>> batch : byPair(suspects).entrySet()) {
            batch.getKey().confirm(database, batch.getValue(), found);
        }
        suspects.clear();
    }
}
