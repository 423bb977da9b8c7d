package dev.vedette.sentinel.decide;

import static dev.vedette.sentinel.decide.Moment.NEVER;

import dev.vedette.sentinel.decide.Info.Role;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The observed state of one master or replica.
 *
 * @param address the address that the server listens on
 * @param link the connections to the server
 * @param health the SDOWN state
 * @param runId run_id from INFO; null before the first INFO reply
 * @param role the last reported role; before the first INFO reply, the expected role
 * @param roleSinceMs when the server first reported this role
 * @param infoMs when the last INFO reply arrived, or NEVER
 * @param infoAskedMs when INFO was last sent, or NEVER
 * @param helloMs when the server last accepted a hello from this sentinel
 * @param helloAskedMs when a hello was last sent to the server
 * @param scriptKillSent true if SCRIPT KILL was sent since the server last went down
 * @param info the last INFO reply, or null
 * @param savedMs when INFO last showed a new successful snapshot, or NEVER
 */
public record MonitoredServer(
        Address address,
        Link link,
        DownState health,
        @Nullable String runId,
        Role role,
        long roleSinceMs,
        long infoMs,
        long infoAskedMs,
        long helloMs,
        long helloAskedMs,
        boolean scriptKillSent,
        @Nullable Info info,
        long savedMs) {

    static MonitoredServer created(Address address, Role role, long nowMs) {
        return new MonitoredServer(
                address,
                Link.created(nowMs),
                DownState.UP,
                null,
                role,
                nowMs,
                NEVER,
                NEVER,
                NEVER,
                NEVER,
                false,
                null,
                NEVER);
    }

    /** Returns true if both addresses lead to one server, which REPLICAOF would turn into its own replica. */
    boolean isSameServer(MonitoredServer other) {
        return runId != null && runId.equals(other.runId);
    }

    /**
     * Returns true if the last INFO reply arrived on the current connection. A restart and another sentinel's SLAVEOF transaction close the
     * connection, so a reply from an earlier connection may be stale.
     */
    boolean isInfoCurrent() {
        return link.connected() && infoMs != NEVER && infoMs > link.commandSinceMs();
    }

    public DatasetSummary contents() {
        return info == null ? DatasetSummary.UNKNOWN : info.contents();
    }

    public Persistence persistence() {
        return info == null ? Persistence.UNKNOWN : info.persistence();
    }

    boolean isHandingOver() {
        return info != null && info.handingOver();
    }

    boolean isVedette() {
        return info != null && info.vedette();
    }

    MonitoredServer at(Address elsewhere) {
        return with(d -> d.address = elsewhere);
    }

    MonitoredServer with(Link newLink) {
        return with(d -> d.link = newLink);
    }

    MonitoredServer with(DownState newHealth) {
        return with(d -> d.health = newHealth);
    }

    /** Returns a copy updated from an INFO reply. The role is updated separately by {@link #reporting}. */
    MonitoredServer informed(Info info, long nowMs) {
        return with(d -> {
            boolean sameProcess = runId != null && runId.equals(info.runId());
            d.savedMs = sameProcess && info.persistence().savedSince(persistence()) ? nowMs : savedMs;
            d.runId = info.runId() == null ? runId : info.runId();
            d.info = info;
            d.infoMs = nowMs;
        });
    }

    MonitoredServer reporting(Role newRole, long nowMs) {
        return with(d -> {
            d.role = newRole;
            d.roleSinceMs = nowMs;
        });
    }

    MonitoredServer infoAsked(long nowMs) {
        return with(d -> d.infoAskedMs = nowMs);
    }

    MonitoredServer helloAsked(long nowMs) {
        return with(d -> d.helloAskedMs = nowMs);
    }

    MonitoredServer helloAccepted(long nowMs) {
        return with(d -> d.helloMs = nowMs);
    }

    MonitoredServer scriptKilled(boolean sent) {
        return with(d -> d.scriptKillSent = sent);
    }

    private MonitoredServer with(Consumer<Draft> change) {
        Draft draft = new Draft();
        change.accept(draft);
        return draft.done();
    }

    /** Mutable builder for modified copies of this record. */
    private final class Draft {
        Address address = address();
        Link link = link();
        DownState health = health();

        @Nullable
        String runId = runId();

        Role role = role();
        long roleSinceMs = roleSinceMs();
        long infoMs = infoMs();
        long infoAskedMs = infoAskedMs();
        long helloMs = helloMs();
        long helloAskedMs = helloAskedMs();
        boolean scriptKillSent = scriptKillSent();

        @Nullable
        Info info = info();

        long savedMs = savedMs();

        MonitoredServer done() {
            return new MonitoredServer(
                    address,
                    link,
                    health,
                    runId,
                    role,
                    roleSinceMs,
                    infoMs,
                    infoAskedMs,
                    helloMs,
                    helloAskedMs,
                    scriptKillSent,
                    info,
                    savedMs);
        }
    }
}
