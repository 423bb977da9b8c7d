package dev.vedette.search.cluster;

import dev.vedette.search.limits.SearchException;
import dev.vedette.search.schema.DefinitionRules;
import dev.vedette.store.extension.ExtensionHost;
import dev.vedette.store.extension.Shards;
import dev.vedette.store.extension.Shards.Shard;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Sends one {@code _FT.DEFINE} to the masters of some shards, and collects their replies.
 *
 * @param arguments one byte per char
 */
record Broadcast(ExtensionHost host, Shards shards, List<String> arguments) {

    static final String SYNC = "sync";

    private static final long SYNC_MILLIS = 10_000;
    private static final long POLL_MILLIS = 5;

    /** Allows for FT.DROPINDEX DD of a large index. */
    private static final long CHANGE_MILLIS = 30_000;

    /** Completes on the event loop, with whether any shard has changed or with a {@link SearchException} for the client. */
    CompletableFuture<Boolean> send(Predicate<Shard> receives) {
        CompletableFuture<Boolean> any = CompletableFuture.completedFuture(false);
        for (Shard shard : shards.all().stream().filter(receives).toList()) {
            CompletableFuture<Boolean> changed = new CompletableFuture<>();
            send(shard, syncs() ? SYNC_MILLIS : CHANGE_MILLIS, changed);
            any = any.thenCombine(changed, Boolean::logicalOr);
        }
        return any;
    }

    private boolean syncs() {
        return arguments.getFirst().equals(SYNC);
    }

    private void send(Shard shard, long leftMillis, CompletableFuture<Boolean> changed) {
        List<byte[]> command = new ArrayList<>(List.of(ByteText.bytes(arguments)));
        command.addFirst(ByteText.bytes("_FT.DEFINE"));
        shards.send(shard, command, leftMillis, reply -> {
            if (syncs() && reply.equals(new Reply.Int(0)) && leftMillis > POLL_MILLIS) {
                host.after(POLL_MILLIS, () -> send(shard, leftMillis - POLL_MILLIS, changed));
            } else if (reply instanceof Reply.Error(String error) && !catchesUpLater(shard, error)) {
                changed.completeExceptionally(new SearchException(describe(shard, error)));
            } else {
                changed.complete(reply.equals(new Reply.Int(1)));
            }
        });
    }

    /** An unavailable shard follows the map when it is back. Without the map, a new shard gets its indexes with its first slots. */
    private boolean catchesUpLater(Shard shard, String error) {
        return syncs()
                ? !ShardErrors.isRefusal(error) && !error.startsWith("ERR")
                : shard.slots().isEmpty() && error.startsWith(DefinitionRules.UNKNOWN_INDEX);
    }

    private String describe(Shard shard, String error) {
        if (shard.local() && !ShardErrors.isRefusal(error)) {
            return error;
        }
        return "ERR The change has not reached " + ShardErrors.name(shard) + ": " + ShardErrors.cause(error)
                + "; repeat this command";
    }
}
