package dev.vedette.forward;

import dev.vedette.client.ConnectFailures;
import dev.vedette.client.Endpoint;
import dev.vedette.client.Login;
import dev.vedette.info.InfoFields;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks that the server which the sentinels name is a master now, because they learn of a change after its clients do. */
final class RoleCheck {

    static final String DEMOTED = "the master has become a replica";

    private static final List<List<String>> COMMANDS = List.of(List.of("INFO", "replication"), List.of("PING"));

    /** These causes of a blocked quorum need an operator's commands, or still allow reads, so clients are admitted. */
    private static final Set<String> IMPAIRMENTS = Set.of("disk_error", "out_of_memory", "busy_script");

    private final QueryLink link;
    private final boolean refusesStandby;
    private final System.Logger log;
    private Future<String> running = Future.succeededFuture("");
    private @Nullable Future<String> next;
    private volatile String refusal = "";
    private boolean inQuorumMode;

    /** @param refusesStandby true if the clients must wait for the other group of a pair instead */
    RoleCheck(QueryLink link, boolean refusesStandby, System.Logger log) {
        this.refusesStandby = refusesStandby;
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

    /** Returns why the last check could not read the role, or an empty string. Thread-safe. */
    String refusal() {
        return refusal;
    }

    private Future<String> query() {
        return link.query(COMMANDS)
                .compose(replies -> obstacle(replies.get(0), replies.get(1)))
                .otherwise(cause -> cause instanceof Login.RejectedException
                        ? unchecked(cause.getMessage())
                        : "the master is unreachable: " + ConnectFailures.describe(cause));
    }

    private Future<String> obstacle(Reply info, Reply ping) {
        if (ping instanceof Reply.Error(String error) && error.startsWith("LOADING")) {
            return Future.succeededFuture("the master is loading its data");
        } else if (!(info instanceof Reply.Error(String error))) {
            refusal = "";
            return Future.succeededFuture(obstacle(InfoFields.parse(String.valueOf(info.text()))));
        } else if (error.startsWith("NOPERM") || error.startsWith("ERR unknown command")) {
            return roleFromHello(error);
        } else {
            return Future.succeededFuture(error.startsWith("BUSY") ? "" : unchecked(error));
        }
    }

    private String obstacle(InfoFields fields) {
        if (!fields.text("role").equals("master")) {
            return DEMOTED;
        } else if (refusesStandby && fields.text("site_role").equals("standby")) {
            return "the group has become a standby";
        } else if (fields.text("master_failover_state").equals("waiting-for-sync")) {
            return "a planned failover is in progress";
        }
        String quorum = fields.text("quorum_status");
        inQuorumMode = quorum.equals("ok");
        return quorum.equals("waiting")
                        || quorum.equals("blocked") && !IMPAIRMENTS.contains(fields.text("quorum_blocked_reason"))
                ? "the master is waiting for its quorum"
                : "";
    }

    /** HELLO needs no permission. It shows the role, but not the quorum. */
    private Future<String> roleFromHello(String infoError) {
        inQuorumMode = false;
        return link.query(List.of(List.of("HELLO"))).map(replies -> {
            String role = replies.getFirst().fields().get("role");
            if (role == null) {
                return unchecked(infoError);
            }
            refusal = "";
            return role.equals("master") ? "" : DEMOTED;
        });
    }

    private String unchecked(@Nullable String error) {
        inQuorumMode = false;
        if (refusal.isEmpty()) {
            log.log(
                    Level.WARNING,
                    "Cannot check the role of " + endpoint() + ", so clients may get READONLY during a failover: "
                            + error);
        }
        refusal = "the role of " + endpoint() + " cannot be checked: " + error;
        return "";
    }

    void close() {
        link.close();
    }
}
