package dev.vedette.sentinel.decide;

import static dev.vedette.sentinel.decide.Moment.NEVER;

import dev.vedette.sentinel.decide.Info.Role;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The observed state of one master or replica.
 *
 * @param address the address that the node listens on
 * @param link the connections to the node
 * @param health the SDOWN state
 * @param runId run_id from INFO; null before the first INFO reply
 * @param role the last reported role; before the first INFO reply, the expected role
 * @param roleSinceMs when the node first reported this role
 * @param infoMs when the last INFO reply arrived, or NEVER
 * @param infoAskedMs when INFO was last sent, or NEVER
 * @param helloMs when the node last accepted a hello from this sentinel
 * @param helloAskedMs when a hello was last sent to the node
 * @param scriptKillSent true if SCRIPT KILL was sent since the node last went down
 * @param contents the dataset summary from the last INFO reply
 * @param persistence the persistence status from the last INFO reply
 * @param savedMs when INFO last showed a new successful snapshot, or NEVER
 */
public record DataNode(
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
        DatasetSummary contents,
        Persistence persistence,
        long savedMs) {

    static DataNode created(Address address, Role role, long nowMs) {
        return new DataNode(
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
                DatasetSummary.UNKNOWN,
                Persistence.UNKNOWN,
                NEVER);
    }

    DataNode at(Address elsewhere) {
        return with(d -> d.address = elsewhere);
    }

    DataNode with(Link newLink) {
        return with(d -> d.link = newLink);
    }

    DataNode with(DownState newHealth) {
        return with(d -> d.health = newHealth);
    }

    /** Returns a copy updated from an INFO reply. The role is updated separately by {@link #reporting}. */
    DataNode informed(Info info, long nowMs) {
        return with(d -> {
            boolean sameProcess = runId != null && runId.equals(info.runId());
            d.savedMs = sameProcess && info.persistence().savedSince(persistence) ? nowMs : savedMs;
            d.persistence = info.persistence();
            d.runId = info.runId() == null ? runId : info.runId();
            d.contents = info.contents();
            d.infoMs = nowMs;
        });
    }

    DataNode reporting(Role newRole, long nowMs) {
        return with(d -> {
            d.role = newRole;
            d.roleSinceMs = nowMs;
        });
    }

    DataNode infoAsked(long nowMs) {
        return with(d -> d.infoAskedMs = nowMs);
    }

    DataNode helloAsked(long nowMs) {
        return with(d -> d.helloAskedMs = nowMs);
    }

    DataNode helloAccepted(long nowMs) {
        return with(d -> d.helloMs = nowMs);
    }

    DataNode scriptKilled(boolean sent) {
        return with(d -> d.scriptKillSent = sent);
    }

    private DataNode with(Consumer<Draft> change) {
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
        DatasetSummary contents = contents();
        Persistence persistence = persistence();
        long savedMs = savedMs();

        DataNode done() {
            return new DataNode(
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
                    contents,
                    persistence,
                    savedMs);
        }
    }
}
