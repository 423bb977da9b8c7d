package dev.vedette.sentinel.observe;

import dev.vedette.net.HostPort;
import dev.vedette.sentinel.decide.Address;
import dev.vedette.sentinel.decide.Hello;
import dev.vedette.sentinel.decide.Info;
import io.netty.util.NetUtil;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Resolves host names for {@code resolve-hostnames yes}. IP literals resolve immediately. Names are looked up on worker
 * threads by the system resolver, with at most one lookup per name in progress. If a lookup fails or takes longer
 * than {@value #LOOKUP_TIMEOUT_MS} ms, the name's last known IP is used.
 */
public final class HostResolver {

    private static final long LOOKUP_TIMEOUT_MS = 500;
    private static final int THREADS = 4;

    /** A blocking DNS lookup. */
    public interface Lookup {
        String ipOf(String host) throws UnknownHostException;
    }

    private final WorkerExecutor threads;
    private final Lookup lookup;
    private final Map<String, Future<String>> inProgress = new HashMap<>();
    private final Map<String, String> lastKnown = new HashMap<>();
    private final BooleanSupplier allowed;
    private final Logger log;

    /**
     * Creates a resolver that uses the JVM's name service.
     *
     * @param allowed supplies the current value of resolve-hostnames
     */
    public HostResolver(Vertx vertx, BooleanSupplier allowed, Logger log) {
        this(
                vertx,
                allowed,
                log,
                host -> HostPort.canonical(InetAddress.getByName(host).getHostAddress()));
    }

    HostResolver(Vertx vertx, BooleanSupplier allowed, Logger log, Lookup lookup) {
        this.threads = vertx.createSharedWorkerExecutor("vedette-names", THREADS);
        this.allowed = allowed;
        this.log = log;
        this.lookup = lookup;
    }

    /** Returns true if the host is an IPv4 or IPv6 literal. */
    public static boolean isIp(String host) {
        return NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host);
    }

    /** Resolves a host. The result is empty if the name cannot be resolved or resolve-hostnames is off. */
    public Future<Optional<Address>> locate(String host, int port) {
        if (isIp(host)) {
            return Future.succeededFuture(Optional.of(Address.of(HostPort.canonical(host), port)));
        }
        if (!allowed.getAsBoolean()) {
            log.log(Level.WARNING, "Failed to resolve hostname ''{0}''", host);
            return Future.succeededFuture(Optional.empty());
        }
        return lookedUp(host)
                .timeout(LOOKUP_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .map(ip -> Optional.of(new Address(host, ip, port)))
                .otherwise(failure -> {
                    log.log(Level.WARNING, "Failed to resolve hostname ''{0}''", host);
                    return Optional.ofNullable(lastKnown.get(host)).map(ip -> new Address(host, ip, port));
                });
    }

    private Future<String> lookedUp(String host) {
        @Nullable Future<String> present = inProgress.get(host);
        if (present != null) {
            return present;
        }
        Future<String> begun = threads.executeBlocking(() -> lookup.ipOf(host), false);
        inProgress.put(host, begun);
        begun.onComplete(done -> {
            inProgress.remove(host);
            if (done.succeeded()) {
                lastKnown.put(host, done.result());
            }
        });
        return begun;
    }

    /** Releases the lookup threads. */
    public void close() {
        threads.close();
    }

    /** Resolves a host, and falls back to using the name as the IP. */
    public Future<Address> locateOrKeep(String host, int port) {
        return locate(host, port).map(found -> found.orElse(Address.of(host, port)));
    }

    /** Resolves the hosts in an INFO reply. Replicas whose hosts do not resolve are omitted. */
    public Future<Info> resolved(Info info) {
        @Nullable Address master = info.master();
        if (info.replicas().stream().allMatch(replica -> isIp(replica.host()))
                && (master == null || isIp(master.host()))) {
            return Future.succeededFuture(info);
        }
        List<Future<?>> all = new ArrayList<>();
        List<Future<Optional<Address>>> replicas = new ArrayList<>();
        for (Address replica : info.replicas()) {
            replicas.add(locate(replica.host(), replica.port()));
        }
        all.addAll(replicas);
        @Nullable Future<Address> follows = master == null ? null : locateOrKeep(master.host(), master.port());
        if (follows != null) {
            all.add(follows);
        }
        return Future.all(all)
                .map(done -> new Info(
                        info.runId(),
                        info.role(),
                        follows == null ? null : follows.result(),
                        info.masterLinkUp(),
                        info.masterLinkDownMs(),
                        info.priority(),
                        info.offset(),
                        info.announced(),
                        replicas.stream()
                                .flatMap(replica -> replica.result().stream())
                                .toList(),
                        info.contents(),
                        info.persistence(),
                        info.handingOver(),
                        info.vedette()));
    }

    /** Resolves the hosts in a hello. The result is empty if either host does not resolve. */
    public Future<Optional<Hello>> resolved(Hello hello) {
        @Nullable Address sender = hello.sender();
        if (sender == null) {
            return Future.succeededFuture(Optional.empty());
        }
        Address master = hello.masterAddress();
        if (isIp(sender.host()) && isIp(master.host())) {
            return Future.succeededFuture(Optional.of(hello));
        }
        Future<Optional<Address>> from = locate(sender.host(), sender.port());
        Future<Optional<Address>> about = locate(master.host(), master.port());
        return Future.all(from, about)
                .map(done -> from.result()
                        .flatMap(sentBy -> about.result()
                                .map(located -> new Hello(
                                        sentBy,
                                        hello.runId(),
                                        hello.currentEpoch(),
                                        hello.master(),
                                        located,
                                        hello.configEpoch()))));
    }
}
