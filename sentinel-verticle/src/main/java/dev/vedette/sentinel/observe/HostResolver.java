package dev.vedette.sentinel.observe;

import dev.vedette.net.HostNames;
import dev.vedette.net.HostPort;
import dev.vedette.sentinel.decide.Address;
import dev.vedette.sentinel.decide.Hello;
import dev.vedette.sentinel.decide.Info;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@code resolve-hostnames} to the hosts in events, with the addresses from {@link HostNames}. Only a name that has never
 * resolved causes a wait, of at most {@value #LOOKUP_TIMEOUT_MS} ms. Use it on the sentinel's event loop.
 */
public final class HostResolver {

    private static final long LOOKUP_TIMEOUT_MS = 500;
    private static final int REPORTED_MAX = 1000;

    private final Vertx vertx;
    private final HostNames names;
    private final BooleanSupplier allowed;
    private final Logger log;

    /** The unresolved names that have been logged. Hellos repeat them every two seconds. */
    private final SequencedSet<String> reported = new LinkedHashSet<>();

    /** @param allowed supplies the current value of resolve-hostnames */
    public HostResolver(Vertx vertx, BooleanSupplier allowed, Logger log) {
        this(vertx, allowed, log, HostNames.SHARED);
    }

    HostResolver(Vertx vertx, BooleanSupplier allowed, Logger log, HostNames names) {
        this.vertx = vertx;
        this.allowed = allowed;
        this.log = log;
        this.names = names;
    }

    /** Resolves a host. The result is empty if the name cannot be resolved or resolve-hostnames is off. */
    public Future<Optional<Address>> locate(String host, int port) {
        if (HostPort.isIp(host)) {
            return Future.succeededFuture(Optional.of(Address.of(HostPort.canonical(host), port)));
        }
        return lookUp(host)
                .map(found -> {
                    reported.remove(host);
                    String ip = HostPort.canonical(found.getFirst().getHostAddress());
                    return Optional.of(new Address(host, ip, port));
                })
                .otherwise(_ -> {
                    report(host);
                    return Optional.empty();
                });
    }

    private Future<List<InetAddress>> lookUp(String host) {
        if (!allowed.getAsBoolean()) {
            return Future.failedFuture("resolve-hostnames is off");
        }
        CompletableFuture<List<InetAddress>> found = names.resolve(host);
        return found.isDone()
                ? Future.fromCompletionStage(found)
                : Future.fromCompletionStage(found, vertx.getOrCreateContext())
                        .timeout(LOOKUP_TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }

    private void report(String host) {
        if (reported.add(host)) {
            log.log(Level.WARNING, "Failed to resolve hostname ''{0}''", host);
        }
        if (reported.size() > REPORTED_MAX) {
            reported.removeFirst();
        }
    }

    /** Resolves a host, and falls back to using the name as the IP. */
    public Future<Address> locateOrKeep(String host, int port) {
        return locate(host, port).map(found -> found.orElse(Address.of(host, port)));
    }

    /** Resolves the hosts in an INFO reply. Replicas whose hosts do not resolve are omitted. */
    public Future<Info> resolved(Info info) {
        @Nullable Address master = info.master();
        if (info.replicas().stream().allMatch(replica -> HostPort.isIp(replica.host()))
                && (master == null || HostPort.isIp(master.host()))) {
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
        if (HostPort.isIp(sender.host()) && HostPort.isIp(master.host())) {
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
