package dev.vedette.acl;

import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A parsed ACL rule from ACL SETUSER, a {@code user} line or an ACL file. This type covers only the syntax; the caller
 * applies the rule and checks that its command names exist.
 */
sealed interface AclRule {

    /** Keyword rules. {@code ~*}, {@code &*}, {@code +@all} and {@code -@all} also parse to these. */
    enum Flag implements AclRule {
        ON,
        OFF,
        NOPASS,
        RESETPASS,
        SANITIZE_PAYLOAD,
        SKIP_SANITIZE_PAYLOAD,
        ALLKEYS,
        RESETKEYS,
        ALLCHANNELS,
        RESETCHANNELS,
        ALLDBS,
        RESETDBS,
        ALLCOMMANDS,
        NOCOMMANDS,
        CLEARSELECTORS,
        RESET
    }

    /**
     * A password rule: {@code >password}, {@code #hash}, {@code <password} or {@code !hash}.
     *
     * @param hash 64 lowercase hexadecimal digits; null if the rule contains a malformed hash
     * @param add true to add the password, false to remove it
     */
    record Password(@Nullable String hash, boolean add) implements AclRule {}

    /**
     * A key rule: {@code ~pattern}, {@code %R~pattern}, {@code %W~pattern} or {@code %RW~pattern}.
     *
     * @param read true if the keys may be read
     * @param write true if the keys may be written; both flags are false for a malformed rule
     */
    record Keys(String pattern, boolean read, boolean write) implements AclRule {

        /** Returns the rule in canonical form. */
        public String text() {
            return (read && write ? "~" : read ? "%R~" : "%W~") + pattern;
        }

        /** Returns true if the rule is syntactically valid. A user with {@code allkeys} still rejects it. */
        public boolean isWellFormed() {
            return (read || write) && !ByteText.hasBlankOrZero(pattern);
        }
    }

    /** A channel rule: {@code &pattern}. */
    record Channels(String pattern) implements AclRule {

        /** Returns true if the rule is syntactically valid. A user with {@code allchannels} still rejects it. */
        public boolean isWellFormed() {
            return !ByteText.hasBlankOrZero(pattern);
        }
    }

    /**
     * A command rule: {@code +command}, {@code -command}, {@code +@category} or {@code +container|subcommand}.
     *
     * @param about the text after the sign, as written
     */
    record Commands(String about, boolean allow) implements AclRule {}

    /** A database rule: {@code db=0,1}. It replaces the allowed databases. */
    record Databases(String list) implements AclRule {}

    /** A selector: {@code (rule rule ...)}, an independent set of permissions. */
    record Selector(List<String> rules) implements AclRule {}

    /** An unrecognized rule. */
    record Unknown() implements AclRule {}

    /** Parses one rule. Keywords are case-insensitive; patterns and passwords are case-sensitive. */
    static AclRule of(String rule) {
        AclRule flag = flag(ByteText.lower(rule));
        if (flag != null) {
            return flag;
        }
        if (rule.isEmpty()) {
            return new Unknown();
        }
        if (rule.regionMatches(true, 0, "db=", 0, 3)) {
            return new Databases(rule.substring(3));
        }
        String rest = rule.substring(1);
        return switch (rule.charAt(0)) {
            case '>' -> new Password(PasswordHash.of(ByteText.bytes(rest)), true);
            case '<' -> new Password(PasswordHash.of(ByteText.bytes(rest)), false);
            case '#' -> new Password(PasswordHash.isWellFormed(rest) ? rest : null, true);
            case '!' -> new Password(PasswordHash.isWellFormed(rest) ? rest : null, false);
            case '~' -> new Keys(rest, true, true);
            case '%' -> keysOfKind(rest);
            case '&' -> new Channels(rest);
            case '+' -> new Commands(rest, true);
            case '-' -> new Commands(rest, false);
            case '(' -> rule.endsWith(")") ? selector(rest.substring(0, rest.length() - 1)) : new Unknown();
            default -> new Unknown();
        };
    }

    private static @Nullable Flag flag(String word) {
        return switch (word) {
            case "on" -> Flag.ON;
            case "off" -> Flag.OFF;
            case "nopass" -> Flag.NOPASS;
            case "resetpass" -> Flag.RESETPASS;
            case "sanitize-payload" -> Flag.SANITIZE_PAYLOAD;
            case "skip-sanitize-payload" -> Flag.SKIP_SANITIZE_PAYLOAD;
            case "allkeys", "~*" -> Flag.ALLKEYS;
            case "resetkeys" -> Flag.RESETKEYS;
            case "allchannels", "&*" -> Flag.ALLCHANNELS;
            case "resetchannels" -> Flag.RESETCHANNELS;
            case "allcommands", "+@all" -> Flag.ALLCOMMANDS;
            case "nocommands", "-@all" -> Flag.NOCOMMANDS;
            case "alldbs" -> Flag.ALLDBS;
            case "resetdbs" -> Flag.RESETDBS;
            case "clearselectors" -> Flag.CLEARSELECTORS;
            case "reset" -> Flag.RESET;
            default -> null;
        };
    }

    private static Keys keysOfKind(String rule) {
        boolean read = false;
        boolean write = false;
        int at = 0;
        while (at < rule.length() && rule.charAt(at) != '~') {
            char kind = rule.charAt(at++);
            if ((kind == 'R' || kind == 'r') && !read) {
                read = true;
            } else if ((kind == 'W' || kind == 'w') && !write) {
                write = true;
            } else {
                return new Keys("", false, false);
            }
        }
        return new Keys(rule.substring(Math.min(at + 1, rule.length())), read, write);
    }

    private static AclRule selector(String rules) {
        List<String> words = Words.split(rules);
        return new Selector(words == null ? List.of() : List.copyOf(words));
    }

    /**
     * Groups arguments into rules by joining each parenthesized selector into one string.
     *
     * @return null if a parenthesis is not closed; {@link #unclosed} returns the offending argument
     */
    static @Nullable List<String> join(List<String> words) {
        List<String> rules = new ArrayList<>();
        StringBuilder open = null;
        for (String word : words) {
            if (open == null && word.startsWith("(") && !word.endsWith(")")) {
                open = new StringBuilder(word);
            } else if (open != null) {
                open.append(' ').append(word);
                if (word.endsWith(")")) {
                    rules.add(open.toString());
                    open = null;
                }
            } else {
                rules.add(word);
            }
        }
        return open == null ? rules : null;
    }

    /** Returns the argument with the unclosed parenthesis. */
    static String unclosed(List<String> words) {
        String open = null;
        for (String word : words) {
            if (word.endsWith(")")) {
                open = null;
            } else if (open == null && word.startsWith("(")) {
                open = word;
            }
        }
        return Objects.requireNonNull(open, "every parenthesis is closed");
    }
}
