package dev.vedette.store.family.connection;

import static dev.vedette.commands.CommandFlag.ADMIN;
import static dev.vedette.commands.CommandFlag.LOADING;
import static dev.vedette.commands.CommandFlag.NOSCRIPT;
import static dev.vedette.commands.CommandFlag.SENTINEL;
import static dev.vedette.commands.CommandFlag.STALE;
import static dev.vedette.store.command.Command.command;

import dev.vedette.commands.AclCategory;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.Errors;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.DeferredCall;
import dev.vedette.store.command.Help;
import dev.vedette.store.family.acl.Users;
import dev.vedette.store.state.client.ClientLine;
import dev.vedette.store.state.client.ClientState;
import dev.vedette.store.state.client.Pauses;
import dev.vedette.store.state.session.ClientOptions;
import dev.vedette.store.state.session.ClientOptions.Flag;
import dev.vedette.store.state.session.Session;
import dev.vedette.syntax.ByteText;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** CLIENT and its subcommands. */
public final class ClientCommands {

    /** The text of CLIENT HELP. */
    private static final class HelpText {
        static final String[] LINES = {
            "CACHING (YES|NO)",
            "    Choose whether the next command's keys are tracked (OPTIN and OPTOUT modes).",
            "CAPA <capability> [<capability> ...]",
            "    Declare a capability. With REDIRECT, a replica replies with its master's address.",
            "GETNAME",
            "    Show this client's name.",
            "GETREDIR",
            "    Show the ID of the client that receives this client's invalidation messages.",
            "ID",
            "    Show this client's ID.",
            "IMPORT-SOURCE (ON|OFF)",
            "    In import mode, let this client see expired keys.",
            "INFO",
            "    Describe this client.",
            "KILL <ip:port>",
            "    Close the connection from <ip:port>.",
            "KILL <option> <value> [<option> <value> [...]]",
            "    Close all connections that match every filter:",
            "    * ADDR (<ip:port>|<unixsocket>:0)",
            "      The client's address.",
            "    * ID <id> [<id> ...]",
            "      The client's ID.",
            "    * LADDR (<ip:port>|<unixsocket>:0)",
            "      The server address that the client connected to.",
            "    * TYPE (NORMAL|MASTER|REPLICA|PUBSUB)",
            "      The client's type.",
            "    * USER <username>",
            "      The user that the client is authenticated as.",
            "    * (IP|NAME|LIB-NAME|LIB-VER|DB|FLAGS|CAPA) <value>",
            "      A field of CLIENT LIST. The prefix NOT- negates any of the filters above.",
            "    * (MAXAGE|IDLE) <seconds>",
            "      The client has been connected, or idle, for at least this long.",
            "    * SKIPME (YES|NO)",
            "      Exclude the calling connection (default: YES).",
            "LIST [<option> <value> [...]]",
            "    Describe the clients that match every filter of KILL. SKIPME defaults to NO.",
            "NO-EVICT (ON|OFF)",
            "    Exempt this client from client eviction (maxmemory-clients).",
            "NO-TOUCH (ON|OFF)",
            "    Keep this client's commands from updating LRU and LFU statistics.",
            "PAUSE <timeout> [WRITE|ALL]",
            "    Pause all commands, or only writes, for <timeout> milliseconds.",
            "REPLY (ON|OFF|SKIP)",
            "    Turn replies to this client on or off, or skip the next reply.",
            "SETINFO (LIB-NAME|LIB-VER) <text>",
            "    Record the name or version of this client's library.",
            "SETNAME <name>",
            "    Set this client's name.",
            "TRACKING (ON|OFF) [REDIRECT <id>] [BCAST] [PREFIX <prefix> [...]]",
            "         [OPTIN] [OPTOUT] [NOLOOP]",
            "    Send this client invalidation messages for client-side caching.",
            "TRACKINGINFO",
            "    Show this client's tracking settings.",
            "UNBLOCK <clientid> [TIMEOUT|ERROR]",
            "    Unblock a blocked client, with a timeout reply or an error.",
            "UNPAUSE",
            "    End CLIENT PAUSE."
        };
    }

    private final ClientState clients;
    private final TrackingCommands trackingCommands;
    private final Users users;

    /** Creates the commands. {@code users} resolves the USER filter of CLIENT KILL. */
    public ClientCommands(ClientState clients, Users users) {
        this.clients = clients;
        this.trackingCommands = new TrackingCommands(clients);
        this.users = users;
    }

