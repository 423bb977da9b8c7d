package dev.vedette.store.sharding.migration;

import dev.vedette.store.persistence.snapshot.SlotSnapshot;
import dev.vedette.store.state.change.ByteQueue;
import dev.vedette.store.state.disk.PersistenceState;
import dev.vedette.syntax.ByteText;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Endpoint;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.MapJson;
import dev.vedette.topology.Migration;
import dev.vedette.topology.Shard;
import dev.vedette.topology.migration.SourceRules;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.RespEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The source of one migration. It feeds {@link SourceRules} and performs their effects. */
final class SlotExport {

    /** Commands are held only once the target lacks no more than this. */
    private static final long HOLD_BACKLOG_BYTES = 1 << 20;

    /** The limit for the target's confirmation, and again for the commit. */
    private static final long HOLD_MILLIS_MAX = 5000;

    private static final long RELEASE_MILLIS_MAX = 500;
    private static final long WATCH_MILLIS = 100;
    private static final long SETTLE_POLL_MILLIS = 5;

    final MigrationTask task;
    final BitSet slots;

    private final MigrationHost host;
    private final Runnable onPhase;
    private final Endpoint target;
    private final ByteQueue backlog = new ByteQueue();
    private SourceRules.Phase phase = SourceRules.Phase.OPENING;
    private @Nullable PeerLink link;
    private @Nullable SlotSnapshot snapshot;
    private int awaitedReplies;
    private int definitionsInFlight;
    private long bytesInFlight;
    private int sentLibrariesVersion = -1;
    private boolean sendScheduled;
    private boolean committed;
    private long heldSinceMillis;

    /** @param onPhase runs after each change of phase, before its effects */
    SlotExport(MigrationHost host, ClusterMap map, Migration migration, Runnable onPhase) {
        this.host = host;
        this.onPhase = onPhase;
        task = new MigrationTask(host.instance(), map, migration, true);
        task.setPhase(phase);
        slots = migration.slots().bits();
        target = MigrationTask.masterOf(map, migration.targetShardId()).endpoint();
    }

    SourceRules.Phase phase() {
        return phase;
    }

    /** Returns whether the slots' changes must be passed to {@link #changed}. */
    boolean isRecording() {
        return phase == SourceRules.Phase.COPYING || phase == SourceRules.Phase.CATCHING_UP;
    }

    /** Connects to the target and gives it the map, so that it need not wait for the voters' copy. */
    void start() {
        link = host.dialer()
                .open(target, cause -> host.afterScript(() -> fail("the link to " + target + " failed: " + cause)));
        List<String> login = host.instance().config.peerLogin();
        if (!login.isEmpty()) {
            request(reply -> {}, ByteText.bytes(login));
        }
        passMap(reply -> {});
        importRequest("OPEN", reply -> step(new SourceRules.Opened()));
        watch();
    }

    /** Proposes to abort. Does nothing once the migration has been committed. */
    void fail(String cause) {
        task.failed(cause);
        step(new SourceRules.Failed());
    }

    /** Call when the map no longer lists the migration. */
    void ended(boolean isCommitted) {
        committed |= isCommitted;
        step(new SourceRules.Ended(isCommitted));
    }

    private void step(SourceRules.Event event) {
        SourceRules.Step step = SourceRules.step(phase, event);
        if (step.phase() == phase) {
            return;
        }
        phase = step.phase();
        task.setPhase(phase);
        onPhase.run();
        step.effects().forEach(this::perform);
        if (heldSinceMillis != 0 && phase.access() != SourceRules.Access.HOLD) {
            task.pauseMillis = now() - heldSinceMillis;
            heldSinceMillis = 0;
        }
        if (phase == SourceRules.Phase.DONE) {
            task.end(committed);
        }
    }

    private void perform(SourceRules.Effect effect) {
        switch (effect) {
            case SourceRules.SendSnapshot _ -> {
                sendDefinitions();
                sendLibraries();
                sendSnapshot();
            }
            case SourceRules.SendChanges _ -> {
                sendChanges();
                awaitTarget();
            }
            case SourceRules.Finish _ -> finish();
            case SourceRules.ProposeCommit(long offset) -> commitWhenDrained(offset);
            case SourceRules.ProposeAbort _ -> host.proposeAbort(task.migration);
            case SourceRules.PassMap _ -> passMap(reply -> step(new SourceRules.MapPassed()));
            case SourceRules.Disconnect _ -> disconnect();
        }
    }

