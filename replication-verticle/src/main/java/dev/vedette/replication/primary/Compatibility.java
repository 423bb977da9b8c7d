package dev.vedette.replication.primary;

import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import dev.vedette.bus.local.SnapshotContents;
import dev.vedette.bus.local.ToStore;
import dev.vedette.replication.node.PeerQuery;
import dev.vedette.replication.node.ServerServices;
import dev.vedette.wire.bus.ReplicationConfig;
import dev.vedette.wire.rdb.BundledModule;
import dev.vedette.wire.rdb.DataFeature;
import dev.vedette.wire.rdb.Requirement;
import dev.vedette.wire.rdb.ServerVersion;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps data and commands away from replicas that cannot apply them. Redis and Valkey would skip such a command and
 * still acknowledge its offset.
 *
 * <p>A replica is disconnected before the first such command. Its next PSYNC gets a full sync if it can hold the
 * dataset, and otherwise an error with the reason. A replica is probed when its modules, or a version that it did not
 * announce, first matter.
 *
 * <p>Redis and Valkey also accept any full sync, so a master that has restarted empty must withhold it from the last copy of its data.
 */
final class Compatibility {

    private static final int STOPS_MAX = 1024;

    /** The command at which a replica's stream was stopped. */
    private record Stop(long position, Requirement requirement) {}

    private final ServerServices node;
    private final Replicas replicas;
    private final SequencedMap<String, Stop> stopsByReplica = new LinkedHashMap<>();
    private ReplicationConfig config;

    Compatibility(ServerServices node, Replicas replicas, ReplicationConfig config) {
        this.node = node;
        this.replicas = replicas;
        this.config = config;
    }

    void configure(ReplicationConfig newConfig) {
        config = newConfig;
    }

    /** Runs {@code admit} unless the sync is withheld: after a probe of the replica, or at once if its results do not matter yet. */
    void beforeSync(ServedReplica replica, Runnable admit) {
        if (replica.link.mayHoldLostData() && !ServerVersion.VEDETTE.equals(replica.version)) {
            probe(replica, true, probe -> admitUnlessLastCopy(replica, probe.data(), admit));
            return;
        }
        Stop stop = stopsByReplica.get(replica.name);
        if ((stop != null && replica.needsProbeFor(stop.requirement()))
                || replica.link.profile().features().keySet().stream()
                        .map(DataFeature::requirement)
                        .anyMatch(replica::needsProbeFor)) {
            probe(replica, false, _ -> admit.run());
        } else {
            admit.run();
        }
    }

    /** The replica keeps its data after the error, and retries every second. */
    private void admitUnlessLastCopy(ServedReplica replica, ReplicaProbe.Data data, Runnable admit) {
        // A server that has never replicated requests the offset 1.
        boolean replicated = replica.link.offset() > 1;
        if (data == ReplicaProbe.Data.EMPTY && replicated) {
            node.store().tell(new ToStore.EmptyCopyFound(replica.link.replid(), replica.link.offset() - 1));
        }
        if (data != ReplicaProbe.Data.PROMOTABLE && (data != ReplicaProbe.Data.UNKNOWN || !replicated)) {
            admit.run();
            return;
        }
        String reason = "this master has restarted empty, and the sentinels can promote the replica's data";
        if (data == ReplicaProbe.Data.PROMOTABLE) {
            node.store().tell(new ToStore.LastCopyFound(replica.link.replid()));
        } else {
            reason =
                    "this master restarted empty less than a minute ago, and cannot rule out that the replica has its data";
        }
        node.log().log(
                WARNING,
                "Full resync refused to replica " + replica.name + ": " + reason
                        + ". To sync anyway, run CONFIG SET replica-refuse-empty-master no on this master");
        replicas.refuse(replica, "-NOMASTERLINK Can't SYNC: " + reason + "\r\n");
    }

    /** Returns false if a partial resync would stop at the same command as the replica's previous connection. */
    boolean mayContinue(ServedReplica replica) {
        Stop stop = stopsByReplica.get(replica.name);
        if (stop != null && replica.link.offset() - 1 <= stop.position() && !replica.meets(stop.requirement())) {
            return false;
        }
        stopsByReplica.remove(replica.name);
        return true;
    }

