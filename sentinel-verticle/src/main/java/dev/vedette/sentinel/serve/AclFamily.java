package dev.vedette.sentinel.serve;

import static dev.vedette.sentinel.serve.Command.command;

import dev.vedette.file.ConfigurationFile;
import dev.vedette.sentinel.acl.AclUser;
import dev.vedette.sentinel.acl.AclUsers;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.ConfigLines;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Implements the ACL subcommands. */
final class AclFamily {

    private static final String[] ALWAYS = {"noscript", "loading", "stale"};
    private static final String[] ADMIN = {"admin", "noscript", "loading", "stale"};
    private static final String NO_FILE = "This Redis instance is not configured to use an ACL file. You may want to"
            + " specify users via the ACL SETUSER command and then issue a CONFIG REWRITE (assuming you have a Redis"
            + " configuration file set) in order to store users in the Redis configuration.";

    private final ServerContext server;
    private final SentinelAccess access;
    private final Logger log;
    private final SecureRandom random = new SecureRandom();

    AclFamily(ServerContext server, SentinelAccess access, Logger log) {
        this.server = server;
        this.access = access;
        this.log = log;
    }

    List<Command> commands() {
        return List.of(command("acl", "Manages ACL users and permissions.")
                .since("6.0.0")
                .arity(-2)
                .containing(List.of(
                        about("cat", "Lists the ACL categories, or the commands in one category.", -2, ALWAYS)
                                .runs(this::cat),
                        about("deluser", "Removes users and closes their connections.", -3, ADMIN)
                                .runs(this::deleteUser),
                        about("dryrun", "Checks whether a user may run a command.", -4, ADMIN)
                                .runs(this::dryRun),
                        about("genpass", "Generates a random password.", -2, ALWAYS)
                                .runs(this::generatePassword),
                        about("getuser", "Shows a user's rules.", 3, ADMIN).runs(this::getUser),
                        about("help", "Lists the subcommands.", 2, "loading", "stale")
                                .runs(call -> call.answer(Help.of(
                                        "ACL",
                                        "CAT [<category>]",
                                        "    List the ACL categories, or the commands in one category.",
                                        "DELUSER <username> [<username> ...]",
                                        "    Remove users.",
                                        "DRYRUN <username> <command> [<arg> ...]",
                                        "    Check whether a user may run a command.",
                                        "GENPASS [<bits>]",
                                        "    Generate a random password.",
                                        "GETUSER <username>",
                                        "    Show a user's rules.",
                                        "LIST",
                                        "    Show all users in configuration file format.",
                                        "LOAD",
                                        "    Read the users from the ACL file.",
                                        "LOG [<count>|RESET]",
                                        "    Show recently denied commands and logins.",
                                        "SAVE",
                                        "    Write the users to the ACL file.",
                                        "SETUSER <username> <rule> [<rule> ...]",
                                        "    Create or modify a user.",
                                        "USERS",
                                        "    List the user names.",
                                        "WHOAMI",
                                        "    Return this connection's user name."))),
                        about("list", "Shows all users in configuration file format.", 2, ADMIN)
                                .runs(call ->
                                        call.answer(Replies.texts(server.users().lines()))),
                        about("load", "Reads the users from the ACL file.", 2, ADMIN)
                                .runs(this::load),
                        about("log", "Shows recently denied commands and logins.", -2, ADMIN)
                                .runs(this::log),
                        about("save", "Writes the users to the ACL file.", 2, ADMIN)
                                .runs(this::save),
                        about("setuser", "Creates or modifies a user.", -3, ADMIN)
                                .runs(this::setUser),
                        about("users", "Lists the user names.", 2, ADMIN)
                                .runs(call -> call.answer(Replies.texts(server.users().all().stream()
                                        .map(AclUser::name)
                                        .toList()))),
                        about("whoami", "Returns this connection's user name.", 2, ALWAYS)
                                .runs(call ->
                                        call.answer(Replies.text(call.client().userName()))))));
    }

    private static Command.Draft about(String name, String summary, int arity, String... flags) {
        return command("acl|" + name, summary).since("6.0.0").arity(arity).flags(flags);
    }

    private void cat(Call call) {
        if (call.size() == 2) {
            call.answer(Replies.texts(AclUser.CATEGORIES));
            return;
        }
        String category = call.word(2).toLowerCase(Locale.ROOT);
        if (call.size() > 3 || !AclUser.CATEGORIES.contains(category)) {
            call.answer(Replies.error("Unknown category '" + call.word(2) + "'"));
            return;
        }
        call.answer(Replies.texts(server.table().all().stream()
                .filter(command -> server.table().categoriesOf(command).contains(category))
                .toList()));
    }

    private void deleteUser(Call call) {
        int deleted = 0;
        for (String name : call.words().subList(2, call.size())) {
            if (name.equals(AclUsers.DEFAULT)) {
                call.answer(Replies.error("The 'default' user cannot be removed"));
                return;
            }
        }
        for (String name : call.words().subList(2, call.size())) {
            if (server.users().remove(name)) {
                deleted++;
                closeClientsOf(name, call.client());
            }
        }
        call.answer(new Reply.Int(deleted));
    }

    /** Disconnects a user's clients. The calling client receives its reply first. */
    private void closeClientsOf(String user, Client caller) {
        for (Client client : server.clients()) {
            if (client.userName().equals(user)) {
                if (client == caller) {
                    client.closeAfterAnswers();
                } else {
                    client.close();
                }
            }
        }
    }

