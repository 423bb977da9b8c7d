package dev.vedette.store.control;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Node;
import dev.vedette.topology.quorum.QuorumState;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The changes that commands have requested. They are proposed one at a time, each until a map shows its outcome. */
final class Submissions {

    private record Request(MapChange change, Consumer<@Nullable String> done) {}

    private final ArrayDeque<Request> requests = new ArrayDeque<>();
    private MapChange.@Nullable Submit proposed;

    void add(MapChange change, Consumer<@Nullable String> done) {
        requests.add(new Request(change, done));
    }

    boolean contains(Class<? extends MapChange> type) {
        return requests.stream().anyMatch(request -> type.isInstance(request.change));
    }

    /** Returns the change to propose now, if any. */
    MapChange.@Nullable Submit proposal(QuorumState state) {
        Node self = entry(state);
        if (proposed == null && !requests.isEmpty() && self != null) {
            proposed = new MapChange.Submit(
                    self.id(), self.startId(), self.lastSequence() + 1, requests.getFirst().change);
        }
        return proposed;
    }

    private static @Nullable Node entry(QuorumState state) {
        ClusterMap map = state.map();
        return map != null && state.registered() ? map.nodes().get(state.self().nodeId()) : null;
    }

    /** Completes the proposed request if the map shows its outcome. {@code runner} decides when its callback runs. */
    void settle(QuorumState state, Consumer<Runnable> runner) {
        Node self = entry(state);
        ClusterMap map = state.map();
        if (proposed != null && self != null && self.lastSequence() >= proposed.sequence()) {
            Request request = requests.removeFirst();
            proposed = null;
            runner.accept(() -> request.done.accept(self.lastRefusal().isEmpty() ? null : self.lastRefusal()));
        } else if (proposed != null && self == null) {
            fail("This node is no longer a member; the change may or may not have been applied");
        }
        if (map != null && map.released()) {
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
