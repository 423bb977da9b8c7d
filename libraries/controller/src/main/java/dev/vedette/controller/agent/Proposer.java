package dev.vedette.controller.agent;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Node;
import dev.vedette.topology.Shard;
import dev.vedette.topology.quorum.QuorumEvent;
import dev.vedette.topology.quorum.QuorumState;
import dev.vedette.topology.quorum.Role;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Collects the node's proposals for the voters, or applies them itself on a lone node. Commands' requests go one at a time. */
final class Proposer {
    private record Request(MapChange change, Consumer<@Nullable String> done) {}

    private final Store store;
    private final QuorumDriver driver;
    private final Promises promises;
    private final ArrayDeque<Request> requests = new ArrayDeque<>();
    private MapChange.@Nullable Submit proposed;
    private boolean applyingLocally;

    Proposer(Store store, QuorumDriver driver, Promises promises) {
        this.store = store;
        this.driver = driver;
        this.promises = promises;
    }

    void submit(MapChange change, Consumer<@Nullable String> done) {
        if (driver.map() == null) {
            done.accept("This node has no map");
            return;
        }
        requests.add(new Request(change, done));
        store.betweenScripts(this::applyLocally);
    }

    boolean isPending(Class<? extends MapChange> type) {
        return requests.stream().anyMatch(request -> type.isInstance(request.change));
    }

    List<MapChange> proposals() {
        if (!driver.isStarted() && driver.hasWriteQuorum()) {
            return List.of(); // registering would use up the claim before it has been checked
        }
        QuorumState state = driver.state();
        Node self = state.entry();
        if (proposed == null && !requests.isEmpty() && self != null && state.registered()) {
            proposed = new MapChange.Submit(
                    self.id(), self.startId(), self.lastSequence() + 1, requests.getFirst().change);
        }
        List<MapChange> proposals = new ArrayList<>(state.proposals());
        Optional.ofNullable(driver.copies.inheritance(state)).ifPresent(proposals::add);
        Optional.ofNullable(proposed).ifPresent(proposals::add);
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
        QuorumState state = driver.state();
        ClusterMap map = driver.map();
        Shard shard = state.shard();
        if (map == null || shard == null || !promises.isLone()) {
            return null;
        }
        List<MapChange> changes = proposals();
        if (state.registered() && state.role() instanceof Role.Waiting) {
            changes.addFirst(
                    new MapChange.Promote(shard.id(), shard.version(), state.self(), store.offset(), List.of(), true));
        }
        return changes.stream()
                .map(map::after)
                .filter(state::accepts)
                .findFirst()
                .orElse(null);
    }

    /** Completes the request whose outcome the new map shows. A lone node stores that map first, as no voter has it. */
    void mapAccepted() {
        Node self = driver.state().entry();
        if (proposed != null && (self == null || !driver.state().registered())) {
            fail("This node is no longer a member; the change may or may not have been applied");
        } else if (proposed != null && self != null && self.lastSequence() >= proposed.sequence()) {
            Request request = requests.removeFirst();
            String refusal = self.lastRefusal().isEmpty() ? null : self.lastRefusal();
            proposed = null;
            if (promises.isLone()) {
                promises.file.save(error -> request.done.accept(refusal != null ? refusal : error));
            } else {
                request.done.accept(refusal);
            }
        }
        if (driver.map() == null) {
            fail("Quorum mode has been turned off");
        }
    }

    /** Ends all requests with this error. */
    void fail(String error) {
        List<Request> failed = List.copyOf(requests);
        requests.clear();
        proposed = null;
        failed.forEach(request -> request.done.accept(error));
    }
}
