package dev.vedette.commands;

import static dev.vedette.commands.ReplyValues.flags;

import dev.vedette.commands.ReplyValues.Fields;
import dev.vedette.wire.resp.Reply;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Builds a command's entry in the reply of COMMAND INFO. */
final class CommandInfo {

    /** Flags that Redis does not show in COMMAND INFO. */
    private static final Set<CommandFlag> HIDDEN = EnumSet.of(
            CommandFlag.MAY_REPLICATE, CommandFlag.SENTINEL, CommandFlag.ONLY_SENTINEL, CommandFlag.PROTECTED);

    private CommandInfo() {}

    static Reply of(CommandSpec<?> command) {
        KeyRange range = KeyRange.of(command.keySpecs());
        List<Reply> subcommands =
                command.subcommands().values().stream().map(CommandInfo::of).toList();
        return Reply.Array.of(
                ReplyValues.text(command.fullName()),
                new Reply.Int(command.arity()),
                flags(shownFlags(command, range)),
                new Reply.Int(range.first),
                new Reply.Int(range.last),
                new Reply.Int(range.step),
                flags(command.categories().stream()
                        .map(category -> "@" + category.word())
                        .toList()),
                ReplyValues.set(command.tips(), ReplyValues::text),
                ReplyValues.set(command.keySpecs(), CommandInfo::keySpec),
                subcommands.isEmpty() ? new Reply.Set(subcommands) : new Reply.Array(subcommands));
    }

    private static List<String> shownFlags(CommandSpec<?> command, KeyRange range) {
        EnumSet<CommandFlag> shown = EnumSet.noneOf(CommandFlag.class);
        shown.addAll(command.flags());
        shown.removeIf(flag -> flag.isInternal() || HIDDEN.contains(flag));
        if (range.movable) {
            shown.add(CommandFlag.MOVABLEKEYS);
        }
        return shown.stream().map(CommandFlag::word).toList();
    }

    private static Reply keySpec(KeySpec spec) {
        return new Fields()
                .put("flags", flags(spec.flags()))
                .put("begin_search", beginSearch(spec))
                .put("find_keys", findKeys(spec.find()))
                .build();
    }

    private static Reply beginSearch(KeySpec spec) {
        if (spec.begin() != 0) {
            return typed("index", new Fields().integer("index", spec.begin()));
        }
        return spec.keyword().isEmpty()
                ? typed("unknown", new Fields())
                : typed(
                        "keyword",
                        new Fields().put("keyword", spec.keyword()).integer("startfrom", spec.keywordFrom()));
    }

    private static Reply findKeys(KeySpec.Find find) {
        return switch (find) {
            case KeySpec.Range(int lastKey, int step, int limit) ->
                typed(
                        "range",
                        new Fields()
                                .integer("lastkey", lastKey)
                                .integer("keystep", step)
                                .integer("limit", limit));
            case KeySpec.KeyNum(int countIndex, int firstKey, int step) ->
                typed(
                        "keynum",
                        new Fields()
                                .integer("keynumidx", countIndex)
                                .integer("firstkey", firstKey)
                                .integer("keystep", step));
            case KeySpec.Unknown() -> typed("unknown", new Fields());
        };
    }

    private static Reply typed(String type, Fields spec) {
        return new Fields().put("type", type).put("spec", spec.build()).build();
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
}
