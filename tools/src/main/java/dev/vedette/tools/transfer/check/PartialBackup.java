package dev.vedette.tools.transfer.check;

import dev.vedette.tools.command.Table;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.datafile.ShardMark;
import dev.vedette.tools.transfer.destination.Demands;
import dev.vedette.tools.transfer.destination.MasterContents;
import dev.vedette.tools.transfer.destination.WriteMode;
import dev.vedette.tools.transfer.report.Findings;
import dev.vedette.topology.SlotSet;
import java.util.List;

/** Keeps the backup of one shard from silently replacing a whole cluster. */
public final class PartialBackup {

    /** An unmarked file is refused if a complete dataset would have its distribution of slots less often than this. */
    private static final double CHANCE_MAX = 0.01;

    /** Similar key names leave shorter runs of slots empty even in a complete dataset. */
    private static final int GAP_SLOTS_MIN = SlotSet.SLOTS / 3;

    /** With this many slots in use, such a run is no coincidence. */
    private static final int USED_SLOTS_MIN = 30;

    private PartialBackup() {}

    public static void check(
            WriteMode mode, boolean allowPartial, Demands demands, List<MasterContents> masters, Findings findings)
            throws ToolException {
        // A manifest, which records the size, guarantees that its files cover all slots.
        if (demands.parts().size() != 1 || demands.parts().getFirst().bytes() >= 0) {
            return;
        }
        SlotSet marked = ShardMark.read(demands.parts().getFirst().file());
        SlotSet used = demands.usedSlots();
        SlotSet covered = marked != null
                ? marked
                : guess(
                        used,
                        masters.stream().map(master -> master.master().slots()).toList());
        boolean clustered = masters.getFirst().info().number("cluster_enabled", 0) == 1;
        if (covered.size() == SlotSet.SLOTS || (marked == null && !clustered)) {
            return;
        }
        String finding = "the source " + (marked == null ? "looks like" : "is")
                + " the backup of one shard, with keys only in the slots " + Table.slots(covered);
        boolean deletesOthers = clustered
                && mode.deletes()
                && masters.stream()
                        .anyMatch(master -> master.keys() > 0
                                && !master.master().slots().minus(covered).isEmpty());
        if (deletesOthers && !allowPartial && (marked != null || isUnlikely(used, covered, masters.size()))) {
            findings.problem(
                    finding + ", and the restore would empty all other slots. Use 'vedette cluster restore --merge'"
                            + " to keep their keys, or --allow-partial to delete them");
        } else {
            findings.warning(finding + (deletesOthers ? ". All other slots are emptied." : "."));
        }
    }

    /** Returns the slots that an unmarked file appears to cover: those of a current shard, of a former one, or all. */
    static SlotSet guess(SlotSet used, List<SlotSet> shards) {
        SlotSet all = SlotSet.of(0, SlotSet.SLOTS - 1);
        for (SlotSet shard : shards) {
            if (shards.size() > 1 && used.minus(shard).isEmpty()) {
                return shard;
            }
        }
        SlotSet withoutGaps = all.minus(new SlotSet(all.minus(used).ranges().stream()
                .filter(gap -> gap.last() - gap.first() + 1 >= GAP_SLOTS_MIN)
                .toList()));
        return used.size() >= USED_SLOTS_MIN ? withoutGaps : all;
    }

    private static boolean isUnlikely(SlotSet used, SlotSet covered, int shards) {
        return shards * Math.pow((double) covered.size() / SlotSet.SLOTS, used.size()) < CHANCE_MAX;
    }
}
