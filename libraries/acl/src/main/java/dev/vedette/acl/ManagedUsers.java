package dev.vedette.acl;

import java.util.List;
import java.util.Map;

/**
 * Users that a group of nodes defines for all its members. They replace the configured users with the same names.
 *
 * @param memberPasswords the passwords of {@link #MEMBER}
 * @param rules each user's rules as {@link Acl#describe(String)} returns them, or an empty text to delete the user
 */
public record ManagedUsers(List<String> memberPasswords, Map<String, String> rules) {

    /** The unrestricted user as which nodes log in to each other. No command lists, changes or saves it. */
    public static final String MEMBER = "vedette:member";

    public static final ManagedUsers NONE = new ManagedUsers(List.of(), Map.of());

    public ManagedUsers {
        memberPasswords = List.copyOf(memberPasswords);
        rules = Map.copyOf(rules);
    }

    /** Omits the passwords. */
    @Override
    public String toString() {
        return "ManagedUsers" + rules.keySet();
    }
}
