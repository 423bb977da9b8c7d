package dev.vedette.net;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The process's DNS resolver. It queries the operating system on its own threads, and keeps each name's last known addresses through any
 * failure, so only a name that has never resolved depends on the name server. {@link HostName} decides when to query.
 *
 * <p>Thread-safe. The futures complete on any thread, with the preferred address first. They fail only with an {@link
 * UnknownHostException}. An IP address resolves at once.
 */
public final class HostNames {

    /** The worker pool also writes data files, so each lookup has its own thread. */
    public static final HostNames SHARED = new HostNames(
            host -> List.of(InetAddress.getAllByName(host)),
            System::nanoTime,
            lookup -> Thread.ofPlatform().daemon().name("vedette-resolver").start(lookup));

    /** Clients choose the names of MIGRATE and REPLICAOF. The least recently used name is forgotten first. */
    private static final int NAMES_MAX = 10_000;

    /** A blocking query of the name service. */
    @FunctionalInterface
    public interface Lookup {
        List<InetAddress> addressesOf(String host) throws UnknownHostException;
    }

    private final SequencedMap<String, HostName> names = new LinkedHashMap<>(16, 0.75f, true);
    private final LongSupplier nanos;
    private final Executor threads;
    private volatile Lookup lookup;
    private volatile System.@Nullable Logger log;

    public HostNames(Lookup lookup, LongSupplier nanos, Executor threads) {
        this.lookup = lookup;
        this.nanos = nanos;
        this.threads = threads;
    }

    /** Replaces the name service, for a JVM in which {@link InetAddress} itself queries this resolver. */
    public void useLookup(Lookup system) {
        lookup = system;
    }

    /** Sets the log that receives one line when a name moves, stops resolving, or resolves again. */
    public void logTo(System.Logger target) {
        log = target;
    }

    /** Returns the last known addresses at once, and refreshes old ones in the background. */
    public CompletableFuture<List<InetAddress>> resolve(String host) {
        return with(host, HostName::resolve);
    }

    /** Resolves the name of a possible future master in the background, so that a failover to it needs no name server. */
    public void prefetch(String host) {
        var _ = resolve(host);
    }

    /** Like {@link #resolve}, but blocks. It waits briefly for a refresh, and queries an unknown name on the calling thread. */
    public List<InetAddress> resolveBlocking(String host) throws UnknownHostException {
        InetAddress literal = literal(host);
        return literal == null ? name(host).resolveBlocking() : List.of(literal);
    }

    /** Returns the addresses for a new connection. Pass its outcome to {@link #afterConnect}. */
    public CompletableFuture<List<InetAddress>> beforeConnect(String host, int port) {
        return with(host, name -> name.beforeConnect(port));
    }

    /** Records the outcome of a connection attempt, and returns the addresses after the refresh that it may cause. */
    public CompletableFuture<List<InetAddress>> afterConnect(String host, int port, boolean connected) {
        return with(host, name -> name.afterConnect(port, connected));
    }

    /** Refreshes the name of an unreachable host in the background, with backoff. */
    public void suspect(String host) {
        if (literal(host) == null) {
            name(host).suspect();
        }
    }

    /** Returns whether the host is an IP address, or has resolved before. */
    public boolean isKnown(String host) {
        return literal(host) != null || name(host).isKnown();
    }

    private CompletableFuture<List<InetAddress>> with(
            String host, Function<HostName, CompletableFuture<List<InetAddress>>> query) {
        InetAddress literal = literal(host);
        return literal == null ? query.apply(name(host)) : CompletableFuture.completedFuture(List.of(literal));
    }

    private synchronized HostName name(String host) {
        HostName name = names.computeIfAbsent(
                host.toLowerCase(Locale.ROOT),
                _ -> new HostName(host, asked -> lookup.addressesOf(asked), nanos, threads, this::log));
        if (names.size() > NAMES_MAX) {
            names.pollFirstEntry();
        }
        return name;
    }

    private void log(System.Logger.Level level, String line) {
        System.Logger target = log;
        if (target != null) {
            target.log(level, line);
        }
    }

    /** As in {@link InetAddress#getByName}, an empty host is the loopback address. */
    private static @Nullable InetAddress literal(String host) {
        return host.isEmpty() ? InetAddress.getLoopbackAddress() : HostPort.ipOrNull(host);
    }
}
