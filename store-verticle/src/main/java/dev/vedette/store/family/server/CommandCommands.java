package dev.vedette.store.family.server;

import static dev.vedette.commands.AclCategory.CONNECTION;
import static dev.vedette.commands.CommandFlag.LOADING;
import static dev.vedette.commands.CommandFlag.STALE;
import static dev.vedette.store.command.Command.command;

import dev.vedette.commands.Args;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.CommandHistory;
import dev.vedette.commands.CommandSyntax;
import dev.vedette.commands.Errors;
import dev.vedette.commands.KeySpec;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.Help;
import dev.vedette.store.command.KeyPositions;
import dev.vedette.store.session.Replies;
import dev.vedette.syntax.Glob;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** COMMAND and its subcommands, which report the command declarations. */
public final class CommandCommands {

    private static final String ALL_COMMANDS = "O(N) for N commands.";
    private static final String LOOK_UP = "O(N) for N commands given.";
    private static final String ARGUMENTS = "O(N) for a command of N arguments.";
    private static final String IN_NO_ORDER = "nondeterministic_output_order";

    /** Flags that Redis does not show in COMMAND INFO. */
    private static final Set<CommandFlag> HIDDEN = EnumSet.of(
            CommandFlag.MAY_REPLICATE,
            CommandFlag.SENTINEL,
            CommandFlag.ONLY_SENTINEL,
            CommandFlag.PROTECTED,
            CommandFlag.TOUCHES_ARBITRARY_KEYS,
            CommandFlag.RUNS_SCRIPTS);

