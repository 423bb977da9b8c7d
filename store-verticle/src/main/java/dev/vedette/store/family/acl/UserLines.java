package dev.vedette.store.family.acl;

import dev.vedette.acl.AclRule;
import dev.vedette.store.config.ConfigLine;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.syntax.ByteText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The {@code user} directives of the configuration file and its included files.
 *
 * <p>Each user may be declared only once, with one exception: the main file may redeclare a user from an included file,
 * and then takes precedence. CONFIG REWRITE needs this to persist changes to such a user.
 */
final class UserLines {

    /** The rules that CONFIG REWRITE writes for a deleted user that an included file still declares. */
    private static final String REMOVED = "off sanitize-payload resetchannels -@all";

    private final Users users;
    /** The normalized rules of each user declared in an included file. */
    private final Map<String, String> included = new TreeMap<>();

    UserLines(Users users) {
        this.users = users;
    }

    /**
     * Creates the declared users.
     *
     * @param hasFile whether aclfile is set, in which case {@code user} directives are not allowed
     * @throws FatalConfigException if a declaration is invalid; the server must not start
     */
    void load(ServerConfig config, boolean hasFile) throws FatalConfigException {
        List<ConfigLine> lines = config.userLines();
        checkNames(lines);
        for (ConfigLine line : lines) {
            checkRules(line);
        }
        if (hasFile && !lines.isEmpty()) {
            throw FatalConfigException.logged("The configuration has both 'user' directives and an 'aclfile'."
                    + " Declare the users in only one of the two places.");
        }
        if (config.isIncluded("requirepass")) {
            users.all().forEach(this::keep); // only the default user exists so far
        }
        for (ConfigLine line : lines) {
            if (line.included()) {
                keep(make(line.words()));
            }
        }
        for (ConfigLine line : lines) {
            if (!line.included()) {
                make(line.words());
            }
        }
    }

    private void keep(User user) {
        included.put(user.name(), user.describe());
    }

    private static void checkNames(List<ConfigLine> lines) throws FatalConfigException {
        Set<String> own = new HashSet<>();
        Set<String> ofIncluded = new HashSet<>();
        for (ConfigLine line : lines) {
            String name = line.words().get(1);
            if (!(line.included() ? ofIncluded : own).add(name)) {
                throw line.refuse("Error in user declaration '" + name
                        + "': Duplicate user found. A user can only be defined once in config files");
            }
        }
    }

    private void checkRules(ConfigLine line) throws FatalConfigException {
        List<String> words = line.words().subList(2, line.words().size());
        List<String> rules = AclRule.join(words);
        if (rules == null) {
            throw line.refuse("Error in user declaration '" + AclRule.unclosed(words)
                    + "': Unmatched parenthesis in selector definition.");
        }
        User draft = users.newUser(line.words().get(1));
        for (int i = 0; i < rules.size(); i++) {
            RuleError error = draft.apply(rules.get(i));
            if (error != null && error != RuleError.UNKNOWN_COMMAND) {
                // Redis uses the rule's index as an index into the whole line, so it quotes the wrong token. Do the
                // same.
                throw line.refuse("Error in user declaration '" + line.words().get(i) + "': " + error.text());
            }
        }
    }

    private User make(List<String> words) throws FatalConfigException {
        String name = words.get(1);
        if (ByteText.hasBlankOrZero(name)) {
            users.warn("Spaces not allowed in ACL usernames");
            throw FatalConfigException.logged("Critical error while loading ACLs. Exiting.");
        }
        User user = users.declare(name);
        List<String> rules = AclRule.join(words.subList(2, words.size()));
        for (String rule : rules == null ? List.<String>of() : rules) {
            RuleError error = user.apply(rule);
            if (error != null) {
                users.warn("Error loading ACL rule '" + rule + "' for the user named '" + name + "': " + error.text());
                throw FatalConfigException.logged("Critical error while loading ACLs. Exiting.");
            }
        }
        if (!user.isEnabled()) {
            users.inform(
                    "The user '" + name + "' is disabled. Add the 'on' rule if the user should be able to log in.");
        }
        return user;
    }

    /**
     * Returns the directives for CONFIG REWRITE, without the {@code user} keyword. Omits users that are unchanged from
     * an included file.
     */
    List<String> describe() {
        List<String> lines = new ArrayList<>();
        Set<String> present = new HashSet<>();
        for (User user : users.all()) {
            present.add(user.name());
            String rules = user.describe();
            if (!rules.equals(included.get(user.name()))) {
                lines.add(user.name() + " " + rules);
            }
        }
        for (String name : included.keySet()) {
            if (!present.contains(name)) {
                lines.add(name + " " + REMOVED);
            }
        }
        return lines;
    }
}
