package dev.vedette.tools.command;

import java.util.regex.Pattern;

/**
 * The meaning of an error reply. Services word a refusal as they like, so {@link #REFUSAL} is any error that is not recognized
 * as something else. A {@code Probe} confirms a refusal before a tool relies on it.
 */
public enum ErrorKind {

    /** The command is available, and another node has the key. */
    REDIRECT("MOVED|ASK"),

    /** The connection is not authenticated, so the error reveals nothing about the command. */
    LOGIN("NOAUTH|WRONGPASS|DENIED"),

    /** The server is loading its data or has lost its master, so it may have other data afterwards. */
    OUTAGE("LOADING|MASTERDOWN|NOMASTERLINK"),

    /** The same command may succeed soon. */
    TEMPORARY("BUSY|TRYAGAIN|CLUSTERDOWN|UNBLOCKED|TIMEOUT|IOERR"),

    /** The command is available, but the server's state, the key or the transaction prevents it. */
    STATE("OOM|MISCONF|NOREPLICAS|READONLY|WRONGTYPE|NOGROUP|BUSYKEY|CROSSSLOT|EXECABORT|INDOUBT"),

    /** The server lacks the command, forbids it or rejects its arguments. */
    REFUSAL("NOPERM|ERR unknown (sub)?command");

    /** The remedy for {@link #LOGIN}. A command with two deployments has separate options for each. */
    public static final String LOGIN_ADVICE =
            "Use --password-file, --password or REDISCLI_AUTH. The other deployment of an"
                    + " import, export or comparison needs --from-password-file, --to-password-file or --second-password-file instead.";

    /** A proxy has no error codes for its own trouble. A wrong match costs only a wait and a clear failure. */
    private static final Pattern TEMPORARY_WORDS = Pattern.compile(
            "(?i)try (again|later)|\\bretry|timed out|\\btimeout(?! is)|temporar(ily|y (error|failure))|(?<!already )\\bbusy"
                    + "|\\bloading|max number of clients|too many (requests|connections|clients)|throttl|rate.limit"
                    + "|failing over|not ready|service unavailable|connection (refused|reset|closed|lost)|no upstream");

    private final Pattern codes;

    ErrorKind(String codes) {
        this.codes = Pattern.compile("(" + codes + ")\\b");
    }

    public static ErrorKind of(String error) {
        for (ErrorKind kind : values()) {
            if (kind.codes.matcher(error).lookingAt()) {
                return kind;
            }
        }
        // Quoted text repeats the command's own arguments.
        return TEMPORARY_WORDS.matcher(error.replaceAll("'[^']*'|`[^`]*`", "")).find() ? TEMPORARY : REFUSAL;
    }

    /** Returns whether waiting may end the error. */
    public static boolean mayPass(String error) {
        ErrorKind kind = of(error);
        return kind == OUTAGE || kind == TEMPORARY;
    }

    /** Returns whether the error is Redis's own for a forbidden or unknown command, which needs no confirmation. */
    public static boolean isStandardRefusal(String error) {
        return REFUSAL.codes.matcher(error).lookingAt();
    }

    /** Returns whether the error proves that the server lacks the command, as opposed to hiding it from this user. */
    public static boolean isUnknownCommand(String error) {
        return isStandardRefusal(error) && !isAclDenial(error);
    }

    public static boolean isAclDenial(String error) {
        return error.startsWith("NOPERM");
    }

    /** Returns whether the ACL allows the command, but not its key. */
    public static boolean isKeyDenial(String error) {
        return isAclDenial(error) && !error.contains("command");
    }
}
