package dev.vedette.net;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One name of {@link HostNames}, and the rules for refreshing it. A name that is not in use is never refreshed. At most one background
 * lookup runs at a time. Thread-safe.
 */
final class HostName {

    /** The age at which a use refreshes the addresses. */
    private static final long REFRESH_NANOS = SECONDS.toNanos(30);

    /** How long after its start callers wait for a refresh. A lookup that has lost a packet takes seconds. */
    private static final long GRACE_NANOS = MILLISECONDS.toNanos(250);

    /** While failures continue, the pause between lookups is this fraction of their duration, up to the maximum. */
    private static final int BACKOFF_DIVISOR = 4;

    private static final long BACKOFF_NANOS_MAX = SECONDS.toNanos(5);

    /**
     * An occasional connection, such as a replica's, may last for months, and the old address may still accept it. It therefore starts with
     * a lookup. After this many without a pause, the caller is a poller or a proxy, which relies on the background refresh.
     */
    private static final int EAGER_CONNECTS = 4;

    private static final class Port {
        long usedNanos;
        int eagerConnects;
        boolean failing;
    }

    private final String host;
    private final HostNames.Lookup lookup;
    private final LongSupplier nanos;
    private final Executor threads;
    private final BiConsumer<Level, String> log;
    private final Map<Integer, Port> ports = new HashMap<>();
    private List<InetAddress> addresses = List.of();
    private @Nullable CompletableFuture<Void> running;
    private long startedNanos;
    private long finishedNanos;

    /** The cause, if the last lookup failed. */
    private @Nullable String failure;

    /** Whether the last lookup failed after the grace period. Callers do not wait for the next one. */
    private boolean unresponsive;

    private long firstSuspectedNanos;
    private long lastSuspectedNanos;

    HostName(
            String host, HostNames.Lookup lookup, LongSupplier nanos, Executor threads, BiConsumer<Level, String> log) {
        this.host = host;
        this.lookup = lookup;
        this.nanos = nanos;
        this.threads = threads;
        this.log = log;
        finishedNanos = nanos.getAsLong() - REFRESH_NANOS;
        lastSuspectedNanos = finishedNanos;
    }

    synchronized boolean isKnown() {
        return !addresses.isEmpty();
    }

    synchronized CompletableFuture<List<InetAddress>> resolve() {
        if (!isKnown()) {
            suspect();
            return running == null ? current() : running.thenCompose(_ -> current());
        }
        if (nanos.getAsLong() - finishedNanos >= REFRESH_NANOS) {
            refresh();
        }
        return current();
    }

    /** The caller may hold {@link InetAddress}'s lock for this name, which a background lookup may need. It never waits for one without a limit. */
    List<InetAddress> resolveBlocking() throws UnknownHostException {
        if (isKnown()) {
            return resolve().thenCompose(_ -> afterGrace()).join();
        } else if (isRetryDue()) {
            lookUp();
        }
        return addresses();
    }

    synchronized CompletableFuture<List<InetAddress>> beforeConnect(int number) {
        Port port = use(number);
        if (!port.failing && port.eagerConnects < EAGER_CONNECTS && isKnown()) {
            port.eagerConnects += running == null ? 1 : 0;
            refresh();
            return afterGrace();
        }
        return resolve();
    }

    /** The first success after a failure is checked too, because another host may have taken the old address during the backoff. */
    synchronized CompletableFuture<List<InetAddress>> afterConnect(int number, boolean connected) {
        Port port = use(number);
        boolean wasFailing = port.failing;
        port.failing = !connected;
        if (wasFailing != port.failing) {
            firstSuspectedNanos = nanos.getAsLong();
            lastSuspectedNanos = firstSuspectedNanos;
            refresh();
        } else if (connected) {
            return current();
        } else {
            suspect();
        }
        return afterGrace();
    }

    private Port use(int number) {
        long now = nanos.getAsLong();
        ports.values().removeIf(port -> now - port.usedNanos >= REFRESH_NANOS);
        Port port = ports.computeIfAbsent(number, _ -> new Port());
        port.usedNanos = now;
        return port;
    }

    synchronized void suspect() {
        if (isRetryDue()) {
            refresh();
        }
    }

    /** Records a failure, and returns whether the backoff allows a lookup. */
    private synchronized boolean isRetryDue() {
        long now = nanos.getAsLong();
        if (now - lastSuspectedNanos >= REFRESH_NANOS) {
            firstSuspectedNanos = now;
        }
        lastSuspectedNanos = now;
        long pauseNanos = (startedNanos - firstSuspectedNanos) / BACKOFF_DIVISOR;
        return now - finishedNanos >= Math.min(pauseNanos, BACKOFF_NANOS_MAX);
    }

    private void refresh() {
        if (running == null) {
            CompletableFuture<Void> done = new CompletableFuture<>();
            startedNanos = nanos.getAsLong();
            // The lookup cannot finish before this method returns, because the caller holds the lock.
            threads.execute(() -> {
                try {
                    lookUp();
                } finally {
                    synchronized (this) {
                        running = null;
                    }
                    done.complete(null);
                }
            });
            running = done;
        }
    }

    private synchronized CompletableFuture<List<InetAddress>> afterGrace() {
        long leftNanos = startedNanos + GRACE_NANOS - nanos.getAsLong();
        return running == null || unresponsive || leftNanos <= 0
                ? current()
                : running.copy().completeOnTimeout(null, leftNanos, NANOSECONDS).thenCompose(_ -> current());
    }

    private CompletableFuture<List<InetAddress>> current() {
        try {
            return CompletableFuture.completedFuture(addresses());
        } catch (UnknownHostException unknown) {
            return CompletableFuture.failedFuture(unknown);
        }
    }

    private synchronized List<InetAddress> addresses() throws UnknownHostException {
        if (addresses.isEmpty()) {
            throw new UnknownHostException(failure == null ? host : failure);
        }
        return addresses;
    }

    private void lookUp() {
        long beganNanos = nanos.getAsLong();
        try {
            finish(beganNanos, lookup.addressesOf(host), null);
        } catch (UnknownHostException | RuntimeException cause) {
            finish(beganNanos, List.of(), String.valueOf(cause.getMessage()));
        }
    }

    private synchronized void finish(long beganNanos, List<InetAddress> found, @Nullable String cause) {
        startedNanos = beganNanos;
        finishedNanos = nanos.getAsLong();
        if (isKnown()) {
            logChange(found, cause);
        }
        failure = cause;
        unresponsive = cause != null && finishedNanos - beganNanos > GRACE_NANOS;
        // A name server that rotates its records changes nothing.
        if (cause == null && !Set.copyOf(found).equals(Set.copyOf(addresses))) {
            addresses = List.copyOf(found);
        }
    }

    private void logChange(List<InetAddress> found, @Nullable String cause) {
        if (cause != null) {
            if (failure == null) {
                log.accept(Level.WARNING, "DNS lookup failed (" + cause + "). Still using " + text(addresses));
            }
        } else if (failure != null || Collections.disjoint(found, addresses)) {
            log.accept(Level.INFO, host + " now resolves to " + text(found));
        }
    }

    private static String text(List<InetAddress> addresses) {
        return addresses.stream()
                .map(address -> HostPort.canonical(address.getHostAddress()))
                .collect(Collectors.joining(", "));
    }
}
