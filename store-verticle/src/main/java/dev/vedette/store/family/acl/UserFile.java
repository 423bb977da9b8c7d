package dev.vedette.store.family.acl;

import dev.vedette.acl.AclRule;
import dev.vedette.file.ConfigurationFile;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.session.Session;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.ConfigLines;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads and writes the ACL file (aclfile), which contains only {@code user name rules...} lines. */
final class UserFile {

    private UserFile() {}

    /** Returns true if aclfile is set. */
    static boolean isConfigured(ServerConfig config) {
        return !config.getString("aclfile").isEmpty();
    }

    /** Loads the file at startup. Returns an error message, or null on success. */
    static @Nullable String load(ServerConfig config, Users users) {
        return load(config, users, null, null);
    }

    /**
     * Loads the file and replaces all users. On any error, no user changes.
     *
     * @param caller the client that ran ACL LOAD; if its user is replaced, it is closed after the reply
     * @return an error message, or null on success
     */
    static @Nullable String load(
            ServerConfig config, Users users, @Nullable Dispatcher dispatcher, @Nullable Session caller) {
        Path path = config.getPath("aclfile");
        List<ConfigLines.Line> lines;
        try {
            lines = ConfigLines.read(path);
        } catch (IOException e) {
            return "Error loading ACLs, opening file '" + config.getString("aclfile") + "': "
                    + ConfigurationFile.reason(e);
        }
        Map<String, User> read = new TreeMap<>();
        StringBuilder errors = new StringBuilder();
        for (ConfigLines.Line line : lines) {
            if (!line.text().isEmpty()) {
                readLine(users, config.getString("aclfile"), line.number(), line.text(), read, errors);
            }
        }
        if (!errors.isEmpty()) {
            return errors + "WARNING: ACL errors detected, no change to the previously active ACL rules was performed";
        }
        users.replaceAll(read, dispatcher, caller);
        return null;
    }

    private static void readLine(
            Users users, String file, int number, String text, Map<String, User> read, StringBuilder errors) {
        String location = file + ":" + number;
        List<String> words = List.of(text.split(" ", -1));
        if (!words.getFirst().equals("user") || words.size() < 2) {
            errors.append(location).append(" should start with user keyword followed by the username. ");
            return;
        }
        String name = words.get(1);
        if (ByteText.hasBlankOrZero(name)) {
            errors.append("'" + location + ": username '" + name + "' contains invalid characters. ");
            return;
        }
        User user = users.newUser(name);
        if (read.putIfAbsent(name, user) != null) {
            errors.append("WARNING: Duplicate user '" + name + "' found on line " + number + ". ");
            return;
        }
        List<String> rules = AclRule.join(words.subList(2, words.size()));
        if (rules == null) {
            errors.append(location).append(": Unmatched parenthesis in selector definition.");
            return;
        }
        applyRules(user, rules, location, errors);
    }

    /**
     * Applies the rules and collects errors. Rules may contain passwords, so only unknown command rules are quoted. Of
     * the other errors, only the first is reported, without its rule.
     */
    private static void applyRules(User user, List<String> rules, String location, StringBuilder errors) {
        boolean reported = false;
        for (String rule : rules) {
            RuleError error = user.apply(rule.strip());
            if (error == RuleError.UNKNOWN_COMMAND) {
                errors.append(
                        location + ": Error in applying operation '" + rule.strip() + "': " + error.text() + ". ");
            } else if (error != null && !reported) {
                errors.append(location + ": " + error.text() + ". ");
                reported = true;
            }
        }
    }

    /** Writes all users. */
    static void save(ServerConfig config, Users users) throws IOException {
        StringBuilder lines = new StringBuilder();
        users.describe().forEach(line -> lines.append("user ").append(line).append('\n'));
        new ConfigurationFile(config.getPath("aclfile")).write(lines.toString().getBytes(StandardCharsets.ISO_8859_1));
    }
}
