package dev.vedette.store.family.acl;

import static dev.vedette.commands.CommandFlag.ADMIN;
import static dev.vedette.commands.CommandFlag.LOADING;
import static dev.vedette.commands.CommandFlag.NOSCRIPT;
import static dev.vedette.commands.CommandFlag.SENTINEL;
import static dev.vedette.commands.CommandFlag.STALE;
import static dev.vedette.store.command.Command.command;

import dev.vedette.commands.AclCategory;
import dev.vedette.commands.Args;
import dev.vedette.commands.Errors;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.Help;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.session.Replies;
import dev.vedette.syntax.ByteText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** ACL and its subcommands. */
public final class AclCommands {

    private static final int PASSWORD_BITS = 256;
    private static final int PASSWORD_BITS_MAX = 4096;
    private static final int LOG_ENTRIES = 10;

    private final ServerConfig config;
    private final Users users;

    public AclCommands(ServerConfig config, Users users) {
        this.config = config;
        this.users = users;
    }

    /** Returns the command declarations. */
    public List<Command> family() {
        return List.of(command("acl", "Manages users and their permissions. See the subcommands.")
                .since("6.0.0")
                .complexity("Depends on the subcommand.")
                .group("server")
                .arity(-2)
                .flags(SENTINEL)
                .sub(
                        open("cat", "6.0.0", -2, "Lists the ACL categories, or the commands in one category.")
                                .complexity("O(N) for N commands.")
                                .runs(this::cat),
                        admin("deluser", "6.0.0", -3, "Deletes users and closes their connections.")
                                .complexity("O(N) for N connected clients.")
                                .runs(this::removeUsers),
                        admin("dryrun", "7.0.0", -4, "Checks whether a user may run a command, without running it.")
                                .complexity("O(1).")
                                .runs(this::dryRun),
                        open("genpass", "6.0.0", -2, "Generates a secure random password.")
                                .complexity("O(1)")
                                .runs(AclCommands::generatePassword),
                        admin("getuser", "6.0.0", 3, "Returns a user's flags, password hashes and permissions.")
                                .complexity("O(N) for N rules and passwords of the user.")
                                .runs(this::getUser),
                        Help.of(
                                        "acl",
                                        "6.0.0",
                                        "CAT [<category>]",
                                        "    List the commands in <category>, or all categories if none is given.",
                                        "DELUSER <username> [<username> ...]",
                                        "    Delete users.",
                                        "DRYRUN <username> <command> [<arg> ...]",
                                        "    Check whether the user may run the command, without running it.",
                                        "GENPASS [<bits>]",
                                        "    Generate a random password of <bits> bits (default: 256).",
                                        "GETUSER <username>",
                                        "    Describe the user.",
                                        "LIST",
                                        "    List all users in configuration file syntax.",
                                        "LOAD",
                                        "    Reload the users from the ACL file.",
                                        "LOG [<count> | RESET]",
                                        "    Show recent denied commands and failed logins, or clear the log.",
                                        "SAVE",
                                        "    Write the users to the ACL file.",
                                        "SETUSER <username> <attribute> [<attribute> ...]",
                                        "    Create or modify a user.",
                                        "USERS",
                                        "    List the names of all users.",
                                        "WHOAMI",
                                        "    Show the name of this connection's user.")
                                .flags(SENTINEL),
                        admin("list", "6.0.0", 2, "Lists all users in configuration file syntax.")
                                .complexity("O(N) for N users.")
                                .runs(this::list),
                        admin("load", "6.0.0", 2, "Reloads the users from the ACL file.")
                                .complexity("O(N) for N users.")
                                .runs(this::load),
                        admin("log", "6.0.0", -2, "Lists recent denied commands and failed logins.")
                                .complexity("O(N) for N entries shown.")
                                .runs(this::log),
                        admin("save", "6.0.0", 2, "Writes the users to the ACL file.")
                                .complexity("O(N) for N users.")
                                .runs(this::save),
                        admin("setuser", "6.0.0", -3, "Creates or modifies a user.")
                                .complexity("O(N) for N rules.")
                                .secrets((args, argument) -> argument >= 2)
                                .runs(this::setUser),
                        admin("users", "6.0.0", 2, "Lists the names of all users.")
                                .complexity("O(N) for N users.")
                                .runs(this::users),
                        open("whoami", "6.0.0", 2, "Returns the name of the client's user.")
                                .complexity("O(1)")
                                .runs(AclCommands::whoAmI)));
    }

