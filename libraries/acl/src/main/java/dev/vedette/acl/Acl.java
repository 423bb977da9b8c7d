package dev.vedette.acl;

import dev.vedette.commands.CommandTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One server's ACL users: loads and changes them, authenticates clients and records denials.
 *
 * <p>Every new client starts as the {@code default} user, which always exists and is always the same object. Names and
 * rules are byte strings.
 */
public final class Acl {

    public static final String DEFAULT = "default";

    /** The rules that only remove something. Repeating them cannot grow a user beyond one rule per command. */
    private static final Pattern REVOCATION = Pattern.compile("(?is)off|reset\\w*|nocommands|clearselectors|[-<!].*");

    final CommandTable<?> commands;
    final AclHost host;
    final System.Logger logger;
    final SecurityLog log = new SecurityLog();

    private final Map<String, User> users = new TreeMap<>();
    private final User defaultUser;
    private UserLines lines = new UserLines();
    private @Nullable User member;
    /** The rules of the {@link ManagedUsers}, which ACL LOAD restores. */
    private final Map<String, String> managedRules = new TreeMap<>();
    /** The approximate heap size of all users. */
    private long userBytes;

    private boolean enforcesRequirepass;

    /** Creates the default user, with all permissions and no password. */
    public Acl(CommandTable<?> commands, AclHost host, System.Logger logger) {
        this.commands = commands;
        this.host = host;
        this.logger = logger;
        this.defaultUser = newDefaultUser(commands, host);
        users.put(DEFAULT, defaultUser);
    }

    static User newDefaultUser(CommandTable<?> commands, AclHost host) {
        User user = new User(DEFAULT, commands, host);
        for (String rule : List.of("+@all", "~*", "&*", "on", "nopass")) {
            user.apply(rule);
        }
        return user;
    }

    /** Creates a user without registering it. */
    User newUser(String name) {
        return new User(name, commands, host);
    }

    // ------------------------------------------------------------------ configuration

    /**
     * Applies requirepass, then loads the users from {@code user} directives or the ACL file. Call this after all
     * commands are declared.
     *
     * @param passwordIncluded whether requirepass comes from another file, such as an included one
     */
    public void load(List<UserLine> declared, boolean passwordIncluded) throws AclException {
        applyRequirepass();
        // A rewrite would otherwise add a line for the default user, which would override an edited requirepass at the
        // next start.
        lines = UserLines.load(this, declared, passwordIncluded || enforcesRequirepass);
        String errors = hasFile() ? UserFile.load(this, null) : ManagedPasswords.applyTo(defaultUser);
        if (errors != null) {
            throw new AclException("Aborting Redis startup because of ACL errors: " + errors);
        }
        if (!hasFile()) {
            checkRequirepass();
        }
        userBytes = users.values().stream().mapToLong(User::heapBytes).sum();
    }

    /** Makes requirepass apply if a {@code user} directive or the ACL file leaves the default user without a password. Call it before {@link #load}. */
    public void enforceRequirepass() {
        enforcesRequirepass = true;
    }

    /** Returns the approximate heap size of the users and the ACL LOG, in constant time. */
    public long heapBytes() {
        return userBytes + log.heapBytes();
    }

    /** As in Redis, an ACL file or a {@code user default} directive replaces the user that requirepass protects. */
    private void checkRequirepass() {
        if (defaultUser.requiresLogin() || host.setting("requirepass").isEmpty()) {
            return;
        }
        if (enforcesRequirepass && !managedRules.containsKey(DEFAULT)) {
            applyRequirepass();
        } else {
            logger.log(
                    System.Logger.Level.WARNING,
                    "WARNING: requirepass is ignored, and clients need no password. Give the default user a password in "
                            + (hasFile() ? "the aclfile." : "its 'user' directive."));
        }
    }

    /** Replaces the default user's passwords with the current value of requirepass. */
    public void applyRequirepass() {
        String password = host.setting("requirepass");
        userBytes -= defaultUser.heapBytes();
        defaultUser.apply("resetpass");
        defaultUser.apply(password.isEmpty() ? "nopass" : ">" + password);
        userBytes += defaultUser.heapBytes();
    }

    boolean hasFile() {
        return !host.setting("aclfile").isEmpty();
    }

