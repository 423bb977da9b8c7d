package dev.vedette.store.command.feed;

import dev.vedette.commands.Args;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A command from the master or the AOF that returned an error.
 *
 * @param name the command name, shortened and reduced to printable characters
 * @param error the error reply, including its code
 * @param explanation a sentence that names the key and its type if the type is not implemented, or an empty string
 */
public record FailedCommand(String name, String error, String explanation) {

    /** AOF annotation: the next command also failed when the server first ran it, so the loader must accept its error. */
    public static final byte[] EXPECTED = "#ERROR-EXPECTED\r\n".getBytes(StandardCharsets.US_ASCII);

    private static final int NAME_CHARS_MAX = 64;
    private static final Set<String> SCRIPTS = Set.of("eval", "evalsha", "fcall");

    /** Errors that are caused by the command itself and not by the data that it meets. */
    private static final Pattern NOT_UNDERSTOOD = Pattern.compile(
            "unknown (redis )?(sub)?command|wrong number of arg|syntax|unsupported|unrecognized|invalid|payload|bad data"
                    + "|DB index|noscript|not allowed|function not found|error compiling|internal error",
            Pattern.CASE_INSENSITIVE);

    static FailedCommand of(Args args, String error) {
        String name = args.latin(0);
        String type = args.count() > 1 ? unimplementedType(printable(name).toUpperCase(Locale.ROOT)) : null;
        String explanation = type == null
                ? ""
                : printable(name) + " writes to key '" + printable(args.latin(1)) + "' of " + type
                        + ". Vedette loads such values from a snapshot, but cannot modify them.";
        return new FailedCommand(printable(name), error, explanation);
    }

    private static String printable(String text) {
        return text.substring(0, Math.min(text.length(), NAME_CHARS_MAX)).replaceAll("[^!-~]", "?");
    }

    private static @Nullable String unimplementedType(String command) {
        return switch (command) {
            case "ARSET", "ARMSET", "ARDEL", "ARDELRANGE", "ARINSERT", "ARRING", "ARSEEK" -> "the type array";
            case "VADD", "VREM", "VSETATTR" -> "the type vectorset";
            default -> command.contains(".") ? "a module type" : null;
        };
    }

    public boolean isUnknown() {
        return error.startsWith("ERR unknown command");
    }

    /** Returns true if the command is valid here and failed only because of the data, as with WRONGTYPE. */
    public boolean isUnderstood() {
        return !NOT_UNDERSTOOD.matcher(error).find();
    }

    /** Returns true for a script. Redis 6 and earlier propagate whole scripts, including those that end in an error. */
    public boolean isScript() {
        return SCRIPTS.contains(name.toLowerCase(Locale.ROOT));
    }
}
