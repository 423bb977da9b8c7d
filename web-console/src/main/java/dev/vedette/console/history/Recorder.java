package dev.vedette.console.history;

import dev.vedette.console.api.Api;
import dev.vedette.console.api.Role;
import dev.vedette.console.disk.Journal;
import dev.vedette.console.observe.FailoverJson;
import dev.vedette.console.outbound.HttpClients;
import dev.vedette.console.settings.ConsoleSettings;
import dev.vedette.health.view.DeploymentView;
import dev.vedette.health.view.SeenEvent;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Records chart data, alerts and events, persists them and serves them.
 *
 * <pre>
 *   GET /api/history?seconds=SPAN&amp;from=MILLIS   one page of rows from the finest trend that covers the span
 *   GET /api/alerts?after=ID
 * </pre>
 */
public final class Recorder {

    private static final String DIRECTORY = "console-history";
    private static final int PAGE_ROWS = 200;
    private static final int RESTORED_EVENTS_MAX = 300;

    /** Ordered from the finest resolution to the coarsest. */
    private final List<Trend> trends = List.of(
            new Trend(Duration.ofMinutes(10), Duration.ofSeconds(2)),
            new Trend(Duration.ofHours(1), Duration.ofSeconds(10)),
            new Trend(Duration.ofDays(1), Duration.ofMinutes(2)));

    private final Map<Trend, Journal> journals = new HashMap<>();
    private final Vertx vertx;
    private final Alerts alerts;
    private final @Nullable Journal alertJournal;
    private final @Nullable Journal eventJournal;
    private final @Nullable Journal webhookJournal;
    private final Future<HttpClients> webhookClient;
    private final List<Webhook> webhooks;

    /** The sequence number of the first event that is not on disk yet. */
    private long nextEvent;

    /** The timestamp of the last chart row loaded at startup, or 0. */
    private long restoredMillis;

    public Recorder(Vertx vertx, ConsoleSettings options, long nowMillis, System.Logger log) {
        this.vertx = vertx;
        this.alerts = new Alerts(nowMillis);
        this.webhookClient = options.webhooks().isEmpty()
                ? Future.succeededFuture()
                : HttpClients.create(vertx, options.outboundCaFiles(), log);
        Path directory = options.besideHistory(DIRECTORY);
        this.webhookJournal =
                directory == null ? null : new Journal(vertx, directory, "webhooks", Alerts.KEEP_MILLIS, log);
        this.webhooks = options.webhooks().stream()
                .map(url -> new Webhook(vertx, webhookClient, URI.create(url), webhookJournal, log))
                .toList();
        this.alertJournal = directory == null ? null : new Journal(vertx, directory, "alerts", Alerts.KEEP_MILLIS, log);
        this.eventJournal = directory == null ? null : new Journal(vertx, directory, "events", Alerts.KEEP_MILLIS, log);
        if (directory != null) {
            for (Trend trend : trends) {
                journals.put(
                        trend,
                        new Journal(
                                vertx,
                                directory,
                                "figures-" + trend.spanMillis() / 60_000 + "m",
                                trend.spanMillis(),
                                log));
            }
        }
    }

    /**
     * Loads the history of earlier runs, and returns their latest events for {@code DeploymentState.restoreEvents}. Must complete before any other call. Fails if a configured CA file for
     * webhooks is unusable.
     */
    public Future<List<SeenEvent>> restore() {
        return webhookClient.compose(ready -> replayJournals()).onSuccess(events -> {
            nextEvent = events.size();
            webhooks.forEach(Webhook::resume);
        });
    }

    private Future<List<SeenEvent>> replayJournals() {
        return vertx.executeBlocking(() -> {
            // A trend's last, incomplete row was never written, so it is rebuilt from the finer trends.
            journals.forEach((trend, journal) -> journal.replay(row -> {
                trends.subList(trends.indexOf(trend), trends.size()).forEach(coarser -> coarser.restore(row));
                restoredMillis = Math.max(restoredMillis, row.getLong("at"));
            }));
            if (alertJournal != null) {
                alertJournal.replay(entry -> alerts.restore(Alert.of(entry)));
            }
            if (webhookJournal != null) {
                webhookJournal.replay(entry -> webhooks.forEach(webhook -> webhook.restore(entry)));
            }
            Deque<SeenEvent> events = new ArrayDeque<>();
            if (eventJournal != null) {
                eventJournal.replay(entry -> {
                    events.addLast(FailoverJson.readEvent(entry));
                    if (events.size() > RESTORED_EVENTS_MAX) {
                        events.removeFirst();
                    }
                });
            }
            return List.copyOf(events);
        });
    }

    /** Returns when the earlier run last recorded a view, or 0 if there was none. */
    public long restoredMillis() {
        return restoredMillis;
    }

    /** Returns the nodes that unresolved alerts report as unreachable, each with the start of its alert. */
    public Map<String, Long> unreachable() {
        return alerts.unreachable();
    }

    /** Records a view; call it once per second. Completes when the new entries have been written. */
    public Future<Void> record(DeploymentView view) {
        List<Future<Void>> writes = new ArrayList<>();
        for (Trend trend : trends) {
            Optional<JsonObject> completed = trend.sample(view);
            Journal journal = journals.get(trend);
            if (journal != null && completed.isPresent()) {
                writes.add(journal.append(view.nowMillis(), completed.get()));
            }
        }
        for (Alert alert : alerts.observe(view)) {
            webhooks.forEach(webhook -> writes.add(webhook.send(alert)));
            if (alertJournal != null) {
                writes.add(alertJournal.append(view.nowMillis(), alert.json()));
            }
        }
        writes.add(recordEvents(view));
        return Future.all(writes).mapEmpty();
    }

    /** Returns whether the last recorded view showed a problem. */
    public boolean hasProblems() {
        return alerts.hasProblems();
    }

    /** Writes the view's new events. */
    public Future<Void> recordEvents(DeploymentView view) {
        List<SeenEvent> fresh =
                view.events().stream().filter(event -> event.seq() >= nextEvent).toList();
        if (eventJournal == null || fresh.isEmpty()) {
            return Future.succeededFuture();
        }
        nextEvent = fresh.getLast().seq() + 1;
        return eventJournal.append(
                view.nowMillis(), fresh.stream().map(FailoverJson::of).toList());
    }

    public void mount(Api api) {
        long secondsMax = trends.getLast().spanMillis() / 1000;
        api.get(
                "/api/history",
                Role.VIEWER,
                request -> Future.succeededFuture(history(
                        request.number("seconds", secondsMax, 1, secondsMax),
                        request.number("from", 0, 0, Long.MAX_VALUE))));
        api.get(
                "/api/alerts",
                Role.VIEWER,
                request -> Future.succeededFuture(
                        new JsonObject().put("alerts", alertsAfter(request.number("after", 0, 0, Long.MAX_VALUE)))));
    }

    JsonObject history(long seconds, long fromMillis) {
        return trends.stream()
                .filter(trend -> trend.spanMillis() >= seconds * 1000)
                .findFirst()
                .orElseThrow()
                .from(fromMillis, PAGE_ROWS);
    }

    JsonArray alertsAfter(long id) {
        return new JsonArray(alerts.after(id).stream().map(Alert::json).toList());
    }
}
