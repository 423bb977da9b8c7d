package dev.vedette.controller.group;

import dev.vedette.controller.Platform;
import dev.vedette.controller.Transport;
import dev.vedette.controller.Voter;
import dev.vedette.net.HostPort;
import dev.vedette.topology.Group;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Exchanges {@link PeerStatus}es with the other sentinels of one master. */
public final class GroupPeers {
    /** Both sides send at this period, and a reply carries a status too. */
    private static final long PERIOD_MS = 1000;

    /** The period while heartbeats confirm a peer's status. It only tests the event bus. */
    private static final long CONFIRMED_PERIOD_MS = 10_000;

    private static final long FRESH_MS = 3000;

    /** The period for a sentinel that does not know the command, and may be upgraded. */
    private static final long UNSUPPORTED_PERIOD_MS = 3000;

    /** A status with its position in the sender's order, because the two carriers can reorder messages. */
    public record Message(long sequence, PeerStatus status) {}

    /** Names a status without its contents. */
    record Version(String runId, long sequence) {}

    /** @param confirmed true if a heartbeat has shown at that time that the status is still current */
    private record Received(Message message, long atMs, boolean confirmed) {}

    private final Platform platform;
    private final Transport transport;
    private final Transport.Topic<Message, Message> topic;
    private final Consumer<PeerStatus> listener;
    private final Runnable changed;
    private final Map<String, Received> byRunId = new HashMap<>();
    private final Map<String, Long> dueMsByAddress = new HashMap<>();
    private final Set<String> foreign = new HashSet<>();
    private @Nullable Message own;
    private long sequence;

    /**
     * @param listener receives each status that arrives
     * @param changed runs if that status is new
     */
    public GroupPeers(
            Platform platform,
            Transport transport,
            String name,
            long firstSequence,
            Consumer<PeerStatus> listener,
            Runnable changed) {
        this.changed = changed;
        this.platform = platform;
        this.transport = transport;
        this.listener = listener;
        sequence = firstSequence;
        topic = topic(name);
        transport.serve(
                topic,
                (message, _) -> own == null
                        ? Future.failedFuture("this sentinel is not ready")
                        : Future.succeededFuture(own).andThen(_ -> record(message)));
    }

    public static Transport.Topic<Message, Message> topic(String masterName) {
        return new Transport.Topic<>("status:" + masterName, Message.class, Message.class);
    }

    /** Returns the statuses of the reachable sentinels. */
    public List<PeerStatus> statuses() {
        byRunId.values().removeIf(received -> platform.nowMs() - received.atMs > FRESH_MS);
        return byRunId.values().stream()
                .map(received -> received.message.status)
                .toList();
    }

    @Nullable
    Version ownVersion() {
        return own == null ? null : new Version(own.status.runId(), own.sequence);
    }

    /** Renews a peer's status if it has this version. Any other version is fetched when it is due. */
    void confirm(@Nullable Version version) {
        Received last = version == null ? null : byRunId.get(version.runId);
        if (version != null && last != null && last.message.sequence == version.sequence) {
            byRunId.put(version.runId, new Received(last.message, platform.nowMs(), true));
            if (last.message.status.downEpoch() != 0) {
                listener.accept(last.message.status); // an opinion expires unless it is repeated
            }
        }
    }

    /** Publishes to all known sentinels. */
    void publish(PeerStatus status, List<String> sentinels, List<Voter> voters) {
        Set<String> targets = new LinkedHashSet<>(sentinels);
        voters.forEach(voter -> targets.add(voter.address()));
        statuses().forEach(peer -> targets.add(peer.address()));
        publishTo(status, targets);
    }

    /** Sends this process's status to each address that is due, and to all of them if it has changed. */
    public void publishTo(PeerStatus status, Collection<String> addresses) {
        Set<String> targets = new LinkedHashSet<>(addresses);
        targets.remove(status.address());
        dueMsByAddress.keySet().retainAll(targets);
        if (own == null || !own.status.equals(status)) {
            own = new Message(++sequence, status);
            dueMsByAddress.clear();
        }
        for (String address : targets) {
            Long dueMs = dueMsByAddress.get(address);
            if (dueMs == null
                    || platform.nowMs() >= dueMs + (isConfirmed(address) ? CONFIRMED_PERIOD_MS - PERIOD_MS : 0)) {
                send(address, own);
            }
        }
    }

    private boolean isConfirmed(String address) {
        return byRunId.values().stream()
                .anyMatch(received -> received.confirmed
                        && platform.nowMs() - received.atMs < Heartbeats.REST_PERIOD_MS + Heartbeats.MIN_DELAY_MS
                        && received.message.status.address().equals(address));
    }

    private void send(String address, Message message) {
        dueMsByAddress.put(address, platform.nowMs() + PERIOD_MS);
        transport.request(address, topic, message).onComplete(this::record, failure -> {
            if (String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT).startsWith("unknown")) {
                dueMsByAddress.replace(address, platform.nowMs() + UNSUPPORTED_PERIOD_MS);
            }
        });
    }

    private static String groupOf(PeerStatus status) {
        MemberStatus member = status.member();
        return member == null ? "" : member.groupId();
    }

    private void record(Message message) {
        PeerStatus status = message.status;
        Received last = byRunId.get(status.runId());
        if (own == null
                || status.runId().equals(own.status.runId())
                || (last != null && last.message.sequence > message.sequence)) {
            return;
        }
        var _ = HostPort.parse(status.address());
        if (Group.differ(groupOf(own.status), groupOf(status))) {
            if (foreign.add(status.address())) {
                platform.warn("Ignoring the node at " + status.address() + ", which belongs to group " + groupOf(status)
                        + " and not to " + groupOf(own.status)
                        + ". If this group lists that host, remove it with 'vedette group remove'");
            }
            return;
        }
        // A sentinel that was replaced at its address is gone.
        byRunId.values().removeIf(other -> other.message.status.address().equals(status.address()));
        byRunId.put(status.runId(), new Received(message, platform.nowMs(), false));
        listener.accept(status);
        if (last == null || last.message.sequence != message.sequence) {
            changed.run();
        }
    }
}
