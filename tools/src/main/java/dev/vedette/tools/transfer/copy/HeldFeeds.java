package dev.vedette.tools.transfer.copy;

import dev.vedette.tools.backup.ToolException;
import dev.vedette.tools.nodes.NodeConnections;
import dev.vedette.tools.nodes.Patience;
import java.util.List;

/** Stops and advances the feeds for a comparison. The source's writes queue in the spool meanwhile. Thread-safe. */
public record HeldFeeds(List<ReplicationFeed> feeds, NodeConnections nodes) {

    public void hold() {
        feeds.forEach(feed -> feed.limit(0));
    }

    /** Returns once the target has the writes of this slot's master up to exactly this offset. */
    public void advance(int slot, long offset) throws ToolException {
        ReplicationFeed feed =
                feeds.stream().filter(one -> one.slots.contains(slot)).findAny().orElseThrow();
        feed.limit(offset);
        Patience patience = nodes.patience();
        for (long applied = feed.appliedOffset(); applied != offset; applied = feed.appliedOffset()) {
            patience.observe(Long.toString(applied));
            if (applied > offset || patience.isExhausted()) {
                throw ToolException.failed("cannot compare: the copy is at the source's offset " + applied
                        + " instead of " + offset + "; try again when both sides are stable");
            }
            nodes.pause(1);
        }
    }

    public void resume() {
        feeds.forEach(feed -> feed.limit(Long.MAX_VALUE));
    }
}
