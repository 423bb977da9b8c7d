package dev.vedette.commands;

import dev.vedette.syntax.ByteText;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Error replies shared by several command families. The text must match Redis 7.0, because clients depend on it. */
public final class Errors {
    public static final String WRONGTYPE = "WRONGTYPE Operation against a key holding the wrong kind of value";
    public static final String SYNTAX = "ERR syntax error";
    public static final String NOT_AN_INTEGER = "ERR value is not an integer or out of range";
    public static final String NOT_A_FLOAT = "ERR value is not a valid float";
    public static final String OUT_OF_RANGE = "ERR value is out of range";
    public static final String INVALID_SLOT = "ERR Invalid or out of range slot";
    public static final String MUST_BE_POSITIVE = "ERR value is out of range, must be positive";
    public static final String NO_SUCH_KEY = "ERR no such key";
    public static final String SAME_OBJECT = "ERR source and destination objects are the same";
    public static final String INDEX_OUT_OF_RANGE = "ERR index out of range";
    public static final String OVERFLOW = "ERR increment or decrement would overflow";
    public static final String STRING_TOO_LONG = "ERR string exceeds maximum allowed size (proto-max-bulk-len)";
    public static final String READONLY = "READONLY You can't write against a read only replica.";
    public static final String NOREPLICAS = "NOREPLICAS Not enough good replicas to write.";
    public static final String MASTERDOWN =
            "MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.";
    public static final String LOADING = "LOADING Redis is loading the dataset in memory";
    public static final String NOAUTH = "NOAUTH Authentication required.";
    public static final String OOM = "OOM command not allowed when used memory > 'maxmemory'.";
    public static final String EXECABORT = "EXECABORT Transaction discarded because of previous errors.";
    public static final String MISCONF =
            "MISCONF Redis is configured to save RDB snapshots, but it's currently unable to persist to disk. Commands"
                    + " that may modify the data set are disabled, because this instance is configured to report errors"
                    + " during writes if RDB snapshotting fails (stop-writes-on-bgsave-error option). Please check the"
                    + " Redis logs for details about the RDB error.";

    public static final String REDIRECT = "REDIRECT ";

    public static final String CLIENT_NAME = "ERR Client names cannot contain spaces, newlines or special characters.";

    private static final int QUOTED_MAX = 128;

    private Errors() {}

    /** Returns the reply that sends a client with CLIENT CAPA REDIRECT to the master. */
    public static String redirect(@Nullable String host, int port) {
        return REDIRECT + host + ":" + port;
    }

    /** Returns the error for a wrong number of arguments. */
    public static String arity(String fullName) {
        return "ERR wrong number of arguments for '" + fullName + "' command";
    }

    /** Strips the generic {@code ERR} code from an error, for embedding in another message. */
    public static String withoutCode(String error) {
        return error.startsWith("ERR ") ? error.substring("ERR ".length()) : error;
    }

    /** Returns the error for an unknown command, as a byte string. */
    public static String unknownCommand(Args args) {
        StringBuilder shown = new StringBuilder();
        for (int i = 1; i < args.count() && shown.length() < QUOTED_MAX; i++) {
            String argument = shorten(args, i, QUOTED_MAX - shown.length());
            shown.append('\'').append(argument).append("' ");
        }
        return "ERR unknown command '" + shorten(args, 0, QUOTED_MAX) + "', with args beginning with: " + shown;
    }

    /** Returns the error for an unknown subcommand, as a byte string. */
    public static String unknownSubcommand(Args args, CommandSpec<?> container) {
        return "ERR unknown subcommand '" + shorten(args, 1, QUOTED_MAX) + "'. Try "
                + container.name().toUpperCase(Locale.ROOT) + " HELP.";
    }

    /** Returns the error for a subcommand with an invalid name or argument count. */
    public static String subcommandSyntax(String container, String subcommand) {
        return "ERR unknown subcommand or wrong number of arguments for '" + subcommand + "'. Try " + container
                + " HELP.";
    }

    private static String shorten(Args args, int i, int max) {
        byte[] prefix = new byte[Math.min(args.length(i), max)];
        args.read(i, 0, prefix, 0, prefix.length);
        return ByteText.of(prefix);
    }
}
