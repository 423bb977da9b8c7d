package dev.vedette.system.transfer;

import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * A tool with the kinds of servers that it runs against. A target has save points only, so a crash loses whatever the tool
 * has not saved. A live source has an AOF, and keeps its data. For a restore, the source only produces the backup.
 */
enum Route {
    /** The target has spare databases, so the tool stages and swaps. */
    STAGED_RESTORE,
    RESTORE_IN_PLACE,
    CLUSTER_RESTORE,
    IMPORT,
    EXPORT,
    /** From a hosted service, with all databases, into a single server. */
    SCAN_IMPORT,
    /** From a replica, with all databases, into a Sentinel group. */
    REPLICA_IMPORT;

    private static final String SAVE_POINTS = "save 86400 1";

    boolean isLive() {
        return this == IMPORT || this == EXPORT || importsAllDatabases();
    }

    boolean importsAllDatabases() {
        return this == SCAN_IMPORT || this == REPLICA_IMPORT;
    }

    /** Returns true if the tool needs {@code --replace} or {@code --merge} for a target with keys. */
    boolean isClusterCommand() {
        return isLive() || this == CLUSTER_RESTORE;
    }

    Side startSource(Deployment servers) throws IOException {
        String[] redis = {"appendonly yes", "appendfsync no", "hz 100"};
        servers.withMaker(Maker.REDIS);
        return switch (this) {
            case EXPORT -> twoShards(servers, "appendonly yes");
            case SCAN_IMPORT ->
                Side.of(servers.startServer(
                        String.join("\n", redis), HostedSourcesLive.RENAMED, "notify-keyspace-events EA"));
            case REPLICA_IMPORT ->
                new Side(
                        List.of(servers.startGroup(1, redis)), servers.servers().getLast());
            default -> Side.of(servers.startServer(redis));
        };
    }

    Side startTarget(Deployment servers) throws IOException {
        return switch (this) {
            case REPLICA_IMPORT -> group(servers);
            case STAGED_RESTORE, SCAN_IMPORT ->
                Side.of(servers.withMaker(Maker.VEDETTE).startServer(SAVE_POINTS));
            case RESTORE_IN_PLACE, EXPORT ->
                Side.of(servers.withMaker(Maker.REDIS).startServer(SAVE_POINTS, "databases 1", "hz 100"));
            case CLUSTER_RESTORE, IMPORT -> twoShards(servers, SAVE_POINTS);
        };
    }

    /** The master keeps its role. {@link ImportTargetsIT} has the failovers. */
    private static Side group(Deployment servers) throws IOException {
        Node master = servers.withMaker(Maker.VEDETTE).startServer(SAVE_POINTS);
        String monitor = "sentinel monitor mymaster 127.0.0.1 " + master.port() + " 1";
        return new Side(List.of(master), servers.start(Node.Kind.SENTINEL, monitor));
    }

    private static Side twoShards(Deployment servers, String persistence) throws IOException {
        return Side.cluster(servers.withMaker(Maker.VEDETTE).startClusterNodes(2, persistence), 0);
    }

    List<Object> command(Side source, Path backup, Side target) {
        return switch (this) {
            case STAGED_RESTORE, RESTORE_IN_PLACE -> List.of("restore", backup, "--yes", "-p", target.port());
            case CLUSTER_RESTORE -> List.of("cluster", "restore", target.address(), backup);
            case IMPORT, SCAN_IMPORT -> List.of("cluster", "import", target.address(), "--from", source.address());
            case REPLICA_IMPORT ->
                List.of("import", "--sentinel", target.address(), "--master-name=mymaster", "--from", source.address());
            case EXPORT -> List.of("cluster", "export", source.address(), "--to", target.address());
        };
    }
}
