package dev.vedette.forward;

import dev.vedette.client.Client;
import dev.vedette.client.ConnectFailures;
import dev.vedette.client.Endpoint;
import dev.vedette.client.topology.MasterClaim;
import dev.vedette.client.topology.SentinelEntry;
import dev.vedette.net.HostNames;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Polls all sentinels of a master, and follows the one that {@link MasterClaim#choose} selects. Their events show when polls are needed. */
final class MasterWatch {

    private static final int POLLS_PER_DISCOVERY = 20;
    private static final int SENTINELS_MAX = 32;

    /** Fewer failed polls in a row are usual during a restart. */
    private static final int LOGGED_FAILURE = 20;

    /** The leader of a failover may fail before the other sentinels have its result, so its last reply applies for this long. */
    private static final long VIEW_NANOS = 5_000_000_000L;

    private static final class Sentinel {
        final QueryLink link;
        final EventLink events;
        boolean polling;
        long polls;

        @Nullable
        MasterClaim<Endpoint> view;

        long repliedNanos;
        long failures;

        Sentinel(QueryLink link, EventLink events) {
            this.events = events;
            this.link = link;
        }
    }

    private final Client client;
    private final ForwarderOptions options;
    private final System.Logger log;
    private final Consumer<Endpoint> onSwitch;
    private final Runnable onEvent;
    private final Map<Endpoint, Sentinel> sentinels = new LinkedHashMap<>();
    private List<Endpoint> configured = List.of();
    private @Nullable MasterClaim<Endpoint> current;
    private volatile String problem = "";

    MasterWatch(
            Client client,
            ForwarderOptions options,
            List<Endpoint> first,
            System.Logger log,
            Consumer<Endpoint> onSwitch,
            Runnable onEvent) {
        this.onEvent = onEvent;
        this.client = client;
        this.options = options;
        this.log = log;
        this.onSwitch = onSwitch;
        configure(first);
    }

    void configure(List<Endpoint> addresses) {
        configured = addresses;
        addresses.forEach(this::add);
    }

    /** Returns the last failure while all sentinels fail, or else an empty string. Thread-safe. */
    String problem() {
        return problem;
    }

    private void add(Endpoint address) {
        if (sentinels.size() < SENTINELS_MAX) {
            sentinels.computeIfAbsent(
                    address,
                    _ -> new Sentinel(
                            new QueryLink(client, address, Logins.ofSentinels(options)),
                            new EventLink(client, address, Logins.ofSentinels(options), onEvent)));
        }
    }

    /** Returns whether every sentinel names the current master, and would announce a change. */
    boolean isSettled() {
        for (Sentinel sentinel : sentinels.values()) {
            if (!sentinel.events.isSubscribed() || sentinel.failures > 0 || !Objects.equals(sentinel.view, current)) {
                return false;
            }
        }
        return true;
    }

    void poll() {
        List.copyOf(sentinels.values()).stream()
                .filter(sentinel -> !sentinel.polling)
                .forEach(this::poll);
    }

    private void poll(Sentinel sentinel) {
        List<List<String>> commands = sentinel.failures > 0 || sentinel.polls % POLLS_PER_DISCOVERY == 0
                ? MasterClaim.queries(options.masterName(), "SENTINELS", "REPLICAS")
                : MasterClaim.queries(options.masterName());
        sentinel.polling = true;
        sentinel.link.query(commands).compose(this::read).onComplete(result -> {
            sentinel.polling = false;
            sentinel.polls++;
            if (result.succeeded()) {
                sentinel.view = result.result();
                sentinel.repliedNanos = System.nanoTime();
                sentinel.events.open();
            } else {
                sentinel.events.close(); // it may be just as dead, and no command would show that
            }
            sentinel.failures = result.succeeded() ? 0 : sentinel.failures + 1;
            problem = sentinels.values().stream().allMatch(each -> each.failures > 0) && result.failed()
                    ? sentinel.link.endpoint() + ": " + ConnectFailures.describe(result.cause())
                    : "";
            if (sentinel.failures == LOGGED_FAILURE) {
                log.log(
                        Level.INFO,
                        "Cannot get the master from sentinel " + sentinel.link.endpoint() + ": "
                                + ConnectFailures.describe(result.cause()));
            }
            choose();
        });
    }

    private Future<MasterClaim<Endpoint>> read(List<Reply> replies) {
        // Without the epoch, an outdated sentinel could not be recognized.
        if (replies.getFirst() instanceof Reply.Error(String error)) {
            return Future.failedFuture(error);
        }
        try {
            MasterClaim<Endpoint> claim = MasterClaim.parse(replies);
            if (replies.size() > 2) {
                discover(SentinelEntry.allIn(replies.get(2)).stream()
                        .<Endpoint>map(SentinelEntry::address)
                        .toList());
                SentinelEntry.allIn(replies.get(3))
                        .forEach(replica ->
                                HostNames.SHARED.prefetch(replica.address().host()));
            }
            return Future.succeededFuture(claim);
        } catch (IOException invalid) {
            return Future.failedFuture(invalid.getMessage());
        }
    }

    /** Adds the listed sentinels, and drops the failing ones that are neither listed nor configured. */
    private void discover(List<Endpoint> listed) {
        Map.copyOf(sentinels).forEach((address, sentinel) -> {
            if (sentinel.failures > 0 && !listed.contains(address) && !configured.contains(address)) {
                sentinels.remove(address);
                sentinel.link.close();
                sentinel.events.close();
            }
        });
        listed.forEach(this::add);
    }

    /** A minority may be outdated. Only a majority can lower the epoch, as after the group was set up again. */
    private void choose() {
        List<MasterClaim<Endpoint>> views = sentinels.values().stream()
                .filter(sentinel -> sentinel.failures == 0 || System.nanoTime() - sentinel.repliedNanos < VIEW_NANOS)
                .flatMap(sentinel -> Stream.ofNullable(sentinel.view))
                .collect(Collectors.toCollection(ArrayList::new));
        long replying = sentinels.values().stream()
                .filter(sentinel -> sentinel.polls > 0 && sentinel.failures == 0)
                .count();
        boolean majority = replying > sentinels.size() / 2;
        if (!majority && sentinels.values().stream().anyMatch(sentinel -> sentinel.polls == 0)) {
            return;
        }
        MasterClaim<Endpoint> former = current;
        if (former != null && !majority) {
            views.add(former);
        }
        MasterClaim<Endpoint> best = MasterClaim.choose(views, former == null ? null : former.master())
                .orElse(null);
        current = best;
        if (best != null && (former == null || !best.master().equals(former.master()))) {
            onSwitch.accept(best.master());
        }
    }
}