    private void dryRun(Call call) {
        Optional<AclUser> user = server.users().named(call.word(2));
        if (user.isEmpty()) {
            call.answer(Replies.error("User '" + call.word(2) + "' not found"));
            return;
        }
        switch (server.table().lookup(call.words().subList(3, call.size()))) {
            case CommandTable.Lookup.Wrong wrong -> call.answer(wrong.answer());
            case CommandTable.Lookup.Found found ->
                call.answer(
                        user.get().mayRun(found.command().name())
                                ? Replies.OK
                                : Replies.text("This user has no permissions to run the '"
                                        + found.command().name() + "' command"));
        }
    }

    private void generatePassword(Call call) {
        int bits = 256;
        if (call.size() > 2) {
            if (call.size() > 3 || !call.word(2).matches("[1-9]\\d{0,3}") || Integer.parseInt(call.word(2)) > 4096) {
                call.answer(Replies.error("ACL GENPASS argument must be the number of bits for the output password, a"
                        + " positive number up to 4096"));
                return;
            }
            bits = Integer.parseInt(call.word(2));
        }
        StringBuilder password = new StringBuilder();
        for (int digit = 0; digit < (bits + 3) / 4; digit++) {
            password.append(Character.forDigit(random.nextInt(16), 16));
        }
        call.answer(Replies.text(password.toString()));
    }

    private void getUser(Call call) {
        Optional<AclUser> found = server.users().named(call.word(2));
        if (found.isEmpty()) {
            call.answer(Replies.NULL);
            return;
        }
        AclUser user = found.get();
        call.answer(new Replies.Fields()
                .put(
                        "flags",
                        new Reply.Set(user.flags().stream()
                                .map(Reply.Bulk::of)
                                .map(Reply.class::cast)
                                .toList()))
                .put(
                        "passwords",
                        Replies.texts(user.passwordHashes().stream().sorted().toList()))
                .put("commands", user.commandRules())
                .put("keys", user.keyRules())
                .put("channels", user.channelRules())
                .put("selectors", new Reply.Array(List.of()))
                .build());
    }

    private void setUser(Call call) {
        String name = call.word(2);
        if (name.contains(" ") || name.contains("\0")) {
            call.answer(Replies.error("Usernames can't contain spaces or null characters"));
            return;
        }
        Optional<AclUsers.BadRule> refused =
                server.users().set(name, call.words().subList(3, call.size()));
        call.answer(
                refused.map(bad -> Replies.error("Error in ACL SETUSER modifier '" + bad.rule() + "': " + bad.reason()))
                        .orElse(Replies.OK));
    }

    private void log(Call call) {
        int count = 10;
        if (call.size() == 3 && call.word(2).equalsIgnoreCase("reset")) {
            server.aclLog().clear();
            call.answer(Replies.OK);
            return;
        } else if (call.size() == 3) {
            if (!call.word(2).matches("-?\\d{1,9}")) {
                call.answer(Replies.error("value is not an integer or out of range"));
                return;
            }
            count = Math.max(0, Integer.parseInt(call.word(2)));
        } else if (call.size() > 3) {
            call.answer(CommandTable.wrongNumberOfArguments("acl|log"));
            return;
        }
        call.answer(server.aclLog().newest(count, access.nowMs()));
    }

    private void load(Call call) {
        Optional<Path> file = access.config().aclFile();
        if (file.isEmpty()) {
            call.answer(Replies.error(NO_FILE));
            return;
        }
        List<String> before = server.users().lines();
        Optional<String> refused = readFile(file.get(), server.users());
        if (refused.isPresent()) {
            call.answer(Replies.error(refused.get()));
            return;
        }
        for (AclUser user : server.users().all()) {
            if (!before.contains("user " + String.join(" ", user.words()))) {
                closeClientsOf(user.name(), call.client());
            }
        }
        call.answer(Replies.OK);
    }

    /**
     * Loads an ACL file. Returns an error message, or empty on success. The read blocks, which is acceptable because
     * the file is small and is read only at startup and by ACL LOAD.
     */
    static Optional<String> readFile(Path file, AclUsers users) {
        List<List<String>> declarations = new ArrayList<>();
        try {
            for (ConfigLines.Line line : ConfigLines.read(file)) {
                if (line.text().isEmpty()) {
                    continue;
                }
                List<String> words = List.of(line.text().split(" ", -1));
                if (words.size() < 2 || !words.getFirst().equals("user")) {
                    return Optional.of(file + ":" + line.number() + ": line should start with user keyword. ");
                }
                declarations.add(words.subList(1, words.size()));
            }
        } catch (IOException unreadable) {
            return Optional.of(
                    "Error loading ACLs, opening file '" + file + "': " + ConfigurationFile.reason(unreadable));
        }
        return users.replace(declarations);
    }

    private void save(Call call) {
        Optional<Path> file = access.config().aclFile();
        if (file.isEmpty()) {
            call.answer(Replies.error(NO_FILE));
            return;
        }
        try {
            String lines = String.join("\n", server.users().lines()) + "\n";
            new ConfigurationFile(file.get()).write(ByteText.bytes(lines));
            call.answer(Replies.OK);
        } catch (IOException unwritable) {
            log.log(Level.WARNING, "Opening temp ACL file for ACL SAVE: {0}", ConfigurationFile.reason(unwritable));
            call.answer(Replies.error(
                    "There was an error trying to save the ACLs. Please check the server logs for more information"));
        }
    }
}
