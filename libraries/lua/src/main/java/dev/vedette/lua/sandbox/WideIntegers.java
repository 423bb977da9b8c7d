package dev.vedette.lua.sandbox;

import dev.vedette.lua.Lua;
import dev.vedette.lua.LuaError;
import dev.vedette.lua.LuaState;
import dev.vedette.syntax.ByteText;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Gives {@code string.format} and {@code tonumber} 64-bit integers on Windows. Both use C's {@code long}, which has 32 bits
 * there, so {@code %d} would corrupt a timestamp in milliseconds. The C functions still report invalid arguments.
 */
final class WideIntegers {
    private static final String WRAPPERS = """
            local format_integers, parse_unsigned = ...
            local format, tonumber = string.format, tonumber

            function string.format(...)
              return (format(format_integers(...)))
            end

            function _G.tonumber(...)
              local number, text, base = tonumber(...), ...
              return number and base and parse_unsigned(text, base) or number
            end
            """;

    /** The groups are the flags, the width, the precision and the conversion. Lua limits their lengths. */
    private static final Pattern DIRECTIVE = Pattern.compile("%([-+ #0]{0,5}+)([1-9]\\d?)?+(?:\\.(\\d{0,2}+))?+(.?)");

    private WideIntegers() {}

    /** Wraps the two functions. Errors in the wrappers are located in {@code chunkName}. */
    static void define(LuaState state, String chunkName) {
        Lua.pushClosure(state.main(), state.callback(WideIntegers::formatIntegers), 0);
        Lua.pushClosure(state.main(), state.callback(WideIntegers::parseUnsigned), 0);
        state.runTrusted(ByteText.bytes(WRAPPERS), chunkName, 2, 0);
    }

    /** Returns the arguments of {@code format}, with each integer replaced by its text and its directive by {@code %s}. */
    private static int formatIntegers(long thread) {
        int count = Lua.top(thread);
        if (count == 0 || Lua.type(thread, 1) != Lua.STRING) {
            return count;
        }
        Matcher directive = DIRECTIVE.matcher(ByteText.of(Arguments.string(thread, 1)));
        StringBuilder format = new StringBuilder();
        int argument = 1;
        while (argument < count && directive.find()) {
            if (!directive.group().equals("%%")) {
                argument++;
                if (directive.group(4).matches("[diouxX]") && Lua.isNumeric(thread, argument)) {
                    Lua.push(thread, formatInteger(directive, Lua.number(thread, argument)));
                    Lua.replace(thread, argument);
                    directive.appendReplacement(format, "%s");
                }
            }
        }
        Lua.push(thread, directive.appendTail(format).toString());
        Lua.replace(thread, 1);
        return count;
    }

    private static String formatInteger(Matcher directive, double number) {
        String flags = directive.group(1);
        int width = directive.group(2) == null ? 0 : Integer.parseInt(directive.group(2));
        String precision = directive.group(3);
        String conversion = directive.group(4);

        long signed = (long) number;
        long unsigned = number < 0x1p63 ? signed : (long) (number - 0x1p64);
        String digits = switch (conversion) {
            case "o" -> (flags.contains("#") ? "0" : "") + digits(unsigned, 8);
            case "u" -> digits(unsigned, 10);
            case "x" -> digits(unsigned, 16);
            case "X" -> digits(unsigned, 16).toUpperCase(Locale.ROOT);
            default -> digits(Math.abs(signed), 10);
        };
        String prefix = switch (conversion) {
            case "o", "u" -> "";
            case "x", "X" -> flags.contains("#") && unsigned != 0 ? "0" + conversion : "";
            default -> signed < 0 ? "-" : positiveSign(flags);
        };
        int minDigits = 1;
        if (precision != null) {
            minDigits = Integer.parseInt("0" + precision);
        } else if (flags.contains("0") && !flags.contains("-")) {
            minDigits = Math.max(1, width - prefix.length());
        }
        String text = prefix + "0".repeat(Math.max(0, minDigits - digits.length())) + digits;
        String padding = " ".repeat(Math.max(0, width - text.length()));
        return flags.contains("-") ? text + padding : padding + text;
    }

    /** Returns the significant digits, of which zero has none. */
    private static String digits(long unsigned, int radix) {
        return unsigned == 0 ? "" : Long.toUnsignedString(unsigned, radix);
    }

    private static String positiveSign(String flags) {
        if (flags.contains("+")) {
            return "+";
        }
        return flags.contains(" ") ? " " : "";
    }

    /** Converts a text and a base that {@code tonumber} has accepted, as a 64-bit strtoul does. Base 10 returns nothing. */
    private static int parseUnsigned(long thread) throws LuaError {
        int base = Arguments.integer(thread, 2, "tonumber");
        if (base == 10) {
            return 0;
        }
        String text = ByteText.of(Arguments.string(thread, 1)).split("\0", 2)[0].strip();
        long value;
        try {
            value = Long.parseUnsignedLong(text.replaceFirst(base == 16 ? "^[-+]?(0[xX])?" : "^[-+]", ""), base);
            value = text.startsWith("-") ? -value : value;
        } catch (NumberFormatException overflow) {
            value = -1;
        }
        Lua.push(thread, Double.parseDouble(Long.toUnsignedString(value)));
        return 1;
    }
}
