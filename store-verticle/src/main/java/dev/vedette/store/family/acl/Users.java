package dev.vedette.store.family.acl;

import dev.vedette.acl.Acl;
import dev.vedette.acl.AclClient;
import dev.vedette.acl.AclException;
import dev.vedette.acl.Denial;
import dev.vedette.acl.User;
import dev.vedette.acl.UserLine;
import dev.vedette.commands.Args;
import dev.vedette.commands.CommandTable;
import dev.vedette.commands.SharedCommand;
import dev.vedette.store.command.AccessControl;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.config.ConfigLine;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.state.client.ClientRegistry;
import dev.vedette.store.state.instance.ServerClock;
import dev.vedette.store.state.memory.TableLimits;
import dev.vedette.store.state.session.Session;
import dev.vedette.store.state.session.Transaction;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.tls.PeerNames;
import io.netty.channel.Channel;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Connects the store's sessions, configuration and dispatcher to the ACL engine. */
public final class Users implements AccessControl {

    private final ServerConfig config;
    private final StoreHost host;
    private final Acl acl;

    /** Creates only the default user. {@link #load} adds the configured ones. */
    public Users(
            CommandTable<Command> commands,
            ServerConfig config,
            ClientRegistry clients,
            ServerClock clock,
            TableLimits limits,
            System.Logger log) {
        this.config = config;
        this.host = new StoreHost(config, clients, clock, limits);
        this.acl = new Acl(commands, host, log);
    }

    /**
     * Applies requirepass, and loads the users from {@code user} directives or the ACL file. Call this after all commands
     * are declared.
     *
     * @param dispatcher disconnects the clients of users that are removed later
     * @throws FatalConfigException if a declaration is invalid; the server must not start
     */
    public void load(Dispatcher dispatcher) throws FatalConfigException {
        host.dispatcher = dispatcher;
        List<ConfigLine> lines = config.userLines();
        List<UserLine> declared = new ArrayList<>();
        for (ConfigLine line : lines) {
            declared.add(new UserLine(line.words().subList(1, line.words().size()), line.included()));
        }
        if (config.enforcesRequirepass()) {
            acl.enforceRequirepass();
        }
        try {
            acl.load(declared, config.isExternal("requirepass"));
        } catch (AclException invalid) {
            throw invalid.line() < 0
                    ? FatalConfigException.logged(invalid.text())
                    : lines.get(invalid.line()).refuse(invalid.text());
        }
        config.afterChange(acl::applyRequirepass, "requirepass");
    }

    public Acl acl() {
        return acl;
    }

    /** Returns a session as the ACL engine sees it. */
    public AclClient client(Session session) {
        return host.client(session);
    }

    /** Adapts a command of the ACL engine. */
    public Command command(SharedCommand<AclClient> shared) {
        return Command.of(shared, call -> client(call.session()));
    }

    /** Makes a new or RESET session the default user. The session is authenticated unless a login is required. */
    public void resetToDefaultUser(Session session) {
        session.assignUser(acl.defaultUser(), !loginRequired());
    }

    /** Authenticates a new TLS client by its certificate, if tls-auth-clients-user is set. */
    public void loginByCertificate(Session session, Channel channel) {
        acl.loginByCertificate(client(session), PeerNames.of(channel, config.getString("tls-auth-clients-user")));
    }

    @Override
    public boolean loginRequired() {
        return acl.defaultUser().requiresLogin();
    }

    /** Returns true if the default user needs no password. */
    public boolean isDefaultOpen() {
        return acl.defaultUser().isOpen();
    }

    /** Returns the named user, or null. */
    public @Nullable User account(byte[] name) {
        return acl.find(ByteText.of(name));
    }

    /** See {@link Acl#describeForRewrite}. */
    public List<String> describeForRewrite() {
        return acl.describeForRewrite();
    }

    @Override
    public @Nullable String refusal(Session session, Command command, Args args, boolean queued) {
        User user = session.account();
        if (user == null || user.isUnrestricted()) {
            return null;
        }
        Transaction queue = queued ? null : session.transaction();
        Denial denial =
                user.check(command, args, queue == null ? session.database() : queue.database(session.database()));
        if (denial == null && queue != null && command.name().equals("select") && isDatabase(args, 1)) {
            queue.select((int) args.integer(1));
        }
        return denial == null
                ? null
                : acl.deny(client(session), denial, queued ? Denial.Origin.EXEC : Denial.Origin.CLIENT);
    }

    @Override
    public @Nullable String scriptRefusal(Session session, Command command, Args args) {
        Denial denial = check(session, command, args);
        return denial == null
                ? null
                : acl.deny(client(Objects.requireNonNull(session.caller())), denial, Denial.Origin.SCRIPT);
    }

    @Override
    public boolean permits(Session session, Command command, Args args) {
        return check(session, command, args) == null;
    }

    private boolean isDatabase(Args args, int arg) {
        return args.isInteger(arg) && args.integer(arg) >= 0 && args.integer(arg) < config.getLong("databases");
    }

    private static @Nullable Denial check(Session session, Command command, Args args) {
        User user = session.account();
        return user == null || user.isUnrestricted() ? null : user.check(command, args, session.database());
    }

    @Override
    public boolean readsAllKeys(Session session, Command command, Args args) {
        User user = session.account();
        return user == null || user.isUnrestricted() || user.readsAllKeys(command, args, session.database());
    }

    @Override
    public boolean allowsPrefix(Session session, Command command, Args args, byte[] prefix, boolean write) {
        User user = session.account();
        if (user == null
                || user.isUnrestricted()
                || user.allowsPrefix(command, args, session.database(), ByteText.of(prefix), write)) {
            return true;
        }
        logKeyDenial(session, user, ByteText.of(prefix) + "*");
        return false;
    }

    @Override
    public Predicate<byte[]> readAccess(Session session, Command command, Args args) {
        User user = session.account();
        if (user == null || user.isUnrestricted()) {
            return _ -> true;
        }
        Predicate<byte[]> allowed = user.readAccess(command, args, session.database());
        return key -> {
            boolean may = allowed.test(key);
            if (!may) {
                logKeyDenial(session, user, ByteText.of(key));
            }
            return may;
        };
    }

    private void logKeyDenial(Session session, User user, String key) {
        Denial denial = new Denial(Denial.Reason.KEY, 1, key, user.name());
        Denial.Origin origin = session.caller() == null ? Denial.Origin.CLIENT : Denial.Origin.SCRIPT;
        acl.deny(client(Objects.requireNonNullElse(session.caller(), session)), denial, origin);
    }
}