    /** Registers a user without permissions for a {@code user} directive. The default user is reset in place. */
    User declare(String name) {
        if (name.equals(DEFAULT)) {
            defaultUser.apply("reset");
            return defaultUser;
        }
        User user = newUser(name);
        users.put(name, user);
        return user;
    }

    /** Returns each user's name and rules in the syntax of a {@code user} directive, without the keyword. */
    public List<String> describe() {
        return users.values().stream()
                .map(user -> user.name() + " " + user.describe())
                .toList();
    }

    /** Like {@link #describe()}, for the users that belong in the configuration file: none if an ACL file is used, and no unchanged {@link ManagedUsers}. */
    public List<String> describeForRewrite() {
        List<String> described = new ArrayList<>(hasFile() ? List.of() : lines.describe(users));
        managedRules.forEach((name, rules) -> described.remove(name + " " + rules));
        return described;
    }

    // ------------------------------------------------------------------ authentication and denials

    public User defaultUser() {
        return defaultUser;
    }

    /** Returns the named user, or null. */
    public @Nullable User find(String name) {
        return users.get(name);
    }

    /** Like {@link #find}, and also returns {@link ManagedUsers#MEMBER}. */
    @Nullable
    User findForLogin(String name) {
        return member != null && name.equals(ManagedUsers.MEMBER) ? member : find(name);
    }

    /** Returns all user names, sorted. */
    List<String> names() {
        return List.copyOf(users.keySet());
    }

    /**
     * Authenticates the client. On failure, records the attempt in the ACL LOG and returns false.
     *
     * @param command the name of the command that carried the password, as the client spelled it
     */
    public boolean login(AclClient client, String command, String name, byte[] password) {
        User user = findForLogin(name);
        if (user == null || !user.acceptsPassword(password)) {
            record(client, new SecurityLog.Violation(Denial.Reason.AUTH, contextOf(client), command, name));
            return false;
        }
        client.setUser(user, true);
        return true;
    }

    /**
     * Authenticates a client as the first enabled user among the names in its verified certificate
     * (tls-auth-clients-user). If there is none, records that in the ACL LOG and leaves the client as the default user.
     */
    public void loginByCertificate(AclClient client, List<String> names) {
        for (String name : names) {
            User user = find(name);
            if (user != null && user.isEnabled()) {
                client.setUser(user, true);
                return;
            }
        }
        if (!names.isEmpty()) {
            record(client, new SecurityLog.Violation(Denial.Reason.TLS_CERT, "toplevel", "", names.getLast()));
        }
    }

    /** Records a denied command in the ACL LOG, and returns the error reply with its code. */
    public String deny(AclClient client, Denial denial, Denial.Origin origin) {
        String context = origin == Denial.Origin.SCRIPT ? "lua" : contextOf(client);
        record(client, new SecurityLog.Violation(denial.reason(), context, denial.object(), denial.user()));
        return denial.error(origin);
    }

    public DenialCounts denials() {
        return host.denials();
    }

    private static String contextOf(AclClient client) {
        return client.inTransaction() ? "multi" : "toplevel";
    }

    /** Records in the ACL LOG a failed login on a connection that is not a client, such as one to the cluster port. */
    public void recordFailedLogin(String name, String connection) {
        record(connection, new SecurityLog.Violation(Denial.Reason.AUTH, "toplevel", "AUTH", name));
    }

    private void record(AclClient client, SecurityLog.Violation violation) {
        record(client.describe(), violation);
    }

    private void record(String client, SecurityLog.Violation violation) {
        host.denials().add(violation.reason());
        log.add(
                violation,
                host.nowMillis(),
                client,
                Long.parseLong(host.setting("acllog-max-len")),
                host.logBytesMax());
    }

    // ------------------------------------------------------------------ user management

    /** Returns the error reply, with its code, if the memory has no space for a change of this user. Otherwise returns null. */
    @Nullable
    String memoryRefusal(String name, List<String> words) {
        User user = find(name);
        long bytes = User.heapBytesOf(words);
        if (user == null) {
            return host.memoryRefusal(userBytes, bytes + name.length());
        }
        // An operator must be able to revoke permissions and passwords when the limit is reached.
        boolean grows =
                words.stream().anyMatch(word -> !REVOCATION.matcher(word).matches());
        return grows ? host.memoryRefusal(userBytes, bytes) : null;
    }

