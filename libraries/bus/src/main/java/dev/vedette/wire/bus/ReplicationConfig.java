package dev.vedette.wire.bus;

import dev.vedette.wire.tls.Encryption;
import org.jspecify.annotations.Nullable;

/**
 * The redis.conf directives that the replication verticle uses.
 *
 * @param listeningPort the port to announce to a master: replica-announce-port if set, otherwise the listening port
 * @param announceIp replica-announce-ip, or null
 * @param bindSourceAddr bind-source-addr, or null
 * @param masterUser masteruser, or null
 * @param masterAuth masterauth, or null
 * @param backlogSizeBytes repl-backlog-size
 * @param backlogMaxBytes the size to which the backlog may grow for lagging replicas; at least {@code backlogSizeBytes}
 * @param backlogTtlSeconds repl-backlog-ttl; 0 never frees the backlog
 * @param timeoutSeconds repl-timeout
 * @param pingPeriodSeconds repl-ping-replica-period
 * @param disklessSync repl-diskless-sync
 * @param disklessSyncDelaySeconds repl-diskless-sync-delay
 * @param disklessSyncMaxReplicas repl-diskless-sync-max-replicas; 0 means no limit
 * @param disklessLoad repl-diskless-load: disabled, on-empty-db, swapdb, flushdb or flush-before-load
 * @param refuseEmptyMaster true if replica-refuse-empty-master is yes
 * @param disableTcpNodelay repl-disable-tcp-nodelay
 * @param replicaBufferHardBytes the hard client-output-buffer-limit for replicas; 0 means no limit
 * @param replicaBufferSoftBytes the soft limit; 0 means no limit
 * @param replicaBufferSoftSeconds how long a replica may exceed the soft limit
 * @param directory the absolute path of {@code dir}, where a full sync stores its temporary file
 * @param databases the number of databases
 * @param encryption the TLS setup for the master link (tls-replication), or null
 */
public record ReplicationConfig(
        int listeningPort,
        @Nullable String announceIp,
        @Nullable String bindSourceAddr,
        @Nullable String masterUser,
        @Nullable String masterAuth,
        long backlogSizeBytes,
        long backlogMaxBytes,
        long backlogTtlSeconds,
        int timeoutSeconds,
        int pingPeriodSeconds,
        boolean disklessSync,
        int disklessSyncDelaySeconds,
        int disklessSyncMaxReplicas,
        String disklessLoad,
        boolean refuseEmptyMaster,
        boolean disableTcpNodelay,
        long replicaBufferHardBytes,
        long replicaBufferSoftBytes,
        int replicaBufferSoftSeconds,
        String directory,
        int databases,
        @Nullable Encryption encryption) {}
