package dev.vedette.replication.primary;

import static dev.vedette.wire.rdb.ServerVersion.redis;

import dev.vedette.wire.rdb.ServerVersion;
import dev.vedette.wire.resp.Reply;
import java.util.List;

/**
 * Determines the version of a Redis replica, which does not announce it. Each probe is a command without its arguments.
 * Redis checks the name and the arity before authentication, so the probes need no password and execute nothing.
 */
final class VersionProbe {

    private record Step(String command, ServerVersion since) {}

    private static final ServerVersion OLDEST = redis(7, 0);

    private static final List<Step> STEPS = List.of(
            new Step("WAITAOF", redis(7, 2)),
            new Step("HPEXPIREAT", redis(7, 4)),
            new Step("HSETEX", redis(8, 0)),
            new Step("XDELEX", redis(8, 2)),
            new Step("DELEX", redis(8, 4)),
            new Step("XCFGSET", redis(8, 6)),
            new Step("XNACK", redis(8, 8)));

    private VersionProbe() {}

    static List<List<String>> commands() {
        return STEPS.stream().map(step -> List.of(step.command())).toList();
    }

    /**
     * Returns the newest version whose commands the replica has, given the replies to {@link #commands}.
     *
     * @throws IllegalArgumentException if a reply does not reveal whether the command exists
     */
    static ServerVersion version(List<Reply> replies) {
        ServerVersion version = OLDEST;
        for (int i = 0; i < STEPS.size(); i++) {
            String error = replies.get(i) instanceof Reply.Error(String text) ? text : "not an error";
            if (error.startsWith("ERR unknown command")) {
                break;
            } else if (!error.startsWith("ERR wrong number of arguments")) {
                throw new IllegalArgumentException("unexpected reply: " + error);
            }
            version = STEPS.get(i).since();
        }
        return version;
    }
}
