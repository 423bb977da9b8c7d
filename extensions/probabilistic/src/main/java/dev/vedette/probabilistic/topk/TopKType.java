package dev.vedette.probabilistic.topk;

import dev.vedette.commands.AclCategory;
import dev.vedette.commands.CommandFlag;
import dev.vedette.probabilistic.sketch.SketchFamily;
import dev.vedette.probabilistic.sketch.SketchType;
import dev.vedette.store.extension.ModuleCommand;
import java.util.List;

/** The Top-K sketch and its commands. */
public final class TopKType extends SketchType {

    static final String NAME = "TopK-TYPE";

    private static final SketchFamily TOPK = new SketchFamily("topk", AclCategory.TOPK, "2.0.0");

    private static final List<ModuleCommand> FAMILY = List.of(
            TOPK.write(
                            "reserve",
                            -3,
                            "topk:integer [params{width:integer depth:integer decay:double}]",
                            "Creates an empty Top-K sketch.")
                    .flags(CommandFlag.FAST)
                    .runs(call -> TopKHandlers.reserve(call)),
            TOPK.write("add", -3, "item+", "Counts items, and returns those that they expel from the top list.")
                    .runs(call -> TopKHandlers.add(call, false)),
            TOPK.write(
                            "incrby",
                            -4,
                            "items{item increment:integer}+",
                            "Increases the counts of items, and returns those that they expel from the top list.")
                    .runs(call -> TopKHandlers.add(call, true)),
            TOPK.read("query", -3, "item+", "Checks which of the given items are in the top list.")
                    .runs(call -> TopKHandlers.query(call, false)),
            TOPK.read("count", -3, "item+", "Estimates the counts of items in a Top-K sketch.")
                    .runs(call -> TopKHandlers.query(call, true)),
            TOPK.read("list", -2, "[WITHCOUNT]", "Returns the top list, most frequent item first.")
                    .runs(call -> TopKHandlers.list(call)),
            TOPK.read("info", 2, "", "Returns the parameters of a Top-K sketch.")
                    .flags(CommandFlag.FAST)
                    .runs(call -> TopKHandlers.info(call)));

    public TopKType() {
        super(NAME, 0, FAMILY, (in, loader) -> new TopKValue(in, loader));
    }
}
