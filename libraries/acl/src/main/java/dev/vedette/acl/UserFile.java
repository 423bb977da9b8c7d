package dev.vedette.acl;

import dev.vedette.file.ConfigurationFile;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.ConfigLines;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads and writes the ACL file (aclfile), which contains only {@code user name rules...} lines. */
final class UserFile {

    private UserFile() {}

    /**
     * Loads the file and replaces all users. On any error, no user changes.
     *
     * @param caller the client that ran ACL LOAD, or null at startup
     * @return an error message, or null on success
     */
    static @Nullable String load(Acl acl, @Nullable AclClient caller) {
        String file = acl.host.setting("aclfile");
        List<ConfigLines.Line> lines;
        try {
            lines = ConfigLines.read(acl.host.resolve(file));
        } catch (IOException e) {
            return "Error loading ACLs, opening file '" + file + "': " + ConfigurationFile.reason(e);
        }
        Map<String, User> read = new TreeMap<>();
        StringBuilder errors = new StringBuilder();
        for (ConfigLines.Line line : lines) {
            if (line.isDirective()) {
                readLine(acl, file, line.number(), line.text(), read, errors);
            }
        }
        if (!errors.isEmpty()) {
            return errors + "WARNING: ACL errors detected, no change to the previously active ACL rules was performed";
        }
        read.putIfAbsent(Acl.DEFAULT, Acl.newDefaultUser(acl.commands, acl.host));
        String error = ManagedPasswords.applyTo(Objects.requireNonNull(read.get(Acl.DEFAULT)));
        if (error == null) {
            acl.replaceAll(read, caller);
        }
        return error;
    }

    private static void readLine(
            Acl acl, String file, int number, String text, Map<String, User> read, StringBuilder errors) {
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
        User user = acl.newUser(name);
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
    static void save(Acl acl) throws IOException {
        StringBuilder lines = new StringBuilder();
        acl.describe().forEach(line -> lines.append("user ").append(line).append('\n'));
        new ConfigurationFile(acl.host.resolve(acl.host.setting("aclfile")))
                .write(lines.toString().getBytes(StandardCharsets.ISO_8859_1));
    }
}
