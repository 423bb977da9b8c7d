package dev.vedette.node.standby;

import dev.vedette.node.feed.CommittedFeed;
import dev.vedette.node.feed.Worker;
import dev.vedette.topology.SlotSet;
import dev.vedette.topology.StandbyPosition;
import dev.vedette.topology.TimeMark;
import java.io.IOException;

/** Applies the committed stream of one shard of the other group. */
record StreamCopy(CommittedFeed feed, Batches batches, Worker worker, boolean sharded) {

    /**
     * Runs until the link fails, or the shard has given up all of the slots.
     *
     * @param first the command at {@code firstOffset}, which has been taken from the feed
     */
    void follow(StandbyPosition start, byte[][] first, long firstOffset) throws IOException, InterruptedException {
        batches.select(start.database());
        StandbyPosition position = start.at(feed.replid(), firstOffset, start.database());
        boolean dated = false;
        for (byte[][] command = first; ; ) {
            String name = CommittedFeed.nameOf(command);
            TimeMark mark = CommittedFeed.markOf(command);
            if (mark != null) {
                position = narrowed(position, mark.slots()).dated(mark.millis(), mark.fencedTerm());
                dated = true;
            } else if (sharded && TimeMark.FLUSHES.contains(name)) {
                flush(position);
                dated = true;
            } else {
                batches.add(name, command, position.slots());
            }
            position = batches.isInTransaction()
                    ? position
                    : position.at(feed.replid(), feed.offset(), batches.database());
            command =
                    position.slots().isEmpty() || (batches.isFull() && !batches.isInTransaction()) ? null : feed.poll();
            if (command == null && !batches.isInTransaction() && (dated || !batches.isEmpty())) {
                batches.apply(position);
                worker.succeeded();
                if (dated) {
                    feed.reportStandby(position.millis());
                }
                dated = false;
            }
            if (position.slots().isEmpty()) {
                throw new IOException("its slots have moved to another shard");
            }
            command = command != null ? command : feed.take();
        }
    }

    /** Slots that have moved away keep their time, and need a full sync from their new shard. The deletions of their keys follow the mark. */
    private StandbyPosition narrowed(StandbyPosition position, SlotSet owned) {
        SlotSet moved = position.slots().minus(owned);
        if (!moved.isEmpty()) {
            batches.record(position.withSlots(moved).at("", 0, 0));
        }
        return position.withSlots(position.slots().intersection(owned));
    }

    /**
     * A flush of the other group's shard concerns only these slots, and takes several batches. A link that broke in between would repeat the
     * flush's whole transaction on partial data, so the slots need a full sync until that transaction has ended.
     */
    private void flush(StandbyPosition position) throws IOException, InterruptedException {
        batches.deleteKeys(position.at("", position.offset(), 0).dated(0, 0));
    }
}