    /** A shard may be removed as soon as its slots are gone, which would discard the replies that it still holds. */
    private void commitWhenDrained(long offset) {
        host.agent().drain(HOLD_MILLIS_MAX / 2).onSuccess(drained -> {
            if (phase != SourceRules.Phase.COMMITTING) {
                return;
            }
            if (drained) {
                host.agent().submit(new MapChange.CommitMigration(task.migration.id(), offset), refusal -> {});
            } else {
                fail("this shard has not committed its last writes in time; check its replicas and its disk");
            }
        });
    }

    /** Gives a new shard the search indexes, unless they are in the map. */
    private void sendDefinitions() {
        if (!Objects.requireNonNull(host.agent().map())
                .definitions()
                .followers()
                .isEmpty()) {
            return;
        }
        for (byte[][] definition : host.dataset().persistence.definitions.current()) {
            definitionsInFlight++;
            sendData(RespEncoder.commandBytes(definition), () -> definitionsInFlight--);
        }
    }

    /** In a sharded group, no tool gives the target the function libraries. One that already serves keys keeps its own versions. */
    private void sendLibraries() {
        ClusterMap map = Objects.requireNonNull(host.agent().map());
        Shard shard = map.shards().get(task.migration.targetShardId());
        PersistenceState persistence = host.dataset().persistence;
        if (!map.isShardedGroup() || shard == null || sentLibrariesVersion == persistence.functionLibrariesVersion()) {
            return;
        }
        sentLibrariesVersion = persistence.functionLibrariesVersion();
        for (byte[] code : persistence.functionLibraries) {
            List<String> words = new ArrayList<>(List.of("FUNCTION", "LOAD", ByteText.of(code)));
            if (shard.slots().isEmpty()) {
                words.add(2, "REPLACE");
            }
            send(
                    reply -> {
                        if (!String.valueOf(reply.text()).endsWith("already exists")) {
                            checked(reply, _ -> {});
                        }
                    },
                    ByteText.bytes(words));
        }
    }

    private void sendSnapshot() {
        task.keysTotal = host.database().slotsSize(slots);
        snapshot = new SlotSnapshot(
                host.dataset().keyspace,
                slots,
                host.instance().config,
                host.dataset().persistence,
                host.environment(),
                chunk -> sendData(chunk, this::snapshotChunkApplied),
                failure -> host.afterScript(() -> snapshotEnded(failure)));
    }

    private void snapshotChunkApplied() {
        if (snapshot != null) {
            snapshot.acknowledge();
            task.keysCopied = snapshot.keysWritten();
        } else {
            sendChanges();
        }
    }

    private void snapshotEnded(@Nullable Throwable failure) {
        snapshot = null;
        if (failure == null) {
            task.keysCopied = task.keysTotal;
            step(new SourceRules.SnapshotSent());
        } else {
            fail("cannot encode the keys: " + failure);
        }
    }

    /** Records a command of the change stream that writes to the slots. */
    void changed(byte[] array, int from, int to) {
        long limit = host.instance().config.outputLimits().replica().hardBytes();
        if (limit > 0 && backlog.size() + to - from > limit) {
            fail("the unsent changes exceed the hard limit of 'client-output-buffer-limit replica'");
            return;
        }
        backlog.add(array, from, to - from);
        task.backlogBytes = backlog.size() + bytesInFlight;
        if (phase == SourceRules.Phase.CATCHING_UP && !sendScheduled) {
            sendScheduled = true;
            host.soon(() -> {
                sendScheduled = false;
                sendChanges();
            });
        }
    }

    private void sendChanges() {
        while (phase == SourceRules.Phase.CATCHING_UP
                && backlog.size() > 0
                && bytesInFlight < (long) SlotSnapshot.CHUNKS_AHEAD * SlotSnapshot.CHUNK_BYTES) {
            sendData(backlog.take(SlotSnapshot.CHUNK_BYTES), this::sendChanges);
        }
    }

    /** Polls until the target has stored the bulk of the data, so that commands are held only for the last changes. */
    private void awaitTarget() {
        if (phase != SourceRules.Phase.CATCHING_UP) {
            return;
        }
        if (!mayHold()) {
            host.after(SETTLE_POLL_MILLIS, this::awaitTarget);
            return;
        }
        importRequest("SETTLE", reply -> {
            if (reply.equals(new Reply.Int(1)) && mayHold()) {
                step(new SourceRules.CaughtUp());
            } else {
                host.after(SETTLE_POLL_MILLIS, this::awaitTarget);
            }
        });
    }

