package dev.vedette.store.sharding.migration;

import dev.vedette.commands.AclCategory;
import dev.vedette.commands.Args;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.Errors;
import dev.vedette.commands.KeyPositions;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.DeferredCall;
import dev.vedette.store.extension.ReplyWriter;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Migration;
import dev.vedette.topology.migration.TargetRules;
import dev.vedette.wire.resp.HashSlot;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The target of one migration. It serves the source's requests, feeds {@link TargetRules} and performs their effects. */
final class SlotImport {

    /** Progress is reported by the reply gate. Polling covers the rest: a pause that ends, or a replica that leaves. */
    private static final long POLL_MILLIS = 10;

    /** Versions without search also refuse an index definition with this error. */
    static final String NOT_A_WRITE = "ERR not a write to keys";

    final MigrationTask task;

    private final MigrationHost host;
    private final LeftoverKeys leftovers;
    private final BitSet slots;
    private final ImportFeed feed;
    private final ImportDurability durability;
    private final Runnable onProgress = this::advanceSoon;
    private TargetRules.State state = TargetRules.State.INITIAL;
    private long sourceClientId = -1;
    private @Nullable DeferredCall pending;
    private long lastSequence;
    private boolean advanceScheduled;
    private boolean polling;

    SlotImport(MigrationHost host, ClusterMap map, Migration migration, LeftoverKeys leftovers) {
        this.host = host;
        this.leftovers = leftovers;
        task = new MigrationTask(host.instance(), map, migration, false);
        task.setPhase(state.phase());
        slots = migration.slots().bits();
        durability = new ImportDurability(host);
        feed = new ImportFeed(
                host.dataset(), host.dispatcher(), host.clients().registry.nextId(), task.createdMillis, this::refusal);
    }

    // ------------------------------------------------------------------ the source's requests

    void open(Call call) {
        if (state.phase() == TargetRules.Phase.WAITING) {
            sourceClientId = call.session().id();
        }
        if (accepts(call, TargetRules.Phase.WAITING)) {
            pending = call.defer(DeferredCall.Work.ADMIN);
            step(new TargetRules.Open());
        }
    }

    /** Applies the bytes after this command has returned, because each imported command is a unit of the change stream. */
    void data(Call call, byte[] bytes) {
        if (accepts(call, TargetRules.Phase.RECEIVING)) {
            feed.receive(bytes);
            block(call);
        }
    }

    void settle(Call call) {
        if (accepts(call, TargetRules.Phase.RECEIVING)) {
            try {
                call.out().integer(durability.isBulkStored() ? 1 : 0);
            } catch (IOException failure) {
                fail(String.valueOf(failure.getMessage()));
                call.fail(error());
            }
        }
    }

    void finish(Call call) {
        if (!accepts(call, TargetRules.Phase.RECEIVING)) {
            return;
        }
        if (!feed.isDrained()) {
            fail("the data ends inside a command");
            call.fail(error());
            return;
        }
        lastSequence = host.dataset().changes.sequence();
        step(new TargetRules.Finish(host.dataset().changes.offset()));
        host.dataset().ackRequests.ask();
        block(call);
    }

    private boolean accepts(Call call, TargetRules.Phase expected) {
        if (state.phase() == TargetRules.Phase.FAILED) {
            call.fail(error());
        } else if (state.phase() != expected || call.session().id() != sourceClientId) {
            call.fail("ERR The import is in state '" + task.phase() + "' and does not expect this request");
        } else {
            task.contactMillis = call.wallMillis();
        }
        return !call.failed();
    }

    private String error() {
        return "ERR The import has failed: " + task.error();
    }

    private void block(Call call) {
        pending = call.defer(DeferredCall.Work.ADMIN);
        advanceSoon();
    }

