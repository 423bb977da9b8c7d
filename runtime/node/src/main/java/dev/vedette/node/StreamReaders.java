package dev.vedette.node;

import dev.vedette.client.Client;
import dev.vedette.client.ClientOptions;
import dev.vedette.client.Endpoint;
import dev.vedette.client.Login;
import dev.vedette.controller.node.PeerSite;
import dev.vedette.net.HostPort;
import dev.vedette.node.backup.ContinuousBackup;
import dev.vedette.node.feed.Worker;
import dev.vedette.node.standby.SiteWatch;
import dev.vedette.node.standby.StandbyLink;
import dev.vedette.socket.RawConnection;
import dev.vedette.store.StreamAccess;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Group;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.tls.BlockingTls;
import dev.vedette.wire.tls.Encryption;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Starts and stops the continuous backup and the links of a standby, as the map and the servers' roles change. Runs on the node's event loop. */
final class StreamReaders {
    private static final long CHECK_MILLIS = 500;
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final int QUERY_CONNECT_MILLIS = 2000;

    final SiteWatch site;
    private final NodeBase node;
    private final Client client;
    private final Map<StreamAccess, OfServer> servers = new HashMap<>();
    private @Nullable ContinuousBackup backup;
    private boolean started;
    private boolean scheduled;
    private boolean spoolDeleted;

    /** The readers of one server. They belong to one term as a master. */
    private static final class OfServer {
        final Map<StandbyLink, Worker> links = new ConcurrentHashMap<>();
        long term = -1;

        @Nullable
        Runnable stopBackup;

        boolean checking;

        void stopBackup() {
            Optional.ofNullable(stopBackup).ifPresent(Runnable::run);
            stopBackup = null;
        }

        void keepLinks(List<StandbyLink> wanted) {
            links.forEach((link, worker) -> {
                if (!wanted.contains(link)) {
                    links.remove(link);
                    worker.stop();
                }
            });
        }

        void stop() {
            stopBackup();
            keepLinks(List.of());
        }
    }

    StreamReaders(NodeBase node, NodeCommands commands) {
        this.node = node;
        client = new Client(
                node.loop().owner(),
                ClientOptions.connectingWithin(QUERY_CONNECT_MILLIS).withEncryption(node.access()::encryption));
        site = new SiteWatch(
                node.platform(),
                commands.map(),
                commands.changes(),
                node.follower()::group,
                this::query,
                node.access().encryption() != null,
                node.config().group().supersedingTerm(),
                this::check);
    }

    private Future<Reply> query(String address, List<String> command, long timeoutMillis) {
        HostPort target = HostPort.parse(address);
        return client.query(
                        Endpoint.of(target.host(), target.port()),
                        node.access().readerLogin(),
                        List.of(command),
                        timeoutMillis)
                .map(List::getFirst);
    }

    private RawConnection dial(String address) throws IOException {
        HostPort target = HostPort.parse(address);
        Encryption encryption = node.access().encryption();
        RawConnection connection = RawConnection.open(
                target.host(),
                target.port(),
                encryption == null ? null : BlockingTls.of(encryption)::handshake,
                CONNECT_TIMEOUT);
        Login login = node.access().readerLogin();
        connection.login(login.user(), login.password());
        return connection;
    }

    /** Completes when the node knows whether the other group has superseded this one, or cannot reach it. */
    Future<?> start() {
        started = true;
        return refresh();
    }

    /** Call after each change of the map. */
    Future<?> refresh() {
        if (!started) {
            return Future.succeededFuture();
        }
        check();
        return site.refresh();
    }

    private void check() {
        Group group = node.follower().group();
        useTarget(group.settings().directives().get(Group.BACKUP_TO));
        List<StreamAccess> running = group.hasStreamReaders() ? node.parts().streamAccesses() : List.of();
        servers.entrySet().removeIf(server -> {
            boolean gone = !running.contains(server.getKey());
            if (gone) {
                server.getValue().stop();
                server.getKey().report("standby", null);
            }
            return gone;
        });
        running.forEach(server -> check(server, servers.computeIfAbsent(server, _ -> new OfServer())));
        if (group.hasStreamReaders() && !scheduled) {
            scheduled = true;
            node.platform().after(CHECK_MILLIS, () -> {
                scheduled = false;
                check();
            });
        }
    }

    private void useTarget(@Nullable String target) {
        Path directory = node.files().directory();
        if (backup != null && !backup.target().equals(target)) {
            servers.values().forEach(OfServer::stopBackup);
            backup.stop();
            backup = null;
        }
        if (backup == null && target != null) {
            backup = new ContinuousBackup(directory, target, node.follower()::group, node.log());
            backup.start();
            spoolDeleted = false;
        } else if (target == null && !spoolDeleted) {
            spoolDeleted = true;
            node.loop()
                    .executeBlocking(
                            () -> {
                                ContinuousBackup.deleteSpool(directory);
                                return null;
                            },
                            false);
        }
    }

    private void check(StreamAccess server, OfServer readers) {
        if (!readers.checking) {
            readers.checking = true;
            node.parts().onLoop(server.lead()).onComplete(result -> {
                readers.checking = false;
                StreamAccess.Lead lead = result.succeeded() && readers.equals(servers.get(server))
                        ? result.result().orElse(null)
                        : null;
                if (lead == null || lead.term() != readers.term) {
                    readers.stop();
                }
                if (lead != null) {
                    readers.term = lead.term();
                    lead(server, readers, lead);
                }
                server.report(
                        "standby",
                        lead == null || !lead.map().site().hasPeer()
                                ? null
                                : () -> Map.of("standby_problem", problem(readers)));
            });
        }
    }

    private String problem(OfServer readers) {
        return Stream.concat(
                        Stream.of(site.problem()),
                        readers.links.values().stream().map(Worker::problem))
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
    }

    private void lead(StreamAccess server, OfServer readers, StreamAccess.Lead lead) {
        ClusterMap map = lead.map();
        if (backup != null && readers.stopBackup == null) {
            String master = PeerSite.masterOf(map, lead.shard(), node.access().encryption() != null);
            readers.stopBackup = backup.archiveShard(lead.shard().id(), server, this::dial, master);
        }
        PeerSite peer = site.followed();
        // A slot that moves between this group's shards would miss the other group's writes.
        boolean moving = map.migrations().stream()
                .anyMatch(migration -> migration.touches(lead.shard().id()));
        List<StandbyLink> wanted = peer == null || moving || !map.site().standby()
                ? List.of()
                : StandbyLink.to(peer, map.site().period(node.follower().group().id()), map.slotsOf(lead.shard()));
        readers.keepLinks(wanted);
        wanted.forEach(link -> readers.links.computeIfAbsent(
                link, _ -> link.start(server, this::dial, node.files().directory(), node.log())));
    }
}
