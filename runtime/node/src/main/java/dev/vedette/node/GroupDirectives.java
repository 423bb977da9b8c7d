package dev.vedette.node;

import dev.vedette.config.Directive;
import dev.vedette.config.Directives;
import dev.vedette.controller.node.Refusal;
import dev.vedette.info.InfoFields;
import dev.vedette.machine.ProcessLimits;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.config.OutputLimits;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.platform.collation.ServerCollation;
import dev.vedette.topology.Group;
import dev.vedette.topology.Sharding;
import dev.vedette.topology.WriteQuorum;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides which directives and values a group may set for all its servers. Nothing is applied. */
final class GroupDirectives {

    /** These identify a host, name its files, or could keep the nodes from reaching each other after a restart. */
    private static final Pattern OF_ONE_HOST = Pattern.compile(
            "bind.*|port|metrics-(bind|port)|tls-.*|cluster-.*|replica-announce-.*|availability-zone|protected-mode|masteruser");

    /** The connections that a host's sentinel, replica, master port and console make to a server, with a margin. */
    private static final long CLIENTS_PER_HOST = 10;

    private static final long BUFFER_BYTES_MIN = 64 * 1024;
    private static final String SMALL_BUFFERS = "A limit below 64kb would disconnect sentinels and replicas";

    private GroupDirectives() {}

    /** Returns the directive's primary name. Throws a {@link Refusal} if a group cannot set it. */
    static String check(String name) {
        Directive directive = Directives.find(name);
        if (directive == null) {
            throw new Refusal("There is no directive '" + name + "'.");
        } else if (directive.is(Directive.Trait.SENSITIVE)) {
            throw new Refusal(
                    "A group stores no secret in plain text. For passwords, use 'vedette group add-password'.");
        } else if (directive.is(Directive.Trait.IMMUTABLE)
                || directive.is(Directive.Trait.PROTECTED)
                || OF_ONE_HOST.matcher(directive.name()).matches()) {
            throw new Refusal("Set '" + directive.name() + "' in each host's own configuration.");
        }
        return directive.name();
    }

    /**
     * Throws a {@link Refusal} if the directive's value would stop writes or failovers, or the next start.
     *
     * @param next the configuration after the change
     * @param info the INFO of a running server
     */
    static void checkValue(String name, ServerConfig next, InfoFields info, Group group) {
        long servers = group.sharding() != null
                ? Sharding.COPIES
                : group.members().values().stream()
                        .filter(member -> member.server() != null)
                        .count();
        long clients = Math.max(
                info.number("connected_clients", 0),
                CLIENTS_PER_HOST * group.members().size());
        String harm = switch (name) {
            case "write-quorum-member" ->
                next.getBool(name) ? null : "No replica could confirm a write. Set it in the configuration of one host";
            case "replica-priority" ->
                next.getInt(name) > 0
                        ? null
                        : "No replica could replace the master. Set it in the configuration of one host";
            case Group.WRITE_QUORUM ->
                WriteQuorum.parse(next.getString(name)).minInSync((int) servers) < servers ? null : tooFew(servers);
            case "min-replicas-to-write" ->
                next.getInt(name) == 0 || next.getInt(name) < servers - 1 ? null : tooFew(servers);
            case "repl-timeout", "repl-ping-replica-period" ->
                next.getInt("repl-timeout") > next.getInt("repl-ping-replica-period")
                        ? null
                        : "Idle replicas would time out. Keep repl-timeout above repl-ping-replica-period";
            case "maxclients" ->
                next.getLong(name) <= clients
                        ? "Sentinels and replicas could not connect. Allow more than " + clients
                        : next.getLong(name) > ProcessLimits.descriptors()
                                ? "The open file limit is " + ProcessLimits.descriptors()
                                : null;
            case "maxmemory-clients" -> isTiny(next.getLong(name)) ? SMALL_BUFFERS : null;
            case "client-output-buffer-limit" -> {
                OutputLimits limits = next.outputLimits();
                yield Stream.of(limits.normal(), limits.replica(), limits.pubsub())
                                .anyMatch(limit -> isTiny(limit.hardBytes()))
                        ? SMALL_BUFFERS
                        : null;
            }
            case "locale-collate" -> unknownLocale(next);
            default -> null;
        };
        if (harm != null) {
            throw new Refusal("Not setting " + name + " for the whole group. " + harm + ".");
        }
    }

    private static String tooFew(long servers) {
        return "With " + servers + " servers, writes would stop at the latest when one is lost";
    }

    private static boolean isTiny(long limitBytes) {
        return limitBytes > 0 && limitBytes < BUFFER_BYTES_MIN;
    }

    private static @Nullable String unknownLocale(ServerConfig next) {
        try {
            var _ = ServerCollation.of(next, "");
            return null;
        } catch (FatalConfigException unknown) {
            return "There is no such locale";
        }
    }

    /**
     * Returns a sentence about evictions after a space, or an empty string. Throws a {@link Refusal} if the memory limit would stop writes.
     *
     * @param share the part of the host's limit that the server has
     */
    static String checkMemory(String name, ServerConfig next, InfoFields info, double share) {
        long limit = (long) Math.ceil(next.getLong("maxmemory") * share);
        long used = info.number("used_memory", 0);
        if (!name.matches("maxmemory(-policy)?") || limit <= 0 || limit > used) {
            return "";
        }
        String policy = next.getString("maxmemory-policy");
        String cause = "A server uses " + used + " bytes, and " + (share < 1 ? "its share of " : "")
                + "maxmemory would be " + limit;
        if (limit <= info.number("used_memory_startup", 0) + info.number("mem_replication_backlog", 0)) {
            throw new Refusal(cause + ", which leaves nothing for keys.");
        } else if (!policy.startsWith("allkeys")) {
            throw new Refusal(cause + ". With maxmemory-policy " + policy
                    + ", that can stop all writes. Delete keys first, or use an allkeys policy.");
        }
        return " " + cause + ", so keys would be evicted.";
    }
}
