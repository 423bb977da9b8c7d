package dev.vedette.console.observe;

import dev.vedette.health.view.NodeId;
import dev.vedette.health.view.SeenEvent;
import dev.vedette.info.InfoFields;
import dev.vedette.messages.Message;
import dev.vedette.wire.bus.SentinelEvent;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Keeps recent events: those that sentinels publish, and those that the console derives from node reports. */
final class RecentEvents {

    /** Maximum number of recent events, not counting those stored with failovers. */
    private static final int EVENTS_MAX = 300;

    private final Map<String, String> sentinelIds = new HashMap<>();
    private final Map<String, String> votes = new HashMap<>();
    private final Deque<SeenEvent> events = new ArrayDeque<>();
    private long eventCount;
    private final FailoverLog failoverLog;

    /** Creates a log that also passes every event to {@code failoverLog}. */
    RecentEvents(FailoverLog failoverLog) {
        this.failoverLog = failoverLog;
    }

    List<SeenEvent> recent() {
        return List.copyOf(events);
    }

    /** Puts the events of an earlier run before those of this run, and renumbers all of them from 0. */
    void restore(List<SeenEvent> earlier) {
        List<SeenEvent> all = Stream.concat(earlier.stream(), events.stream()).toList();
        events.clear();
        eventCount = 0;
        all.forEach(event -> keep(new SeenEvent(
                eventCount++,
                event.atMillis(),
                event.sentMillis(),
                event.source(),
                event.level(),
                event.type(),
                event.text(),
                event.meaning())));
    }

    /** Records a sentinel event. */
    void recordEvent(SentinelEvent event, long nowMillis) {
        String source = NodeId.of(event.sentinel());
        if (sentinelIds.size() < DeploymentState.NODES_MAX) {
            sentinelIds.put(event.sentinelId(), source);
        }
        if (event.type().equals("+vote-for-leader") && votes.size() < DeploymentState.NODES_MAX) {
            votes.put(source, event.text().strip());
        }
        SeenEvent seen = new SeenEvent(
                eventCount++,
                nowMillis,
                event.timeMillis(),
                source,
                event.level(),
                event.type(),
                event.text(),
                EventMeaning.of(event.type(), event.text()));
        keep(seen);
        failoverLog.recordSentinelEvent(seen);
    }

    /** Describes a sentinel's latest vote, or returns an empty string. */
    String vote(String sentinel) {
        String[] words = votes.getOrDefault(sentinel, "").split(" ");
        if (words.length < 2) {
            return "";
        }
        return sentinelIds.getOrDefault(words[0], words[0].substring(0, Math.min(8, words[0].length()))) + " (epoch "
                + words[1] + ")";
    }

    /** Records the differences between two reports of a node. {@code master} is empty unless it is a replica. */
    void noteChanges(
            TrackedNode node, String master, InfoFields before, boolean wasReplica, boolean wasSilent, long nowMillis) {
        InfoFields after = node.info;
        boolean restarted =
                !before.text("run_id").isEmpty() && !before.text("run_id").equals(after.text("run_id"));
        if (restarted) {
            recordConsoleEvent(nowMillis, "restarted", Message.of("event.restarted", "instance", node.label()));
        } else if (wasSilent) {
            recordConsoleEvent(nowMillis, "back", Message.of("event.back", "instance", node.label()));
        }
        if (node.isSentinel() || before.text("role").isEmpty()) {
            return;
        }
        boolean isReplica = node.isReplica();
        if (wasReplica && !isReplica) {
            recordConsoleEvent(nowMillis, "role", Message.of("event.promoted", "node", node.id));
        } else if (!wasReplica && isReplica) {
            recordConsoleEvent(nowMillis, "role", Message.of("event.demoted", "node", node.id, "master", master));
        } else if (isReplica
                && !(before.text("master_host") + ":" + before.text("master_port"))
                        .equals(after.text("master_host") + ":" + after.text("master_port"))) {
            recordConsoleEvent(nowMillis, "role", Message.of("event.repointed", "node", node.id, "master", master));
        }
        if (isReplica) {
            String linkBefore = wasReplica ? before.text("master_link_status") : "down";
            String link = after.text("master_link_status");
            if (!link.equals(linkBefore)) {
                recordConsoleEvent(
                        nowMillis,
                        link.equals("up") ? "link-up" : "link-down",
                        Message.of(
                                link.equals("up") ? "event.link-up" : "event.link-down",
                                "node",
                                node.id,
                                "master",
                                master));
            }
            if (after.number("master_sync_in_progress", 0) == 1 && before.number("master_sync_in_progress", 0) == 0) {
                recordConsoleEvent(nowMillis, "sync", Message.of("event.sync", "node", node.id));
            }
        }
    }

    void recordConsoleEvent(long nowMillis, String type, Message meaning) {
        SeenEvent seen = new SeenEvent(eventCount++, nowMillis, nowMillis, SeenEvent.CONSOLE, "*", type, "", meaning);
        keep(seen);
        failoverLog.recordConsoleEvent(seen);
    }

    void recordGap(long sinceMillis, long nowMillis) {
        Message meaning = Message.of("event.gap", "from", utc(sinceMillis), "to", utc(nowMillis));
        keep(new SeenEvent(eventCount++, nowMillis, nowMillis, SeenEvent.CONSOLE, "#", "gap", "", meaning));
    }

    private static Instant utc(long millis) {
        return Instant.ofEpochSecond(millis / 1000);
    }

    private void keep(SeenEvent event) {
        events.addLast(event);
        while (events.size() > EVENTS_MAX) {
            events.removeFirst();
        }
    }
}
