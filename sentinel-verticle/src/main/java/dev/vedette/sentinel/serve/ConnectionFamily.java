package dev.vedette.sentinel.serve;

import static dev.vedette.sentinel.serve.Command.command;

import dev.vedette.sentinel.acl.AclUser;
import dev.vedette.sentinel.acl.AclUsers;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.RedisVersion;
import dev.vedette.wire.resp.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Implements AUTH, HELLO, PING and CLIENT. */
final class ConnectionFamily {

    private static final String[] ALWAYS = {"noscript", "loading", "stale"};
    private static final String[] ADMIN = {"admin", "noscript", "loading", "stale"};
    private static final String[] OPEN = {"noscript", "loading", "stale", "fast", "no_auth", "allow_busy"};

    private final ServerContext server;
    private final SentinelAccess access;

    ConnectionFamily(ServerContext server, SentinelAccess access) {
        this.server = server;
        this.access = access;
    }

    List<Command> commands() {
        return List.of(
                command("auth", "Authenticates the connection.")
                        .group("connection")
                        .arity(-2)
                        .flags(OPEN)
                        .acl("connection")
                        .runs(this::auth),
                command("hello", "Selects the protocol version and returns server information.")
                        .since("6.0.0")
                        .group("connection")
                        .arity(-1)
                        .flags(OPEN)
                        .acl("connection")
                        .runs(this::hello),
                command("ping", "Checks that the server is responsive.")
                        .group("connection")
                        .arity(-1)
                        .flags("fast")
                        .acl("connection")
                        .tips("request_policy:all_shards", "response_policy:all_succeeded")
                        .runs(ConnectionFamily::ping),
                command("client", "Manages client connections.")
                        .since("2.4.0")
                        .group("connection")
                        .arity(-2)
                        .containing(clientCommands()));
    }

    private List<Command> clientCommands() {
        return List.of(
                about("caching", "Controls key tracking for the next command.", "6.0.0", 3, ALWAYS)
                        .runs(call -> call.answer(Replies.error(
                                "CLIENT CACHING can be called only when the client is in tracking mode with OPTIN or"
                                        + " OPTOUT mode enabled"))),
                about("getname", "Returns the name of this connection.", "2.6.9", 2, ALWAYS)
                        .runs(call -> call.answer(
                                call.client().name().isEmpty()
                                        ? Replies.NULL
                                        : Replies.text(call.client().name()))),
                about(
                                "getredir",
                                "Returns the ID of the client that receives this connection's invalidations.",
                                "6.0.0",
                                2,
                                ALWAYS)
                        .runs(call -> call.answer(new Reply.Int(-1))),
                about("help", "Lists the subcommands.", "5.0.0", 2, "loading", "stale")
                        .runs(call -> call.answer(Help.of(
                                "CLIENT",
                                "GETNAME",
                                "    Return the name of this connection.",
                                "ID",
                                "    Return the ID of this connection.",
                                "INFO",
                                "    Describe this connection.",
                                "KILL <ip:port>|<option> <value> [<option> <value> [...]]",
                                "    Close connections. Options: ID, ADDR, LADDR, TYPE, USER, SKIPME.",
                                "LIST [TYPE <type>|ID <id> [<id> ...]]",
                                "    Describe connections.",
                                "REPLY (ON|OFF|SKIP)",
                                "    Enable or disable replies on this connection.",
                                "SETNAME <name>",
                                "    Name this connection."))),
                about("id", "Returns the ID of this connection.", "5.0.0", 2, ALWAYS)
                        .runs(call -> call.answer(new Reply.Int(call.client().id()))),
                about("info", "Describes this connection.", "6.2.0", 2, ALWAYS)
                        .tips("nondeterministic_output")
                        .runs(call -> call.answer(new Reply.Verbatim(
                                "txt", ByteText.decode(call.client().describe(access.nowMs()) + "\n")))),
                about("kill", "Closes connections.", "2.4.0", -3, ADMIN).runs(this::kill),
                about("list", "Describes connections.", "2.4.0", -2, ADMIN)
                        .tips("nondeterministic_output")
                        .runs(this::list),
                about("no-evict", "Exempts this connection from client eviction.", "7.0.0", 3, ADMIN)
                        .runs(call -> call.answer(isOneOf(call.word(2), "on", "off") ? Replies.OK : syntaxError())),
                about("pause", "Pauses command processing for clients.", "2.9.50", -3, ADMIN)
                        .runs(call -> call.answer(notHere("CLIENT PAUSE"))),
                about("reply", "Enables or disables replies on this connection.", "3.2.0", 3, ALWAYS)
                        .runs(ConnectionFamily::reply),
                about("setname", "Names this connection.", "2.6.9", 3, ALWAYS).runs(ConnectionFamily::setName),
                about(
                                "tracking",
                                "Enables or disables invalidation messages for client-side caching.",
                                "6.0.0",
                                -3,
                                ALWAYS)
                        .runs(call -> call.answer(notHere("CLIENT TRACKING"))),
                about("trackinginfo", "Returns this connection's tracking settings.", "6.2.0", 2, ALWAYS)
                        .runs(call -> call.answer(new Replies.Fields()
                                .put("flags", new Reply.Set(List.of(Replies.text("off"))))
                                .put("redirect", new Reply.Int(-1))
                                .put("prefixes", new Reply.Array(List.of()))
                                .build())),
                about("unblock", "Unblocks a client that is waiting in a blocking command.", "5.0.0", -3, ADMIN)
                        .runs(call -> call.answer(new Reply.Int(0))),
                about("unpause", "Ends CLIENT PAUSE.", "6.2.0", 2, ADMIN).runs(call -> call.answer(Replies.OK)));
    }

