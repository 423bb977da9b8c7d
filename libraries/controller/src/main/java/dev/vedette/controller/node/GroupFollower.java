package dev.vedette.controller.node;

import dev.vedette.controller.Platform;
import dev.vedette.controller.group.GroupMap;
import dev.vedette.controller.group.GroupView;
import dev.vedette.controller.group.MemberStatus;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Group;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A node's subscription to its group. It holds the group in force, and has the node's parts apply each new one until that succeeds.
 * {@link #group}, {@link #hosts} and {@link #view} are thread-safe.
 */
public final class GroupFollower implements GroupMap.Subscriber {
    private static final long RETRY_MS = 2000;

    /** The rest of the node. */
    public interface Parts {
        /** See {@link GroupMap.Subscriber#provisional}. */
        Group provisional(@Nullable ClusterMap map, Map<String, String> sentinels);

        /** Receives the master's {@code host:port} after each change of the view. */
        void masterChanged(String master);

        /** See {@link GroupMap.Subscriber#isInUse}. */
        boolean isInUse();

        /** Brings every part in line with the group. Idempotent. Completes on the voter's event loop. */
        Future<Void> apply(Group group);
    }

    private final Platform platform;
    private final Hello.Configuration node;
    private final Parts parts;

    private volatile Group group;
    private volatile @Nullable GroupView view;
    private @Nullable GroupMap map;

    /** A peer's view from the start, until the node's own voter has caught up with it. */
    private @Nullable GroupView learned;

    private @Nullable Group applied;
    private long triedRevision = -1;
    private String problem = "";
    private boolean applying;
    private Runnable cancelRetry = () -> {};

    /** @param stored the group as the node's directory has it */
    public GroupFollower(Platform platform, Hello.Configuration node, Group stored, Parts parts) {
        this.platform = platform;
        this.node = node;
        this.parts = parts;
        group = stored;
    }

    public Group group() {
        return group;
    }

    /** Returns the voter's view, or null until the node has joined. */
    public @Nullable GroupView view() {
        return view;
    }

    String host() {
        return node.member().host();
    }

    /** Returns the group's hosts, sorted and including this one. The command line counts only until the map lists this node. */
    public List<String> hosts() {
        Group current = group;
        GroupView own = view;
        boolean listed = own != null && own.adopted() && current.members().size() >= StartRules.HOSTS_MIN;
        SortedSet<String> hosts = new TreeSet<>(listed ? List.of() : node.peers());
        current.departed().values().forEach(gone -> hosts.remove(gone.host()));
        hosts.addAll(current.hosts());
        hosts.add(host());
        return List.copyOf(hosts);
    }

    /** Subscribes to the voter, and returns it. */
    public <T extends GroupMap> T follow(Function<GroupMap.Subscriber, T> subscribe) {
        T subscribed = subscribe.apply(this);
        map = subscribed;
        return subscribed;
    }

    /** Takes a peer's newer settings, so that a node that was down accepts no retired password, and can log in. */
    void learn(GroupView newest) {
        GroupView own = view;
        if ((own == null || GroupView.OLDEST_FIRST.compare(newest, own) > 0)
                && (learned == null || GroupView.OLDEST_FIRST.compare(newest, learned) >= 0)) {
            learned = newest;
            take(newest.group());
            announceMaster();
        }
    }

    @Override
    public MemberStatus status() {
        return new MemberStatus(group.id(), node.member(), node.secretIds(), triedRevision, problem);
    }

    @Override
    public boolean isInUse() {
        return parts.isInUse();
    }

    @Override
    public Group provisional(@Nullable ClusterMap last, Map<String, String> sentinels) {
        Group own = parts.provisional(last, sentinels);
        return learned != null && learned.group().revision() > own.revision()
                ? learned.group().withMembers(own.members())
                : own;
    }

    @Override
    public void changed(GroupView next) {
        view = next;
        boolean behind = learned != null
                && !Group.differ(learned.clusterId(), next.clusterId())
                && next.mapVersion() < learned.mapVersion();
        if (!behind) {
            learned = next.adopted() ? null : learned;
            take(next.group());
        }
        announceMaster();
    }

    private void announceMaster() {
        Stream.concat(Stream.ofNullable(view), Stream.ofNullable(learned))
                .max(Comparator.comparingLong(GroupView::epoch))
                .ifPresent(latest -> parts.masterChanged(latest.master()));
    }

    private void take(Group next) {
        group = next;
        apply();
    }

    /** Applies the group again, because a part of the node has started. */
    public void reapply() {
        applied = null;
        apply();
        announceMaster();
    }

    private void apply() {
        Group next = group;
        if (applying || next.equals(applied)) {
            return;
        }
        applying = true;
        applied = next;
        cancelRetry.run();
        parts.apply(next).onComplete(result -> {
            applying = false;
            String failure = result.failed() ? String.valueOf(result.cause().getMessage()) : "";
            if (!failure.isEmpty() && !failure.equals(problem)) {
                platform.warn("Cannot apply the group's settings: " + failure);
            }
            problem = failure;
            triedRevision = next.revision();
            Optional.ofNullable(map).ifPresent(GroupMap::statusChanged);
            if (result.failed()) {
                cancelRetry = platform.clock().after(RETRY_MS, this::reapply);
            }
            apply();
        });
    }
}
