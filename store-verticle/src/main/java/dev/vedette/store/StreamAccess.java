package dev.vedette.store;

import dev.vedette.commands.Args;
import dev.vedette.commands.KeyPositions;
import dev.vedette.keyspace.Entries;
import dev.vedette.store.command.Command;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Shard;
import dev.vedette.topology.SlotSet;
import dev.vedette.topology.StandbyPosition;
import dev.vedette.topology.StandbyPositions;
import dev.vedette.topology.quorum.Role;
import dev.vedette.wire.resp.HashSlot;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** A server as its node's continuous backup and standby use it. Thread-safe. */
@ApiStatus.Internal
public final class StreamAccess {
    private static final int KEYS_PER_CALL = 1000;

    private final Context loop;
    private final StoreServer server;

    /**
     * A server that serves as its shard's master.
     *
     * @param term changes with each change of the server's role
     * @param positions those that are valid for the shard
     */
    public record Lead(ClusterMap map, Shard shard, long term, StandbyPositions positions) {}

    StreamAccess(Context loop, StoreServer server) {
        this.loop = loop;
        this.server = server;
    }

    private <T> Future<T> onLoop(Supplier<Future<T>> action) {
        return Future.future(result -> loop.runOnContext(
                _ -> Future.succeededFuture().compose(_ -> action.get()).onComplete(result)));
    }

    /** Returns nothing unless the server is the master. */
    public Future<Optional<Lead>> lead() {
        return onLoop(() -> {
            ClusterMap map = server.control.map();
            Shard shard = server.control.state().shard();
            boolean leads =
                    server.control.state().role() instanceof Role.Leading && !server.dataset.persistence.isLoading();
            return Future.succeededFuture(
                    map != null && shard != null && leads
                            ? Optional.of(new Lead(
                                    map,
                                    shard,
                                    server.dataset.replication.term(),
                                    server.dataset.control.site.positions()))
                            : Optional.empty());
        });
    }

    /** Adds a part's fields to INFO replication, or removes them for null. The supplier runs on the server's event loop. */
    public void report(String part, @Nullable Supplier<Map<String, String>> fields) {
        server.dataset.control.site.report(part, fields);
    }

    /** Returns the slot of a command's first key, or -1 if it has none. */
    public int slotOf(byte[][] words) {
        Args args = Args.of(words);
        Command command = server.commands.resolve(args);
        List<KeyPositions.Key> keys = command == null ? null : KeyPositions.of(command, args);
        return keys == null || keys.isEmpty()
                ? -1
                : HashSlot.of(words[keys.getFirst().arg()]);
    }

    /** See {@link StandbyFeed#apply}. */
    public Future<Void> apply(@Nullable StandbyPosition expected, StandbyPosition next, byte[] transaction) {
        return onLoop(() -> server.standby.apply(expected, next, transaction));
    }

    /** Returns some keys of these slots, or none if they are empty, including expired keys. Only for cluster mode. */
    public Future<List<byte[]>> keysIn(SlotSet slots) {
        return onLoop(() -> {
            List<byte[]> keys = new ArrayList<>();
            BitSet bits = slots.bits();
            for (int slot = bits.nextSetBit(0);
                    slot >= 0 && keys.size() < KEYS_PER_CALL;
                    slot = bits.nextSetBit(slot + 1)) {
                long cursor = 0;
                do {
                    cursor = server.dataset
                            .keyspace
                            .database(0)
                            .scanSlot(slot, cursor, KEYS_PER_CALL, entry -> keys.add(Entries.key(entry)));
                } while (cursor != 0 && keys.size() < KEYS_PER_CALL);
            }
            return Future.succeededFuture(keys);
        });
    }

    /**
     * Writes the data to an RDB file. Returns false instead if there is none.
     *
     * @param listed whether INFO names the file, because it may have writes that no other server has
     */
    public Future<Boolean> saveCopy(Path file, boolean listed) {
        return onLoop(() -> Future.future(saved -> server.scripting.afterwards(() -> {
            if (server.dataset.keyspace.size() == 0 && server.dataset.persistence.functionLibraries.isEmpty()) {
                saved.complete(false);
            } else {
                server.saving.saveCopy(file, error -> {
                    if (listed && error == null) {
                        server.dataset.replication.replacedDataSaved(file.toString());
                    }
                    saved.complete(true, error == null ? null : new IOException(error));
                });
            }
        })));
    }
}