    private static Command.Draft about(String name, String summary, String since, int arity, String... flags) {
        return command("client|" + name, summary)
                .since(since)
                .group("connection")
                .arity(arity)
                .flags(flags)
                .acl("connection");
    }

    private static Reply notHere(String what) {
        return Replies.error(what + " is not supported in Sentinel mode");
    }

    private static Reply syntaxError() {
        return Replies.error("syntax error");
    }

    private static boolean isOneOf(String word, String... choices) {
        for (String choice : choices) {
            if (choice.equalsIgnoreCase(word)) {
                return true;
            }
        }
        return false;
    }

    // ------------------------------------------------------------------ the calling connection

    private void auth(Call call) {
        if (call.size() > 3) {
            call.answer(syntaxError());
        } else if (call.size() == 2 && server.users().defaultIsOpen()) {
            call.answer(Replies.error("AUTH <password> called without any password configured for the default user."
                    + " Are you sure your configuration is correct?"));
        } else {
            String user = call.size() == 2 ? AclUsers.DEFAULT : call.word(1);
            @Nullable Reply refused = logIn(call.client(), user, call.word(call.size() - 1), "auth");
            call.answer(refused == null ? Replies.OK : refused);
        }
    }

    /** Authenticates the client. Returns the error reply, or null on success. */
    private @Nullable Reply logIn(Client client, String name, String password, String command) {
        Optional<AclUser> user = server.users().authenticate(name, password);
        if (user.isEmpty()) {
            server.aclLog().add("auth", command, name, client, access.nowMs());
            return new Reply.Error("WRONGPASS invalid username-password pair or user is disabled.");
        }
        client.authenticateAs(user.get());
        return null;
    }

    private void hello(Call call) {
        int version = call.client().resp();
        int next = 1;
        if (call.size() > 1) {
            try {
                version = Integer.parseInt(call.word(1));
            } catch (NumberFormatException notANumber) {
                call.answer(Replies.error("Protocol version is not an integer or out of range"));
                return;
            }
            if (version != 2 && version != 3) {
                call.answer(new Reply.Error("NOPROTO unsupported protocol version"));
                return;
            }
            next = 2;
        }
        @Nullable String newName = null;
        @Nullable String user = null;
        @Nullable String password = null;
        while (next < call.size()) {
            int more = call.size() - next - 1;
            if (call.word(next).equalsIgnoreCase("auth") && more >= 2) {
                user = call.word(next + 1);
                password = call.word(next + 2);
                next += 3;
            } else if (call.word(next).equalsIgnoreCase("setname") && more >= 1) {
                newName = call.word(next + 1);
                next += 2;
            } else {
                call.answer(Replies.error("Syntax error in HELLO option '" + call.word(next) + "'"));
                return;
            }
        }
        Client client = call.client();
        if (user != null && password != null) {
            @Nullable Reply refused = logIn(client, user, password, "HELLO");
            if (refused != null) {
                call.answer(refused);
                return;
            }
        }
        if (!client.authenticated()) {
            call.answer(new Reply.Error(
                    "NOAUTH HELLO must be called with the client already authenticated, otherwise the HELLO <proto>"
                            + " AUTH <user> <pass> option can be used to authenticate the client and select the RESP"
                            + " protocol version at the same time"));
            return;
        }
        if (newName != null) {
            @Nullable Reply refused = refuseName(newName);
            if (refused != null) {
                call.answer(refused);
                return;
            }
            client.rename(newName);
        }
        client.useProtocol(version);
        call.answer(new Replies.Fields()
                .put("server", "redis")
                .put("version", RedisVersion.TEXT)
                .put("proto", new Reply.Int(version))
                .put("id", new Reply.Int(client.id()))
                .put("mode", "sentinel")
                .put("modules", new Reply.Array(List.of()))
                .build());
    }

    private static void ping(Call call) {
        if (call.size() > 2) {
            call.answer(CommandTable.wrongNumberOfArguments("ping"));
        } else if (call.client().onlySubscribes()) {
            call.answer(
                    new Reply.Array(List.of(Replies.text("pong"), Replies.text(call.size() == 2 ? call.word(1) : ""))));
        } else {
            call.answer(call.size() == 2 ? Replies.text(call.word(1)) : new Reply.Simple("PONG"));
        }
    }

