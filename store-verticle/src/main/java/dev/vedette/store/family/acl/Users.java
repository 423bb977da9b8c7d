package dev.vedette.store.family.acl;

import dev.vedette.acl.AclRule;
import dev.vedette.commands.Args;
import dev.vedette.store.client.ClientLine;
import dev.vedette.store.client.ClientRegistry;
import dev.vedette.store.client.PubSub;
import dev.vedette.store.command.AccessControl;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.CommandTable;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.instance.Clock;
import dev.vedette.store.session.Account;
import dev.vedette.store.session.ByteKey;
import dev.vedette.store.session.Session;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The ACL user registry: authenticates clients and checks their permissions.
 *
 * <p>Every new client starts as the {@code default} user, which always exists and is always the same object.
 */
public final class Users implements AccessControl {

    private static final String DEFAULT = "default";

    private final ServerConfig config;
    private final ClientRegistry clients;
    private final Clock clock;
    private final System.Logger logger;
    private final CommandCatalog catalog;
    private final BooleanSupplier allChannelsByDefault;
    private final Map<String, User> users = new TreeMap<>();
    private final User defaultUser;
    private @Nullable UserLines lines;
    final SecurityLog log = new SecurityLog();

    /** Creates a registry with only the default user, which has no permissions until {@link #load}. */
    public Users(
            CommandTable commands, ServerConfig config, ClientRegistry clients, Clock clock, System.Logger logger) {
        this.config = config;
        this.clients = clients;
        this.clock = clock;
        this.logger = logger;
        this.catalog = new CommandCatalog(commands.declared());
        this.allChannelsByDefault = () -> config.getString("acl-pubsub-default").equals("allchannels");
        this.defaultUser = new User(DEFAULT, catalog, allChannelsByDefault);
        users.put(DEFAULT, defaultUser);
    }

    private User newDefaultUser() {
        User user = newUser(DEFAULT);
        for (String rule : List.of("+@all", "~*", "&*", "on", "nopass")) {
            user.apply(rule);
        }
        return user;
    }

    private void setDefaultPassword(String password) {
        defaultUser.apply("resetpass");
        defaultUser.apply(password.isEmpty() ? "nopass" : ">" + password);
    }

    /** Creates a user without registering it. */
    User newUser(String name) {
        return new User(name, catalog, allChannelsByDefault);
    }

    // ------------------------------------------------------------------ startup

    /**
     * Sets up the default user from requirepass, then loads the users from {@code user} directives or the ACL file.
     * Call this after all commands are declared.
     *
     * @throws FatalConfigException if a declaration is invalid; the server must not start
     */
    public void load() throws FatalConfigException {
        defaultUser.copyFrom(newDefaultUser());
        setDefaultPassword(config.getString("requirepass"));
        config.onChange(
                changed -> {
                    setDefaultPassword(changed.getString("requirepass"));
                    return null;
                },
                "requirepass");
        boolean hasFile = UserFile.isConfigured(config);
        UserLines declared = new UserLines(this);
        declared.load(config, hasFile);
        lines = declared;
        String errors = hasFile ? UserFile.load(config, this) : null;
        if (errors != null) {
            throw FatalConfigException.logged("Aborting Redis startup because of ACL errors: " + errors);
        }
    }

    /** Registers a user without permissions for a {@code user} directive. The default user is reset in place. */
    User declare(String name) {
        User user = name.equals(DEFAULT) ? defaultUser : newUser(name);
        user.apply("reset");
        if (user != defaultUser) {
            user.copyFrom(newUser(name));
        }
        users.put(name, user);
        return user;
    }

    void inform(String text) {
        logger.log(System.Logger.Level.INFO, text);
    }

    void warn(String text) {
        logger.log(System.Logger.Level.WARNING, text);
    }

    // ------------------------------------------------------------------ authentication

    /** Makes a new or RESET session the default user. The session is authenticated unless a login is required. */
    public void resetToDefaultUser(Session session) {
        session.account = defaultUser;
        session.authenticated = !loginRequired();
    }

    @Override
    public boolean loginRequired() {
        return !defaultUser.isOpen() || !defaultUser.isEnabled();
    }

