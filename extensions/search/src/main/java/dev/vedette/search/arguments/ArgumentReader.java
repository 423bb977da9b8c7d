package dev.vedette.search.arguments;

import dev.vedette.commands.Args;
import dev.vedette.search.limits.SearchException;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Doubles;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Reads a range of a command's arguments in order. A missing or invalid value is a {@link SearchException} that names the
 * {@code subject}, which is usually the current option.
 */
public final class ArgumentReader {

    private final Args args;
    private final int end;
    private int at;

    /** Reads from this index to the last argument. */
    public ArgumentReader(Args args, int first) {
        this(args, first, args.count());
    }

    private ArgumentReader(Args args, int first, int end) {
        this.args = args;
        this.end = end;
        at = first;
    }

    /** Returns the index of the next argument in the command. */
    public int position() {
        return at;
    }

    public int remaining() {
        return end - at;
    }

    public boolean hasNext() {
        return at < end;
    }

    /** Returns whether the argument {@code ahead} positions after the next one is this keyword, ignoring ASCII case. */
    public boolean peekIs(int ahead, String keyword) {
        return ahead < remaining() && args.is(at + ahead, keyword.toLowerCase(Locale.ROOT));
    }

    /** Consumes the next argument if it is this keyword. */
    public boolean accept(String keyword) {
        boolean found = peekIs(0, keyword);
        if (found) {
            at++;
        }
        return found;
    }

    /** Consumes the next argument if it is the name of one of the constants, and returns that constant. */
    public <E extends Enum<E>> @Nullable E acceptAny(Collection<E> constants) {
        for (E constant : constants) {
            if (accept(constant.name())) {
                return constant;
            }
        }
        return null;
    }

    public byte[] bytes(String subject) {
        return args.bytes(next(subject));
    }

    /** Reads an argument with one char per byte. */
    public String byteText(String subject) {
        return args.latin(next(subject));
    }

    /** Reads UTF-8. Malformed text is rejected, because it would not survive being written and parsed again. */
    public String text(String subject) {
        byte[] bytes = bytes(subject);
        String text = new String(bytes, StandardCharsets.UTF_8);
        if (!Arrays.equals(bytes, text.getBytes(StandardCharsets.UTF_8))) {
            throw badArguments(subject, quote(text) + " is not valid UTF-8");
        }
        return text;
    }

    /** Reads a count and that many texts. */
    public List<String> texts(String subject) {
        List<String> texts = new ArrayList<>();
        for (ArgumentReader list = counted(subject); list.hasNext(); ) {
            texts.add(list.text(subject));
        }
        return texts;
    }

    /** Reads a property's name with one char per byte, and removes a leading {@code @}. */
    public String property(String subject) {
        String name = byteText(subject);
        return name.startsWith("@") ? name.substring(1) : name;
    }

    public int integer(String subject, int min, int max) {
        return (int) longInteger(subject, min, max);
    }

    /** Reads an integer without an upper bound. A value beyond the range of an int becomes the largest int. */
    public int atLeast(String subject, int min) {
        return (int) Math.min(longInteger(subject, min, Long.MAX_VALUE), Integer.MAX_VALUE);
    }

    public long longInteger(String subject, long min, long max) {
        long value;
        try {
            value = Long.parseLong(byteText(subject));
        } catch (NumberFormatException e) {
            throw notConvertible(subject);
        }
        if (value < min || value > max) {
            String range = max == Long.MAX_VALUE ? "at least " + min : min + " to " + max;
            throw badArguments(subject, "Value is outside acceptable bounds (" + range + ")");
        }
        return value;
    }

    /** Reads a number that is not negative and fits a float. */
    public double decimal(String subject) {
        byte[] bytes = bytes(subject);
        double value = Doubles.parse(bytes, 0, bytes.length);
        if (Double.isNaN(value)) {
            throw notConvertible(subject);
        }
        if (value < 0 || value > Float.MAX_VALUE) {
            throw badArguments(subject, "Value is outside acceptable bounds");
        }
        return Math.abs(value);
    }

    /** Consumes a count and that many arguments, and returns a reader of those. */
    public ArgumentReader counted(String subject) {
        int count = atLeast(subject, 0);
        if (count > remaining()) {
            throw missing(subject);
        }
        at += count;
        return new ArgumentReader(args, at - count, at);
    }

    /** Returns an independent reader of the remaining arguments. */
    public ArgumentReader rest() {
        return new ArgumentReader(args, at, end);
    }

    /** Returns the next argument for an error message, without consuming it. */
    public String quoteNext() {
        return quote(hasNext() ? args.text(at) : "");
    }

    private int next(String subject) {
        if (!hasNext()) {
            throw missing(subject);
        }
        return at++;
    }

    /** Like {@link #quote}, for text with one char per byte. */
    public static String quoteBytes(String byteText) {
        return "`" + ByteText.decode(SearchException.excerpt(byteText)) + "`";
    }

    /** Formats a client's text for an error message. */
    public static String quote(String text) {
        return "`" + SearchException.excerpt(text) + "`";
    }

    public static SearchException badArguments(String subject, String cause) {
        return new SearchException("Bad arguments for " + subject + ": " + cause);
    }

    private static SearchException missing(String subject) {
        return badArguments(subject, "Expected an argument, but none provided");
    }

    private static SearchException notConvertible(String subject) {
        return badArguments(subject, "Could not convert argument to expected type");
    }
}
