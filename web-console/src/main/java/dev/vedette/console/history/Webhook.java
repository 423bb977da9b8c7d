package dev.vedette.console.history;

import dev.vedette.console.disk.Journal;
import dev.vedette.console.outbound.HttpClients;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.UUID;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Posts alerts to a URL, in order. Failed requests are retried with exponential backoff or after Retry-After, so a receiver may see an ID
 * twice. A journal keeps the queue through a restart. The log shows only the host, and the journal a digest, because the rest of a webhook URL is often secret.
 */
final class Webhook {

    private static final int WAITING_MAX = 500;
    private static final long TIMEOUT_MILLIS = 10_000;
    private static final long PAUSE_MILLIS_MIN = 500;
    private static final long PAUSE_MILLIS_MAX = 30_000;

    private record Response(int status, long retryAfterMillis) {}

    private final Vertx vertx;
    private final Future<HttpClients> client;
    private final URI url;
    private final System.Logger log;
    private final Deque<Alert> waiting = new ArrayDeque<>();
    private final @Nullable Journal journal;
    private final String digest;
    private boolean sending;

    Webhook(Vertx vertx, Future<HttpClients> client, URI url, @Nullable Journal journal, System.Logger log) {
        this.vertx = vertx;
        this.client = client;
        this.url = url;
        this.journal = journal;
        this.digest = UUID.nameUUIDFromBytes(url.toString().getBytes(StandardCharsets.UTF_8))
                .toString();
        this.log = log;
    }

    /** Applies an entry of the journal, which all webhooks share. Call {@link #resume} after the last. */
    void restore(JsonObject entry) {
        if (!digest.equals(entry.getString("webhook"))) {
            return;
        }
        if (entry.containsKey("queued")) {
            waiting.addLast(Alert.of(entry.getJsonObject("queued")));
        } else {
            long done = entry.getLong("done");
            waiting.removeIf(alert -> alert.id() == done);
        }
    }

    /** Sends the waiting alerts. */
    void resume() {
        if (!sending) {
            next();
        }
    }

    private Future<Void> store(String field, Object value) {
        return journal == null
                ? Future.succeededFuture()
                : journal.append(System.currentTimeMillis(), JsonObject.of("webhook", digest, field, value));
    }

    /** Queues the alert. Completes when the journal has it. */
    Future<Void> send(Alert alert) {
        if (waiting.size() >= WAITING_MAX) {
            long dropped = waiting.removeFirst().id();
            warn("is too far behind; dropped alert " + dropped);
            store("done", dropped);
        }
        waiting.addLast(alert);
        Future<Void> stored = store("queued", alert.json());
        resume();
        return stored;
    }

    private void next() {
        sending = !waiting.isEmpty();
        if (sending) {
            deliver(waiting.removeFirst(), PAUSE_MILLIS_MIN);
        }
    }

    private void deliver(Alert alert, long pauseMillis) {
        post(alert).onComplete(done -> {
            int status = done.failed() ? 0 : done.result().status();
            if (done.failed() || status >= 500 || status == 408 || status == 429) {
                if (pauseMillis == PAUSE_MILLIS_MIN) {
                    warn("failed (" + (done.failed() ? reason(done.cause()) : "status " + status) + "); retrying");
                }
                long delayMillis = done.failed()
                        ? pauseMillis
                        : Math.max(pauseMillis, done.result().retryAfterMillis());
                vertx.setTimer(delayMillis, fired -> deliver(alert, Math.min(2 * pauseMillis, PAUSE_MILLIS_MAX)));
                return;
            }
            if (status >= 300) {
                warn("refused alert " + alert.id() + " with status " + status);
            }
            store("done", alert.id());
            next();
        });
    }

    /** Quotes only TLS errors: other messages may contain the URL's path. */
    private static String reason(Throwable failure) {
        return failure instanceof SSLException
                ? HttpClients.reason(failure)
                : failure.getClass().getSimpleName();
    }

    private Future<Response> post(Alert alert) {
        RequestOptions options = new RequestOptions()
                .setMethod(HttpMethod.POST)
                .setAbsoluteURI(url.toString())
                .setConnectTimeout(TIMEOUT_MILLIS)
                .setIdleTimeout(TIMEOUT_MILLIS)
                .putHeader("Content-Type", "application/json");
        if (url.getUserInfo() != null) {
            options.putHeader(
                    "Authorization",
                    "Basic "
                            + Base64.getEncoder()
                                    .encodeToString(url.getUserInfo().getBytes(StandardCharsets.UTF_8)));
        }
        return client.compose(ready -> ready.request(options))
                .compose(request -> request.send(
                                alert.json().put("text", text(alert)).toBuffer())
                        .map(response -> {
                            // Only the head matters. Close the connection, so that an endless body cannot keep it
                            // open.
                            response.exceptionHandler(closed -> {});
                            request.connection().close();
                            return new Response(
                                    response.statusCode(),
                                    RetryAfter.millis(
                                            response.getHeader("Retry-After"),
                                            response.getHeader("Date"),
                                            System.currentTimeMillis()));
                        }));
    }

    /** Formats one line for chat services. Escapes angle brackets, which they would interpret as links and mentions. */
    private static String text(Alert alert) {
        String line = (alert.kind() == Alert.Kind.RESOLVED ? "Resolved: " : "")
                + alert.condition().title() + ". " + alert.condition().detail();
        return line.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }

    private void warn(String problem) {
        log.log(System.Logger.Level.WARNING, "The webhook at " + url.getHost() + " " + problem);
    }
}