    /** A MIGRATE in progress would delete its keys while the slots are held. */
    private boolean mayHold() {
        return backlog.size() + bytesInFlight <= HOLD_BACKLOG_BYTES
                && host.clients().migrations.isIdle();
    }

    /** Keys that expire or are evicted from here on are not reported; the target expires or evicts them itself. */
    private void finish() {
        heldSinceMillis = now();
        sendLibraries();
        while (backlog.size() > 0) {
            sendData(backlog.take(SlotSnapshot.CHUNK_BYTES), () -> {});
        }
        importRequest("FINISH", reply -> {
            if (reply instanceof Reply.Int(long offset)) {
                step(new SourceRules.Confirmed(offset));
            } else {
                fail(target + " sent an invalid confirmation");
            }
        });
    }

    private void disconnect() {
        backlog.clear();
        if (snapshot != null) {
            snapshot.cancel();
        }
        if (link != null) {
            link.close();
            link = null;
        }
    }

    private void watch() {
        if (link == null) {
            return;
        }
        long inPhaseMillis = now() - task.updatedMillis;
        long timeoutSeconds = host.instance().config.getLong("repl-timeout");
        if (!host.isLeading()) {
            fail("this node is no longer a master");
        } else if (awaitedReplies > 0 && now() - task.contactMillis > timeoutSeconds * 1000) {
            fail(target + " has not replied for " + timeoutSeconds + " s (repl-timeout)");
        } else if (phase == SourceRules.Phase.HOLDING && inPhaseMillis > HOLD_MILLIS_MAX) {
            fail(target + " has not confirmed within " + HOLD_MILLIS_MAX + " ms; check its replicas and its disk");
        } else if (phase == SourceRules.Phase.COMMITTING && inPhaseMillis > HOLD_MILLIS_MAX) {
            fail("the voters have not committed within " + HOLD_MILLIS_MAX + " ms");
        } else if (phase == SourceRules.Phase.RELEASING && inPhaseMillis > RELEASE_MILLIS_MAX) {
            step(new SourceRules.MapPassed());
        }
        host.after(WATCH_MILLIS, this::watch);
    }

    private void passMap(Consumer<Reply> then) {
        byte[] map = MapJson.write(Objects.requireNonNull(host.agent().map())).getBytes(StandardCharsets.UTF_8);
        request(then, ByteText.bytes("CONTROL"), ByteText.bytes("PUT"), map);
    }

    private void sendData(byte[] chunk, Runnable applied) {
        bytesInFlight += chunk.length;
        Consumer<Reply> then = reply -> {
            bytesInFlight -= chunk.length;
            task.backlogBytes = backlog.size() + bytesInFlight;
            applied.run();
        };
        request(
                then,
                ByteText.bytes("CLUSTER"),
                ByteText.bytes("IMPORTSLOTS"),
                ByteText.bytes(task.migration.id()),
                ByteText.bytes("DATA"),
                chunk);
    }

    private void importRequest(String step, Consumer<Reply> then) {
        request(then, ByteText.bytes(List.of("CLUSTER", "IMPORTSLOTS", task.migration.id(), step)));
    }

    private void request(Consumer<Reply> then, byte[]... command) {
        send(reply -> checked(reply, then), command);
    }

    private void send(Consumer<Reply> then, byte[]... command) {
        if (link == null) {
            return;
        }
        if (awaitedReplies++ == 0) {
            task.contactMillis = now();
        }
        link.send(
                reply -> host.afterScript(() -> {
                    awaitedReplies--;
                    task.contactMillis = now();
                    then.accept(reply);
                }),
                command);
    }

    private void checked(Reply reply, Consumer<Reply> then) {
        if (reply instanceof Reply.Error(String error)) {
            fail(target + " replied: " + error + remedy(error));
        } else {
            then.accept(reply);
        }
    }

    private String remedy(String error) {
        if (error.startsWith("NOAUTH") || error.startsWith("WRONGPASS") || error.startsWith("NOPERM")) {
            return " (check masterauth and masteruser on the source)";
        }
        return definitionsInFlight > 0 && error.endsWith(SlotImport.NOT_A_WRITE)
                ? " (the target does not support search indexes; upgrade it, or drop the indexes)"
                : "";
    }

    private long now() {
        return host.instance().clock.nowMillis();
    }
}
