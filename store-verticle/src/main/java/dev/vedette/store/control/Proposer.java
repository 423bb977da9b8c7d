package dev.vedette.store.control;

import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.dataset.Dataset;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.MapRules;
import dev.vedette.topology.Shard;
import dev.vedette.topology.quorum.QuorumEvent;
import dev.vedette.topology.quorum.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Collects the node's proposals for the voters, or applies them itself on a lone node. */
final class Proposer {

    private final Dataset dataset;
    private final Dispatcher dispatcher;
    private final QuorumDriver driver;
    private final StateFile file;
    private final Promises promises;
    private final Submissions submissions = new Submissions();
    private boolean applyingLocally;

    Proposer(Dataset dataset, Dispatcher dispatcher, QuorumDriver driver, StateFile file, Promises promises) {
        this.dataset = dataset;
        this.dispatcher = dispatcher;
        this.driver = driver;
        this.file = file;
        this.promises = promises;
    }

    void submit(MapChange change, Consumer<@Nullable String> done) {
        if (driver.map() == null) {
            done.accept("This node has no map");
            return;
        }
        submissions.add(change, done);
        dispatcher.scripts().afterwards(this::applyLocally);
    }

    List<MapChange> proposals() {
        List<MapChange> proposals = new ArrayList<>(driver.state().proposals());
        MapChange submitted = submissions.proposal(driver.state());
        if (submitted != null) {
            proposals.add(submitted);
        }
        return proposals;
    }

    /** Does the voters' work on a lone node: applies its proposals, and promotes it after a restart. */
    void applyLocally() {
        if (applyingLocally || !driver.isStarted()) {
            return;
        }
        applyingLocally = true;
        try {
            for (ClusterMap next = nextLocalMap(); next != null; next = nextLocalMap()) {
                driver.step(new QuorumEvent.MapReceived(next));
            }
        } finally {
            applyingLocally = false;
        }
    }

    private @Nullable ClusterMap nextLocalMap() {
        ClusterMap map = driver.map();
        Shard shard = driver.state().shard();
        if (map == null || shard == null || !promises.isLone()) {
            return null;
        }
        List<MapChange> changes = proposals();
        if (driver.state().registered() && driver.state().role() instanceof Role.Waiting) {
            changes.addFirst(new MapChange.Promote(
                    shard.id(), shard.version(), driver.state().self(), dataset.changes.offset(), List.of(), true));
        }
        return changes.stream()
                .map(change -> MapRules.apply(map, change).map())
                .filter(next -> driver.state().accepts(next))
                .findFirst()
                .orElse(null);
    }

    boolean isPending(Class<? extends MapChange> type) {
        return submissions.contains(type);
    }

    /** Completes the request whose outcome the new map shows. A lone node stores that map first, as no voter has it. */
    void mapAccepted() {
        submissions.settle(driver.state(), promises.isLone() ? task -> file.save(error -> task.run()) : Runnable::run);
    }

    void fail(String error) {
        submissions.fail(error);
    }
}
