package dev.vedette.system.transfer;

import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Maker;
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
    EXPORT;

    private static final String SAVE_POINTS = "save 86400 1";

    boolean isLive() {
        return this == IMPORT || this == EXPORT;
    }

    /** Returns true if the tool needs {@code --replace} or {@code --merge} for a target with keys. */
    boolean isClusterCommand() {
        return isLive() || this == CLUSTER_RESTORE;
    }

    Side startSource(Deployment servers) throws IOException {
        return this == EXPORT
                ? twoShards(servers, "appendonly yes")
                : Side.of(servers.withMaker(Maker.REDIS).startServer("appendonly yes", "appendfsync no", "hz 100"));
    }

    Side startTarget(Deployment servers) throws IOException {
        return switch (this) {
            case STAGED_RESTORE -> Side.of(servers.withMaker(Maker.VEDETTE).startServer(SAVE_POINTS));
            case RESTORE_IN_PLACE, EXPORT ->
                Side.of(servers.withMaker(Maker.REDIS).startServer(SAVE_POINTS, "databases 1", "hz 100"));
            case CLUSTER_RESTORE, IMPORT -> twoShards(servers, SAVE_POINTS);
        };
    }

    private static Side twoShards(Deployment servers, String persistence) throws IOException {
        return Side.cluster(servers.withMaker(Maker.VEDETTE).startClusterNodes(2, persistence), 0);
    }

    List<Object> command(Side source, Path backup, Side target) {
        return switch (this) {
            case STAGED_RESTORE, RESTORE_IN_PLACE -> List.of("restore", backup, "--yes", "-p", target.port());
            case CLUSTER_RESTORE -> List.of("cluster", "restore", target.address(), backup);
            case IMPORT -> List.of("cluster", "import", target.address(), "--from", source.address());
            case EXPORT -> List.of("cluster", "export", source.address(), "--to", target.address());
        };
    }
}