    private static Command open(String name, String since, int arity, String summary) {
        return command(name, summary)
                .since(since)
                .group("server")
                .arity(arity)
                .flags(NOSCRIPT, LOADING, STALE, SENTINEL);
    }

    private static Command admin(String name, String since, int arity, String summary) {
        return open(name, since, arity, summary).flags(ADMIN);
    }

    private static void failWithArguments(Call call) {
        call.fail("ERR unknown subcommand or wrong number of arguments for '"
                + call.args().text(1) + "'. Try ACL HELP.");
    }

    private static void bulk(Replies out, String latin) {
        out.bulk(latin.getBytes(StandardCharsets.ISO_8859_1));
    }

    // ------------------------------------------------------------------ users

    private static void whoAmI(Call call) {
        if (call.session().account == null) {
            call.out().nil();
        } else {
            bulk(call.out(), call.session().userName());
        }
    }

    private void users(Call call) {
        call.out().array(users.all().size());
        users.all().forEach(user -> bulk(call.out(), user.name()));
    }

    private void list(Call call) {
        List<String> lines = users.describe();
        call.out().array(lines.size());
        lines.forEach(line -> bulk(call.out(), "user " + line));
    }

    private void setUser(Call call) {
        String name = Users.text(call.bytes(2));
        if (ByteText.hasBlankOrZero(name)) {
            call.fail("ERR Usernames can't contain spaces or null characters");
            return;
        }
        List<String> rules = new ArrayList<>();
        for (int i = 3; i < call.argc(); i++) {
            rules.add(Users.text(call.bytes(i)));
        }
        String error = users.change(call.dispatcher(), name, rules);
        if (error == null) {
            call.out().ok();
        } else {
            call.fail("ERR " + error);
        }
    }

    private void removeUsers(Call call) {
        for (int i = 2; i < call.argc(); i++) {
            if (Users.text(call.bytes(i)).equals("default")) {
                call.fail("ERR The 'default' user cannot be removed");
                return;
            }
        }
        int removed = 0;
        for (int i = 2; i < call.argc(); i++) {
            if (users.remove(call.dispatcher(), call.session(), Users.text(call.bytes(i)))) {
                removed++;
            }
        }
        call.out().integer(removed);
    }

    private void getUser(Call call) {
        User user = users.find(Users.text(call.bytes(2)));
        Replies out = call.out();
        if (user == null) {
            out.nil();
            return;
        }
        out.map(6);
        out.bulk("flags");
        out.set(user.flags().size());
        user.flags().forEach(out::bulk);
        out.bulk("passwords");
        out.array(user.passwords().size());
        user.passwords().forEach(out::bulk);
        replySelector(out, user.root());
        out.bulk("selectors");
        out.array(user.extraSelectors().size());
        for (Selector selector : user.extraSelectors()) {
            out.map(3);
            replySelector(out, selector);
        }
    }

    private static void replySelector(Replies out, Selector selector) {
        out.bulk("commands");
        bulk(out, selector.describeCommands());
        out.bulk("keys");
        bulk(out, selector.describeKeys());
        out.bulk("channels");
        bulk(out, selector.describeChannels());
    }

    // ------------------------------------------------------------------ LOAD and SAVE

    private boolean hasFile(Call call) {
        if (!UserFile.isConfigured(config)) {
            call.fail("ERR This Redis instance is not configured to use an ACL file. You may want to specify users via"
                    + " the ACL SETUSER command and then issue a CONFIG REWRITE (assuming you have a Redis"
                    + " configuration file set) in order to store users in the Redis configuration.");
        }
        return !call.failed();
    }

    private void load(Call call) {
        if (hasFile(call)) {
            String errors = UserFile.load(config, users, call.dispatcher(), call.session());
            if (errors == null) {
                call.out().ok();
            } else {
                call.fail("ERR " + errors);
            }
        }
    }

    private void save(Call call) {
        if (hasFile(call)) {
            try {
                UserFile.save(config, users);
                call.out().ok();
            } catch (IOException e) {
                users.warn("Writing ACL file for ACL SAVE: " + e);
                call.fail("ERR There was an error trying to save the ACLs. Please check the server logs for more"
                        + " information");
            }
        }
    }

