package dev.vedette.node.standby;

import dev.vedette.client.ConnectFailures;
import dev.vedette.client.Login;
import dev.vedette.controller.Platform;
import dev.vedette.controller.node.PeerSite;
import dev.vedette.topology.MapJson;
import dev.vedette.topology.Site;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Follows the other group's map, with one long poll at each of its nodes. Runs on the node's event loop. */
final class PeerPolls {
    /** A poll is held for this long if nothing changes. */
    static final long HOLD_MILLIS = 3000;

    private static final long REPLY_MILLIS = 2000;
    private static final long RETRY_MILLIS = 250;
    private static final long NEXT_MILLIS = 5;

    private final Platform platform;
    private final SiteQueries queries;
    private final Runnable changed;

    /** The outcome of the latest poll of each address: its failure, or an empty string. Incomplete before the first. */
    private final Map<String, Poll> polls = new TreeMap<>();

    private String peerId = "";
    private @Nullable PeerSite latest;

    private static final class Poll {
        final Promise<Void> tried = Promise.promise();

        @Nullable
        String failure;
    }

    PeerPolls(Platform platform, SiteQueries queries, Runnable changed) {
        this.platform = platform;
        this.queries = queries;
        this.changed = changed;
    }

    /** Polls the site's peers from now on. Completes when each has replied or failed once. */
    Future<?> watch(Site site) {
        peerId = site.peerId();
        latest = latest != null && site.hasPeer() && isWanted(latest) ? latest : null;
        polls.keySet().retainAll(site.peers());
        for (String address : site.peers()) {
            if (!polls.containsKey(address)) {
                polls.put(address, new Poll());
                platform.after(1, () -> poll(address, polls.get(address)));
            }
        }
        return Future.all(
                polls.values().stream().map(poll -> poll.tried.future()).toList());
    }

    private boolean isWanted(PeerSite peer) {
        return peerId.isEmpty() || peerId.equals(peer.groupId());
    }

    @SuppressWarnings("ReferenceEquality")
    private void poll(String address, @Nullable Poll poll) {
        if (poll == null || polls.get(address) != poll) {
            return;
        }
        // After a failure, a reply must show at once that the node is back.
        long known = latest == null || !"".equals(poll.failure) ? 0 : latest.mapVersion();
        queries.text(
                        address,
                        List.of("SENTINEL", "NODE", "SITE", Long.toString(known)),
                        REPLY_MILLIS + (known == 0 ? 0 : HOLD_MILLIS))
                .compose(this::read)
                .onComplete(result -> {
                    poll.failure = result.succeeded() ? "" : address + ": " + describe(result.cause());
                    changed.run();
                    poll.tried.tryComplete();
                    platform.after(result.succeeded() ? NEXT_MILLIS : RETRY_MILLIS, () -> poll(address, poll));
                });
    }

    private static String describe(Throwable cause) {
        return cause instanceof Login.RejectedException
                ? "the login is refused. Give both groups the same --cluster-secret-file"
                : ConnectFailures.describe(cause);
    }

    private Future<Void> read(String reply) {
        PeerSite peer = reply.isEmpty() ? null : MapJson.read(reply, PeerSite.class);
        if (peer != null && !isWanted(peer)) {
            return Future.failedFuture("another group runs there now");
        } else if (peer != null
                && (latest == null
                        || !latest.groupId().equals(peer.groupId())
                        || peer.mapVersion() > latest.mapVersion())) {
            latest = peer;
        }
        return Future.succeededFuture();
    }

    /** Returns the newest state that any of the nodes has shown, or null. */
    @Nullable
    PeerSite latest() {
        return latest;
    }

    /** Returns the addresses whose last poll has succeeded. */
    List<String> replying() {
        return polls.entrySet().stream()
                .filter(poll -> "".equals(poll.getValue().failure))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns a failure if no node replies, or else an empty string. */
    String problem() {
        return replying().isEmpty()
                ? polls.values().stream()
                        .flatMap(poll -> Stream.ofNullable(poll.failure))
                        .findFirst()
                        .orElse("")
                : "";
    }
}
