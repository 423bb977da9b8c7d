package dev.vedette.client.forward;

import dev.vedette.client.Endpoint;
import dev.vedette.client.Login;
import dev.vedette.info.InfoFields;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import java.lang.System.Logger.Level;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks that the server which the sentinels name is a master now, because they learn of a change after its clients do. */
final class RoleCheck {

    static final String DEMOTED = "the master has become a replica";

    private static final List<List<String>> COMMANDS = List.of(List.of("INFO", "replication"), List.of("PING"));

    private final QueryLink link;
    private final System.Logger log;
    private Future<String> running = Future.succeededFuture("");
    private @Nullable Future<String> next;
    private boolean warned;
    private boolean inQuorumMode;

    RoleCheck(QueryLink link, System.Logger log) {
        this.link = link;
        this.log = log;
    }

    Endpoint endpoint() {
        return link.endpoint();
    }

    /**
     * Returns why new clients should wait, or an empty string. The future never fails. Callers share a query, but never one that
     * started before their call.
     */
    Future<String> run() {
        if (running.isComplete()) {
            running = query();
            return running;
        } else if (next == null) {
            next = running.andThen(_ -> next = null).compose(_ -> run());
        }
        return next;
    }

    /** Returns whether the master is in quorum mode. It then closes the link when it is demoted, and its sentinels announce that. */
    boolean isInQuorumMode() {
        return inQuorumMode;
    }

    private Future<String> query() {
        return link.query(COMMANDS)
                .map(replies -> obstacle(replies.get(0), replies.get(1)))
                .otherwise(cause -> cause instanceof Login.RejectedException
                        ? unchecked(cause.getMessage())
                        : "the master is unreachable");
    }

    private String obstacle(Reply info, Reply ping) {
        if (ping instanceof Reply.Error(String error) && error.startsWith("LOADING")) {
            return "the master is loading its data";
        } else if (info.isError()) {
            return unchecked(info.text());
        }
        InfoFields fields = InfoFields.parse(String.valueOf(info.text()));
        if (!fields.text("role").equals("master")) {
            return DEMOTED;
        } else if (fields.text("master_failover_state").equals("waiting-for-sync")) {
            return "a planned failover is in progress";
        }
        String quorum = fields.text("quorum_status");
        inQuorumMode = quorum.equals("ok");
        boolean tooFew = fields.number("quorum_in_sync_count", 0) < fields.number("quorum_min_in_sync", 0);
        return quorum.equals("waiting") || quorum.equals("blocked") && tooFew
                ? "the master is waiting for its quorum"
                : "";
    }

    private String unchecked(@Nullable String error) {
        if (!warned) {
            warned = true;
            log.log(
                    Level.WARNING,
                    "Cannot check the role of " + endpoint() + ", so clients may get READONLY during a failover: "
                            + error);
        }
        return "";
    }

    void close() {
        link.close();
    }
}