    /** Returns true if the default user needs no password. */
    public boolean isDefaultOpen() {
        return defaultUser.isOpen();
    }

    /**
     * Authenticates the client. On failure, records the attempt in the ACL LOG and returns false.
     *
     * @param command the arguments of the AUTH or HELLO command
     */
    public boolean login(Session session, Args command, byte[] name, byte[] password) {
        User user = find(text(name));
        if (user == null || !user.acceptsPassword(password)) {
            logDenial(
                    session,
                    new SecurityLog.Violation(Denial.Reason.AUTH, contextOf(session), latin(command, 0), text(name)));
            return false;
        }
        session.authenticated = true;
        session.account = user;
        return true;
    }

    // ------------------------------------------------------------------ authorization

    @Override
    public @Nullable String refusal(Session session, Command command, Args args, boolean queued) {
        Denial denial = check(session, command, args);
        if (denial == null) {
            return null;
        }
        logDenial(session, command, args, denial, contextOf(session));
        return queued ? textWhenQueued(denial) : text(denial, command);
    }

    @Override
    public @Nullable String scriptRefusal(Session session, Command command, Args args) {
        Denial denial = check(session, command, args);
        if (denial == null) {
            return null;
        }
        logDenial(session, command, args, denial, "lua");
        return switch (denial.reason()) {
            case KEY -> "can't access at least one of the keys mentioned in the command arguments";
            case CHANNEL -> "can't publish to the channel mentioned in the command";
            default -> "can't run this command or subcommand";
        };
    }

    @Override
    public boolean permits(Session session, Command command, Args args) {
        return check(session, command, args) == null;
    }

    private static @Nullable Denial check(Session session, Command command, Args args) {
        Account account = session.account;
        return account == null || ((User) account).isUnrestricted() ? null : ((User) account).check(command, args);
    }

    private static String text(Denial denial, Command command) {
        return switch (denial.reason()) {
            case KEY -> "NOPERM this user has no permissions to access one of the keys used as arguments";
            case CHANNEL -> "NOPERM this user has no permissions to access one of the channels used as arguments";
            default -> "NOPERM this user has no permissions to run the '" + command.fullName() + "' command";
        };
    }

    private static String textWhenQueued(Denial denial) {
        return "NOPERM ACLs rules changed between the moment the transaction was accumulated and the EXEC call. This"
                + " command is no longer allowed for the following reason: "
                + switch (denial.reason()) {
                    case KEY -> "no permission to touch the specified keys";
                    case CHANNEL -> "no permission to access one of the channels used as arguments";
                    default -> "no permission to execute the command or subcommand";
                };
    }

    @Override
    public boolean readsAllKeys(Session session, Command command, Args args) {
        Account account = session.account;
        return account == null || ((User) account).isUnrestricted() || ((User) account).readsAllKeys(command, args);
    }

    private static String contextOf(Session session) {
        return session.inTransaction() ? "multi" : "toplevel";
    }

    private void logDenial(Session session, Command command, Args args, Denial denial, String context) {
        String object = denial.argument() == 0 ? command.fullName() : latin(args, denial.argument());
        logDenial(session, new SecurityLog.Violation(denial.reason(), context, object, session.userName()));
    }

    private void logDenial(Session session, SecurityLog.Violation violation) {
        log.add(
                violation,
                clock.nowMillis(),
                ClientLine.of(session, clock.nowMillis()),
                config.getLong("acllog-max-len"));
    }

    private static String latin(Args args, int arg) {
        return new String(args.array(arg), args.offset(arg), args.length(arg), StandardCharsets.ISO_8859_1);
    }

    // ------------------------------------------------------------------ user management

    /** Decodes a name or rule as Latin-1, one byte per char. */
    static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    /** Returns the named user, or null. */
    @Nullable
    User find(String name) {
        return users.get(name);
    }

    /** Returns the named user's account, or null. */
    public @Nullable Account account(byte[] name) {
        return find(text(name));
    }

    /** Returns all users, sorted by name. */
    Collection<User> all() {
        return users.values();
    }

