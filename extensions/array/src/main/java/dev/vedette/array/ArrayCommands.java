package dev.vedette.array;

import dev.vedette.commands.AclCategory;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.KeySpec;
import dev.vedette.store.extension.ModuleCommand;
import java.util.List;

/** Declares the AR commands. Handlers are lambdas, because a method reference would load their class at start-up. */
final class ArrayCommands {

    private static final String RANGE = "start:integer end:integer";

    static final List<ModuleCommand> FAMILY = List.of(
            grows("arset", -4, "index:integer value+", "Sets consecutive elements.")
                    .flags(CommandFlag.FAST)
                    .runs(call -> WriteHandlers.set(call)),
            grows("armset", -4, "data{index:integer value}+", "Sets elements at any indexes.")
                    .flags(CommandFlag.FAST)
                    .runs(call -> WriteHandlers.setMany(call)),
            writes("ardel", -3, "index:integer+", "Deletes elements.", KeySpec.DELETE)
                    .flags(CommandFlag.FAST)
                    .runs(call -> WriteHandlers.delete(call, 1)),
            writes("ardelrange", -4, "range{" + RANGE + "}+", "Deletes the elements in ranges.", KeySpec.DELETE)
                    .runs(call -> WriteHandlers.delete(call, 2)),
            grows("arinsert", -3, "value+", "Sets elements at the insert position, and advances it.")
                    .flags(CommandFlag.FAST)
                    .runs(call -> PositionHandlers.insert(call)),
            grows("arring", -4, "size:integer value+", "Like ARINSERT, but wraps around at a size.")
                    .runs(call -> PositionHandlers.ring(call)),
            writes("arseek", 3, "index:integer", "Sets the insert position.", KeySpec.UPDATE)
                    .flags(CommandFlag.FAST)
                    .runs(call -> PositionHandlers.seek(call)),
            reads("arnext", 2, "", "Returns the insert position.")
                    .flags(CommandFlag.FAST)
                    .runs(call -> PositionHandlers.next(call)),
            reads("arlastitems", -3, "count:integer [REV]", "Returns the elements before the insert position.")
                    .runs(call -> PositionHandlers.lastItems(call)),
            reads("arget", 3, "index:integer", "Returns an element.")
                    .flags(CommandFlag.FAST)
                    .runs(call -> ReadHandlers.get(call, false)),
            reads("armget", -3, "index:integer+", "Returns elements.")
                    .flags(CommandFlag.FAST)
                    .runs(call -> ReadHandlers.get(call, true)),
            reads("argetrange", 4, RANGE, "Returns every place in a range, with nil for a gap.")
                    .runs(call -> ReadHandlers.range(call)),
            reads("arscan", -4, RANGE + " [LIMIT=limit:integer]", "Returns the indexes and elements in a range.")
                    .runs(call -> ReadHandlers.scan(call)),
            reads("arlen", 2, "", "Returns the highest index plus one.")
                    .flags(CommandFlag.FAST)
                    .runs(call -> ReadHandlers.length(call)),
            reads("arcount", 2, "", "Returns the number of elements.")
                    .flags(CommandFlag.FAST)
                    .runs(call -> ReadHandlers.count(call)),
            reads(
                            "arop",
                            -5,
                            RANGE + " operation(SUM | MIN | MAX | AND | OR | XOR | MATCH=value | USED)",
                            "Aggregates the elements in a range.")
                    .runs(call -> Aggregation.run(call)),
            reads(
                            "argrep",
                            -6,
                            "start end predicate(EXACT=string | MATCH=part | GLOB=pattern:pattern | RE=expression)+ [combination(AND | OR)]"
                                    + " [LIMIT=limit:integer] [WITHVALUES] [NOCASE]",
                            "Returns the indexes of the elements that match.")
                    .runs(call -> Grep.run(call)),
            reads("arinfo", -2, "[FULL]", "Returns the size and the insert position of an array.")
                    .runs(call -> ArrayInfo.run(call)));

    private ArrayCommands() {}

    private static ModuleCommand grows(String name, int arity, String syntax, String summary) {
        return writes(name, arity, syntax, summary, KeySpec.UPDATE).flags(CommandFlag.DENYOOM);
    }

    private static ModuleCommand writes(String name, int arity, String syntax, String summary, List<String> access) {
        return declare(name, arity, syntax, summary).flags(CommandFlag.WRITE).keys(KeySpec.at(1, access));
    }

    private static ModuleCommand reads(String name, int arity, String syntax, String summary) {
        return declare(name, arity, syntax, summary).flags(CommandFlag.READONLY).keys(KeySpec.at(1, KeySpec.READ));
    }

    private static ModuleCommand declare(String name, int arity, String syntax, String summary) {
        return ModuleCommand.command(name, summary)
                .group("array")
                .since("8.8.0")
                .acl(AclCategory.ARRAY)
                .arity(arity)
                .syntax(("key#0 " + syntax).strip());
    }
}
