package dev.vedette.store.command.feed;

import dev.vedette.commands.Args;
import dev.vedette.store.command.CommandChecks;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A command from the master or the AOF that returned an error.
 *
 * @param name the command name, shortened and reduced to printable characters
 * @param error the error reply, including its code
 * @param explanation names the key or index if the command belongs to a feature that is not implemented; otherwise empty
 */
public record FailedCommand(String name, String error, String explanation) {

    /** AOF annotation: the next command also failed when the server first ran it, so the loader must accept its error. */
    public static final byte[] EXPECTED = "#ERROR-EXPECTED\r\n".getBytes(StandardCharsets.US_ASCII);

    private static final String UNKNOWN = "ERR unknown command";
    private static final int NAME_CHARS_MAX = 64;
    private static final Set<String> SCRIPTS = Set.of("eval", "evalsha", "fcall");

    /** Errors that are caused by the command itself and not by the data that it meets. */
    private static final Pattern NOT_UNDERSTOOD = Pattern.compile(
            "unknown (redis )?(sub)?command|wrong number of arg|syntax|unsupported|unrecognized|invalid|payload|bad data"
                    + "|DB index|noscript|not allowed|function not found|error compiling|internal error",
            Pattern.CASE_INSENSITIVE);

    static FailedCommand of(Args args, String error) {
        String name = printable(args.latin(0));
        boolean explained = args.count() > 1 && (error.startsWith(UNKNOWN) || changesIndexes(name));
        return new FailedCommand(name, error, explained ? explain(name, printable(args.latin(1))) : "");
    }

    /** The commands for suggestions are the only ones of the search module that write to a key. */
    private static boolean changesIndexes(String name) {
        return name.toUpperCase(Locale.ROOT).matches("_?FT\\.(?!SUG).*");
    }

    private static String explain(String name, String subject) {
        if (changesIndexes(name)) {
            return name + " changes '" + subject + "' in the search module. Vedette cannot apply this change; to"
                    + " continue without the index or dictionary, remove it on the source with FT.DROPINDEX or FT.DICTDEL.";
        }
        return name.contains(".")
                ? name + " writes to key '" + subject
                        + "' of a module type. Vedette loads such values from a snapshot, but cannot modify them."
                : "";
    }

    private static String printable(String text) {
        return text.substring(0, Math.min(text.length(), NAME_CHARS_MAX)).replaceAll("[^!-~]", "?");
    }

    /** Returns one line for INFO. It omits the arguments, because INFO needs no permission for keys. */
    public String cause() {
        if (isHeapFull()) {
            return CommandChecks.HEAP_FULL;
        }
        String type = changesIndexes(name) ? "a search feature" : "a module type";
        return name + " needs " + (explanation.isEmpty() ? "a command or option" : type) + " that Vedette lacks";
    }

    public boolean isHeapFull() {
        return error.strip().endsWith(CommandChecks.HEAP_FULL);
    }

    public boolean isUnknown() {
        return error.startsWith(UNKNOWN);
    }

    /** Returns true if the command is valid here and failed only because of the data, as with WRONGTYPE. */
    public boolean isUnderstood() {
        // A skipped index definition would give wrong search results, with no other sign.
        return !changesIndexes(name)
                && !isHeapFull()
                && !NOT_UNDERSTOOD.matcher(error).find();
    }

    /** Returns true for a script. Redis 6 and earlier propagate whole scripts, including those that end in an error. */
    public boolean isScript() {
        return SCRIPTS.contains(name.toLowerCase(Locale.ROOT));
    }
}
