package dev.vedette.vectorset;

import dev.vedette.commands.AclCategory;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.KeySpec;
import dev.vedette.store.extension.ModuleCommand;
import dev.vedette.vectorset.command.Handlers;
import java.util.List;

/** Declares the V commands. */
final class VectorSetCommands {

    private static final String VECTOR = "FP32=vector | components{VALUES=count:integer component:double+}";

    static final List<ModuleCommand> FAMILY = List.of(
            writes(
                            "vadd",
                            -5,
                            "key#0 [REDUCE=dimensions:integer] input(" + VECTOR
                                    + ") element [CAS] [quantization(NOQUANT | Q8 | BIN)]"
                                    + " [EF=effort:integer] [SETATTR=attributes] [M=links:integer]",
                            "Adds an element, or replaces its vector.")
                    .flags(CommandFlag.DENYOOM),
            writes("vrem", 3, "key#0 element", "Removes an element."),
            writes("vsetattr", 4, "key#0 element attributes", "Sets or removes the attributes of an element.")
                    .flags(CommandFlag.DENYOOM, CommandFlag.FAST),
            reads(
                    "vsim",
                    -4,
                    "key#0 query(ELE=element | " + VECTOR + ") [WITHSCORES] [WITHATTRIBS] [COUNT=count:integer]"
                            + " [EPSILON=distance:double] [EF=effort:integer] [FILTER=expression] [FILTER-EF=filter-effort:integer] [TRUTH] [NOTHREAD]",
                    "Returns the elements that are most similar to a vector or an element."),
            reads("vemb", -3, "key#0 element [RAW]", "Returns the vector of an element.")
                    .flags(CommandFlag.FAST),
            reads("vcard", 2, "key#0", "Returns the number of elements.").flags(CommandFlag.FAST),
            reads("vdim", 2, "key#0", "Returns the number of stored dimensions.")
                    .flags(CommandFlag.FAST),
            reads("vinfo", 2, "key#0", "Returns the options and the size of a vector set.")
                    .flags(CommandFlag.FAST),
            reads("vismember", 3, "key#0 element", "Returns whether an element exists.")
                    .since("8.2.0"),
            reads(
                            "vlinks",
                            -3,
                            "key#0 element [WITHSCORES]",
                            "Returns the neighbours of an element on each level of the graph.")
                    .flags(CommandFlag.FAST),
            reads("vrandmember", -2, "key#0 [count:integer]", "Returns random elements."),
            reads("vrange", -4, "key#0 start end [count:integer]", "Returns the elements in a lexicographical range.")
                    .since("8.4.0"),
            reads("vgetattr", 3, "key#0 element", "Returns the attributes of an element.")
                    .flags(CommandFlag.FAST));

    private VectorSetCommands() {}

    private static ModuleCommand writes(String name, int arity, String syntax, String summary) {
        return declare(name, arity, syntax, summary)
                .flags(CommandFlag.WRITE)
                .keys(KeySpec.at(1, KeySpec.ACCESS_UPDATE));
    }

    private static ModuleCommand reads(String name, int arity, String syntax, String summary) {
        return declare(name, arity, syntax, summary).flags(CommandFlag.READONLY).keys(KeySpec.at(1, KeySpec.READ));
    }

    @SuppressWarnings("UnnecessaryLambda") // A method reference would load the handlers at start-up.
    private static ModuleCommand declare(String name, int arity, String syntax, String summary) {
        return ModuleCommand.command(name, summary)
                .group("vectorset")
                .since("8.0.0")
                .acl(AclCategory.VECTORSET)
                .arity(arity)
                .syntax(syntax)
                .runs(call -> Handlers.run(call));
    }
}
