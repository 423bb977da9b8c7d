package dev.vedette.acl;

import dev.vedette.syntax.ByteText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * The {@code user} directives of the configuration file and its included files.
 *
 * <p>Each user may be declared only once, with one exception: the main file may redeclare a user from an included file,
 * and then takes precedence. A rewrite of the main file needs this to persist changes to such a user.
 */
final class UserLines {

    /** The rules that a rewrite saves for a deleted user that an included file still declares. */
    private static final String REMOVED = "off sanitize-payload resetchannels -@all";

    private static final String CRITICAL = "Critical error while loading ACLs. Exiting.";

    /** The normalized rules of each user declared in an included file. */
    private final Map<String, String> included = new TreeMap<>();

    /** Creates the declared users. */
    static UserLines load(Acl acl, List<UserLine> lines, boolean passwordIncluded) throws AclException {
        checkNames(lines);
        for (int i = 0; i < lines.size(); i++) {
            checkRules(acl, lines.get(i), i);
        }
        if (acl.hasFile() && !lines.isEmpty()) {
            throw new AclException("The configuration has both 'user' directives and an 'aclfile'."
                    + " Declare the users in only one of the two places.");
        }
        UserLines loaded = new UserLines();
        if (passwordIncluded) {
            loaded.included.put(Acl.DEFAULT, acl.defaultUser().describe());
        }
        for (UserLine line : lines) {
            if (line.included()) {
                loaded.included.put(line.name(), make(acl, line).describe());
            }
        }
        for (UserLine line : lines) {
            if (!line.included()) {
                make(acl, line);
            }
        }
        return loaded;
    }

    private static void checkNames(List<UserLine> lines) throws AclException {
        Set<String> own = new HashSet<>();
        Set<String> ofIncluded = new HashSet<>();
        for (int i = 0; i < lines.size(); i++) {
            UserLine line = lines.get(i);
            if (!(line.included() ? ofIncluded : own).add(line.name())) {
                throw invalid(i, line.name(), "Duplicate user found. A user can only be defined once in config files");
            }
        }
    }

    private static void checkRules(Acl acl, UserLine line, int index) throws AclException {
        List<String> rules = AclRule.join(line.rules());
        if (rules == null) {
            throw invalid(index, AclRule.unclosed(line.rules()), "Unmatched parenthesis in selector definition.");
        }
        User draft = acl.newUser(line.name());
        for (int i = 0; i < rules.size(); i++) {
            RuleError error = draft.apply(rules.get(i));
            if (error != null && error != RuleError.UNKNOWN_COMMAND) {
                // Redis uses the rule's index as an index into the whole line, so it quotes the wrong token. Do the
                // same.
                throw invalid(index, i == 0 ? "user" : line.words().get(i - 1), error.text());
            }
        }
    }

    private static AclException invalid(int index, String token, String reason) {
        return new AclException("Error in user declaration '" + token + "': " + reason, index);
    }

    private static User make(Acl acl, UserLine line) throws AclException {
        String name = line.name();
        if (ByteText.hasBlankOrZero(name)) {
            acl.logger.log(System.Logger.Level.WARNING, "Spaces not allowed in ACL usernames");
            throw new AclException(CRITICAL);
        }
        User user = acl.declare(name);
        for (String rule : Objects.requireNonNull(AclRule.join(line.rules()))) {
            RuleError error = user.apply(rule);
            if (error != null) {
                acl.logger.log(
                        System.Logger.Level.WARNING,
                        "Error loading ACL rule '" + rule + "' for the user named '" + name + "': " + error.text());
                throw new AclException(CRITICAL);
            }
        }
        if (!user.isEnabled()) {
            acl.logger.log(
                    System.Logger.Level.INFO,
                    "The user '" + name + "' is disabled. Add the 'on' rule if the user should be able to log in.");
        }
        return user;
    }

    /** Returns the directives for a rewrite, without their first word. Omits users that are unchanged from an included file. */
    List<String> describe(Map<String, User> users) {
        List<String> lines = new ArrayList<>();
        users.forEach((name, user) -> {
            String rules = user.describe();
            if (!rules.equals(included.get(name))) {
                lines.add(name + " " + rules);
            }
        });
        for (String name : included.keySet()) {
            if (!users.containsKey(name)) {
                lines.add(name + " " + REMOVED);
            }
        }
        return lines;
    }
}
