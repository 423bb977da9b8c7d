package dev.vedette.controller.node;

import dev.vedette.controller.Platform;
import dev.vedette.controller.group.GroupView;
import dev.vedette.controller.group.PeerStatus;
import dev.vedette.net.HostPort;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** Polls the peers until the {@link StartRules} allow a step, and logs for whom the node waits. A node that has started polls no more. */
public final class GroupStart {
    /** A member sends its status to all other members each second. A founder listens for this long before it concludes that there is none. */
    static final long LISTEN_MS = 2000;

    private static final long POLL_MS = 200;
    private static final long REMINDER_MS = 30_000;

    private final Platform platform;
    private final GroupFollower follower;
    private final Function<String, Future<Hello>> hello;

    /** The hosts that take this node for a member of their group. */
    private final Set<String> callers = new TreeSet<>();

    private String seen = "";
    private String lastReason = "";
    private long loggedMs;

    /** @param hello queries a host, or this node itself. A failure's message names the cause in a few words */
    public GroupStart(Platform platform, GroupFollower follower, Function<String, Future<Hello>> hello) {
        this.platform = platform;
        this.follower = follower;
        this.hello = hello;
    }

    /** Returns the value for this node's {@link Hello#seen}. */
    public String seen() {
        return seen;
    }

    /** Records a status that has arrived before this node has joined. Founders that have all lost their disks learn of a later member in this way. */
    public void calledBy(PeerStatus sender) {
        callers.add(HostPort.parse(sender.address()).host());
    }

    /** Polls once, for a node that is not listening yet. */
    public Future<StartRules.Step> poll() {
        return poll(Long.MAX_VALUE);
    }

    /** Returns the first step that is not a {@code Wait}. The node must be listening. */
    public Future<StartRules.Step> await() {
        Promise<StartRules.Step> result = Promise.promise();
        await(platform.nowMs() + LISTEN_MS, result);
        return result.future();
    }

    private void await(long listenedMs, Promise<StartRules.Step> result) {
        poll(listenedMs).onComplete(polled -> {
            if (!(polled.result() instanceof StartRules.Wait(String reason))) {
                result.handle(polled);
                return;
            }
            if (!reason.equals(lastReason) || platform.nowMs() - loggedMs > REMINDER_MS) {
                lastReason = reason;
                loggedMs = platform.nowMs();
                platform.warn("Waiting for " + reason);
            }
            platform.after(POLL_MS, () -> await(listenedMs, result));
        });
    }

    private Future<StartRules.Step> poll(long listenedMs) {
        List<String> listed = follower.hosts();
        boolean hasListened = platform.nowMs() >= listenedMs;
        Map<String, Future<Hello>> polls = new TreeMap<>();
        Stream.concat(listed.stream(), callers.stream()).forEach(host -> polls.computeIfAbsent(host, hello));
        return Future.join(List.copyOf(polls.values()))
                .transform(_ -> Future.succeededFuture(decide(polls, listed, hasListened)));
    }

    private StartRules.Step decide(Map<String, Future<Hello>> polls, List<String> listed, boolean hasListened) {
        Hello self = Objects.requireNonNull(polls.get(follower.host())).result();
        List<Hello> present = new ArrayList<>();
        List<String> absent = new ArrayList<>();
        polls.forEach((host, poll) -> {
            if (poll.failed()) {
                absent.add(host + " (" + poll.cause().getMessage() + ")");
            } else if (listed.contains(host) || hasHadAll(poll.result(), listed)) {
                present.add(poll.result());
            }
        });
        if (self == null) {
            return new StartRules.Wait(String.join(", ", absent));
        }
        StartRules rules = new StartRules(self, present, absent);
        StartRules.Step step = rules.next();
        GroupView newest =
                step instanceof StartRules.Join join ? join.view() : self.view() == null ? null : rules.newest();
        if (newest != null) {
            follower.learn(newest);
        }
        if (step instanceof StartRules.Wait) {
            seen = hasListened && absent.isEmpty() && polls.keySet().containsAll(callers) ? rules.seen() : "";
        }
        return step;
    }

    /** A group that has had only some of these hosts is another one, whose lost member's address is being reused. */
    private static boolean hasHadAll(Hello caller, List<String> hosts) {
        GroupView view = caller.view();
        return view != null && view.group().hostsEver().containsAll(hosts);
    }
}
