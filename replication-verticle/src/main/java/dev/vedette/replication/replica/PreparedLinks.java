package dev.vedette.replication.replica;

import static java.lang.System.Logger.Level.INFO;

import dev.vedette.bus.local.ToStore;
import dev.vedette.replication.node.NodeServices;
import dev.vedette.wire.bus.ReplicationConfig;
import io.vertx.core.Future;
import io.vertx.core.net.HostAndPort;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Holds a {@link PreparedLink} to each possible target of a planned failover, until the failover uses one. */
final class PreparedLinks {

    /** Closes the links of a failover that was aborted, or that waits so long that the handshake's time does not matter. */
    private static final long KEEP_MILLIS = 10_000;

    private final NodeServices node;
    private final Map<String, PreparedLink> links = new HashMap<>();
    private long expiryTimer = -1;

    PreparedLinks(NodeServices node) {
        this.node = node;
    }

    /** Replaces the links, and notifies the store once each new one is ready or has failed. */
    void prepare(ReplicationConfig config, List<HostAndPort> targets) {
        closeAll();
        List<Future<Void>> settled = new ArrayList<>();
        for (HostAndPort target : targets) {
            String address = address(target.host(), target.port());
            PreparedLink link = new PreparedLink(node, config);
            if (links.putIfAbsent(address, link) == null) {
                node.log().log(INFO, "Connecting to " + address + " in preparation for FAILOVER");
                settled.add(link.connect(target.host(), target.port()));
            }
        }
        long timer = node.vertx().setTimer(KEEP_MILLIS, _ -> closeAll());
        expiryTimer = timer;
        Future.all(settled).onSuccess(_ -> {
            if (expiryTimer == timer) {
                node.store().tell(new ToStore.FailoverPrepared());
            }
        });
    }

    /** Returns the link to this address if it is ready, and closes all others. */
    @Nullable
    PreparedLink take(String host, int port) {
        PreparedLink link = links.get(address(host, port));
        PreparedLink taken = link != null && link.isReady() ? links.remove(address(host, port)) : null;
        closeAll();
        return taken;
    }

    void closeAll() {
        node.vertx().cancelTimer(expiryTimer);
        expiryTimer = -1;
        links.values().forEach(PreparedLink::close);
        links.clear();
    }

    private static String address(String host, int port) {
        return host + ":" + port;
    }
}