    /** Returns the command declarations. */
    public List<Command> family() {
        return List.of(command("client", "Inspects and manages client connections. See the subcommands.")
                .since("2.4.0")
                .complexity("Depends on the subcommand.")
                .group("connection")
                .arity(-2)
                .flags(SENTINEL)
                .sub(
                        subcommand("caching", "6.0.0", 3, "Chooses whether the next command's keys are tracked.")
                                .runs(TrackingCommands::caching),
                        subcommand("capa", "8.0.0", -3, "Declares the client's capabilities.")
                                .flags(CommandFlag.ALLOW_BUSY)
                                .runs(ClientCommands::capabilities),
                        subcommand("getname", "2.6.9", 2, "Returns the client's name.")
                                .runs(ClientCommands::getName),
                        subcommand(
                                        "getredir",
                                        "6.0.0",
                                        2,
                                        "Returns the ID of the client that receives this client's invalidation messages.")
                                .runs(TrackingCommands::getRedirect),
                        Help.of("client", "5.0.0", HelpText.LINES)
                                .group("connection")
                                .flags(SENTINEL, CommandFlag.KEEPS_CACHING)
                                .acl(AclCategory.CONNECTION),
                        subcommand("id", "5.0.0", 2, "Returns the client's ID.")
                                .runs(call -> call.out().integer(call.session().id())),
                        subcommand("import-source", "8.1.0", 3, "Lets the client see expired keys in import mode.")
                                .runs(ClientCommands::importSource),
                        subcommand("info", "6.2.0", 2, "Describes the client.")
                                .tips("nondeterministic_output")
                                .runs(ClientCommands::info),
                        admin("kill", "2.4.0", -3, "Closes the connections that match a filter.")
                                .complexity("O(N) for N clients.")
                                .runs(this::kill),
                        admin("list", "2.4.0", -2, "Describes all clients, or those that match a filter.")
                                .complexity("O(N) for N clients.")
                                .tips("nondeterministic_output")
                                .runs(this::list),
                        admin("no-evict", "7.0.0", 3, "Exempts the client from client eviction.")
                                .runs(call -> toggle(call, Flag.NO_EVICT)),
                        subcommand(
                                        "no-touch",
                                        "7.2.0",
                                        3,
                                        "Keeps the client's commands from updating LRU and LFU statistics.")
                                .runs(call -> toggle(call, Flag.NO_TOUCH)),
                        admin("pause", "2.9.50", -3, "Pauses all commands, or only writes, for a given time.")
                                .runs(this::pause),
                        subcommand("reply", "3.2.0", 3, "Turns replies to the client on or off.")
                                .runs(ClientCommands::reply),
                        subcommand("setinfo", "7.2.0", 4, "Records the name or version of the client's library.")
                                .tips("request_policy:all_nodes", "response_policy:all_succeeded")
                                .runs(ClientCommands::setInfo),
                        subcommand("setname", "2.6.9", 3, "Sets the client's name.")
                                .runs(ClientCommands::setName),
                        subcommand(
                                        "tracking",
                                        "6.0.0",
                                        -3,
                                        "Turns invalidation messages for client-side caching on or off.")
                                .complexity("O(N) for N prefixes.")
                                .runs(trackingCommands::tracking),
                        subcommand("trackinginfo", "6.2.0", 2, "Returns the client's tracking settings.")
                                .runs(TrackingCommands::info),
                        admin("unblock", "5.0.0", -3, "Unblocks a blocked client.")
                                .complexity("O(log(N)) for N clients.")
                                .runs(this::unblock),
                        admin("unpause", "6.2.0", 2, "Ends CLIENT PAUSE.")
                                .complexity("O(N) for N paused clients.")
                                .runs(call -> {
                                    clients.pauses.end(Pauses.Purpose.CLIENT_COMMAND);
                                    call.out().ok();
                                })));
    }

    private static Command subcommand(String name, String since, int arity, String summary) {
        return command(name, summary)
                .since(since)
                .group("connection")
                .arity(arity)
                .flags(NOSCRIPT, LOADING, STALE, SENTINEL, CommandFlag.KEEPS_CACHING)
                .acl(AclCategory.CONNECTION);
    }

    private static Command admin(String name, String since, int arity, String summary) {
        return subcommand(name, since, arity, summary).flags(ADMIN);
    }

    // ------------------------------------------------------------------ names

    private static void getName(Call call) {
        if (call.session().options.name().isEmpty()) {
            call.out().nil();
        } else {
            call.out().bulk(call.session().options.name());
        }
    }

    private static void setName(Call call) {
        if (!call.admitsClientState("names", call.args().length(2))) {
            return;
        }
        String name = call.args().latin(2);
        if (ByteText.isPrintable(name)) {
            call.session().options.rename(name);
            call.out().ok();
        } else {
            call.fail(Errors.CLIENT_NAME);
        }
    }

    private static void setInfo(Call call) {
        boolean name = call.args().is(2, "lib-name");
        if (!name && !call.args().is(2, "lib-ver")) {
            call.fail("ERR Unrecognized option '" + call.args().text(2) + "'");
        } else if (!ByteText.isPrintable(call.args().latin(3))) {
            call.fail("ERR " + (name ? "lib-name" : "lib-ver")
                    + " cannot contain spaces, newlines or special characters.");
        } else if (call.admitsClientState("names", call.args().length(3))) {
            ClientOptions options = call.session().options;
            String value = call.args().text(3);
            options.describeLibrary(name ? value : options.libraryName(), name ? options.libraryVersion() : value);
            call.out().ok();
        }
    }

    // ------------------------------------------------------------------ INFO and LIST

    private static void info(Call call) {
        verbatim(call, ClientLine.of(call.session(), call.wallMillis(), call.args()) + "\n");
    }

