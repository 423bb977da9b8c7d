package dev.vedette.store.sharding;

import dev.vedette.controller.agent.ControlAgent;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.DeferredCall;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.state.gate.OutputHold;
import dev.vedette.store.state.gate.ReplyGate;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.reply.Replies;
import dev.vedette.store.state.session.Session;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.MapRules;
import dev.vedette.topology.Outcome;
import dev.vedette.topology.Shard;
import dev.vedette.topology.local.ToVoter;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the client commands that change the map. A client gets its reply when the change is committed.
 *
 * <p>Inside MULTI, each change is first checked against the local map. They are all submitted after EXEC has run, and
 * its reply waits for them. So does the reply of a script. If a change then fails and the reply cannot be replaced with the error,
 * the connection is closed.
 */
public record MapChanges(
        Instance instance,
        ClusterState state,
        ReplyGate gate,
        ControlAgent agent,
        Dispatcher dispatcher,
        Executor betweenCommands) {
    private static final long TIMEOUT_MILLIS_MIN = 10_000;

    /** Commits the changes in order, stopping at the first refusal, and replies with OK or that refusal. */
    public void commit(Call call, MapChange... changes) {
        Session session = call.session();
        Request request =
                session.waiting() instanceof Request ofTransaction ? ofTransaction : new Request(call, timeoutMillis());
        if (call.mayBlock()) {
            request.changes.addAll(List.of(changes));
            request.submit(0);
            request.replyOrBlock(call);
            return;
        }
        for (MapChange change : changes) {
            String refusal = request.add(change);
            if (refusal != null) {
                call.fail("ERR " + refusal);
                return;
            }
        }
        call.out().ok();
        request.holdOutput(call);
        if (agent.isLone()) {
            // The change applies at once, so later commands of the transaction see it.
            request.submit(0);
        } else if (session.waiting() != request) {
            if (!call.inScript() && !call.fromMaster()) {
                call.waitFor(request);
            }
            betweenCommands.execute(() -> request.submit(0));
        }
    }

    /** Drops the cluster's search indexes if the call has flushed a master that has slots, and holds its reply until then. */
    public void flushed(Call call) {
        Shard own =
                state.layout().isMaster() && !call.fromMaster() ? state.layout().shard() : null;
        boolean hasIndexes = !state.layout().map().definitions().entries().isEmpty();
        if (hasIndexes && own != null && !own.slots().isEmpty()) {
            Request request = new Request(call, timeoutMillis());
            request.changes.add(new MapChange.ClearDefinitions(own.id(), own.epoch()));
            request.holdOutput(call);
            request.submit(0);
        }
    }

    /** Blocks the client during an action, which gets a check that the client still waits and a callback for its error or null. */
    public void run(Call call, BiConsumer<BooleanSupplier, Consumer<@Nullable String>> action) {
        Request request = new Request(call, timeoutMillis());
        Session session = call.session();
        action.accept(() -> session.waiting() == request, request::end);
        request.replyOrBlock(call);
    }

    /** Blocks the client until the outcome is known, and replies with its error, its text, or OK if it has none. */
    public void await(Call call, Future<String> outcome) {
        Request request = new Request(call, Math.max(ToVoter.TIMEOUT_MS, timeoutMillis()));
        outcome.onComplete(result -> {
            request.text = result.result();
            request.end(
                    result.succeeded() ? null : String.valueOf(result.cause().getMessage()));
        });
        request.replyOrBlock(call);
    }

    private long timeoutMillis() {
        return Math.clamp(state.nodeTimeoutMillis(), TIMEOUT_MILLIS_MIN, Integer.MAX_VALUE);
    }

    private final class Request extends DeferredCall {

        private final long timeoutMillis;
        private final List<MapChange> changes = new ArrayList<>();
        private ClusterMap expected = state.layout().map();
        private @Nullable OutputHold hold;
        private boolean ended;
        private @Nullable String error;
        private @Nullable String text;

        Request(Call call, long timeoutMillis) {
            // A change of the map must be able to reply before the shard has enough copies to commit anything.
            super(call, Work.ADMIN_IN_ANY_ROLE);
            this.timeoutMillis = timeoutMillis;
            failAt(
                    call.wallMillis() + timeoutMillis,
                    "CLUSTERDOWN The change was not committed within " + timeoutMillis
                            + " ms. Check that a majority of the voters is reachable; the change may still take effect.");
        }

        /** Queues a change of a transaction, or returns its refusal. */
        @Nullable
        String add(MapChange change) {
            Outcome outcome = MapRules.apply(expected, change);
            if (!outcome.accepted()) {
                return outcome.refusal();
            }
            expected = outcome.map();
            // redis-cli reassigns a slot with DELSLOTS and ADDSLOTS. As one change, the slot never lacks an owner.
            if (change instanceof MapChange.AddSlots add
                    && add.slots().size() == 1
                    && !changes.isEmpty()
                    && changes.getLast().equals(new MapChange.DeleteSlots(add.slots()))) {
                changes.set(
                        changes.size() - 1, new MapChange.AssignSlot(add.slots().first(), add.shardId()));
            } else {
                changes.add(change);
            }
            return null;
        }

        void submit(int index) {
            if (index == changes.size()) {
                end(null);
                return;
            }
            MapChange change = changes.get(index);
            agent.submit(change, refusal -> {
                // Tools send FORGET to every node, so another one may have committed it first.
                boolean done = refusal == null
                        || change instanceof MapChange.Forget forget
                                && !state.layout().map().nodes().containsKey(forget.nodeId());
                if (done) {
                    submit(index + 1);
                } else {
                    end(refusal);
                }
            });
        }

        void replyOrBlock(Call call) {
            if (error != null) {
                call.fail(error);
            } else if (text != null) {
                reply(call.out());
            } else if (ended || !call.mayBlock()) {
                call.out().ok();
                holdOutput(call);
            } else {
                call.waitFor(this);
            }
        }

        /** Keeps the OK of a command that cannot block from reaching the client before the outcome is known. */
        void holdOutput(Call call) {
            if (hold == null && !ended && !call.fromMaster()) {
                hold = new OutputHold(gate, session);
                instance.clock.after(timeoutMillis, () -> betweenCommands.execute(this::endHold));
            }
        }

        private void endHold() {
            if (hold != null) {
                String failure = ended ? error : "it was not committed in time";
                hold.end(holdsExecReply() ? null : failure, instance.log);
            }
        }

        void end(@Nullable String refusal) {
            ended = true;
            error = refusal == null ? null : "ERR " + refusal;
            if (hold != null) {
                betweenCommands.execute(this::endHold);
            }
            if (session.waiting() == this) {
                betweenCommands.execute(() -> {
                    complete(error, this::reply);
                    dispatcher.blocked().afterCommand();
                });
            }
        }

        private void reply(Replies out) {
            if (text == null) {
                out.ok();
            } else {
                out.bulk(text.getBytes(StandardCharsets.UTF_8));
            }
        }
    }
}
