package dev.vedette.probabilistic.countmin;

import dev.vedette.commands.AclCategory;
import dev.vedette.commands.CommandFlag;
import dev.vedette.probabilistic.sketch.SketchFamily;
import dev.vedette.probabilistic.sketch.SketchType;
import dev.vedette.store.extension.ModuleCommand;
import java.util.List;

/** The count-min sketch and its commands. */
public final class CountMinType extends SketchType {

    static final String NAME = "CMSk-TYPE";

    private static final SketchFamily CMS = new SketchFamily("cms", AclCategory.CMS, "2.0.0");

    private static final List<ModuleCommand> FAMILY = List.of(
            CMS.write("initbydim", 4, "width:integer depth:integer", "Creates a count-min sketch of a given size.")
                    .flags(CommandFlag.FAST)
                    .runs(call -> CountMinHandlers.initByDimensions(call)),
            CMS.write(
                            "initbyprob",
                            4,
                            "error:double probability:double",
                            "Creates a count-min sketch with given error bounds.")
                    .flags(CommandFlag.FAST)
                    .runs(call -> CountMinHandlers.initByProbability(call)),
            CMS.write("incrby", -4, "items{item increment:integer}+", "Increases the counts of items.")
                    .runs(call -> CountMinHandlers.increment(call)),
            CMS.read("query", -3, "item+", "Estimates the counts of items.").runs(call -> CountMinHandlers.query(call)),
            CMS.merge("[WEIGHTS=weight:integer+]", "Replaces a count-min sketch with the weighted sum of others.")
                    .runs(call -> CountMinHandlers.merge(call)),
            CMS.read("info", 2, "", "Returns the dimensions and total count of a count-min sketch.")
                    .flags(CommandFlag.FAST)
                    .runs(call -> CountMinHandlers.info(call)));

    public CountMinType() {
        super(NAME, 0, FAMILY, (in, loader) -> CountMinValue.read(in, loader));
    }
}
