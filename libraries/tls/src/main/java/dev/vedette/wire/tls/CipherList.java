package dev.vedette.wire.tls;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The meaning of a {@code tls-ciphers} value, in the syntax of {@code openssl-ciphers(1)}. Both engines get their ciphers
 * from here. As in OpenSSL, an unknown name selects nothing.
 *
 * @param enabled in order of preference, never empty
 * @param named the enabled ciphers that the value lists by name rather than by keyword
 */
record CipherList(List<Cipher> enabled, List<Cipher> named, SecurityLevel level) {

    /** Applies when {@code tls-ciphers} is not set: only ciphers with forward secrecy. */
    private static final String UNSET = "ECDHE";

    private static final String LEVEL = "@SECLEVEL=";

    static CipherList parse(@Nullable String expression) throws TlsException {
        // Disabled ciphers keep a position too: it decides their order when a later rule enables them.
        List<Cipher> off = new ArrayList<>(Cipher.ALL);
        List<Cipher> on = new ArrayList<>();
        List<Cipher> named = new ArrayList<>();
        SecurityLevel level = SecurityLevel.UNRESTRICTED;
        String rules = (expression == null ? UNSET : expression).replaceFirst("^DEFAULT", "ALL:");
        for (String rule : rules.split("[:;, ]+|(?=[!@])")) {
            if (rule.isEmpty()) {
                continue;
            }
            if (rule.equals("@STRENGTH")) {
                on.sort(Comparator.comparingInt(Cipher::bits).reversed());
            } else if (rule.matches(LEVEL + "[0-3]")) {
                level = SecurityLevel.values()[Integer.parseInt(rule.substring(LEVEL.length()))];
            } else if (rule.startsWith("@") || !rule.matches("[-+=.!\\w]+")) {
                throw invalid(expression, "'" + rule + "' is not supported");
            } else {
                apply(rule, off, on);
                Cipher.ALL.stream().filter(cipher -> cipher.isNamed(rule)).forEach(named::add);
            }
        }
        if (level == SecurityLevel.THREE) {
            on.removeIf(cipher -> !cipher.hasForwardSecrecy());
        }
        if (on.isEmpty()) {
            throw invalid(
                    expression, "no supported cipher matches; use ECDHE or RSA key exchange with AES or ChaCha20");
        }
        named.retainAll(on);
        return new CipherList(List.copyOf(on), List.copyOf(named), level);
    }

    /** Applies one rule, moving ciphers between the disabled and the enabled list. */
    private static void apply(String rule, List<Cipher> off, List<Cipher> on) {
        char operator = rule.charAt(0);
        String[] terms = ("!-+".indexOf(operator) < 0 ? rule : rule.substring(1)).split("\\+", -1);
        Predicate<Cipher> selected = cipher ->
                Arrays.stream(terms).allMatch(term -> cipher.keywords().contains(term) || cipher.isNamed(term));
        switch (operator) {
            case '!' -> {
                on.removeIf(selected);
                off.removeIf(selected);
            }
            case '-' -> off.addAll(0, take(on, selected));
            case '+' -> on.addAll(take(on, selected));
            default -> on.addAll(take(off, selected));
        }
    }

    private static List<Cipher> take(List<Cipher> from, Predicate<Cipher> selected) {
        List<Cipher> taken = from.stream().filter(selected).toList();
        from.removeAll(taken);
        return taken;
    }

    private static TlsException invalid(@Nullable String expression, String reason) {
        return new TlsException("Failed to configure ciphers: " + expression + ": " + reason);
    }
}
