package dev.vedette.acl;

import static dev.vedette.commands.CommandFlag.ADMIN;
import static dev.vedette.commands.CommandFlag.LOADING;
import static dev.vedette.commands.CommandFlag.NOSCRIPT;
import static dev.vedette.commands.CommandFlag.SENTINEL;
import static dev.vedette.commands.CommandFlag.STALE;
import static dev.vedette.commands.ReplyValues.NULL;
import static dev.vedette.commands.ReplyValues.OK;
import static dev.vedette.commands.ReplyValues.error;
import static dev.vedette.commands.ReplyValues.errorWithCode;
import static dev.vedette.commands.ReplyValues.text;
import static dev.vedette.commands.ReplyValues.texts;

import dev.vedette.commands.AclCategory;
import dev.vedette.commands.Args;
import dev.vedette.commands.CommandSpec;
import dev.vedette.commands.Errors;
import dev.vedette.commands.ReplyValues;
import dev.vedette.commands.ReplyValues.Fields;
import dev.vedette.commands.SharedCommand;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** ACL and its subcommands. */
public final class AclCommands {

    private static final int PASSWORD_BITS = 256;
    private static final int PASSWORD_BITS_MAX = 4096;
    private static final int LOG_ENTRIES = 10;
    private static final String NO_FILE = "This Redis instance is not configured to use an ACL file. You may want to"
            + " specify users via the ACL SETUSER command and then issue a CONFIG REWRITE (assuming you have a Redis"
            + " configuration file set) in order to store users in the Redis configuration.";

    private final Acl acl;

    public AclCommands(Acl acl) {
        this.acl = acl;
    }

    /** Returns the declaration of ACL. */
    public SharedCommand<AclClient> command() {
        return new SharedCommand<AclClient>("acl", "Manages users and their permissions. See the subcommands.", null)
                .since("6.0.0")
                .complexity("Depends on the subcommand.")
                .group("server")
                .arity(-2)
                .flags(SENTINEL)
                .sub(
                        open("cat", -2, "Lists the ACL categories, or the commands in one category.", this::cat)
                                .complexity("O(N) for N commands."),
                        admin("deluser", -3, "Deletes users and closes their connections.", this::removeUsers)
                                .complexity("O(N) for N connected clients.")
                                .secrets((args, argument) -> argument >= 2),
                        admin(
                                        "dryrun",
                                        -4,
                                        "Checks whether a user may run a command, without running it.",
                                        this::dryRun)
                                .since("7.0.0")
                                .complexity("O(1)."),
                        open("genpass", -2, "Generates a secure random password.", AclCommands::generatePassword),
                        admin("getuser", 3, "Returns a user's flags, password hashes and permissions.", this::getUser)
                                .complexity("O(N) for N rules and passwords of the user.")
                                .secrets((args, argument) -> argument >= 2),
                        help(),
                        admin("list", 2, "Lists all users in configuration file syntax.", this::list)
                                .complexity("O(N) for N users."),
                        admin("load", 2, "Reloads the users from the ACL file.", this::load)
                                .complexity("O(N) for N users."),
                        admin("log", -2, "Lists recent denied commands and failed logins.", this::log)
                                .complexity("O(N) for N entries shown."),
                        admin("save", 2, "Writes the users to the ACL file.", this::save)
                                .complexity("O(N) for N users."),
                        admin("setuser", -3, "Creates or modifies a user.", this::setUser)
                                .complexity("O(N) for N rules.")
                                .secrets((args, argument) -> argument >= 2),
                        admin("users", 2, "Lists the names of all users.", (client, args) -> texts(acl.names()))
                                .complexity("O(N) for N users."),
                        open("whoami", 2, "Returns the name of the client's user.", AclCommands::whoAmI));
    }