    // ------------------------------------------------------------------ CAT and DRYRUN

    private void cat(Call call) {
        if (call.argc() > 3) {
            failWithArguments(call);
        } else if (call.argc() == 2) {
            call.out().array(AclCategory.OWN.size());
            for (AclCategory category : AclCategory.OWN) {
                call.out().bulk(category.word());
            }
        } else {
            AclCategory category = CommandCatalog.category(call.args().text(2));
            if (category == null || !AclCategory.OWN.contains(category)) {
                call.fail("ERR Unknown category '" + call.args().text(2) + "'");
                return;
            }
            List<Command> commands = users.catalog().ownInCategory(category);
            call.out().array(commands.size());
            commands.forEach(command -> call.out().bulk(command.fullName()));
        }
    }

    private void dryRun(Call call) {
        String name = Users.text(call.bytes(2));
        User user = users.find(name);
        if (user == null) {
            call.fail("ERR User '" + name + "' not found");
            return;
        }
        Args args = new Args();
        for (int i = 3; i < call.argc(); i++) {
            args.add(call.args().array(i), call.args().offset(i), call.args().length(i));
        }
        Command command = find(call, args);
        if (command == null) {
            call.fail("ERR Command '" + args.text(0) + "' not found");
        } else if (!command.takes(args.count())) {
            call.fail(Errors.arity(command.fullName()));
        } else {
            replyDryRun(call, command, args, user.check(command, args));
        }
    }

    private static @Nullable Command find(Call call, Args args) {
        Command command = call.commands().find(args);
        return command == null || command.subcommands().isEmpty() || args.count() == 1
                ? command
                : command.subcommand(args.text(1));
    }

    private static void replyDryRun(Call call, Command command, Args args, @Nullable Denial denial) {
        if (denial == null) {
            call.out().ok();
            return;
        }
        String what = denial.reason() == Denial.Reason.COMMAND
                ? "run the '" + command.fullName() + "' command"
                : "access the '" + Users.text(args.bytes(denial.argument())) + "' "
                        + denial.reason().name().toLowerCase(Locale.ROOT);
        bulk(call.out(), "This user has no permissions to " + what);
    }

    // ------------------------------------------------------------------ GENPASS and LOG

    private static void generatePassword(Call call) {
        if (call.argc() > 3) {
            failWithArguments(call);
            return;
        }
        long bits = call.argc() == 3 ? call.integerArg(2) : PASSWORD_BITS;
        if (call.failed()) {
            return;
        }
        if (bits <= 0 || bits > PASSWORD_BITS_MAX) {
            call.fail("ERR ACL GENPASS argument must be the number of bits for the output password, a positive number"
                    + " up to " + PASSWORD_BITS_MAX);
            return;
        }
        int digits = (int) (bits + 3) / 4;
        StringBuilder password = new StringBuilder(digits);
        SecureRandom random = new SecureRandom();
        for (int i = 0; i < digits; i++) {
            password.append(Character.forDigit(random.nextInt(16), 16));
        }
        call.out().bulk(password.toString());
    }

    private void log(Call call) {
        SecurityLog log = users.log;
        if (call.argc() > 3) {
            failWithArguments(call);
        } else if (call.argc() == 3 && call.args().is(2, "reset")) {
            log.clear();
            call.out().ok();
        } else {
            long count = call.argc() == 3 ? call.integerArg(2) : LOG_ENTRIES;
            if (!call.failed()) {
                List<SecurityLog.Entry> entries = log.newest(count);
                call.out().array(entries.size());
                entries.forEach(entry -> replyLogEntry(call.out(), entry, call.nowMillis()));
            }
        }
    }

    private static void replyLogEntry(Replies out, SecurityLog.Entry entry, long nowMillis) {
        out.map(7);
        out.bulk("count");
        out.integer(entry.count);
        out.bulk("reason");
        out.bulk(entry.violation.reason().word());
        out.bulk("context");
        out.bulk(entry.violation.context());
        out.bulk("object");
        bulk(out, entry.violation.object());
        out.bulk("username");
        bulk(out, entry.violation.user());
        out.bulk("age-seconds");
        out.dbl((nowMillis - entry.atMillis) / 1000.0);
        out.bulk("client-info");
        bulk(out, entry.client);
    }
}
