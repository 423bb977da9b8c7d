package dev.vedette.probabilistic.tdigest;

import dev.vedette.commands.AclCategory;
import dev.vedette.commands.CommandFlag;
import dev.vedette.probabilistic.sketch.SketchFamily;
import dev.vedette.probabilistic.sketch.SketchType;
import dev.vedette.store.extension.ModuleCommand;
import java.util.List;

/** The t-digest and its commands. */
public final class TDigestType extends SketchType {

    static final String NAME = "TDIS-TYPE";

    private static final SketchFamily TDIGEST = new SketchFamily("tdigest", AclCategory.TDIGEST, "2.4.0");

    private static final List<ModuleCommand> FAMILY = List.of(
            TDIGEST.write("create", -2, "[COMPRESSION=compression:integer]", "Creates an empty t-digest.")
                    .runs(call -> TDigestWrites.create(call)),
            TDIGEST.write("add", -3, "value:double+", "Adds observations to a t-digest.")
                    .runs(call -> TDigestWrites.add(call)),
            TDIGEST.shrink("reset", 2, "", "Removes all observations from a t-digest.")
                    .flags(CommandFlag.FAST)
                    .runs(call -> TDigestWrites.reset(call)),
            TDIGEST.merge("[COMPRESSION=compression:integer] [OVERRIDE]", "Merges t-digests into one.")
                    .runs(call -> TDigestWrites.merge(call)),
            TDIGEST.read("min", 2, "", "Returns the smallest observation.")
                    .flags(CommandFlag.FAST)
                    .runs(call -> TDigestQueries.extreme(call, false)),
            TDIGEST.read("max", 2, "", "Returns the largest observation.")
                    .flags(CommandFlag.FAST)
                    .runs(call -> TDigestQueries.extreme(call, true)),
            TDIGEST.read("quantile", -3, "quantile:double+", "Estimates the values at given quantiles.")
                    .runs(call -> TDigestQueries.quantile(call)),
            TDIGEST.read("cdf", -3, "value:double+", "Estimates the fractions of observations below given values.")
                    .runs(call -> TDigestQueries.cdf(call)),
            TDIGEST.read("rank", -3, "value:double+", "Estimates the ranks of values, from the smallest.")
                    .runs(call -> TDigestQueries.rank(call, false)),
            TDIGEST.read("revrank", -3, "value:double+", "Estimates the ranks of values, from the largest.")
                    .runs(call -> TDigestQueries.rank(call, true)),
            TDIGEST.read("byrank", -3, "rank:integer+", "Estimates the values at given ranks, from the smallest.")
                    .runs(call -> TDigestQueries.byRank(call, false)),
            TDIGEST.read("byrevrank", -3, "rank:integer+", "Estimates the values at given ranks, from the largest.")
                    .runs(call -> TDigestQueries.byRank(call, true)),
            TDIGEST.read(
                            "trimmed_mean",
                            4,
                            "low_cut_quantile:double high_cut_quantile:double",
                            "Estimates the mean of the observations between two quantiles.")
                    .runs(call -> TDigestQueries.trimmedMean(call)),
            TDIGEST.read("info", 2, "", "Returns the parameters and counters of a t-digest.")
                    .runs(call -> TDigestQueries.info(call)));

    public TDigestType() {
        super(NAME, 0, FAMILY, (in, loader) -> TDigestValue.read(in, loader));
    }
}