    public static final List<Command> FAMILY =
            List.of(declared("command", "Describes every command.", "2.8.13", -1, ALL_COMMANDS, CommandCommands::all)
                    .tips(IN_NO_ORDER)
                    .sub(
                            declared("count", "Counts the commands.", "2.8.13", 2, "O(1)", CommandCommands::count),
                            declared(
                                            "docs",
                                            "Returns the documentation of commands.",
                                            "7.0.0",
                                            -2,
                                            LOOK_UP,
                                            CommandCommands::docs)
                                    .tips(IN_NO_ORDER),
                            declared(
                                    "getkeys",
                                    "Extracts the keys from a full command line.",
                                    "2.8.13",
                                    -4,
                                    ARGUMENTS,
                                    call -> getKeys(call, false)),
                            declared(
                                    "getkeysandflags",
                                    "Extracts the keys and their access flags from a full command line.",
                                    "7.0.0",
                                    -4,
                                    ARGUMENTS,
                                    call -> getKeys(call, true)),
                            declared(
                                            "info",
                                            "Returns the arity, flags and key positions of commands.",
                                            "2.8.13",
                                            -2,
                                            LOOK_UP,
                                            CommandCommands::info)
                                    .tips(IN_NO_ORDER),
                            declared("list", "Lists command names.", "7.0.0", -2, ALL_COMMANDS, CommandCommands::list)
                                    .tips(IN_NO_ORDER),
                            Help.of(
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
                                    .acl(CONNECTION)));

    private CommandCommands() {}

    private static Command declared(
            String name, String summary, String since, int arity, String complexity, Command.Handler handler) {
        return command(name, summary)
                .since(since)
                .complexity(complexity)
                .group("server")
                .arity(arity)
                .flags(LOADING, STALE)
                .acl(CONNECTION)
                .runs(handler);
    }

    // ------------------------------------------------------------------ COUNT and LIST

    private static void count(Call call) {
        call.out().integer(call.commands().all().size());
    }

    private static void list(Call call) {
        Predicate<Command> filter = filter(call);
        if (filter == null) {
            call.fail(Errors.SYNTAX);
            return;
        }
        List<String> names = new ArrayList<>();
        for (Command command : call.commands().all()) {
            if (filter.test(command)) {
                names.add(command.fullName());
            }
            command.subcommands().values().stream()
                    .filter(filter)
                    .map(Command::fullName)
                    .forEach(names::add);
        }
        call.out().array(names.size());
        names.forEach(call.out()::bulk);
    }

    private static @Nullable Predicate<Command> filter(Call call) {
        Args args = call.args();
        if (call.argc() == 2) {
            return command -> true;
        }
        if (call.argc() != 5 || !args.is(2, "filterby")) {
            return null;
        }
        String wanted = args.text(4);
        if (args.is(3, "module")) {
            return command -> false;
        }
        if (args.is(3, "aclcat")) {
            return command -> command.categories().stream()
                    .anyMatch(category -> category.word().equalsIgnoreCase(wanted));
        }
        if (args.is(3, "pattern")) {
            byte[] pattern = args.bytes(4);
            return command -> Glob.matches(pattern, command.fullName().getBytes(StandardCharsets.US_ASCII), true);
        }
        return null;
    }

    // ------------------------------------------------------------------ INFO

    private static void all(Call call) {
        Collection<Command> commands = call.commands().all();
        call.out().array(commands.size());
        commands.forEach(command -> info(call.out(), command));
    }

    private static void info(Call call) {
        if (call.argc() == 2) {
            all(call);
            return;
        }
        call.out().array(call.argc() - 2);
        for (int i = 2; i < call.argc(); i++) {
            Command command = call.commands().get(call.args().text(i));
            if (command == null) {
                call.out().nil();
            } else {
                info(call.out(), command);
            }
        }
    }

    private static void info(Replies out, Command command) {
        KeyRange range = KeyRange.of(command.keySpecs());
        out.array(10);
        out.bulk(command.fullName());
        out.integer(command.arity());
        words(out, shownFlags(command, range));
        out.integer(range.first);
        out.integer(range.last);
        out.integer(range.step);
        words(
                out,
                command.categories().stream()
                        .map(category -> "@" + category.word())
                        .toList());
        out.set(command.tips().size());
        command.tips().forEach(out::bulk);
        out.set(command.keySpecs().size());
        command.keySpecs().forEach(spec -> keySpec(out, spec));
        Collection<Command> subcommands = command.subcommands().values();
        if (subcommands.isEmpty()) {
            out.set(0);
        } else {
            out.array(subcommands.size());
            subcommands.forEach(sub -> info(out, sub));
        }
    }

    private static void words(Replies out, Collection<String> words) {
        out.set(words.size());
        words.forEach(out::simple);
    }

    private static List<String> shownFlags(Command command, KeyRange range) {
        EnumSet<CommandFlag> shown = EnumSet.noneOf(CommandFlag.class);
        shown.addAll(command.flags());
        shown.removeAll(HIDDEN);
        if (range.movable) {
            shown.add(CommandFlag.MOVABLEKEYS);
        }
        return shown.stream().map(CommandFlag::word).toList();
    }

    private static void keySpec(Replies out, KeySpec spec) {
        out.map(3);
        out.bulk("flags");
        words(out, spec.flags());
        out.bulk("begin_search");
        if (spec.begin() != 0) {
            typed(out, "index", 1, "index", spec.begin());
        } else if (spec.keyword().isEmpty()) {
            typed(out, "unknown", 0);
        } else {
            typed(out, "keyword", 2);
            out.bulk("keyword");
            out.bulk(spec.keyword());
            out.bulk("startfrom");
            out.integer(spec.keywordFrom());
        }
        out.bulk("find_keys");
        switch (spec.find()) {
            case KeySpec.Range(int lastKey, int step, int limit) ->
                typed(out, "range", 3, "lastkey", lastKey, "keystep", step, "limit", limit);
            case KeySpec.KeyNum(int countIndex, int firstKey, int step) ->
                typed(out, "keynum", 3, "keynumidx", countIndex, "firstkey", firstKey, "keystep", step);
            case KeySpec.Unknown() -> typed(out, "unknown", 0);
        }
    }

    /**
     * Writes a {@code type} and {@code spec} map. {@code numbers} holds the spec's integer fields as name-value pairs;
     * the caller writes any other fields.
     */
    private static void typed(Replies out, String type, int pairs, Object... numbers) {
        out.map(2);
        out.bulk("type");
        out.bulk(type);
        out.bulk("spec");
        out.map(pairs);
        for (int i = 0; i < numbers.length; i += 2) {
            out.bulk((String) numbers[i]);
            out.integer((Integer) numbers[i + 1]);
        }
    }

    /**
     * The first key, last key and step that clients before Redis 7.0 use. All are 0 if the key specs cannot be
     * expressed this way.
     *
     * @param movable true if the range does not cover all keys
     */
    private record KeyRange(int first, int last, int step, boolean movable) {

        static KeyRange of(List<KeySpec> specs) {
            if (specs.isEmpty()) {
                return new KeyRange(0, 0, 0, false);
            }
            if (specs.size() == 1 && isPlain(specs.getFirst())) {
                KeySpec only = specs.getFirst();
                return new KeyRange(only.begin(), last(only), range(only).step(), isIncomplete(only));
            }
            boolean movable = false;
            int first = 0;
            int last = 0;
            for (KeySpec spec : specs) {
                boolean follows = isPlain(spec) && range(spec).step() == 1 && (last == 0 || last == spec.begin() - 1);
                movable |= !follows || isIncomplete(spec);
                if (follows) {
                    first = first == 0 ? spec.begin() : first;
                    // A negative index counts from the end, so it lies past every positive one.
                    last = last < 0 || last(spec) < 0 ? Math.min(last, last(spec)) : Math.max(last, last(spec));
                }
            }
            return first == 0 ? new KeyRange(0, 0, 0, true) : new KeyRange(first, last, 1, movable);
        }

        private static boolean isPlain(KeySpec spec) {
            return spec.begin() != 0 && spec.find() instanceof KeySpec.Range;
        }

        private static KeySpec.Range range(KeySpec plain) {
            return (KeySpec.Range) plain.find();
        }

        private static boolean isIncomplete(KeySpec spec) {
            return spec.flags().contains("incomplete");
        }

        private static int last(KeySpec spec) {
            int lastKey = range(spec).lastKey();
            return lastKey < 0 ? lastKey : spec.begin() + lastKey;
        }
    }

    // ------------------------------------------------------------------ DOCS

    private static void docs(Call call) {
        List<Command> commands = new ArrayList<>();
        if (call.argc() == 2) {
            commands.addAll(call.commands().all());
        }
        for (int i = 2; i < call.argc(); i++) {
            Command command = call.commands().get(call.args().text(i));
            if (command != null) {
                commands.add(command);
            }
        }
        docs(call.out(), commands);
    }

    private static void docs(Replies out, Collection<Command> commands) {
        out.map(commands.size());
        for (Command command : commands) {
            out.bulk(command.fullName());
            CommandSyntax syntax = CommandSyntax.of(command.fullName());
            Pairs pairs = new Pairs(out);
            pairs.text("summary", command.summary());
            pairs.text("since", command.since());
            pairs.text("group", command.group());
            pairs.text("complexity", command.complexity().isEmpty() ? null : command.complexity());
            String flag = syntax.internal ? "syscmd" : syntax.replacedBy != null ? "deprecated" : null;
            if (flag != null) {
                pairs.name("doc_flags");
                words(out, List.of(flag));
            }
            pairs.text("deprecated_since", syntax.replacedSince);
            pairs.text("replaced_by", syntax.replacedBy);
            List<CommandHistory.Change> history = CommandHistory.of(command.fullName());
            if (!history.isEmpty()) {
                pairs.name("history");
                history(out, history);
            }
            if (!syntax.arguments.isEmpty()) {
                pairs.name("arguments");
                arguments(out, syntax.arguments);
            }
            if (!command.subcommands().isEmpty()) {
                pairs.name("subcommands");
                docs(out, command.subcommands().values());
            }
            pairs.close();
        }
    }

    private static void history(Replies out, List<CommandHistory.Change> changes) {
        out.set(changes.size());
        for (CommandHistory.Change change : changes) {
            out.array(2);
            out.bulk(change.version());
            out.bulk(change.text());
        }
    }

    private static void arguments(Replies out, List<CommandSyntax.Argument> arguments) {
        out.array(arguments.size());
        for (CommandSyntax.Argument argument : arguments) {
            Pairs pairs = new Pairs(out);
            pairs.text("name", argument.name());
            pairs.text("type", argument.type());
            if (argument.keySpec() >= 0) {
                pairs.name("key_spec_index");
                out.integer(argument.keySpec());
            }
            pairs.text("token", argument.token());
            pairs.text("since", argument.since());
            pairs.text("deprecated_since", argument.deprecatedSince());
            if (!argument.flags().isEmpty()) {
                pairs.name("flags");
                words(out, argument.flags());
            }
            if (!argument.arguments().isEmpty()) {
                pairs.name("arguments");
                arguments(out, argument.arguments());
            }
            pairs.close();
        }
    }

    /** Writes a map whose size is not known in advance, omitting null values. */
    private static final class Pairs {
        private final Replies out;
        private final int mark;
        private int count;

        Pairs(Replies out) {
            this.out = out;
            this.mark = out.open();
        }

        /** Writes a field name. The caller writes the value. */
        void name(String name) {
            out.bulk(name);
            count++;
        }

        void text(String name, @Nullable String value) {
            if (value != null) {
                name(name);
                out.bulk(value);
            }
        }

        void close() {
            out.closeMap(mark, count);
        }
    }

    // ------------------------------------------------------------------ GETKEYS

    private static void getKeys(Call call, boolean withFlags) {
        Args inner = new Args();
        for (int i = 2; i < call.argc(); i++) {
            inner.add(call.args().array(i), call.args().offset(i), call.args().length(i));
        }
        Command command = lookUp(call, inner);
        if (command == null) {
            call.fail("ERR Invalid command specified");
            return;
        }
        if (!KeyPositions.has(command)) {
            call.fail("ERR The command has no key arguments");
            return;
        }
        if (!command.takes(inner.count())) {
            call.fail("ERR Invalid number of arguments specified for command");
            return;
        }
        List<KeyPositions.Key> keys = KeyPositions.of(command, inner);
        if ((keys == null || keys.isEmpty()) && !command.has(CommandFlag.NO_MANDATORY_KEYS)) {
            call.fail("ERR Invalid arguments specified for command");
            return;
        }
        List<KeyPositions.Key> found = keys == null ? List.of() : keys;
        call.out().array(found.size());
        for (KeyPositions.Key key : found) {
            if (withFlags) {
                call.out().array(2);
            }
            call.out().bulk(inner.array(key.arg()), inner.offset(key.arg()), inner.length(key.arg()));
            if (withFlags) {
                words(call.out(), key.flags());
            }
        }
    }

    private static @Nullable Command lookUp(Call call, Args inner) {
        Command command = call.commands().find(inner);
        if (command == null || command.subcommands().isEmpty() || inner.count() == 1) {
            return command;
        }
        return command.subcommand(inner.text(1).toLowerCase(Locale.ROOT));
    }
}
