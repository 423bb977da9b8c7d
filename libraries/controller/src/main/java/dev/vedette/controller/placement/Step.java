package dev.vedette.controller.placement;

import dev.vedette.topology.MapChange;
import dev.vedette.topology.Node;
import java.util.List;

/** One thing to do. Its description is for the log, and is the same when a step is repeated. */
public sealed interface Step {
    String description();

    record Commit(String description, List<MapChange> changes) implements Step {
        Commit(String description, MapChange change) {
            this(description, List.of(change));
        }
    }

    /** The master pauses its writes, and proposes the promotion itself once the successor has them all. */
    record HandOver(Node master, Node successor) implements Step {
        @Override
        public String description() {
            return "Handing the shard of " + master.endpoint() + " over to " + successor.endpoint();
        }
    }
}
