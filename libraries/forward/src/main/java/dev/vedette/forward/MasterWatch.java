package dev.vedette.forward;

import dev.vedette.client.Client;
import dev.vedette.client.ConnectFailures;
import dev.vedette.client.Endpoint;
import dev.vedette.info.InfoFields;
import dev.vedette.net.HostNames;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import java.lang.System.Logger.Level;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Polls all sentinels of a master, and follows the one with the highest configuration epoch. Their events show when polls are needed. */
final class MasterWatch {

    private static final int POLLS_PER_DISCOVERY = 20;
    private static final int SENTINELS_MAX = 32;

    /** Fewer failed polls in a row are usual during a restart. */
    private static final int LOGGED_FAILURE = 20;

    /** The leader of a failover may fail before the other sentinels have its result, so its last reply applies for this long. */
    private static final long VIEW_NANOS = 5_000_000_000L;

    private record View(Endpoint master, long epoch) {}

    private static final class Sentinel {
        final QueryLink link;
        final EventLink events;
        boolean polling;
        long polls;

        @Nullable
        View view;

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
    private @Nullable View current;
    private volatile String problem = "";

    MasterWatch(
            Client client, ForwarderOptions options, System.Logger log, Consumer<Endpoint> onSwitch, Runnable onEvent) {
        this.onEvent = onEvent;
        this.client = client;
        this.options = options;
        this.log = log;
        this.onSwitch = onSwitch;
        configure(options.sentinels());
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
        // During a failover, Redis's SENTINEL MASTER shows the new epoch with the old address.
        List<List<String>> commands = Stream.of("MASTER", "GET-MASTER-ADDR-BY-NAME", "SENTINELS", "REPLICAS")
                .limit(sentinel.failures > 0 || sentinel.polls % POLLS_PER_DISCOVERY == 0 ? 4 : 2)
                .map(subcommand -> List.of("SENTINEL", subcommand, options.masterName()))
                .toList();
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

    private Future<View> read(List<Reply> replies) {
        for (Reply reply : replies.subList(0, 2)) {
            if (reply.elements().size() < 2) {
                return Future.failedFuture(reply instanceof Reply.Error(String error) ? error : "unexpected reply");
            }
        }
        if (replies.size() > 2) {
            discover(replies.get(2));
            replies.get(3).elements().stream()
                    .flatMap(replica -> Stream.ofNullable(replica.fields().get("ip")))
                    .forEach(HostNames.SHARED::prefetch);
        }
        List<Reply> address = replies.get(1).elements();
        long epoch = InfoFields.whole(replies.getFirst().fields().getOrDefault("config-epoch", ""), 0);
        return Future.succeededFuture(
                new View(endpoint(address.get(0).text(), address.get(1).text()), epoch));
    }

    private static Endpoint endpoint(@Nullable String host, @Nullable String port) {
        return Endpoint.of(String.valueOf(host), Integer.parseInt(String.valueOf(port)));
    }

    /** Adds the listed sentinels, and drops the failing ones that are neither listed nor configured. */
    private void discover(Reply others) {
        List<Endpoint> listed = others.elements().stream()
                .map(Reply::fields)
                .map(fields -> endpoint(fields.get("ip"), fields.get("port")))
                .toList();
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
        List<View> views = sentinels.values().stream()
                .filter(sentinel -> sentinel.failures == 0 || System.nanoTime() - sentinel.repliedNanos < VIEW_NANOS)
                .flatMap(sentinel -> Stream.ofNullable(sentinel.view))
                .toList();
        long replying = sentinels.values().stream()
                .filter(sentinel -> sentinel.polls > 0 && sentinel.failures == 0)
                .count();
        boolean majority = replying > sentinels.size() / 2;
        if (!majority && sentinels.values().stream().anyMatch(sentinel -> sentinel.polls == 0)) {
            return;
        }
        View former = current;
        View best = majority && !views.contains(former) ? null : former;
        for (View view : views) {
            if (best == null || view.epoch() > best.epoch()) {
                best = view;
            }
        }
        current = best;
        if (best != null && (former == null || !best.master().equals(former.master()))) {
            onSwitch.accept(best.master());
        }
    }
}
