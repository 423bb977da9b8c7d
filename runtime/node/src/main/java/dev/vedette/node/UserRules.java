package dev.vedette.node;

import dev.vedette.acl.Acl;
import dev.vedette.acl.PasswordHash;
import dev.vedette.syntax.ByteText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads and derives ACL rules in the form that {@link Acl#describe(String)} returns. */
final class UserRules {

    /** Enough for Sentinel clients and forwarders to find and follow the master. */
    private static final String DISCOVERY = "&* +ping +info +role +subscribe +unsubscribe +psubscribe +punsubscribe"
            + " +client|setname +client|setinfo +sentinel|get-master-addr-by-name +sentinel|get-primary-addr-by-name"
            + " +sentinel|master +sentinel|masters +sentinel|replicas +sentinel|slaves +sentinel|sentinels +sentinel|ckquorum";

    private static final Pattern COVERS_SETUSER =
            Pattern.compile("[+-](@all|@admin|@dangerous|@slow|acl|acl\\|setuser)");

    private UserRules() {}

    /** Returns the passwords as {@code #hash} rules, oldest first. */
    static List<String> passwords(String rules) {
        return words(rules).filter(word -> word.startsWith("#")).toList();
    }

    static boolean needsNoPassword(String rules) {
        return words(rules).anyMatch("nopass"::equals);
    }

    /** Returns whether the user can log in and run ACL SETUSER, and so can grant itself anything. */
    static boolean isAdministrator(String rules) {
        List<String> words =
                words(rules).takeWhile(word -> !word.startsWith("(")).toList();
        List<String> deciding =
                words.stream().filter(COVERS_SETUSER.asMatchPredicate()).toList();
        return canLogIn(rules) && !deciding.isEmpty() && deciding.getLast().startsWith("+");
    }

    static boolean canLogIn(String rules) {
        return words(rules).anyMatch("on"::equals)
                && (needsNoPassword(rules) || !passwords(rules).isEmpty());
    }

    static boolean admitsAdministrator(String rules, String password) {
        List<String> hashes =
                passwords(rules).stream().map(rule -> rule.substring(1)).toList();
        return isAdministrator(rules) && PasswordHash.isAmong(hashes, ByteText.bytes(password));
    }

    /** Returns whether the user may change the group at a sentinel. A replication user has always had the sentinels' password. */
    static boolean administersGroup(String name, String rules, @Nullable String sentinelsUser) {
        return name.equals(sentinelsUser) && !name.equals(Acl.DEFAULT) ? canLogIn(rules) : isAdministrator(rules);
    }

    /**
     * Returns a sentinel's version of these users. Those who are no administrators may only look up the master.
     *
     * @param sentinelsUser the user whose passwords the sentinel's own default user gets, or null
     */
    static Map<String, String> ofSentinel(Map<String, String> users, @Nullable String sentinelsUser) {
        Map<String, String> derived = new HashMap<>();
        users.forEach((name, rules) -> {
            String login = words(rules)
                    .filter(word -> word.matches("on|off|nopass|#.*"))
                    .collect(Collectors.joining(" "));
            String own = login + " " + (administersGroup(name, rules, sentinelsUser) ? "~* &* +@all" : DISCOVERY);
            if (!name.equals(Acl.DEFAULT)) {
                derived.put(name, rules.isEmpty() ? "" : own);
            }
            if (name.equals(sentinelsUser)) {
                derived.put(Acl.DEFAULT, rules.isEmpty() ? "off" : own);
            }
        });
        return derived;
    }

    private static Stream<String> words(String rules) {
        return Stream.of(rules.split(" ", -1));
    }
}
