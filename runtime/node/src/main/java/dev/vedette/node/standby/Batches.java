package dev.vedette.node.standby;

import dev.vedette.node.feed.Worker;
import dev.vedette.store.StreamAccess;
import dev.vedette.syntax.ByteText;
import dev.vedette.topology.SlotSet;
import dev.vedette.topology.StandbyPosition;
import dev.vedette.wire.resp.RespEncoder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Collects the other group's commands, and applies them to the standby's master in transactions that end with their position. */
final class Batches {
    private static final int FULL_BYTES = 256 << 10;
    private static final Set<String> SKIPPED = Set.of("ping", "replconf", "publish", "spublish", "multi", "exec");

    private final StreamAccess server;
    private final boolean sharded;
    private final int firstOwnSlot;
    private ByteArrayOutputStream batch = new ByteArrayOutputStream();

    /** The position that the server has, or null before the first batch of a new link. */
    private @Nullable StandbyPosition applied;

    private int database;
    private boolean inTransaction;

    /** @param firstOwnSlot the link with this slot supplies the function libraries, which every shard of the other group has */
    Batches(StreamAccess server, boolean sharded, int firstOwnSlot, @Nullable StandbyPosition applied) {
        this.server = server;
        this.sharded = sharded;
        this.firstOwnSlot = firstOwnSlot;
        this.applied = applied;
    }

    /** Returns the database that the other group's commands have selected. */
    int database() {
        return database;
    }

    void select(int number) {
        database = number;
        if (batch.size() > 0) {
            write("SELECT", Integer.toString(number));
        }
    }

    boolean isEmpty() {
        return batch.size() == 0;
    }

    boolean isFull() {
        return batch.size() >= FULL_BYTES;
    }

    /** Returns true inside a transaction of the other group, which must stay in one batch. */
    boolean isInTransaction() {
        return inTransaction;
    }

    /** Adds a command if it concerns these slots. A sharded group takes its search indexes from the map instead. */
    void add(String name, byte[][] command, SlotSet slots) {
        inTransaction = name.equals("multi") || (inTransaction && !name.equals("exec"));
        if (name.equals("select")) {
            select(Integer.parseInt(ByteText.of(command[1])));
        } else if (!SKIPPED.contains(name) && (!sharded || concerns(name, command, slots))) {
            begin();
            batch.writeBytes(RespEncoder.commandBytes(command));
        }
    }

    private boolean concerns(String name, byte[][] command, SlotSet slots) {
        int slot = name.equals("function") ? firstOwnSlot : server.slotOf(command);
        return slot >= 0 && slots.contains(slot);
    }

    private void begin() {
        if (isEmpty()) {
            write("MULTI");
            write("SELECT", Integer.toString(database));
        }
    }

    private void write(String... command) {
        batch.writeBytes(RespEncoder.command(command).getBytes());
    }

    /** Adds a position to the batch. The last one of {@link #apply} takes its slots from it. */
    void record(StandbyPosition position) {
        begin();
        write("PING", position.text());
    }

    /** Applies the batch, and waits until the standby has committed it. */
    void apply(StandbyPosition next) throws IOException, InterruptedException {
        record(next);
        write("EXEC");
        byte[] transaction = batch.toByteArray();
        batch = new ByteArrayOutputStream();
        Worker.await(server.apply(applied, next, transaction));
        applied = next;
    }

    /** Drops the batch, and lets the next one begin a full sync. */
    void restart() {
        batch = new ByteArrayOutputStream();
        applied = null;
        inTransaction = false;
        database = 0;
    }

    /** Deletes the keys of the position's slots. It must be that of a load, because this takes several batches in a sharded group. */
    void deleteKeys(StandbyPosition loading) throws IOException, InterruptedException {
        apply(loading);
        if (!sharded) {
            add("flushall", ByteText.bytes(List.of("FLUSHALL")), loading.slots());
            return;
        }
        for (List<byte[]> keys = keysIn(loading); !keys.isEmpty(); keys = keysIn(loading)) {
            keys.forEach(key -> add("unlink", new byte[][] {ByteText.bytes("UNLINK"), key}, loading.slots()));
            apply(loading);
        }
    }

    private List<byte[]> keysIn(StandbyPosition position) throws IOException, InterruptedException {
        return Worker.await(server.keysIn(position.slots()));
    }
}