    /** Refuses the replica and returns true if it could not load a snapshot. */
    boolean refusesFullSync(ServedReplica replica) {
        String reason = unloadable(replica);
        if (reason == null) {
            stopsByReplica.remove(replica.name);
            return false;
        }
        String message = describe(replica) + " cannot load the dataset: " + reason;
        node.log().log(WARNING, "Refusing a full sync. " + message + ". Upgrade the replica or remove that data.");
        replicas.refuse(replica, "-ERR " + message + "\r\n");
        return true;
    }

    private static @Nullable String unloadable(ServedReplica replica) {
        ServerVersion version = replica.version;
        boolean needsValkeyFormat = version != null && version.product() == ServerVersion.Product.VALKEY;
        for (Map.Entry<DataFeature, String> use :
                replica.link.profile().features().entrySet()) {
            Requirement requirement = use.getKey().requirement();
            if (!replica.meets(requirement)) {
                return use.getValue() + " has " + requirement;
            }
            if (use.getKey() == DataFeature.FIELD_TTL
                    && needsValkeyFormat
                    && replica.link.contents() != SnapshotContents.ALL_FOR_VALKEY) {
                return use.getValue() + " has " + requirement.subject()
                        + ", and Valkey's format is sent only after REPLCONF capa eof and REPLCONF version";
            }
        }
        return null;
    }

    /**
     * Handles a replica whose stream has reached a command that it may not support.
     *
     * @param resume runs if the replica had to be probed first
     */
    void stopped(ServedReplica replica, long position, Requirement requirement, Runnable resume) {
        if (replica.needsProbeFor(requirement)) {
            probe(replica, false, _ -> resume.run());
            return;
        }
        node.log().log(
                WARNING,
                describe(replica) + " cannot apply " + requirement + ". Disconnecting it at offset " + position
                        + "; it needs a full sync.");
        stopsByReplica.putLast(replica.name, new Stop(position, requirement));
        if (stopsByReplica.size() > STOPS_MAX) {
            stopsByReplica.pollFirstEntry();
        }
        // The empty write completes after the commands that precede the obstacle.
        replica.write("", node.nowMillis()).onComplete(sent -> replicas.close(replica));
    }

    private void probe(ServedReplica replica, boolean checksData, Consumer<ReplicaProbe> then) {
        List<List<String>> commands =
                ReplicaProbe.commands(checksData ? PeerQuery.afterLogin(config, ReplicaProbe.DATA_QUERIES) : List.of());
        PeerQuery.send(node.vertx(), config, replica.link.host(), replica.link.listeningPort(), commands)
                .map(replies -> ReplicaProbe.of(replies, checksData))
                .onComplete(probed -> {
                    ReplicaProbe found = probed.succeeded() ? probed.result() : assumed(replica, probed.cause());
                    if (replica.version == null) {
                        replica.version = found.version();
                        replica.versionAssumed = probed.failed();
                    }
                    replica.modules = found.modules();
                    if (!replica.isGone()) {
                        then.accept(found);
                    }
                });
    }

    /** Returns the announced or configured version, with the modules that it includes by default. */
    private ReplicaProbe assumed(ServedReplica replica, Throwable probeFailure) {
        ServerVersion version = Objects.requireNonNullElse(
                replica.version, replica.link.profile().assumed());
        node.log().log(
                INFO,
                "Could not query the version of replica " + replica.name + " (" + ServerServices.reason(probeFailure)
                        + "); assuming " + version);
        // A wrong guess about a Vedette loses no data: it stops at an unknown command, and does not acknowledge it.
        return new ReplicaProbe(version, BundledModule.includedIn(version), ReplicaProbe.Data.EXPENDABLE);
    }

    private static String describe(ServedReplica replica) {
        return "Replica " + replica.name + " (" + replica.version
                + (replica.versionAssumed ? " according to repl-assumed-replica-version)" : ")");
    }
}
