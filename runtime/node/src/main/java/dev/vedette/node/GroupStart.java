package dev.vedette.node;

import dev.vedette.client.ConnectFailures;
import io.vertx.core.Future;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Polls the peers until the {@link StartRules} allow a step, and logs for whom the node waits. Thread: the main thread. */
final class GroupStart {

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long REMINDER_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** The node stays reachable after a conflict, so that the other nodes report it too. */
    private static final long CONFLICT_SECONDS = 5;

    private final PeerExchange exchange;
    private final String self;
    private final int serverPort;
    private final Listener listener;
    private final System.Logger log;
    private String lastReason = "";
    private long loggedNanos;

    /** Receives the outcome of each poll, and may end the start. */
    interface Listener {
        void polled(StartRules rules, StartRules.Step step) throws IOException;
    }

    GroupStart(PeerExchange exchange, String self, int serverPort, Listener listener, System.Logger log) {
        this.listener = listener;
        this.exchange = exchange;
        this.self = self;
        this.serverPort = serverPort;
        this.log = log;
    }

    /** Polls the peers once, for a node that has neither joined nor started its sentinel. */
    StartRules.Step pollWithoutSentinel() throws IOException {
        Map<String, Future<PeerReport>> polls = new TreeMap<>(exchange.pollAll().await());
        polls.put(self, Future.succeededFuture(exchange.initialReport()));
        return decide(polls);
    }

    /** Returns a {@code Join} or a {@code Serve}, and throws for a conflict. */
    StartRules.Step await() throws IOException, InterruptedException {
        while (true) {
            StartRules.Step step = decide(exchange.pollAll().await());
            if (step instanceof StartRules.Conflict(String message)) {
                TimeUnit.SECONDS.sleep(CONFLICT_SECONDS);
                throw new IOException(message);
            }
            if (!(step instanceof StartRules.Wait(String reason))) {
                return step;
            }
            if (!reason.equals(lastReason) || System.nanoTime() - loggedNanos > REMINDER_NANOS) {
                lastReason = reason;
                loggedNanos = System.nanoTime();
                log.log(Level.WARNING, "Waiting for " + reason);
            }
            TimeUnit.NANOSECONDS.sleep(POLL_NANOS);
        }
    }

    private StartRules.Step decide(Map<String, Future<PeerReport>> polls) throws IOException {
        List<PeerReport> present = new ArrayList<>();
        List<String> absent = new ArrayList<>();
        polls.forEach((host, poll) -> {
            if (poll.succeeded()) {
                present.add(poll.result());
            } else {
                absent.add(host + " ("
                        + (poll.cause() instanceof SocketException || poll.cause() instanceof TimeoutException
                                ? "unreachable"
                                : ConnectFailures.describe(poll.cause()))
                        + ")");
            }
        });
        Optional<PeerReport> own =
                present.stream().filter(peer -> peer.host().equals(self)).findAny();
        if (own.isEmpty()) {
            return new StartRules.Wait(String.join(", ", absent));
        }
        StartRules rules = new StartRules(serverPort, own.get(), present, absent);
        StartRules.Step step = rules.next();
        listener.polled(rules, step);
        if (step instanceof StartRules.Wait) {
            exchange.seen = rules.seen();
        }
        return step;
    }
}
