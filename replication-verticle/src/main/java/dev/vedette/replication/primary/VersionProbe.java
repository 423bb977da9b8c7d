package dev.vedette.replication.primary;

import static dev.vedette.wire.rdb.ServerVersion.redis;

import dev.vedette.wire.rdb.BundledModule;
import dev.vedette.wire.rdb.ServerVersion;
import dev.vedette.wire.resp.Reply;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Determines a replica's modules and, for Redis, which does not announce it, its version. Each probe is a command without
 * its arguments. Redis checks the name and the arity before authentication, so the probes need no password and change
 * nothing.
 */
final class VersionProbe {

    private record Step(String command, ServerVersion since) {}

    private static final String UNKNOWN = "ERR unknown command";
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
        return Stream.concat(
                        STEPS.stream().map(Step::command),
                        BundledModule.PROBED.stream().map(BundledModule::probe))
                .map(List::of)
                .toList();
    }

    /** Returns the replica's modules, given the replies to {@link #commands}, which {@link #version} has accepted. */
    static Set<BundledModule> modules(List<Reply> replies) {
        Set<BundledModule> modules = EnumSet.noneOf(BundledModule.class);
        int next = STEPS.size();
        for (BundledModule module : BundledModule.PROBED) {
            // A module checks the arity itself, after authentication, so any other error also proves the command.
            if (!(replies.get(next++) instanceof Reply.Error(String text) && text.startsWith(UNKNOWN))) {
                modules.add(module);
            }
        }
        return modules;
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
            if (error.startsWith(UNKNOWN)) {
                break;
            } else if (!error.startsWith("ERR wrong number of arguments")) {
                throw new IllegalArgumentException("unexpected reply: " + error);
            }
            version = STEPS.get(i).since();
        }
        return version;
    }
}
