package dev.vedette.replication.replica;

import dev.vedette.replication.node.PeerQuery;
import dev.vedette.wire.bus.ReplicationConfig;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Queries a master's INFO on a separate connection, because the replication link carries only the snapshot and stream.
 */
final class MasterInfoQuery {

    private static final List<String> SECTIONS = List.of("server", "persistence", "replication", "keyspace");

    private MasterInfoQuery() {}

    /** Runs the query on the caller's event loop. The future fails on a timeout or an invalid reply. */
    static Future<MasterInfo> ask(Vertx vertx, ReplicationConfig config, String host, int port) {
        List<List<String>> commands =
                SECTIONS.stream().map(section -> List.of("INFO", section)).toList();
        return PeerQuery.send(vertx, config, host, port, PeerQuery.afterLogin(config, commands))
                .map(replies -> MasterInfo.of(replies.stream()
                        .skip(replies.size() - commands.size())
                        .map(PeerQuery::infoText)
                        .collect(Collectors.joining("\r\n"))));
    }
}
