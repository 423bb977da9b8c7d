package dev.vedette.sentinel.quorum;

import dev.vedette.consensus.Voter;
import dev.vedette.sentinel.control.HostPort;
import dev.vedette.sentinel.control.PeerChannel;
import dev.vedette.sentinel.decide.KnownSentinel;
import dev.vedette.sentinel.decide.Master;
import dev.vedette.topology.MapJson;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Exchanges {@link PeerStatus}es with the other sentinels of one master, and routes Raft messages to them. */
final class GroupPeers {

    static final String STATUS = "status:";
    static final String RAFT = "raft:";

    private static final long PERIOD_MS = 500;
    private static final long FRESH_MS = 2000;

    /** The period for a sentinel that does not know the command, and may be upgraded. */
    private static final long UNSUPPORTED_PERIOD_MS = 3000;

    /** A status with its position in the sender's order, because the two carriers can reorder messages. */
    private record Message(long sequence, PeerStatus status) {}

    private record Received(Message message, long atMs) {}

    private final Environment environment;
    private final PeerChannel channel;
    private final String name;
    private final Consumer<PeerStatus> listener;
    private final Map<String, Received> byRunId = new HashMap<>();
    private final Map<String, Long> dueMsByAddress = new HashMap<>();

    /** The run ID of each sentinel to contact, by address; empty if it is unknown. */
    private final Map<String, String> targets = new HashMap<>();

    private @Nullable Message own;

    /** @param listener receives each status that arrives */
    GroupPeers(Environment environment, PeerChannel channel, String name, Consumer<PeerStatus> listener) {
        this.environment = environment;
        this.channel = channel;
        this.name = name;
        this.listener = listener;
    }

    /** Returns the statuses of the reachable sentinels. */
    List<PeerStatus> statuses() {
        byRunId.values().removeIf(received -> environment.nowMs() - received.atMs() > FRESH_MS);
        return byRunId.values().stream()
                .map(received -> received.message().status())
                .toList();
    }

    /** Sends this sentinel's status to each peer that is due, and to all of them if it has changed. */
    void publish(PeerStatus status, Master master, List<Voter> voters) {
        targets.clear();
        voters.forEach(voter -> targets.put(voter.address(), ""));
        for (KnownSentinel sentinel : master.sentinels()) {
            String host = sentinel.address().shown(environment.rules().get());
            targets.put(new HostPort(host, sentinel.address().port()).toString(), sentinel.runId());
        }
        statuses().forEach(peer -> targets.put(peer.address(), peer.runId()));
        targets.remove(status.address());
        dueMsByAddress.keySet().retainAll(targets.keySet());

        Message message = own;
        if (message == null || !message.status().equals(status)) {
            // The wall clock only makes a restarted sentinel's statuses count sooner; old ones expire anyway.
            message = new Message(message == null ? System.currentTimeMillis() : message.sequence() + 1, status);
            own = message;
            dueMsByAddress.clear();
        }
        for (String address : targets.keySet()) {
            if (environment.nowMs() >= dueMsByAddress.getOrDefault(address, 0L)) {
                send(address, message);
            }
        }
    }

    private void send(String address, Message message) {
        dueMsByAddress.put(address, environment.nowMs() + PERIOD_MS);
        request(address, STATUS, encode(message)).map(GroupPeers::decode).onComplete(this::record, failure -> {
            if (String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT).startsWith("unknown")) {
                dueMsByAddress.replace(address, environment.nowMs() + UNSUPPORTED_PERIOD_MS);
            }
        });
    }

    /** Handles a peer's status, and returns this sentinel's. */
    Future<Buffer> receive(Buffer body) {
        record(decode(body));
        return own == null ? Future.failedFuture("this sentinel is not ready") : Future.succeededFuture(encode(own));
    }

    private void record(Message message) {
        PeerStatus status = message.status();
        Received last = byRunId.get(status.runId());
        if (status.runId().equals(environment.state().get().myId())
                || (last != null && last.message().sequence() > message.sequence())) {
            return;
        }
        // A sentinel that was replaced at its address is gone.
        byRunId.values().removeIf(other -> other.message().status().address().equals(status.address()));
        byRunId.put(status.runId(), new Received(message, environment.nowMs()));
        listener.accept(status);
    }

    /** Carries a Raft message. A voter that has moved is found by the id in its status. */
    Future<Buffer> carry(Voter to, Buffer body) {
        for (Received received : byRunId.values()) {
            PeerStatus peer = received.message().status();
            if (peer.voterId().equals(to.id())) {
                return channel.request(HostPort.parse(peer.address()), peer.runId(), RAFT + name, body);
            }
        }
        return request(to.address(), RAFT, body);
    }

    private Future<Buffer> request(String address, String kind, Buffer body) {
        String runId = targets.getOrDefault(address, "");
        return channel.request(HostPort.parse(address), runId.isEmpty() ? null : runId, kind + name, body);
    }

    /** Returns the number of peers that currently reply on the event bus. */
    long onBus() {
        return statuses().stream()
                .filter(peer -> channel.isOnBus(HostPort.parse(peer.address())))
                .count();
    }

    private static Buffer encode(Message message) {
        return Buffer.buffer(MapJson.write(message));
    }

    private static Message decode(Buffer body) {
        Message message = MapJson.read(body.toString(), Message.class);
        var _ = HostPort.parse(message.status().address());
        return message;
    }
}
