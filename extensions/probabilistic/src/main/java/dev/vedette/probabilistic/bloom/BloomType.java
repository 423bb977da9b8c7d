package dev.vedette.probabilistic.bloom;

import dev.vedette.commands.AclCategory;
import dev.vedette.commands.CommandFlag;
import dev.vedette.probabilistic.sketch.ChunkedFilter;
import dev.vedette.probabilistic.sketch.Chunks;
import dev.vedette.probabilistic.sketch.SketchFamily;
import dev.vedette.probabilistic.sketch.SketchType;
import dev.vedette.probabilistic.sketch.SketchValue;
import dev.vedette.store.extension.CommandWriter;
import dev.vedette.store.extension.ModuleCommand;
import java.io.IOException;
import java.util.List;

/** The scalable Bloom filter and its commands. */
public final class BloomType extends SketchType {

    static final String NAME = "MBbloom--";

    private static final SketchFamily BF = new SketchFamily("bf", AclCategory.BLOOM, "1.0.0");

    private static final List<ModuleCommand> FAMILY = List.of(
            BF.write(
                            "reserve",
                            -4,
                            "error_rate:double capacity:integer [EXPANSION=expansion:integer] [NONSCALING]",
                            "Creates an empty Bloom filter.")
                    .flags(CommandFlag.FAST)
                    .runs(call -> BloomHandlers.reserve(call)),
            BF.write("add", 3, "item", "Adds an item to a Bloom filter, creating the filter if needed.")
                    .runs(call -> BloomHandlers.add(call, false)),
            BF.write("madd", -3, "item+", "Adds items to a Bloom filter, creating the filter if needed.")
                    .runs(call -> BloomHandlers.add(call, true)),
            BF.write(
                            "insert",
                            -4,
                            "[CAPACITY=capacity:integer] [ERROR=error:double] [EXPANSION=expansion:integer] [NOCREATE]"
                                    + " [NONSCALING] ITEMS item+",
                            "Adds items to a Bloom filter, with options for creating it.")
                    .runs(call -> BloomHandlers.insert(call)),
            BF.read("exists", 3, "item", "Checks whether a Bloom filter may contain an item.")
                    .runs(call -> BloomHandlers.exists(call, false)),
            BF.read("mexists", -3, "item+", "Checks which of the given items a Bloom filter may contain.")
                    .runs(call -> BloomHandlers.exists(call, true)),
            BF.read("card", 2, "", "Returns the number of items in a Bloom filter.")
                    .since("2.4.4")
                    .flags(CommandFlag.FAST)
                    .runs(call -> BloomReports.card(call)),
            BF.read(
                            "info",
                            -2,
                            "[field(CAPACITY | SIZE | FILTERS | ITEMS | EXPANSION)]",
                            "Returns the parameters and counters of a Bloom filter.")
                    .flags(CommandFlag.FAST)
                    .runs(call -> BloomReports.info(call)),
            BF.read("debug", 2, "", "Describes each sub-filter of a Bloom filter.")
                    .runs(call -> BloomReports.debug(call)),
            BF.read("scandump", 3, "iterator:integer", "Returns the next chunk of a serialized Bloom filter.")
                    .runs(call -> BloomHandlers.scanDump(call)),
            BF.write("loadchunk", 4, "iterator:integer data", "Restores a chunk from BF.SCANDUMP.")
                    .runs(call -> BloomHandlers.loadChunk(call)));

    public BloomType() {
        super(NAME, 4, FAMILY, (in, loader) -> BloomValue.read(in, loader));
    }

    @Override
    public boolean rewrite(byte[] key, SketchValue value, CommandWriter out) throws IOException {
        Chunks.rewrite("BF.LOADCHUNK", key, (ChunkedFilter) value, out);
        return true;
    }
}
