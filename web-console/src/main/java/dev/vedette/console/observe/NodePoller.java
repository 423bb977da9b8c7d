package dev.vedette.console.observe;

import dev.vedette.client.Connection;
import dev.vedette.console.settings.ConsoleCertificates;
import dev.vedette.console.settings.ConsoleSettings;
import dev.vedette.console.settings.Credentials;
import dev.vedette.console.settings.NodeLogin;
import dev.vedette.health.view.NodeId;
import dev.vedette.health.view.NodeView;
import dev.vedette.net.TrustedHosts;
import dev.vedette.wire.bus.NodeStatus;
import dev.vedette.wire.bus.SentinelEvent;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Polls nodes for INFO over RESP and subscribes to sentinels' events, producing the same records that Hazelcast cluster
 * members publish. Polls the configured nodes, plus those passed to {@link #pollAdditionally}. Runs on the console's event
 * loop.
 */
public final class NodePoller {

    /** After this timeout, the connection is closed and the next poll reconnects. */
    static final int ANSWER_TIMEOUT_MILLIS = 3000;

    private static final Pattern FOLLOWS_MAP = Pattern.compile("(?m)^(cluster_enabled:1|quorum_status:\\w+)$");

    /** Valkey names the field {@code server_mode}. */
    private static final Pattern SENTINEL_MODE = Pattern.compile("(?m)^(redis|server)_mode:sentinel$");

    private final class Probe {
        final String address;

        @Nullable
        Connection link;

        @Nullable
        Connection subscription;

        boolean busy;
        boolean ended;
        /** Whether the last reply came from a server in quorum mode or cluster mode. */
        boolean followsMap;
        /** Limits the extra polls to one per interval, in case a peer closes every connection after its reply. */
        boolean mayPollEarly;
        /** Number of consecutive authentication failures. */
        int refusals;

        String sentinelId = "";

        Probe(String address) {
            this.address = address;
        }

        void poll() {
            mayPollEarly = true;
            send();
        }

        /** A node that crashes closes its connections, so polling at once reveals the failure before the next interval. */
        private void use(Connection fresh) {
            link = fresh;
            fresh.ended().onComplete(closed -> {
                if (mayPollEarly && !busy && fresh.equals(link)) {
                    mayPollEarly = false;
                    send();
                }
            });
        }

        private void send() {
            if (busy || ended) {
                return;
            }
            busy = true;
            Connection open = link;
            Future<Connection> ready = open != null && !open.isClosed()
                    ? Future.succeededFuture(open)
                    : connector
                            .open(address, login(address), ANSWER_TIMEOUT_MILLIS)
                            .onSuccess(this::use);
            ready.compose(used -> used.within(ANSWER_TIMEOUT_MILLIS, used.send(List.of("INFO", "everything"))))
                    .compose(NodePoller::unlessError)
                    .onComplete(done -> {
                        busy = false;
                        if (ended) {
                            closeLink();
                            return;
                        }
                        if (done.cause() instanceof ConnectException) {
                            onRefused.accept(address);
                        }
                        if (done.failed()) {
                            failed(String.valueOf(done.cause().getMessage()));
                        } else {
                            answered(text(done.result()));
                        }
                    });
        }

        private void failed(String problem) {
            closeLink();
            if (NodeView.isLoginError(problem) && !trusted.includes(address)) {
                onProblem.accept(address, NodeView.UNTRUSTED);
                return;
            }
            if (NodeView.isLoginError(problem)
                    && ++refusals < options.logins().at(address).size()) {
                tryNextLogin(address);
                send(); // The node may be a sentinel, which has separate credentials.
                return;
            }
            refusals = 0;
            onProblem.accept(address, describe(problem));
        }

        private void answered(String info) {
            refusals = 0;
            followsMap = FOLLOWS_MAP.matcher(info).find();
            boolean sentinel = SENTINEL_MODE.matcher(info).find();
            onStatus.accept(new NodeStatus(
                    address, sentinel ? NodeStatus.SENTINEL : NodeStatus.SERVER, System.currentTimeMillis(), info));
            Connection listening = subscription;
            if (sentinel && (listening == null || listening.isClosed())) {
                listen();
            }
        }

        private void listen() {
            Connection used = link;
            if (used == null) {
                return;
            }
            used.send(List.of("SENTINEL", "MYID")).onSuccess(answer -> {
                if (!answer.isError()) {
                    sentinelId = text(answer);
                }
            });
            connector
                    .open(address, login(address), ANSWER_TIMEOUT_MILLIS)
                    .onSuccess(fresh -> {
                        if (ended) {
                            fresh.close();
                            return;
                        }
                        subscription = fresh;
                        fresh.onMessage(this::message);
                        fresh.send(List.of("PSUBSCRIBE", "*"));
                    })
                    .onFailure(cause -> onProblem.accept(address, String.valueOf(cause.getMessage())));
        }

        /** Handles a Pub/Sub message, whose elements are "pmessage", the pattern, the event name and the text. */
        private void message(Reply answer) {
            List<Reply> items = answer.elements();
            if (items.size() == 4 && text(items.get(0)).equals("pmessage")) {
                String type = text(items.get(2));
                if (type.startsWith("+") || type.startsWith("-")) {
                    onEvent.accept(new SentinelEvent(
                            address, sentinelId, System.currentTimeMillis(), "#", type, text(items.get(3))));
                }
            }
        }

        private void closeLink() {
            Connection open = link;
            link = null;
            if (open != null) {
                open.close();
            }
        }

        void close() {
            ended = true;
            closeLink();
            Connection listening = subscription;
            if (listening != null) {
                listening.close();
            }
        }
    }

    private final Vertx vertx;
    private final ConsoleSettings options;
    private final TrustedHosts trusted;
    private final NodeConnector connector;
    private final Consumer<NodeStatus> onStatus;
    private final Consumer<SentinelEvent> onEvent;
    private final BiConsumer<String, String> onProblem;
    private Consumer<String> onRefused = _ -> {};
    private final List<Probe> probes = new ArrayList<>();
    /** IDs of the configured nodes. */
    private final Set<String> named = new HashSet<>();
    /** Temporarily polled nodes, by address. */
    private final Map<String, Probe> additionalProbes = new HashMap<>();

    /** Index of the credentials to try next, by address; 0 if absent. */
    private final Map<String, Integer> loginNumbers = new HashMap<>();

    private final List<Long> timers = new ArrayList<>();

    /**
     * Creates a poller, which is idle until {@link #start}.
     *
     * @param onStatus receives each node's report
     * @param onEvent receives each event of a polled sentinel
     * @param onProblem receives the address and the cause when a poll fails
     */
    public NodePoller(
            Vertx vertx,
            ConsoleSettings options,
            TrustedHosts trusted,
            ConsoleCertificates tls,
            Consumer<NodeStatus> onStatus,
            Consumer<SentinelEvent> onEvent,
            BiConsumer<String, String> onProblem) {
        this.vertx = vertx;
        this.options = options;
        this.trusted = trusted;
        this.onStatus = onStatus;
        this.onEvent = onEvent;
        this.onProblem = onProblem;
        this.connector = new NodeConnector(vertx, tls);
        Stream.of(options.nodes(), options.sentinels())
                .flatMap(List::stream)
                .distinct()
                .forEach(address -> {
                    named.add(NodeId.of(address));
                    probes.add(new Probe(address));
                });
    }

    /** Sets the receiver of the addresses at which a connection is refused. */
    public void onRefused(Consumer<String> receiver) {
        onRefused = receiver;
    }

    /**
     * Polls immediately, then at the configured interval or {@link NodeView#COMMIT_POLL_MILLIS}.
     *
     * @param isOnBus tests whether the node at an address reports on the event bus, which makes polling it redundant
     */
    public void start(Predicate<String> isOnBus) {
        probes.forEach(Probe::poll);
        boolean slow = options.pollMillis() > NodeView.COMMIT_POLL_MILLIS;
        pollEvery(options.pollMillis(), probe -> (!slow || !probe.followsMap) && !isOnBus.test(probe.address));
        if (slow) {
            pollEvery(NodeView.COMMIT_POLL_MILLIS, probe -> probe.followsMap && !isOnBus.test(probe.address));
        }
    }

    private void pollEvery(long millis, Predicate<Probe> selected) {
        timers.add(vertx.setPeriodic(
                millis,
                fired -> Stream.concat(probes.stream(), additionalProbes.values().stream())
                        .filter(selected)
                        .forEach(Probe::poll)));
    }

    /** Replaces the set of nodes that are polled in addition to the configured ones. */
    public void pollAdditionally(Collection<String> silentOnBus) {
        additionalProbes.entrySet().removeIf(asked -> {
            boolean over = !silentOnBus.contains(asked.getKey());
            if (over) {
                asked.getValue().close();
            }
            return over;
        });
        for (String address : silentOnBus) {
            if (!additionalProbes.containsKey(address) && !named.contains(NodeId.of(address))) {
                Probe probe = new Probe(address);
                additionalProbes.put(address, probe);
                probe.poll();
            }
        }
    }

    /**
     * Runs a command on a new connection.
     *
     * @param login the credentials; with an empty password, the console's own are used
     */
    public Future<Reply> run(String address, List<String> arguments, NodeLogin login) {
        long timeoutMillis = options.commandTimeoutMillis();
        return connector
                .open(address, login.password().isEmpty() ? login(address) : login, timeoutMillis)
                .compose(
                        link -> link.within(timeoutMillis, link.send(arguments)).onComplete(done -> link.close()));
    }

    /** Runs a command on the polling connection; fails if there is none. */
    Future<Reply> query(String address, List<String> arguments) {
        return Stream.concat(probes.stream(), additionalProbes.values().stream())
                .filter(probe -> probe.address.equals(address))
                .flatMap(probe -> Stream.ofNullable(probe.link))
                .findFirst()
                .map(link -> link.send(arguments).timeout(ANSWER_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS))
                .orElseGet(() -> Future.failedFuture(new IOException("not connected")));
    }

    /** Shortens an error. Netty prefixes the OS error with the name of the system call, and appends the address. */
    public static String describe(String problem) {
        return problem.replaceFirst("^.*failed with error\\(-?\\d+\\): ", "").replaceFirst(": \\S*/\\S+:\\d+$", "");
    }

    private NodeLogin login(String address) {
        if (!trusted.includes(address)) {
            return Credentials.NONE;
        }
        List<? extends NodeLogin> logins = options.logins().at(address);
        return logins.get(loginNumbers.getOrDefault(address, 0) % logins.size());
    }

    private void tryNextLogin(String address) {
        loginNumbers.merge(address, 1, Integer::sum);
    }

    private static Future<Reply> unlessError(Reply answer) {
        return answer instanceof Reply.Error error
                ? Future.failedFuture(new IOException(error.value()))
                : Future.succeededFuture(answer);
    }

    /** Closes all connections. */
    public Future<Void> close() {
        timers.forEach(vertx::cancelTimer);
        probes.forEach(Probe::close);
        pollAdditionally(List.of());
        return connector.close();
    }

    private static String text(Reply answer) {
        String text = answer.text();
        return text == null ? "" : text;
    }
}
