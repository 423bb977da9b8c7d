package dev.vedette.sentinel.serve;

import static dev.vedette.commands.CommandFlag.ADMIN;
import static dev.vedette.commands.CommandFlag.ALLOW_BUSY;
import static dev.vedette.commands.CommandFlag.FAST;
import static dev.vedette.commands.CommandFlag.LOADING;
import static dev.vedette.commands.CommandFlag.NOSCRIPT;
import static dev.vedette.commands.CommandFlag.NO_AUTH;
import static dev.vedette.commands.CommandFlag.STALE;
import static dev.vedette.sentinel.serve.SentinelCommand.command;

import dev.vedette.acl.Login;
import dev.vedette.commands.AclCategory;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.Errors;
import dev.vedette.commands.ReplyValues;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.RedisVersion;
import dev.vedette.wire.resp.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Implements AUTH, HELLO, PING and CLIENT. */
final class ConnectionFamily {
    private static final Reply SYNTAX_ERROR = new Reply.Error(Errors.SYNTAX);

    private static final CommandFlag[] ALWAYS = {NOSCRIPT, LOADING, STALE};
    private static final CommandFlag[] PRIVILEGED = {ADMIN, NOSCRIPT, LOADING, STALE};
    private static final CommandFlag[] OPEN = {NOSCRIPT, LOADING, STALE, FAST, NO_AUTH, ALLOW_BUSY};

    private final ServerContext server;
    private final Login login;
    private final String zone;

    ConnectionFamily(ServerContext server, String zone) {
        this.zone = zone;
        this.server = server;
        this.login = new Login(server.acl());
    }

    List<SentinelCommand> commands() {
        return List.of(
                SentinelCommand.of(login.auth(), SentinelCall::client),
                about("hello", "Selects the protocol version and returns server information.", "6.0.0", -1, OPEN)
                        .runs(this::hello),
                about("ping", "Checks that the server is responsive.", "1.0.0", -1, FAST)
                        .tips("request_policy:all_shards", "response_policy:all_succeeded")
                        .runs(ConnectionFamily::ping),
                command("client", "Manages client connections.")
                        .since("2.4.0")
                        .group("connection")
                        .arity(-2)
                        .sub(clientCommands()));
    }

    private SentinelCommand[] clientCommands() {
        return new SentinelCommand[] {
            about("caching", "Controls key tracking for the next command.", "6.0.0", 3, ALWAYS)
                    .runs(call -> call.answer(ReplyValues.error(
                            "CLIENT CACHING can be called only when the client is in tracking mode with OPTIN or"
                                    + " OPTOUT mode enabled"))),
            about("getname", "Returns the name of this connection.", "2.6.9", 2, ALWAYS)
                    .runs(call -> call.answer(
                            call.client().name().isEmpty()
                                    ? ReplyValues.NULL
                                    : ReplyValues.text(call.client().name()))),
            about(
                            "getredir",
                            "Returns the ID of the client that receives this connection's invalidations.",
                            "6.0.0",
                            2,
                            ALWAYS)
                    .runs(call -> call.answer(new Reply.Int(-1))),
            SentinelCommand.help(
                            "client",
                            "5.0.0",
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
                            "SETINFO (LIB-NAME|LIB-VER) <text>",
                            "    Record the name or version of this client's library.",
                            "SETNAME <name>",
                            "    Name this connection.")
                    .group("connection")
                    .acl(AclCategory.CONNECTION),
            about("id", "Returns the ID of this connection.", "5.0.0", 2, ALWAYS)
                    .runs(call -> call.answer(new Reply.Int(call.client().id()))),
            about("info", "Describes this connection.", "6.2.0", 2, ALWAYS)
                    .tips("nondeterministic_output")
                    .runs(call -> call.answer(new Reply.Verbatim(
                            "txt", ByteText.decode(call.client().describe() + "\n")))),
            about("kill", "Closes connections.", "2.4.0", -3, PRIVILEGED).runs(this::kill),
            about("list", "Describes connections.", "2.4.0", -2, PRIVILEGED)
                    .tips("nondeterministic_output")
                    .runs(this::list),
            about("no-evict", "Exempts this connection from client eviction.", "7.0.0", 3, PRIVILEGED)
                    .runs(call -> call.answer(isEither(call.word(2), "on", "off") ? ReplyValues.OK : SYNTAX_ERROR)),
            about("pause", "Pauses command processing for clients.", "2.9.50", -3, PRIVILEGED)
                    .runs(call -> call.answer(notHere("CLIENT PAUSE"))),
            about("reply", "Enables or disables replies on this connection.", "3.2.0", 3, ALWAYS)
                    .runs(ConnectionFamily::reply),
            about("setinfo", "Records the name or version of the client's library.", "7.2.0", 4, ALWAYS)
                    .runs(ConnectionFamily::setInfo),
            about("setname", "Names this connection.", "2.6.9", 3, ALWAYS).runs(ConnectionFamily::setName),
            about("tracking", "Enables or disables invalidation messages for client-side caching.", "6.0.0", -3, ALWAYS)
                    .runs(call -> call.answer(notHere("CLIENT TRACKING"))),
            about("trackinginfo", "Returns this connection's tracking settings.", "6.2.0", 2, ALWAYS)
                    .runs(call -> call.answer(new ReplyValues.Fields()
                            .put("flags", new Reply.Set(List.of(ReplyValues.text("off"))))
                            .put("redirect", new Reply.Int(-1))
                            .put("prefixes", new Reply.Array(List.of()))
                            .build())),
            about("unblock", "Unblocks a client that is waiting in a blocking command.", "5.0.0", -3, PRIVILEGED)
                    .runs(call -> call.answer(new Reply.Int(0))),
            about("unpause", "Ends CLIENT PAUSE.", "6.2.0", 2, PRIVILEGED).runs(call -> call.answer(ReplyValues.OK))
        };
    }