    /** Returns why an imported command must not run, or null. */
    private @Nullable String refusal(Args args) {
        Command command = host.commands().resolve(args);
        boolean writes = command != null
                && (command.has(CommandFlag.WRITE) || command.has(CommandFlag.MAY_REPLICATE))
                && !command.has(CommandFlag.RUNS_SCRIPTS)
                && command.takes(args.count());
        List<KeyPositions.Key> keys = command != null && writes ? KeyPositions.of(command, args) : null;
        if (command == null || keys == null) {
            return NOT_A_WRITE;
        }
        if (keys.isEmpty()) {
            // The source sends its index definitions before the keys.
            return command.categories().contains(AclCategory.SEARCH) ? null : NOT_A_WRITE;
        }
        for (KeyPositions.Key key : keys) {
            if (!slots.get(HashSlot.of(args.array(key.arg()), args.offset(key.arg()), args.length(key.arg())))) {
                return "ERR a key is outside the migrating slots";
            }
        }
        // An older source sends a large string's last piece first, which allocates all of it.
        boolean allocates = command.name().equals("setrange")
                && args.isInteger(2)
                && host.database().peekRaw(args.array(1), args.offset(1), args.length(1)) == null;
        return allocates && !host.headroom().hasRoomForValue(args.integer(2)) ? Errors.OOM : null;
    }

    // ------------------------------------------------------------------ progress

    private void advanceSoon() {
        if (!advanceScheduled) {
            advanceScheduled = true;
            host.soon(() -> {
                advanceScheduled = false;
                advance();
            });
        }
    }

    private void advance() {
        host.dataset().gate.unblock(onProgress);
        if (pending == null) {
            return;
        }
        if (!host.isLeading()) {
            fail("this node is no longer a master");
        } else if (state.phase() == TargetRules.Phase.RECEIVING) {
            apply();
        } else if (state.phase() == TargetRules.Phase.SYNCING) {
            try {
                step(new TargetRules.Durable(durability.durableOffset(lastSequence)));
            } catch (IOException failure) {
                fail(String.valueOf(failure.getMessage()));
            }
        }
        if (pending != null && !advanceScheduled) {
            awaitProgress();
        }
    }

    private void apply() {
        feed.resume();
        String failure = feed.failure();
        if (failure != null) {
            fail(failure);
        } else if (!feed.isHeldUp() && durability.hasCapacity()) {
            reply(ReplyWriter::ok);
        }
    }

    private void awaitProgress() {
        host.dataset().gate.block(onProgress);
        if (!polling) {
            polling = true;
            host.after(POLL_MILLIS, () -> {
                polling = false;
                advance();
            });
        }
    }

    /** The source's next request may run before this method returns. */
    private void reply(Consumer<ReplyWriter> reply) {
        DeferredCall waiting = pending;
        pending = null;
        if (waiting != null) {
            waiting.complete(reply);
        }
    }

    // ------------------------------------------------------------------ the rules

    void fail(String cause) {
        task.failed(cause);
        step(new TargetRules.Failed());
    }

    /** Call when the map no longer lists the migration. */
    void ended(boolean committed) {
        task.keysTotal = committed ? host.database().slotsSize(slots) : 0;
        task.keysCopied = task.keysTotal;
        task.end(committed);
        feed.forget();
        step(new TargetRules.Ended());
    }

    private void step(TargetRules.Event event) {
        TargetRules.Step step = TargetRules.step(state, event);
        if (!step.state().equals(state)) {
            state = step.state();
            task.setPhase(state.phase());
            step.effects().forEach(this::perform);
        }
    }

    private void perform(TargetRules.Effect effect) {
        switch (effect) {
            case TargetRules.DeleteLeftovers _ -> leftovers.delete(slots, () -> step(new TargetRules.Cleared()));
            case TargetRules.Accept _ -> reply(ReplyWriter::ok);
            case TargetRules.Confirm(long offset) -> reply(out -> out.integer(offset));
            case TargetRules.ProposeAbort _ -> host.proposeAbort(task.migration);
            case TargetRules.Refuse _ -> {
                DeferredCall waiting = pending;
                pending = null;
                if (waiting != null) {
                    host.soon(() -> waiting.finish(error()));
                }
            }
        }
    }
}
