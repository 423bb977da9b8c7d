package dev.vedette.store.replication.role;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Derives from the sentinels' hello messages whether any of them may still name this server as the master. */
final class SentinelViews {

    private record View(String id, String master, long seenMillis, boolean lags) {}

    private static final Pattern HELLO = Pattern.compile(
            "(?<sender>[^,]+,\\d+),(?<id>[^,]+),\\d+,[^,]+,(?<host>[^,]+),(?<port>\\d+),(?<epoch>\\d+)");

    private static final int SENTINELS_MAX = 64;

    /** Two hello periods. */
    private static final long UNRESPONSIVE_MILLIS = 4000;

    /** By the sentinel's address, the least recent first. */
    private final SequencedMap<String, View> views = new LinkedHashMap<>();

    private long firstHelloMillis;
    private boolean startedAfterFailover;
    private boolean demoted;

    /**
     * Records a message of the hello channel, and ignores one that is not a hello.
     *
     * @param ownMaster this server's master as {@code host:port}, or null if it is a master
     * @return true if the sender has just caught up, and may have named this server until now
     */
    boolean hello(String message, @Nullable String ownMaster, long nowMillis) {
        Matcher hello = HELLO.matcher(message);
        if (!hello.matches()) {
            return false;
        }
        if (views.isEmpty()) {
            firstHelloMillis = nowMillis;
            startedAfterFailover = !hello.group("epoch").equals("0");
        }
        String id = hello.group("id");
        String named = hello.group("host") + ":" + hello.group("port");
        View before = views.remove(hello.group("sender"));
        views.values().removeIf(view -> view.id.equals(id));
        // An unknown sentinel may have been unreachable since before this server restarted.
        boolean late = startedAfterFailover && nowMillis - firstHelloMillis > UNRESPONSIVE_MILLIS;
        boolean lagged = ownMaster != null && (before == null ? demoted || late : before.lags);
        // Any switch counts, because a sentinel may know the new master by another name.
        boolean lags = lagged && !named.equals(ownMaster) && (before == null || named.equals(before.master));
        views.put(hello.group("sender"), new View(id, named, nowMillis, lags));
        if (views.size() > SENTINELS_MAX) {
            views.pollFirstEntry();
        }
        return lagged && !lags;
    }

    /** Call when a failover has replaced this master with the one at {@code host:port}. */
    void demoted(String newMaster) {
        demoted = true;
        views.replaceAll((_, view) -> new View(view.id, view.master, view.seenMillis, !view.master.equals(newMaster)));
    }

    boolean isEmpty() {
        return views.isEmpty();
    }

    boolean anyLags() {
        return views.values().stream().anyMatch(View::lags);
    }

    /** Returns true if this server has been a master, or may have been one before it restarted. */
    boolean mayBeFormerMaster() {
        return demoted || startedAfterFailover;
    }

    boolean isMajorityUnresponsive(long nowMillis) {
        long unresponsive = views.values().stream()
                .filter(view -> nowMillis - view.seenMillis > UNRESPONSIVE_MILLIS)
                .count();
        return 2 * unresponsive > views.size();
    }
}