    /**
     * Creates or modifies a user. Applies all rules or none.
     *
     * @param words the rules; a parenthesized selector may span several elements
     * @return an error message, or null on success
     */
    @Nullable
    String change(AclClient caller, String name, List<String> words) {
        User user = find(name);
        User draft = user == null ? newUser(name) : user.draft();
        String error = applyAll(draft, words);
        if (error == null) {
            update(caller, draft);
        }
        return error;
    }

    /** Returns an error message, after which the draft must be discarded, or null. */
    private static @Nullable String applyAll(User draft, List<String> words) {
        List<String> rules = AclRule.join(words);
        if (rules == null) {
            return "Unmatched parenthesis in acl selector starting at '" + AclRule.unclosed(words) + "'.";
        }
        for (String rule : rules) {
            RuleError error = draft.apply(rule);
            if (error != null) {
                return "Error in ACL SETUSER modifier '" + rule + "': " + error.text();
            }
        }
        return null;
    }

    /** Returns the rules that reproduce a user, or an empty text if it does not exist. */
    public String describe(String name) {
        User user = find(name);
        return user == null ? "" : user.describe();
    }

    /**
     * Returns the description that a user would have after ACL SETUSER, and changes nothing.
     *
     * @param description the user's rules before, from {@link #describe(String)}
     * @throws IllegalArgumentException if a rule is invalid
     */
    public String preview(String name, String description, List<String> words) {
        User draft = newUser(name);
        String error = applyAll(draft, List.of(description.split(" ", -1)));
        error = error == null ? applyAll(draft, words) : error;
        if (error != null) {
            throw new IllegalArgumentException(error);
        }
        return draft.describe();
    }

    /** Creates, replaces and deletes these users. Returns a message for each one that is invalid here, and so stays unchanged. */
    public List<String> manage(ManagedUsers managed) {
        if (member == null && !managed.memberPasswords().isEmpty()) {
            member = newUser(ManagedUsers.MEMBER);
            for (String rule : List.of("+@all", "~*", "&*", "on")) {
                member.apply(rule);
            }
            for (String password : managed.memberPasswords()) {
                member.apply(">" + password);
            }
        }
        List<String> errors = new ArrayList<>();
        managed.rules().forEach((name, description) -> {
            User draft = newUser(name);
            String error = applyAll(draft, List.of(description.split(" ", -1)));
            if (error != null) {
                errors.add("user " + name + ": " + error);
                return;
            }
            managedRules.put(name, description);
            if (!description.isEmpty()) {
                update(null, draft);
            } else if (!name.equals(DEFAULT)) {
                remove(null, name);
            }
        });
        return errors;
    }

    /** Adds a user or replaces its rules, and disconnects its clients whose subscriptions are no longer allowed. */
    private void update(@Nullable AclClient caller, User draft) {
        User user = users.putIfAbsent(draft.name(), draft);
        userBytes += draft.heapBytes() - (user == null ? 0 : user.heapBytes());
        if (user == null) {
            return;
        }

        user.copyFrom(draft);
        for (AclClient client : host.clients()) {
            if (client.user() == user && !user.allowsSubscriptions(client)) {
                client.disconnect(caller);
            }
        }
    }

    /** Deletes a user other than the default user, and disconnects its clients. Returns false for an unknown user. */
    boolean remove(@Nullable AclClient caller, String name) {
        User user = users.remove(name);
        userBytes -= user == null ? 0 : user.heapBytes();
        if (user != null) {
            for (AclClient client : host.clients()) {
                if (client.user() == user) {
                    client.setUser(defaultUser, false);
                    client.disconnect(caller);
                }
            }
        }
        return user != null;
    }

    /**
     * Replaces all users with those from the ACL file. Clients stay connected unless their user is gone or has lost a
     * subscription.
     *
     * @param read the new users, including the default user
     * @param caller the client that ran ACL LOAD, or null at startup
     */
    void replaceAll(Map<String, User> read, @Nullable AclClient caller) {
        for (String name : names()) {
            if (!read.containsKey(name) && !managedRules.containsKey(name)) {
                remove(caller, name);
            }
        }
        read.values().stream()
                .filter(user -> !managedRules.containsKey(user.name()))
                .forEach(user -> update(caller, user));
        manage(new ManagedUsers(List.of(), managedRules));
        checkRequirepass();
    }
}
