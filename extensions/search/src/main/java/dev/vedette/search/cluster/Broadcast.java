package dev.vedette.search.cluster;

import dev.vedette.search.schema.DefinitionRules;
import dev.vedette.store.extension.ExtensionHost;
import dev.vedette.store.extension.Shards;
import dev.vedette.store.extension.Shards.Shard;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sends one {@code _FT.DEFINE} to the masters of some shards, and collects their replies. */
final class Broadcast {

    static final String SYNC = "sync";

    private static final long SYNC_MILLIS = 10_000;
    private static final long POLL_MILLIS = 5;

    /** Allows for FT.DROPINDEX DD of a large index. */
    private static final long CHANGE_MILLIS = 30_000;

    private final ExtensionHost host;
    private final Shards shards;
    private final List<byte[]> command = new ArrayList<>(List.of(ByteText.bytes("_FT.DEFINE")));
    private final List<Shard> awaited;
    private final boolean syncs;
    private @Nullable String failure;

    /** @param arguments one byte per char */
    Broadcast(ExtensionHost host, List<String> arguments, Predicate<Shard> receives) {
        this.host = host;
        shards = Objects.requireNonNull(host.shards());
        command.addAll(List.of(ByteText.bytes(arguments)));
        awaited = new ArrayList<>(shards.all().stream().filter(receives).toList());
        syncs = arguments.getFirst().equals(SYNC);
    }

    /** Returns the arguments that make a master apply this version of the map, which results from the client's command. */
    static List<String> sync(long version, List<String> cause) {
        return Stream.concat(Stream.of(SYNC, Long.toString(version)), cause.stream())
                .toList();
    }

    /** @param done receives an error reply for the client, or null */
    void send(Consumer<@Nullable String> done) {
        if (awaited.isEmpty()) {
            host.later(() -> done.accept(null));
        }
        List.copyOf(awaited).forEach(shard -> send(shard, syncs ? SYNC_MILLIS : CHANGE_MILLIS, done));
    }

    private void send(Shard shard, long leftMillis, Consumer<@Nullable String> done) {
        shards.send(shard, command, leftMillis, reply -> {
            if (syncs && reply.equals(new Reply.Int(0)) && leftMillis > POLL_MILLIS) {
                host.after(POLL_MILLIS, () -> send(shard, leftMillis - POLL_MILLIS, done));
                return;
            }
            if (reply instanceof Reply.Error(String error) && !catchesUpLater(shard, error)) {
                failure = shard.local() && !ShardErrors.isRefusal(error) ? error : describe(shard, error);
            }
            awaited.remove(shard);
            if (awaited.isEmpty()) {
                done.accept(failure);
            }
        });
    }

    /** An unavailable shard follows the map when it is back. Without the map, a new shard gets its indexes with its first slots. */
    private boolean catchesUpLater(Shard shard, String error) {
        return syncs
                ? !ShardErrors.isRefusal(error) && !error.startsWith("ERR")
                : shard.slots().isEmpty() && error.startsWith(DefinitionRules.UNKNOWN_INDEX);
    }

    private String describe(Shard shard, String error) {
        return "ERR The change has not reached " + ShardErrors.name(shard) + ": " + ShardErrors.cause(error)
                + (syncs ? "" : "; repeat this command on that shard");
    }
}
