package dev.vedette.console.shell;

import dev.vedette.console.api.Role;
import dev.vedette.console.client.CommandTable;
import dev.vedette.syntax.ByteText;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Derives the minimum role for a shell command from its flags, categories and keys in the node's command table. */
final class ShellPermissions {

    /**
     * Diagnostics and routine operations. The table gives them the same {@code admin} flag as SHUTDOWN. They also work while a
     * node cannot reply to COMMAND INFO, as during a long script.
     */
    private static final Pattern FOR_OPERATORS = Pattern.compile(
            "(auth|hello|bgsave|bgrewriteaof|save|failover|monitor|client|slowlog|commandlog|latency|hotkeys"
                    + "|(script|function) kill|module list|acl (cat|whoami)"
                    + "|cluster (info|nodes|slots|shards|keyslot|myid|replicas|slaves|voters|getslotmigrations"
                    + "|count-failure-reports|migration status)"
                    + "|sentinel ((master|replica|slave|sentinel)s|master|primary|primaries|ckquorum|myid|info-cache|help"
                    + "|get-(master|primary)-addr-by-name|pending-scripts|failover|quorum status))( .*)?",
            Pattern.DOTALL);

    /** Not flagged as administrative by every server. Sentinels take their configuration from the hello channel. */
    private static final Pattern FOR_ADMINISTRATORS =
            Pattern.compile("_.*|ft\\._?(config|drop|debug).*|script flush.*|publish __sentinel__.*", Pattern.DOTALL);

    /** Other modules can flag a command as they like, even one that runs code. */
    private static final Pattern OF_KNOWN_MODULE = Pattern.compile("(json|ts|bf|cf|cms|topk|tdigest|ft)\\..*");

    private ShellPermissions() {}

    /** Returns the role; empty if it depends on an entry that the table lacks. */
    static Optional<Role> needed(List<String> command, CommandTable table) {
        String start = ByteText.lower(String.join(" ", command.subList(0, Math.min(3, command.size()))));
        if (FOR_ADMINISTRATORS.matcher(start).matches()) {
            return Optional.of(Role.ADMINISTRATOR);
        } else if (FOR_OPERATORS.matcher(start).matches()) {
            return Optional.of(Role.OPERATOR);
        }
        return table.find(command).map(entry -> isAdministrative(entry) ? Role.ADMINISTRATOR : Role.OPERATOR);
    }

    private static boolean isAdministrative(CommandTable.Entry entry) {
        List<String> flags = entry.flags();
        boolean writes = flags.contains("write");
        // FLUSHALL and MIGRATE, but not SORT or RESTORE, which write only the keys that they name.
        boolean reachesFar = writes && entry.categories().contains("@dangerous") && entry.firstKey() != 1;
        // A script that is run with keys, or a change to the functions.
        boolean runsCode = entry.categories().contains("@scripting")
                && !flags.contains("readonly")
                && (writes || flags.contains("movablekeys"));
        boolean foreign = (entry.name().contains(".") || (flags.contains("module") && entry.firstKey() <= 0))
                && !OF_KNOWN_MODULE.matcher(entry.name()).matches();
        return flags.contains("admin") || reachesFar || runsCode || foreign;
    }
}
