package dev.vedette.console.shell;

import dev.vedette.console.api.Role;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Determines the minimum role for a shell command. */
final class ShellPermissions {

    /** Commands that flush, stop or reconfigure a server, reveal its passwords, or run code that could. */
    private static final Set<String> ADMINISTRATIVE = Set.of(
            "FLUSHALL",
            "FLUSHDB",
            "SWAPDB",
            "SHUTDOWN",
            "REPLICAOF",
            "SLAVEOF",
            "DEBUG",
            "PFDEBUG",
            "CONFIG",
            "MIGRATE",
            "EVAL",
            "EVALSHA",
            "FCALL",
            "SYNC",
            "PSYNC",
            "REPLCONF",
            "CONTROL");

    /** Container commands of which operators may run only the listed subcommands. */
    private static final Map<String, Set<String>> FOR_OPERATORS = Map.of(
            "ACL", Set.of("WHOAMI", "CAT"),
            "MODULE", Set.of("LIST"),
            "SCRIPT", Set.of("EXISTS", "KILL"),
            "FUNCTION", Set.of("LIST", "STATS", "KILL"),
            "CLUSTER", Set.of("INFO", "NODES", "SLOTS", "SHARDS", "KEYSLOT", "MYID", "GETSLOTMIGRATIONS"),
            "SENTINEL",
                    Set.of(
                            "MASTERS",
                            "MASTER",
                            "REPLICAS",
                            "SLAVES",
                            "SENTINELS",
                            "GET-MASTER-ADDR-BY-NAME",
                            "CKQUORUM",
                            "MYID",
                            "INFO-CACHE",
                            "FAILOVER"));

    /** The core commands, and those of JSON, time series and the probabilistic types. */
    private static final Pattern KNOWN_NAME = Pattern.compile("((JSON|TS|BF|CF|CMS|TOPK|TDIGEST)\\.)?[A-Z_]+");

    /** The search commands that delete no index or key, and change no setting. */
    private static final Pattern SEARCH_FOR_OPERATORS = Pattern.compile(
            "FT\\.(SEARCH|AGGREGATE|CURSOR|INFO|_LIST|TAGVALS|EXPLAIN(CLI)?|PROFILE|HYBRID|SUG(ADD|DEL|GET|LEN)"
                    + "|CREATE|ALTER|ALIAS(ADD|UPDATE|DEL))");

    private ShellPermissions() {}

    static Role needed(List<String> command) {
        String name = command.getFirst().toUpperCase(Locale.ROOT);
        String first = command.size() > 1 ? command.get(1).toUpperCase(Locale.ROOT) : "";
        Set<String> allowed = FOR_OPERATORS.get(name);
        boolean administrative = ADMINISTRATIVE.contains(name)
                || allowed != null && !allowed.contains(first) && !isQuorumStatus(command)
                // The effects of other modules' commands are unknown.
                || !KNOWN_NAME.matcher(name).matches()
                        && !SEARCH_FOR_OPERATORS.matcher(name).matches()
                // Sentinels accept configuration updates from this channel.
                || name.equals("PUBLISH") && first.startsWith("__SENTINEL__");
        return administrative ? Role.ADMINISTRATOR : Role.OPERATOR;
    }

    private static boolean isQuorumStatus(List<String> command) {
        return command.size() > 2 && String.join(" ", command.subList(0, 3)).equalsIgnoreCase("SENTINEL QUORUM STATUS");
    }
}
