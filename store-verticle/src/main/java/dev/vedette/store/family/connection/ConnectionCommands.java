package dev.vedette.store.family.connection;

import static dev.vedette.commands.CommandFlag.ALLOW_BUSY;
import static dev.vedette.commands.CommandFlag.ALLOW_SUBSCRIBED;
import static dev.vedette.commands.CommandFlag.FAST;
import static dev.vedette.commands.CommandFlag.HEALTH_CHECK;
import static dev.vedette.commands.CommandFlag.LOADING;
import static dev.vedette.commands.CommandFlag.NOSCRIPT;
import static dev.vedette.commands.CommandFlag.NOT_QUEUED;
import static dev.vedette.commands.CommandFlag.NO_AUTH;
import static dev.vedette.commands.CommandFlag.SENTINEL;
import static dev.vedette.commands.CommandFlag.STALE;
import static dev.vedette.store.command.Command.command;

import dev.vedette.acl.Login;
import dev.vedette.commands.AclCategory;
import dev.vedette.commands.Args;
import dev.vedette.commands.DatabaseUse;
import dev.vedette.commands.Errors;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.family.acl.Users;
import dev.vedette.store.state.change.SiteState;
import dev.vedette.store.state.client.ClientState;
import dev.vedette.store.state.reply.Replies;
import dev.vedette.store.state.session.ClientOptions.Flag;
import dev.vedette.store.state.session.Session;
import dev.vedette.topology.StandbyPosition;
import dev.vedette.wire.resp.RedisVersion;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Connection commands: PING, ECHO, AUTH, HELLO, SELECT, RESET and QUIT. */
public final class ConnectionCommands {

    private static final byte[] PONG_MESSAGE = "pong".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] EMPTY = {};

    private final ServerConfig config;
    private final SiteState site;
    private final ClientState clients;
    private final Users users;
    private final Login login;

    public ConnectionCommands(ServerConfig config, ClientState clients, Users users, SiteState site) {
        this.site = site;
        this.config = config;
        this.clients = clients;
        this.users = users;
        this.login = new Login(users.acl());
    }

    /** Returns the command declarations. */
    public List<Command> family() {
        return List.of(
                users.command(login.auth()),
                connection("echo", "Returns the given text.")
                        .arity(2)
                        .flags(LOADING, STALE, FAST)
                        .runs(call -> bulk(call, 1)),
                connection(
                                "hello",
                                "Negotiates the protocol version, and optionally authenticates and names the client.")
                        .since("6.0.0")
                        .arity(-1)
                        .flags(NOSCRIPT, LOADING, STALE, FAST, NO_AUTH, SENTINEL, ALLOW_BUSY)
                        .secrets(ConnectionCommands::isHelloSecret)
                        .runs(this::hello),
                connection("ping", "Returns PONG, or the given text.")
                        .arity(-1)
                        .flags(FAST, SENTINEL, ALLOW_SUBSCRIBED, HEALTH_CHECK)
                        .tips("request_policy:all_shards", "response_policy:all_succeeded")
                        .runs(this::ping),
                connection("quit", "Closes the connection.")
                        .arity(-1)
                        .flags(ALLOW_BUSY, NOSCRIPT, LOADING, STALE, FAST, NO_AUTH, NOT_QUEUED, ALLOW_SUBSCRIBED)
                        .runs(ConnectionCommands::quit),
                connection("reset", "Resets the connection to its initial state.")
                        .since("6.2.0")
                        .arity(1)
                        .flags(NOSCRIPT, LOADING, STALE, FAST, NO_AUTH, ALLOW_BUSY, NOT_QUEUED, ALLOW_SUBSCRIBED)
                        .runs(this::reset),
                connection("select", "Selects the database for this connection.")
                        .arity(2)
                        .flags(LOADING, STALE, FAST)
                        .databases(DatabaseUse.at(1))
                        .runs(ConnectionCommands::select));
    }

    private static Command connection(String name, String summary) {
        return command(name, summary).group("connection").acl(AclCategory.CONNECTION);
    }

    private static void bulk(Call call, int arg) {
        Args args = call.args();
        call.out().bulk(args.array(arg), args.offset(arg), args.length(arg));
    }

    private void ping(Call call) {
        StandbyPosition position = call.fromMaster() && call.argc() == 2
                ? StandbyPosition.parse(call.args().latin(1))
                : null;
        if (position != null) {
            site.setPositions(site.storedPositions().with(position));
        }
        if (call.argc() > 2) {
            call.fail(Errors.arity("ping"));
        } else if (call.session().inPubSubMode()) {
            call.out().array(2);
            call.out().bulk(PONG_MESSAGE);
            if (call.argc() == 1) {
                call.out().bulk(EMPTY);
            } else {
                bulk(call, 1);
            }
        } else if (call.argc() == 1) {
            call.out().pong();
        } else {
            bulk(call, 1);
        }
    }

    private static void select(Call call) {
        long number = call.integerArg(1);
        if (call.failed()) {
            return;
        }
        if (number != (int) number) {
            call.fail("ERR value is out of range, value must between -2147483648 and 2147483647");
        } else if (number != 0 && call.inClusterMode()) {
            call.fail("ERR SELECT is not allowed in cluster mode");
        } else if (number < 0 || number >= call.keyspace().databaseCount()) {
            call.fail("ERR DB index is out of range");
        } else {
            call.selectDatabase((int) number);
            call.out().ok();
        }
    }

    private static void quit(Call call) {
        call.out().ok();
        call.dispatcher().closeAfterReply(call.session());
    }

    private void reset(Call call) {
        Session session = call.session();
        if (session.kind() != Session.Kind.NORMAL) {
            call.fail("ERR can only reset normal client connections");
            return;
        }
        call.selectDatabase(0);
        session.replies().setProtocol(2);
        users.resetToDefaultUser(session);
        clients.watches.endTransaction(session);
        clients.release(session);
        if (session.options.has(Flag.REPLY_OFF)) {
            session.replies().setMuted(false);
        }
        session.options.reset();
        call.out().simple("RESET");
    }

    // ------------------------------------------------------------------ HELLO

    private static boolean isHelloSecret(Args args, int argument) {
        for (int i = 2; i + 2 < args.count(); i++) {
            if (args.is(i, "auth")) {
                if (argument == i + 1 || argument == i + 2) {
                    return true;
                }
                i += 2;
            } else if (args.is(i, "setname")) {
                i++;
            }
        }
        return false;
    }

    private void hello(Call call) {
        Login.Hello hello = login.hello(users.client(call.session()), call.args());
        if (hello.error() != null) {
            call.fail(hello.error());
            return;
        }
        if (hello.clientName() != null) {
            if (!call.admitsClientState("names", hello.clientName().length())) {
                return;
            }
            call.session().options.rename(hello.clientName());
        }
        if (hello.protocol() != 0) {
            call.out().setProtocol(hello.protocol());
        }
        replyHello(call);
    }

    private void replyHello(Call call) {
        Replies out = call.out();
        String zone = config.getString("availability-zone");
        out.map(zone.isEmpty() ? 7 : 8);
        out.field("server", "redis");
        out.field("version", config.getString(RedisVersion.DIRECTIVE));
        out.field("proto", out.protocol());
        out.field("id", call.session().id());
        out.field("mode", call.inClusterMode() ? "cluster" : "standalone");
        out.field("role", call.onReplica() ? "replica" : "master");
        out.bulk("modules");
        ModuleCommands.list(out);
        if (!zone.isEmpty()) {
            out.field("availability_zone", zone);
        }
    }
}
