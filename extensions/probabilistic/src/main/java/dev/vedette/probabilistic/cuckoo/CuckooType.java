package dev.vedette.probabilistic.cuckoo;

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

/** The cuckoo filter and its commands. */
public final class CuckooType extends SketchType {

    static final String NAME = "MBbloomCF";

    private static final SketchFamily CF = new SketchFamily("cf", AclCategory.CUCKOO, "1.0.0");
    private static final String INSERT_SYNTAX = "[CAPACITY=capacity:integer] [NOCREATE] ITEMS item+";

    private static final List<ModuleCommand> FAMILY = List.of(
            CF.write(
                            "reserve",
                            -3,
                            "capacity:integer [BUCKETSIZE=bucketsize:integer] [MAXITERATIONS=maxiterations:integer]"
                                    + " [EXPANSION=expansion:integer]",
                            "Creates an empty cuckoo filter.")
                    .flags(CommandFlag.FAST)
                    .runs(call -> CuckooInserts.reserve(call)),
            CF.write("add", 3, "item", "Adds an item to a cuckoo filter, creating the filter if needed.")
                    .runs(call -> CuckooInserts.add(call, false)),
            CF.write("addnx", 3, "item", "Adds an item to a cuckoo filter unless it seems present.")
                    .runs(call -> CuckooInserts.add(call, true)),
            CF.write("insert", -4, INSERT_SYNTAX, "Adds items to a cuckoo filter, with options for creating it.")
                    .runs(call -> CuckooInserts.insert(call, false)),
            CF.write("insertnx", -4, INSERT_SYNTAX, "Adds the items that seem absent to a cuckoo filter.")
                    .runs(call -> CuckooInserts.insert(call, true)),
            CF.read("exists", 3, "item", "Checks whether a cuckoo filter may contain an item.")
                    .runs(call -> CuckooHandlers.exists(call, false)),
            CF.read("mexists", -3, "item+", "Checks which of the given items a cuckoo filter may contain.")
                    .runs(call -> CuckooHandlers.exists(call, true)),
            CF.read("count", 3, "item", "Estimates how often a cuckoo filter contains an item.")
                    .runs(call -> CuckooHandlers.count(call)),
            CF.shrink("del", 3, "item", "Removes one occurrence of an item from a cuckoo filter.")
                    .runs(call -> CuckooHandlers.delete(call)),
            CF.shrink("compact", 2, "", "Moves items to older sub-filters, and frees the emptied ones.")
                    .runs(call -> CuckooHandlers.compact(call)),
            CF.read("info", 2, "", "Returns the parameters and counters of a cuckoo filter.")
                    .flags(CommandFlag.FAST)
                    .runs(call -> CuckooHandlers.info(call)),
            CF.read("debug", 2, "", "Describes a cuckoo filter in one line.").runs(call -> CuckooHandlers.debug(call)),
            CF.read("scandump", 3, "iterator:integer", "Returns the next chunk of a serialized cuckoo filter.")
                    .runs(call -> CuckooHandlers.scanDump(call)),
            CF.write("loadchunk", 4, "iterator:integer data", "Restores a chunk from CF.SCANDUMP.")
                    .runs(call -> CuckooHandlers.loadChunk(call)));

    public CuckooType() {
        super(NAME, 4, FAMILY, (in, loader) -> CuckooValue.read(in, loader));
    }

    @Override
    public boolean rewrite(byte[] key, SketchValue value, CommandWriter out) throws IOException {
        Chunks.rewrite("CF.LOADCHUNK", key, (ChunkedFilter) value, out);
        return true;
    }
}