    private static SharedCommand<AclClient> help() {
        return SharedCommand.<AclClient>help(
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
                .flags(SENTINEL);
    }

    private static SharedCommand<AclClient> open(
            String name, int arity, String summary, SharedCommand.Handler<AclClient> handler) {
        return new SharedCommand<>(name, summary, handler)
                .since("6.0.0")
                .group("server")
                .arity(arity)
                .flags(NOSCRIPT, LOADING, STALE, SENTINEL);
    }

    private static SharedCommand<AclClient> admin(
            String name, int arity, String summary, SharedCommand.Handler<AclClient> handler) {
        return open(name, arity, summary, handler).flags(ADMIN);
    }

    private static Reply tooManyArguments(Args args) {
        return ReplyValues.errorWithCode(Errors.subcommandSyntax("ACL", args.latin(1)));
    }

    private static Reply okOr(@Nullable String error) {
        return error == null ? OK : error(error);
    }

    // ------------------------------------------------------------------ users

    private static Reply whoAmI(AclClient client, Args args) {
        User user = client.user();
        return user == null ? NULL : text(user.name());
    }

    private Reply list(AclClient client, Args args) {
        return ReplyValues.array(acl.describe(), line -> text("user " + line));
    }

    private Reply setUser(AclClient client, Args args) {
        String name = args.latin(2);
        if (ByteText.hasBlankOrZero(name)) {
            return error("Usernames can't contain spaces or null characters");
        }
        List<String> words = args.latinFrom(3);
        String refusal = acl.memoryRefusal(name, words);
        return refusal == null ? okOr(acl.change(client, name, words)) : errorWithCode(refusal);
    }

    private Reply removeUsers(AclClient client, Args args) {
        List<String> names = args.latinFrom(2);
        if (names.contains(Acl.DEFAULT)) {
            return error("The 'default' user cannot be removed");
        }
        int removed = 0;
        for (String name : names) {
            removed += acl.remove(client, name) ? 1 : 0;
        }
        return new Reply.Int(removed);
    }

    private Reply getUser(AclClient client, Args args) {
        User user = acl.find(args.latin(2));
        if (user == null) {
            return NULL;
        }
        Fields fields = new Fields()
                .put("flags", ReplyValues.set(user.flags(), ReplyValues::text))
                .put("passwords", texts(user.passwords()));
        return putSelector(fields, user.root())
                .put("selectors", ReplyValues.array(user.extraSelectors(), AclCommands::selector))
                // Last, because some clients read the fields that Redis has by position.
                .put("databases", user.root().describeDatabases())
                .build();
    }

    private static Reply selector(Selector selector) {
        return putSelector(new Fields(), selector)
                .put("databases", selector.describeDatabases())
                .build();
    }

    private static Fields putSelector(Fields fields, Selector selector) {
        return fields.put("commands", selector.describeCommands())
                .put("keys", selector.describeKeys())
                .put("channels", selector.describeChannels());
    }

    // ------------------------------------------------------------------ LOAD and SAVE

    private Reply load(AclClient client, Args args) {
        return okOr(acl.hasFile() ? UserFile.load(acl, client) : NO_FILE);
    }

    private Reply save(AclClient client, Args args) {
        if (!acl.hasFile()) {
            return error(NO_FILE);
        }
        try {
            UserFile.save(acl);
            return OK;
        } catch (IOException e) {
            acl.logger.log(System.Logger.Level.WARNING, "Writing ACL file for ACL SAVE: " + e);
            return error(
                    "There was an error trying to save the ACLs. Please check the server logs for more information");
        }
    }

    // ------------------------------------------------------------------ CAT and DRYRUN

    private Reply cat(AclClient client, Args args) {
        if (args.count() != 3) {
            return args.count() == 2
                    ? ReplyValues.array(acl.commands.categories(), category -> text(category.word()))
                    : tooManyArguments(args);
        }
        AclCategory category = AclCategory.named(args.latin(2));
        return category == null || !acl.commands.categories().contains(category)
                ? error("Unknown category '" + args.latin(2) + "'")
                : ReplyValues.array(acl.commands.inCategory(category), command -> text(command.fullName()));
    }

    private Reply dryRun(AclClient client, Args args) {
        User user = acl.findForLogin(args.latin(2));
        if (user == null) {
            return error("User '" + args.latin(2) + "' not found");
        }
        Args inner = args.from(3);
        CommandSpec<?> command = acl.commands.resolve(inner);
        if (command == null) {
            return error("Command '" + inner.latin(0) + "' not found");
        }
        if (!command.takes(inner.count())) {
            return new Reply.Error(Errors.arity(command.fullName()));
        }
        Denial denial = user.check(command, inner, client.database());
        return denial == null ? OK : text(denial.explanation());
    }

    // ------------------------------------------------------------------ GENPASS and LOG

    private static Reply generatePassword(AclClient client, Args args) {
        if (args.count() > 3) {
            return tooManyArguments(args);
        }
        if (args.count() == 3 && !args.isInteger(2)) {
            return new Reply.Error(Errors.NOT_AN_INTEGER);
        }
        long bits = args.count() == 3 ? args.integer(2) : PASSWORD_BITS;
        if (bits <= 0 || bits > PASSWORD_BITS_MAX) {
            return error("ACL GENPASS argument must be the number of bits for the output password, a positive number"
                    + " up to " + PASSWORD_BITS_MAX);
        }
        int digits = (int) (bits + 3) / 4;
        byte[] random = new byte[(digits + 1) / 2];
        new SecureRandom().nextBytes(random);
        return text(HexFormat.of().formatHex(random).substring(0, digits));
    }

    private Reply log(AclClient client, Args args) {
        if (args.count() > 3) {
            return tooManyArguments(args);
        }
        if (args.count() == 3 && args.is(2, "reset")) {
            acl.log.clear();
            return OK;
        }
        if (args.count() == 3 && !args.isInteger(2)) {
            return new Reply.Error(Errors.NOT_AN_INTEGER);
        }
        return ReplyValues.array(acl.log.newest(args.count() == 3 ? args.integer(2) : LOG_ENTRIES), this::logEntry);
    }

    private Reply logEntry(SecurityLog.Entry entry) {
        return new Fields()
                .integer("count", entry.count)
                .put("reason", entry.violation.reason().word())
                .put("context", entry.violation.context())
                .put("object", entry.violation.object())
                .put("username", entry.violation.user())
                .put("age-seconds", new Reply.Double((acl.host.nowMillis() - entry.atMillis) / 1000.0))
                .put("client-info", entry.client)
                .integer("entry-id", entry.id)
                .integer("timestamp-created", entry.createdMillis)
                .integer("timestamp-last-updated", entry.atMillis)
                .build();
    }
}
