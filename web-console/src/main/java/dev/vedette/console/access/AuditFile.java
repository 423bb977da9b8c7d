package dev.vedette.console.access;

import dev.vedette.console.api.AuditLog;
import dev.vedette.console.api.Refusal;
import dev.vedette.console.api.UserId;
import dev.vedette.console.disk.JsonLines;
import dev.vedette.messages.Message;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Writes the audit log as JSON lines, and keeps the latest entries in memory for the page. */
final class AuditFile implements AuditLog {

    private static final int RECENT_MAX = 1000;
    /** An entry names every key of its command, so the number of entries does not bound their size. */
    private static final int RECENT_CHARS_MAX = 4 << 20;

    private final Vertx vertx;
    private final @Nullable JsonLines file;
    private final boolean mandatory;
    private final LongSupplier clock;
    private final System.Logger log;
    private final Deque<JsonObject> recent = new ArrayDeque<>();
    private long recentChars;

    /**
     * Creates the audit log. Entries that cannot be written to the file go to the console's log instead.
     *
     * @param path null to keep entries in memory only
     * @param mandatory whether a failed write makes {@link #record} fail, which blocks the audited command
     */
    AuditFile(Vertx vertx, @Nullable Path path, boolean mandatory, LongSupplier clock, System.Logger log) {
        this.vertx = vertx;
        this.file = path == null ? null : new JsonLines(path);
        this.mandatory = mandatory;
        this.clock = clock;
        this.log = log;
    }

    /** Loads the latest entries of earlier runs. Blocks. */
    void restore() {
        try {
            if (file != null) {
                file.read(RECENT_CHARS_MAX, this::remember);
            }
        } catch (IOException e) {
            log.log(System.Logger.Level.WARNING, "Cannot read the audit log: " + e);
        }
    }

    @Override
    public Future<Void> record(RoutingContext context, UserId user, String node, Message action, String outcome) {
        JsonObject entry = new JsonObject()
                .put("at", Instant.ofEpochMilli(clock.getAsLong()).toString())
                .put("user", user.name())
                .put("from", AccessSetup.address(context))
                .put("node", node);
        action.putInto(entry, "action").put("outcome", outcome);
        if (!user.isLocal()) {
            entry.put("issuer", user.issuer()).put("subject", user.subject());
        }
        return vertx.executeBlocking(() -> write(entry)).transform(done -> {
            if (done.failed()) {
                log.log(
                        System.Logger.Level.WARNING,
                        "Cannot write this entry to the audit log (" + done.cause() + "): " + entry);
                if (mandatory) {
                    return Future.failedFuture(new Refusal(503, Message.of("audit.unwritable")));
                }
            }
            remember(entry);
            return Future.succeededFuture();
        });
    }

    private JsonObject write(JsonObject entry) throws IOException {
        if (file != null) {
            file.append(entry, true);
        }
        return entry;
    }

    private void remember(JsonObject entry) {
        recent.addFirst(entry);
        recentChars += chars(entry);
        while (recent.size() > RECENT_MAX || (recentChars > RECENT_CHARS_MAX && recent.size() > 1)) {
            recentChars -= chars(recent.removeLast());
        }
    }

    private static int chars(JsonObject entry) {
        return String.valueOf(entry.getValue("action")).length();
    }

    /** Returns the latest entries, newest first. */
    JsonArray recent() {
        return new JsonArray(List.copyOf(recent));
    }
}
