package dev.vedette.controller.agent;

import dev.vedette.controller.Clock;
import dev.vedette.controller.agent.Siblings.Position;
import dev.vedette.net.HostPort;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to extend a detached replica's stream to the longest one in its shard, so that no node is ahead of the next master. It queries all
 * sources, then fetches from the best one. A failure costs only the full sync that the attempt would have saved.
 */
final class CatchUp {

    /** How long a node that is probably down has for its first reply. */
    static final long BRIEF_WAIT_MS = 100;

    static final long QUERY_LIMIT_MS = 400;

    /** Voters replace a master that does not take its role, so this stays below the usual failure timeouts. */
    static final long LIMIT_MS = 800;

    private static final long RETRY_MS = 5;

    /** A demoted master closes its clients, which may end a query. */
    private static final int FAILURES_MAX = 2;

    /**
     * Another node of the shard.
     *
     * @param probablyUp false to wait only briefly for it
     * @param origin true if it wrote this replica's stream, so that no node has more of that stream
     */
    record Source(HostPort address, boolean probablyUp, boolean origin) {}

    /** This replica's position, and the epoch that it is about to lead. */
    record Start(String clusterId, long epoch, String replid, long offset) {}

    private record Offer(HostPort address, Position position) {}

    private final Clock clock;
    private final Siblings siblings;
    private final Consumer<Runnable> betweenScripts;
    private final Start start;
    private final Runnable done;
    private final List<Source> awaited = new ArrayList<>();
    private final List<Source> presumedDown = new ArrayList<>();
    private final List<Offer> offers = new ArrayList<>();
    private boolean ended;

    /** @param done runs once, between scripts */
    CatchUp(Clock clock, Siblings siblings, Consumer<Runnable> betweenScripts, Start start, Runnable done) {
        this.clock = clock;
        this.siblings = siblings;
        this.betweenScripts = betweenScripts;
        this.start = start;
        this.done = done;
    }

    /** Starts the attempt. There must be at least one source. */
    void begin(List<Source> sources) {
        awaited.addAll(sources);
        sources.stream().filter(source -> !source.probablyUp).forEach(presumedDown::add);
        var _ = clock.after(BRIEF_WAIT_MS, () -> stopAwaiting(presumedDown));
        var _ = clock.after(QUERY_LIMIT_MS, () -> stopAwaiting(sources));
        var _ = clock.after(LIMIT_MS, this::end);
        sources.forEach(source -> query(source, 0));
    }

    private void query(Source source, int failures) {
        if (awaited.contains(source)) {
            siblings.query(source.address, start.clusterId, position -> replied(source, position, failures));
        }
    }

    private void replied(Source source, @Nullable Position position, int failures) {
        if (position == null && failures + 1 < FAILURES_MAX) {
            query(source, failures + 1);
        } else if (position == null || position.epoch() > start.epoch) {
            stopAwaiting(List.of(source));
        } else if (position.epoch() < start.epoch) {
            // Its stream can grow until it has the new map.
            presumedDown.remove(source);
            var _ = clock.after(RETRY_MS, () -> query(source, failures));
        } else {
            if (continuesOwnStream(position)) {
                offers.add(new Offer(source.address, position));
            }
            boolean nothingMissing = source.origin && isOwnHistory(position) && position.offset() == start.offset;
            stopAwaiting(nothingMissing ? List.copyOf(awaited) : List.of(source));
        }
    }

    private boolean isOwnHistory(Position position) {
        return position.replid().equals(start.replid);
    }

    /** A later history exists if this replica has missed a whole epoch. Its ID is needed even if it has no more bytes. */
    private boolean continuesOwnStream(Position position) {
        return isOwnHistory(position)
                ? position.offset() > start.offset
                : position.previousReplid().equals(start.replid) && position.forkOffset() >= start.offset;
    }

    private void stopAwaiting(List<Source> sources) {
        if (awaited.removeAll(sources) && awaited.isEmpty()) {
            fetchBest();
        }
    }

    private void fetchBest() {
        if (ended || offers.isEmpty()) {
            end();
            return;
        }
        offers.sort(Comparator.comparing((Offer offer) -> !isOwnHistory(offer.position))
                .thenComparingLong(offer -> offer.position.offset()));
        Offer best = offers.removeLast();
        siblings.fetch(best.address, best.position, apply -> {
            if (apply == null) {
                fetchBest();
            } else {
                endAfter(apply);
            }
        });
    }

    /** Ends the attempt. Later replies are ignored. */
    void end() {
        endAfter(() -> {});
    }

    private void endAfter(Runnable lastStep) {
        betweenScripts.accept(() -> {
            if (!ended) {
                ended = true;
                awaited.clear();
                lastStep.run();
                done.run();
            }
        });
    }
}
