package dev.vedette.acl;

import java.util.Locale;

/**
 * The reason why a user may not run a command.
 *
 * @param reason the kind of permission that is missing
 * @param argument index of the denied argument; 0 if the command itself is denied
 * @param object the denied argument, or the command's full name
 * @param user the user's name
 */
public record Denial(Reason reason, int argument, String object, String user) {

    /** The kinds of denial, from least to most specific. */
    public enum Reason {
        DATABASE("db"),
        COMMAND("cmd"),
        KEY("key"),
        CHANNEL("channel"),
        AUTH("auth"),
        TLS_CERT("tls_cert");

        /** The name of the counter in INFO. */
        final String counter;

        Reason(String suffix) {
            this.counter = "acl_access_denied_" + suffix;
        }

        /** Returns the name shown in ACL LOG. */
        String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** Where the denied command came from. Each origin has its own error text. */
    public enum Origin {
        CLIENT,
        /** A transaction whose command was still allowed when it was queued. */
        EXEC,
        SCRIPT
    }

    String error(Origin origin) {
        return switch (origin) {
            case CLIENT -> "NOPERM " + summary();
            case EXEC ->
                "NOPERM ACLs rules changed between the moment the transaction was accumulated and the EXEC call. This"
                        + " command is no longer allowed for the following reason: no permission to "
                        + switch (reason) {
                            case KEY -> "touch the specified keys";
                            case CHANNEL -> "access one of the channels used as arguments";
                            case DATABASE -> "access database";
                            default -> "execute the command or subcommand";
                        };
            case SCRIPT -> "ERR ACL failure in script: " + summary();
        };
    }

    /** Returns the reason without the denied argument, which only an administrator may see. */
    private String summary() {
        return switch (reason) {
            case DATABASE -> "No permissions to access database";
            case KEY, CHANNEL -> "No permissions to access a " + reason.word();
            default -> explanation();
        };
    }

    /** Returns the reply of ACL DRYRUN, which names the denied object. */
    String explanation() {
        return "User " + user + " has no permissions to "
                + switch (reason) {
                    case DATABASE -> "access database " + object;
                    case COMMAND -> "run the '" + object + "' command";
                    default -> "access the '" + object + "' " + reason.word();
                };
    }
}
