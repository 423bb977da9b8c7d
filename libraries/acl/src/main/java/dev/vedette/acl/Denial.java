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
        COMMAND,
        KEY,
        AUTH,
        CHANNEL;

        /** Returns the name shown in ACL LOG. */
        String word() {
            return name().toLowerCase(Locale.ROOT);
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
            case CLIENT ->
                "NOPERM this user has no permissions to "
                        + switch (reason) {
                            case KEY -> "access one of the keys used as arguments";
                            case CHANNEL -> "access one of the channels used as arguments";
                            default -> "run the '" + object + "' command";
                        };
            case EXEC ->
                "NOPERM ACLs rules changed between the moment the transaction was accumulated and the EXEC call. This"
                        + " command is no longer allowed for the following reason: no permission to "
                        + switch (reason) {
                            case KEY -> "touch the specified keys";
                            case CHANNEL -> "access one of the channels used as arguments";
                            default -> "execute the command or subcommand";
                        };
            case SCRIPT ->
                "ERR The user executing the script "
                        + switch (reason) {
                            case KEY -> "can't access at least one of the keys mentioned in the command arguments";
                            case CHANNEL -> "can't publish to the channel mentioned in the command";
                            default -> "can't run this command or subcommand";
                        };
        };
    }

    /** Returns the reply of ACL DRYRUN, which names the denied object. */
    String explanation() {
        return "This user has no permissions to " + (reason == Reason.COMMAND ? "run the '" : "access the '") + object
                + "' " + reason.word();
    }
}