    CommandCatalog catalog() {
        return catalog;
    }

    /** Returns each user's name and rules in the syntax of a {@code user} directive, without the keyword. */
    public List<String> describe() {
        List<String> lines = new ArrayList<>();
        for (User user : users.values()) {
            lines.add(user.name() + " " + user.describe());
        }
        return lines;
    }

    /** Returns the directives for CONFIG REWRITE, or none if an ACL file is used. */
    public List<String> describeForRewrite() {
        UserLines declared = lines;
        return declared == null || UserFile.isConfigured(config) ? List.of() : declared.describe();
    }

    /**
     * Creates or modifies a user. Applies all rules or none.
     *
     * @param words the rules; a parenthesized selector may span several elements
     * @return an error message, or null on success
     */
    @Nullable
    String change(Dispatcher dispatcher, String name, List<String> words) {
        List<String> rules = AclRule.join(words);
        if (rules == null) {
            return "Unmatched parenthesis in acl selector starting at '" + AclRule.unclosed(words) + "'.";
        }
        User user = find(name);
        User draft = user == null ? newUser(name) : user.draft();
        for (String rule : rules) {
            RuleError error = draft.apply(rule);
            if (error != null) {
                return "Error in ACL SETUSER modifier '" + rule + "': " + error.text();
            }
        }
        if (user == null) {
            users.put(name, draft);
        } else {
            closeSubscribersWithout(dispatcher, user, draft);
            user.copyFrom(draft);
        }
        return null;
    }

    /** Closes the user's clients that have a subscription which the new rules no longer allow. */
    private void closeSubscribersWithout(Dispatcher dispatcher, User user, User draft) {
        java.util.Set<ByteKey> allowed = draft.channels();
        boolean nothingLost =
                draft.allowsAllChannels() || !user.allowsAllChannels() && allowed.containsAll(user.channels());
        if (nothingLost) {
            return;
        }
        for (Session session : new ArrayList<>(clients.all())) {
            if (session.account == user
                    && session.kind == Session.Kind.NORMAL
                    && hasDeniedSubscription(session, allowed)) {
                dispatcher.close(session);
            }
        }
    }

    private static boolean hasDeniedSubscription(Session session, java.util.Set<ByteKey> allowed) {
        return !PubSub.of(session, PubSub.Kind.PATTERN).stream()
                        .allMatch(pattern -> Selector.matches(allowed, pattern.bytes(), true))
                || !PubSub.of(session, PubSub.Kind.CHANNEL).stream()
                        .allMatch(channel -> Selector.matches(allowed, channel.bytes(), false))
                || !PubSub.of(session, PubSub.Kind.SHARD).stream()
                        .allMatch(channel -> Selector.matches(allowed, channel.bytes(), false));
    }

    /** Deletes a user and closes its clients. Returns false for an unknown user or the default user. */
    boolean remove(Dispatcher dispatcher, Session caller, String name) {
        User user = find(name);
        if (user == null || user == defaultUser) {
            return false;
        }
        users.remove(name);
        closeClients(dispatcher, caller, user);
        return true;
    }

    /**
     * Replaces all users with those from the ACL file, and closes the clients of all previous users except the default.
     */
    void replaceAll(Map<String, User> read, @Nullable Dispatcher dispatcher, @Nullable Session caller) {
        List<User> before = new ArrayList<>(users.values());
        before.remove(defaultUser);
        User newDefault = read.get(DEFAULT);
        defaultUser.copyFrom(newDefault == null ? newDefaultUser() : newDefault);
        users.clear();
        users.putAll(read);
        users.put(DEFAULT, defaultUser);
        if (dispatcher != null) {
            before.forEach(user -> closeClients(dispatcher, caller, user));
        }
    }

    private void closeClients(Dispatcher dispatcher, @Nullable Session caller, User user) {
        for (Session session : new ArrayList<>(clients.all())) {
            if (session.account == user) {
                session.account = defaultUser;
                session.authenticated = false;
                if (session == caller) {
                    dispatcher.closeAfterReply(session);
                } else {
                    dispatcher.close(session);
                }
            }
        }
    }
}