    private static SentinelCommand about(String name, String summary, String since, int arity, CommandFlag... flags) {
        return command(name, summary)
                .since(since)
                .group("connection")
                .arity(arity)
                .flags(flags)
                .acl(AclCategory.CONNECTION);
    }

    private static Reply notHere(String what) {
        return ReplyValues.error(what + " is not supported in Sentinel mode");
    }

    private static boolean isEither(String word, String first, String second) {
        return first.equalsIgnoreCase(word) || second.equalsIgnoreCase(word);
    }

    // ------------------------------------------------------------------ the calling connection

    private void hello(SentinelCall call) {
        Client client = call.client();
        Login.Hello hello = login.hello(client, call.args());
        if (hello.error() != null) {
            call.answer(ReplyValues.errorWithCode(hello.error()));
            return;
        }
        client.rename(Objects.requireNonNullElse(hello.clientName(), client.name()));
        int version = hello.protocol() == 0 ? client.resp() : hello.protocol();
        client.useProtocol(version);
        ReplyValues.Fields fields = new ReplyValues.Fields()
                .put("server", "redis")
                .put("version", RedisVersion.TEXT)
                .put("proto", new Reply.Int(version))
                .put("id", new Reply.Int(client.id()))
                .put("mode", "sentinel")
                .put("modules", new Reply.Array(List.of()));
        call.answer((zone.isEmpty() ? fields : fields.put("availability_zone", zone)).build());
    }

    private static void ping(SentinelCall call) {
        if (call.size() > 2) {
            call.answer(new Reply.Error(Errors.arity("ping")));
        } else if (call.client().onlySubscribes()) {
            call.answer(new Reply.Array(
                    List.of(ReplyValues.text("pong"), ReplyValues.text(call.size() == 2 ? call.word(1) : ""))));
        } else {
            call.answer(call.size() == 2 ? ReplyValues.text(call.word(1)) : new Reply.Simple("PONG"));
        }
    }

    private static void setName(SentinelCall call) {
        boolean valid = ByteText.isPrintable(call.word(2));
        if (valid) {
            call.client().rename(call.word(2));
        }
        call.answer(valid ? ReplyValues.OK : new Reply.Error(Errors.CLIENT_NAME));
    }

