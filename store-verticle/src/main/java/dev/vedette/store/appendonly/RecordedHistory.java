package dev.vedette.store.appendonly;

import dev.vedette.store.change.ReplicationState;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What the manifest says of replication, and whether that is out of date. Event loop. */
final class RecordedHistory {

    /** A replica that left stays listed until the disk has long had everything that it was sent. */
    private static final long DEPARTED_MILLIS = 10_000;

    private final ReplicationState replication;
    private @Nullable String replid;
    private List<ReplicaAddress> replicas = List.of();
    private long allPresentMillis;

    RecordedHistory(ReplicationState replication) {
        this.replication = replication;
    }

    /** The history that the server is in, or null when it is in none. */
    @Nullable
    String replid() {
        return replication.streamKept ? replication.replid() : null;
    }

    List<ReplicaAddress> replicas() {
        return replicas;
    }

    /** Whether the history is another one than at the last call. */
    boolean updateReplid() {
        String before = replid;
        replid = replid();
        return !Objects.equals(before, replid);
    }

    /** Whether {@link #replicas} has changed by this call. */
    boolean updateReplicas(long nowMillis) {
        if (replicas.isEmpty() && replication.replicas().isEmpty()) {
            return false;
        }
        List<ReplicaAddress> present = replication.replicas().values().stream()
                .map(replica -> new ReplicaAddress(replica.host(), replica.port()))
                .distinct()
                .toList();
        if (present.containsAll(replicas)) {
            allPresentMillis = nowMillis;
        }
        if (replicas.containsAll(present) && nowMillis - allPresentMillis < DEPARTED_MILLIS) {
            return false;
        }
        replicas = present;
        allPresentMillis = nowMillis;
        return true;
    }

    /** Other files are written from now on, which say nothing yet. */
    void forget() {
        replid = null;
        replicas = List.of();
    }
}
