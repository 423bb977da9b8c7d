package dev.vedette.store.replication.role;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tracks the highest configuration epoch that each sentinel has announced on the hello channel. */
final class SentinelViews {

    private record View(String id, String master, long epoch, long seenMillis) {}

    private static final Pattern HELLO =
            Pattern.compile("(?<sender>[^,]+,\\d+),(?<id>[^,]+),\\d+,[^,]+,(?<master>[^,]+,\\d+),(?<epoch>\\d{1,18})");

    private static final int SENTINELS_MAX = 64;

    /** Two hello periods. */
    private static final long UNRESPONSIVE_MILLIS = 4000;

    /** By the sentinel's address, the least recent first. */
    private final SequencedMap<String, View> views = new LinkedHashMap<>();

    private long firstHelloMillis;
    private boolean startedAfterFailover;

    /**
     * Records a message of the hello channel, and ignores one that is not a hello.
     *
     * @param demoted whether this server was the master before its current role
     * @return true if the sender has just caught up, and may have named this server until now
     */
    boolean hello(String message, boolean demoted, long nowMillis) {
        Matcher hello = HELLO.matcher(message);
        if (!hello.matches()) {
            return false;
        }
        if (views.isEmpty()) {
            firstHelloMillis = nowMillis;
            startedAfterFailover = !hello.group("epoch").equals("0");
        }
        String id = hello.group("id");
        long epoch = Long.parseLong(hello.group("epoch"));
        View before = views.remove(hello.group("sender"));
        views.values().removeIf(view -> view.id.equals(id));
        long highest = before == null ? epoch : Math.max(epoch, before.epoch);
        views.put(hello.group("sender"), new View(id, hello.group("master"), highest, nowMillis));
        if (views.size() > SENTINELS_MAX) {
            views.pollFirstEntry();
        }
        // The sentinel may have been unreachable since before this server restarted.
        boolean late = startedAfterFailover && nowMillis - firstHelloMillis > UNRESPONSIVE_MILLIS;
        return (demoted || late) && (before == null || epoch > before.epoch);
    }

    boolean isEmpty() {
        return views.isEmpty();
    }

    boolean anySeenSince(long millis) {
        return views.values().stream().anyMatch(view -> view.seenMillis >= millis);
    }

    /** Returns the configuration epoch in which this server is the master: the newest, or else the next one. */
    long epochOf(String host, int port) {
        return views.values().stream()
                .max(Comparator.comparingLong(View::epoch))
                .map(newest -> newest.epoch + (newest.master.equalsIgnoreCase(host + "," + port) ? 0 : 1))
                .orElse(0L);
    }

    /** Returns the IDs of the sentinels that have sent a hello since the given time, but none with this epoch. */
    Stream<String> behind(long epoch, long sinceMillis) {
        return views.values().stream()
                .filter(view -> view.epoch < epoch && view.seenMillis >= sinceMillis)
                .map(View::id);
    }

    boolean disagree() {
        return views.values().stream().mapToLong(View::epoch).distinct().count() > 1;
    }

    /** Returns true if this server may have been the master before it restarted. */
    boolean startedAfterFailover() {
        return startedAfterFailover;
    }

    boolean isMajorityUnresponsive(long nowMillis) {
        long unresponsive = views.values().stream()
                .filter(view -> nowMillis - view.seenMillis > UNRESPONSIVE_MILLIS)
                .count();
        return 2 * unresponsive > views.size();
    }
}