    private static void setInfo(SentinelCall call) {
        String attribute = ByteText.lower(call.word(2));
        if (!isEither(attribute, "lib-name", "lib-ver")) {
            call.answer(ReplyValues.error("Unrecognized option '" + call.word(2) + "'"));
        } else if (!ByteText.isPrintable(call.word(3))) {
            call.answer(ReplyValues.error(attribute + " cannot contain spaces, newlines or special characters."));
        } else {
            call.client().library().put(attribute, call.word(3));
            call.answer(ReplyValues.OK);
        }
    }

    private static void reply(SentinelCall call) {
        switch (call.word(2).toLowerCase(Locale.ROOT)) {
            case "on" -> {
                call.client().reply(Client.ReplyMode.ON);
                call.answer(ReplyValues.OK);
            }
            case "off" -> {
                call.client().reply(Client.ReplyMode.OFF);
                call.answer(ReplyValues.OK);
            }
            case "skip" -> {
                if (call.client().replies() == Client.ReplyMode.ON) {
                    call.client().reply(Client.ReplyMode.SKIP_NEXT);
                }
                call.answer(ReplyValues.OK);
            }
            default -> call.answer(SYNTAX_ERROR);
        }
    }

    // ------------------------------------------------------------------ other connections

    private void list(SentinelCall call) {
        Predicate<Client> wanted = client -> true;
        if (call.size() == 4 && call.word(2).equalsIgnoreCase("type")) {
            @Nullable String type = typeOf(call.word(3));
            if (type == null) {
                call.answer(ReplyValues.error("Unknown client type '" + call.word(3) + "'"));
                return;
            }
            wanted = client -> client.type().equals(type);
        } else if (call.size() > 3 && call.word(2).equalsIgnoreCase("id")) {
            List<String> ids = call.words().subList(3, call.size());
            if (!ids.stream().allMatch(id -> id.matches("\\d{1,18}"))) {
                call.answer(ReplyValues.error("Invalid client ID"));
                return;
            }
            wanted = client -> ids.contains(String.valueOf(client.id()));
        } else if (call.size() != 2) {
            call.answer(SYNTAX_ERROR);
            return;
        }
        StringBuilder lines = new StringBuilder();
        server.clients().stream()
                .filter(wanted)
                .forEach(client -> lines.append(client.describe()).append('\n'));
        call.answer(new Reply.Verbatim("txt", ByteText.decode(lines.toString())));
    }

    private static @Nullable String typeOf(String word) {
        return switch (word.toLowerCase(Locale.ROOT)) {
            case "normal", "pubsub" -> word.toLowerCase(Locale.ROOT);
            case "master", "primary" -> "master";
            case "slave", "replica" -> "replica";
            default -> null;
        };
    }

    private void kill(SentinelCall call) {
        if (call.size() == 3) {
            Optional<Client> found = server.clients().stream()
                    .filter(client -> client.address().equals(call.word(2)))
                    .findFirst();
            call.answer(found.isPresent() ? ReplyValues.OK : ReplyValues.error("No such client"));
            found.ifPresent(client -> client.disconnect(call.client()));
            return;
        }
        Predicate<Client> wanted = client -> true;
        boolean skipMe = true;
        for (int i = 2; i < call.size(); i += 2) {
            if (i + 1 >= call.size()) {
                call.answer(SYNTAX_ERROR);
                return;
            }
            String value = call.word(i + 1);
            switch (call.word(i).toLowerCase(Locale.ROOT)) {
                case "id" -> {
                    if (!value.matches("[1-9]\\d{0,17}")) {
                        call.answer(ReplyValues.error("client-id should be greater than 0"));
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
                        call.answer(ReplyValues.error("Unknown client type '" + value + "'"));
                        return;
                    }
                    wanted = wanted.and(client -> client.type().equals(type));
                }
                case "user" -> {
                    if (server.acl().find(value) == null) {
                        call.answer(ReplyValues.error("No such user '" + value + "'"));
                        return;
                    }
                    wanted = wanted.and(client ->
                            client.isAuthenticated() && client.user().name().equals(value));
                }
                case "skipme" -> {
                    if (!isEither(value, "yes", "no")) {
                        call.answer(SYNTAX_ERROR);
                        return;
                    }
                    skipMe = value.equalsIgnoreCase("yes");
                }
                default -> {
                    call.answer(SYNTAX_ERROR);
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
        victim.forEach(client -> client.disconnect(call.client()));
    }
}
