package dev.vedette.console.shell;

import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Classifies commands by their effect on the connection. */
final class ConnectionEffects {
    private static final Set<String> STATEFUL = Set.of(
            "SELECT",
            "MULTI",
            "WATCH",
            "AUTH",
            "READONLY",
            "ASKING",
            "HELLO",
            "CLIENT SETNAME",
            "CLIENT SETINFO",
            "CLIENT TRACKING",
            "CLIENT NO-TOUCH",
            "CLIENT NO-EVICT",
            "CLIENT CAPA",
            "CLIENT IMPORT-SOURCE");

    private static final Set<String> STREAMING = Set.of(
            "SUBSCRIBE",
            "PSUBSCRIBE",
            "SSUBSCRIBE",
            "UNSUBSCRIBE",
            "PUNSUBSCRIBE",
            "SUNSUBSCRIBE",
            "MONITOR",
            "SYNC",
            "PSYNC",
            "CLIENT REPLY",
            "SCRIPT DEBUG",
            "REPLCONF");

    private ConnectionEffects() {}

    /** Returns whether the command affects only the commands that follow it on the same connection. */
    static boolean isStateful(List<String> command) {
        boolean changesNothing = command.size() == 1 && command.getFirst().equalsIgnoreCase("HELLO")
                || String.join(" ", command).equalsIgnoreCase("SELECT 0");
        return !changesNothing && isOneOf(STATEFUL, command);
    }

    /** Returns whether the connection would no longer deliver exactly one reply per command. */
    static boolean isStreaming(List<String> command) {
        return isOneOf(STREAMING, command);
    }

    private static boolean isOneOf(Set<String> names, List<String> command) {
        String name = command.getFirst().toUpperCase(Locale.ROOT);
        return names.contains(name)
                || command.size() > 1
                        && names.contains(name + " " + command.get(1).toUpperCase(Locale.ROOT));
    }
}
