package dev.vedette.commands;

import static dev.vedette.commands.AclCategory.CONNECTION;
import static dev.vedette.commands.CommandFlag.LOADING;
import static dev.vedette.commands.CommandFlag.STALE;
import static dev.vedette.commands.ReplyValues.text;

import dev.vedette.syntax.Glob;
import dev.vedette.wire.resp.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** COMMAND and its subcommands, which report the declarations of a command table. */
public final class CommandCommands {

    private static final String ALL_COMMANDS = "O(N) for N commands.";
    private static final String LOOK_UP = "O(N) for N commands given.";
    private static final String ARGUMENTS = "O(N) for a command of N arguments.";
    private static final String IN_NO_ORDER = "nondeterministic_output_order";

    private final CommandTable<?> table;

    public CommandCommands(CommandTable<?> table) {
        this.table = table;
    }

    /** Returns the declaration of COMMAND. */
    public SharedCommand<Object> command() {
        return declared("command", "Describes every command.", "2.8.13", -1, ALL_COMMANDS, this::info)
                .tips(IN_NO_ORDER)
                .sub(
                        declared(
                                "count",
                                "Counts the commands.",
                                "2.8.13",
                                2,
                                "O(1)",
                                args -> new Reply.Int(table.all().size())),
                        declared("docs", "Returns the documentation of commands.", "7.0.0", -2, LOOK_UP, this::docs)
                                .tips(IN_NO_ORDER),
                        declared(
                                "getkeys",
                                "Extracts the keys from a full command line.",
                                "2.8.13",
                                -4,
                                ARGUMENTS,
                                args -> getKeys(args, false)),
                        declared(
                                "getkeysandflags",
                                "Extracts the keys and their access flags from a full command line.",
                                "7.0.0",
                                -4,
                                ARGUMENTS,
                                args -> getKeys(args, true)),
                        declared(
                                        "info",
                                        "Returns the arity, flags and key positions of commands.",
                                        "2.8.13",
                                        -2,
                                        LOOK_UP,
                                        this::info)
                                .tips(IN_NO_ORDER),
                        declared("list", "Lists command names.", "7.0.0", -2, ALL_COMMANDS, this::list)
                                .tips(IN_NO_ORDER),
                        SharedCommand.help(
                                        "command",
                                        "5.0.0",
                                        "(no subcommand)",
                                        "    Describe every command.",
                                        "COUNT",
                                        "    Count the commands.",
                                        "LIST [FILTERBY (MODULE <name>|ACLCAT <category>|PATTERN <pattern>)]",
                                        "    List command names, optionally filtered.",
                                        "INFO [<command-name> ...]",
                                        "    Describe the given commands, or all commands if none is given.",
                                        "DOCS [<command-name> ...]",
                                        "    Show the documentation of the given commands, or of all commands if none is given.",
                                        "GETKEYS <full-command>",
                                        "    Extract the keys from a full command line.",
                                        "GETKEYSANDFLAGS <full-command>",
                                        "    Extract the keys and their access flags from a full command line.")
                                .acl(CONNECTION));
    }

    private static SharedCommand<Object> declared(
            String name, String summary, String since, int arity, String complexity, Function<Args, Reply> handler) {
        return new SharedCommand<Object>(name, summary, (client, args) -> handler.apply(args))
                .since(since)
                .complexity(complexity)
                .group("server")
                .arity(arity)
                .flags(LOADING, STALE)
                .acl(CONNECTION);
    }

    private Reply list(Args args) {
        Predicate<CommandSpec<?>> filter = filter(args);
        if (filter == null) {
            return new Reply.Error(Errors.SYNTAX);
        }
        List<CommandSpec<?>> commands = new ArrayList<>();
        for (CommandSpec<?> command : table.all()) {
            commands.add(command);
            commands.addAll(command.subcommands().values());
        }
        return ReplyValues.texts(
                commands.stream().filter(filter).map(CommandSpec::fullName).toList());
    }

    private static @Nullable Predicate<CommandSpec<?>> filter(Args args) {
        if (args.count() == 2) {
            return command -> true;
        }
        if (args.count() != 5 || !args.is(2, "filterby")) {
            return null;
        }
        if (args.is(3, "module")) {
            return command -> false;
        }
        if (args.is(3, "aclcat")) {
            return command -> command.categories().contains(AclCategory.named(args.latin(4)));
        }
        return args.is(3, "pattern") ? command -> Glob.matches(args.latin(4), command.fullName(), true) : null;
    }

    private Reply info(Args args) {
        List<Reply> entries = new ArrayList<>();
        if (args.count() <= 2) {
            table.all().forEach(command -> entries.add(CommandInfo.of(command)));
        }
        for (int i = 2; i < args.count(); i++) {
            CommandSpec<?> command = table.get(args.text(i));
            entries.add(command == null ? ReplyValues.NULL : CommandInfo.of(command));
        }
        return new Reply.Array(entries);
    }

    private Reply docs(Args args) {
        List<CommandSpec<?>> commands = new ArrayList<>(args.count() == 2 ? table.all() : List.of());
        for (int i = 2; i < args.count(); i++) {
            CommandSpec<?> command = table.get(args.text(i));
            if (command != null) {
                commands.add(command);
            }
        }
        return CommandDocs.of(commands);
    }

    private Reply getKeys(Args args, boolean withFlags) {
        Args inner = args.from(2);
        CommandSpec<?> command = table.resolve(inner);
        if (command == null) {
            return ReplyValues.error("Invalid command specified");
        }
        if (!KeyPositions.has(command)) {
            return ReplyValues.error("The command has no key arguments");
        }
        if (!command.takes(inner.count())) {
            return ReplyValues.error("Invalid number of arguments specified for command");
        }
        List<KeyPositions.Key> keys = Objects.requireNonNullElse(KeyPositions.of(command, inner), List.of());
        if (keys.isEmpty() && !command.has(CommandFlag.NO_MANDATORY_KEYS)) {
            return ReplyValues.error("Invalid arguments specified for command");
        }
        return ReplyValues.array(keys, key -> {
            Reply name = text(inner.latin(key.arg()));
            return withFlags ? Reply.Array.of(name, ReplyValues.flags(key.flags())) : name;
        });
    }
}