    private static void setName(Call call) {
        @Nullable Reply refused = refuseName(call.word(2));
        if (refused == null) {
            call.client().rename(call.word(2));
        }
        call.answer(refused == null ? Replies.OK : refused);
    }

    private static @Nullable Reply refuseName(String name) {
        return name.chars().allMatch(c -> c >= '!' && c <= '~')
                ? null
                : Replies.error("Client names cannot contain spaces, newlines or special characters.");
    }

    private static void reply(Call call) {
        switch (call.word(2).toLowerCase(Locale.ROOT)) {
            case "on" -> {
                call.client().reply(Client.ReplyMode.ON);
                call.answer(Replies.OK);
            }
            case "off" -> {
                call.client().reply(Client.ReplyMode.OFF);
                call.answer(Replies.OK);
            }
            case "skip" -> {
                if (call.client().replies() == Client.ReplyMode.ON) {
                    call.client().reply(Client.ReplyMode.SKIP_NEXT);
                }
                call.answer(Replies.OK);
            }
            default -> call.answer(syntaxError());
        }
    }

    // ------------------------------------------------------------------ other connections

    private void list(Call call) {
        Predicate<Client> wanted = client -> true;
        if (call.size() == 4 && call.word(2).equalsIgnoreCase("type")) {
            @Nullable String type = typeOf(call.word(3));
            if (type == null) {
                call.answer(Replies.error("Unknown client type '" + call.word(3) + "'"));
                return;
            }
            wanted = client -> client.type().equals(type);
        } else if (call.size() > 3 && call.word(2).equalsIgnoreCase("id")) {
            List<String> ids = call.words().subList(3, call.size());
            if (!ids.stream().allMatch(id -> id.matches("\\d{1,18}"))) {
                call.answer(Replies.error("Invalid client ID"));
                return;
            }
            wanted = client -> ids.contains(String.valueOf(client.id()));
        } else if (call.size() != 2) {
            call.answer(syntaxError());
            return;
        }
        StringBuilder lines = new StringBuilder();
        server.clients().stream()
                .filter(wanted)
                .forEach(client -> lines.append(client.describe(access.nowMs())).append('\n'));
        call.answer(new Reply.Verbatim("txt", ByteText.decode(lines.toString())));
    }

    private static @Nullable String typeOf(String word) {
        return switch (word.toLowerCase(Locale.ROOT)) {
            case "normal", "pubsub", "master" -> word.toLowerCase(Locale.ROOT);
            case "slave", "replica" -> "replica";
            default -> null;
        };
    }

    private void kill(Call call) {
        if (call.size() == 3) {
            Optional<Client> found = server.clients().stream()
                    .filter(client -> client.address().equals(call.word(2)))
                    .findFirst();
            call.answer(found.isPresent() ? Replies.OK : Replies.error("No such client"));
            found.ifPresent(client -> end(call.client(), client));
            return;
        }
        Predicate<Client> wanted = client -> true;
        boolean skipMe = true;
        for (int i = 2; i < call.size(); i += 2) {
            if (i + 1 >= call.size()) {
                call.answer(syntaxError());
                return;
            }
            String value = call.word(i + 1);
            switch (call.word(i).toLowerCase(Locale.ROOT)) {
                case "id" -> {
                    if (!value.matches("[1-9]\\d{0,17}")) {
                        call.answer(Replies.error("client-id should be greater than 0"));
                        return;
                    }
                    wanted = wanted.and(client -> client.id() == Long.parseLong(value));
                }
                case "addr" -> wanted = wanted.and(client -> client.address().equals(value));
                case "laddr" ->
                    wanted = wanted.and(client -> client.localAddress().equals(value));
                case "type" -> {
                    @Nullable String type = typeOf(value);
                    if (type == null) {
                        call.answer(Replies.error("Unknown client type '" + value + "'"));
                        return;
                    }
                    wanted = wanted.and(client -> client.type().equals(type));
                }
                case "user" -> {
                    if (server.users().named(value).isEmpty()) {
                        call.answer(Replies.error("No such user '" + value + "'"));
                        return;
                    }
                    wanted = wanted.and(client ->
                            client.authenticated() && client.userName().equals(value));
                }
                case "skipme" -> {
                    if (!isOneOf(value, "yes", "no")) {
                        call.answer(syntaxError());
                        return;
                    }
                    skipMe = value.equalsIgnoreCase("yes");
                }
                default -> {
                    call.answer(syntaxError());
                    return;
                }
            }
        }
        List<Client> victim = new ArrayList<>();
        for (Client client : server.clients()) {
            if (wanted.test(client) && !(skipMe && client == call.client())) {
                victim.add(client);
            }
        }
        call.answer(new Reply.Int(victim.size()));
        victim.forEach(client -> end(call.client(), client));
    }

    /** Disconnects a client. A client that kills itself receives its reply first. */
    private static void end(Client killer, Client victim) {
        if (killer == victim) {
            victim.closeAfterAnswers();
        } else {
            victim.close();
        }
    }
}