    private static void verbatim(Call call, String text) {
        call.out().verbatim("txt", text.getBytes(StandardCharsets.UTF_8));
    }

    private void list(Call call) {
        ClientFilter filter = new ClientFilter(call, users, false);
        if (!call.failed()) {
            StringBuilder lines = new StringBuilder();
            filter.select(clients.registry).forEach(session -> describe(call, session, lines));
            verbatim(call, lines.toString());
        }
    }

    private static void describe(Call call, Session session, StringBuilder lines) {
        long now = call.wallMillis();
        lines.append(session == call.session() ? ClientLine.of(session, now, call.args()) : ClientLine.of(session, now))
                .append('\n');
    }

    // ------------------------------------------------------------------ KILL, UNBLOCK and PAUSE

    private void kill(Call call) {
        boolean oldForm = call.argc() == 3;
        ClientFilter filter = oldForm ? null : new ClientFilter(call, users, true);
        if (call.failed()) {
            return;
        }
        List<Session> matches = filter != null
                ? filter.select(clients.registry)
                : clients.registry.all().stream()
                        .filter(session -> session.connection()
                                .remoteAddress()
                                .equals(call.args().text(2)))
                        .toList();
        int killed = matches.size();
        boolean killsSelf = matches.contains(call.session());
        for (Session session : matches) {
            if (session == call.session()) {
                continue;
            }
            if (session.kind() == Session.Kind.NORMAL && call.session().isSentinel()) {
                // A planned failover must deliver the replies of the commands that have run.
                call.dispatcher().closeGracefully(session);
            } else {
                call.dispatcher().close(session);
            }
        }
        if (!oldForm) {
            call.out().integer(killed);
        } else if (killed == 0) {
            call.fail("ERR No such client");
        } else {
            call.out().ok();
        }
        if (killsSelf) {
            call.dispatcher().closeAfterReply(call.session());
        }
    }

    private void unblock(Call call) {
        boolean error = false;
        if (call.argc() > 4) {
            call.fail(Errors.subcommandSyntax("CLIENT", call.args().text(1)));
            return;
        }
        if (call.argc() == 4) {
            error = call.args().is(3, "error");
            if (!error && !call.args().is(3, "timeout")) {
                call.fail("ERR CLIENT UNBLOCK reason should be TIMEOUT or ERROR");
                return;
            }
        }
        long id = call.integerArg(2);
        if (call.failed()) {
            return;
        }
        Session session = clients.registry.get(id);
        Session.Wait wait = session == null ? null : session.waiting();
        if (session == null || wait == null || (wait instanceof DeferredCall deferred && !deferred.mayUnblock())) {
            call.out().integer(0);
            return;
        }
        if (error) {
            call.dispatcher().blocked().endWait(session, "UNBLOCKED client unblocked via CLIENT UNBLOCK");
        } else {
            wait.timedOut(session);
            call.dispatcher().blocked().endWait(session);
        }
        call.out().integer(1);
    }

    private void pause(Call call) {
        if (call.argc() > 4) {
            call.fail(Errors.subcommandSyntax("CLIENT", call.args().text(1)));
            return;
        }
        boolean all = true;
        if (call.argc() == 4) {
            all = call.args().is(3, "all");
            if (!all && !call.args().is(3, "write")) {
                call.fail("ERR CLIENT PAUSE mode must be WRITE or ALL");
                return;
            }
        }
        long millis = call.timeoutMillisArg(2);
        if (!call.failed()) {
            long until = millis == 0 ? 0 : call.wallMillis() + millis;
            clients.pauses.begin(Pauses.Purpose.CLIENT_COMMAND, until, all);
            call.out().ok();
        }
    }

    // ------------------------------------------------------------------ per-client flags

    private static void reply(Call call) {
        Session session = call.session();
        if (call.args().is(2, "on")) {
            session.options.set(Flag.REPLY_OFF, false);
            session.replies().setMuted(false);
            call.out().ok();
        } else if (call.args().is(2, "off")) {
            session.options.set(Flag.REPLY_OFF, true);
            session.replies().setMuted(true);
        } else if (call.args().is(2, "skip")) {
            session.options.set(Flag.SKIP_NEXT_REPLY, !session.options.has(Flag.REPLY_OFF));
        } else {
            call.fail(Errors.SYNTAX);
        }
    }

    /** Unknown capabilities are ignored, so that newer clients can declare them. */
    private static void capabilities(Call call) {
        for (int i = 2; i < call.argc(); i++) {
            if (call.args().is(i, "redirect")) {
                call.session().options.set(Flag.FOLLOWS_REDIRECTS, true);
            }
        }
        call.out().ok();
    }

    private static void importSource(Call call) {
        if (!call.settings().importMode && !call.args().is(2, "off")) {
            call.fail("ERR Server is not in import mode");
            return;
        }
        toggle(call, Flag.IMPORT_SOURCE);
    }

    private static void toggle(Call call, Flag flag) {
        boolean on = call.args().is(2, "on");
        if (on || call.args().is(2, "off")) {
            call.session().options.set(flag, on);
            call.out().ok();
        } else {
            call.fail(Errors.SYNTAX);
        }
    }
}
