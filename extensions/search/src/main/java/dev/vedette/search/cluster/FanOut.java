package dev.vedette.search.cluster;

import dev.vedette.search.limits.Deadline;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.schema.IndexDefinition;
import dev.vedette.store.extension.ExtensionHost;
import dev.vedette.store.extension.Shards;
import dev.vedette.store.extension.Shards.Shard;
import dev.vedette.wire.resp.Reply;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sends one operation to every shard that has slots of a range, and waits for the replies. Thread: the query's own.
 *
 * <p>Invariant: the replies of a result belong to the shards of one map, and each shard served exactly its slots of that map.
 * So each slot is covered once, even during a migration.
 */
final class FanOut {

    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final long PAUSE_MILLIS_MIN = 5;
    private static final long PAUSE_MILLIS_MAX = 100;

    /** Lets a shard's own timeout error arrive, which reports the progress of its initial scan. */
    private static final long GRACE_MILLIS = 250;

    /** The shards that have slots in one map, and the replies of those that had not replied before. */
    private record Round(List<Shard> shards, Map<Shard, Reply> replies) {}

    private final ExtensionHost host;
    private final IndexDefinition index;
    private final Deadline deadline;
    private final BitSet range = new BitSet();

    /** Covers the slots from {@code firstSlot} (inclusive) to {@code endSlot} (exclusive). */
    FanOut(ExtensionHost host, IndexDefinition index, Deadline deadline, int firstSlot, int endSlot) {
        range.set(firstSlot, endSlot);
        this.host = host;
        this.index = index;
        this.deadline = deadline;
    }

    /** Returns the decoded reply of each shard. After a temporary error, it tries again with the current map. */
    <T> List<T> run(ShardRequest.Operation operation, Function<byte[], T> decoder) {
        DefinitionDigest digest = DefinitionDigest.of(index);
        Map<Shard, T> results = new HashMap<>();
        long retryUntilNanos = 0;
        for (long pauseMillis = 0; ; ) {
            List<Shard> done = List.copyOf(results.keySet());
            Round round = await(future -> send(operation, digest, done, future));
            String failure = unassigned(round.shards());
            for (Map.Entry<Shard, Reply> reply : round.replies().entrySet()) {
                switch (reply.getValue()) {
                    case Reply.Bulk(byte[] bytes) -> results.put(reply.getKey(), decoder.apply(bytes));
                    case Reply.Error(String error) -> failure = temporaryFailure(reply.getKey(), error);
                    default -> throw Decoder.invalid();
                }
            }
            if (failure == null) {
                return round.shards().stream()
                        .map(shard -> Objects.requireNonNull(results.get(shard)))
                        .toList();
            }
            if (pauseMillis == 0) {
                retryUntilNanos = System.nanoTime() + RETRY_NANOS;
            }
            pauseMillis = Math.clamp(2 * pauseMillis, PAUSE_MILLIS_MIN, PAUSE_MILLIS_MAX);
            if (System.nanoTime() - retryUntilNanos > 0 || millisLeft() < 2 * pauseMillis) {
                throw new SearchException(failure);
            }
            pause(pauseMillis);
        }
    }

    /** Runs on the event loop. */
    private void send(
            ShardRequest.Operation operation,
            DefinitionDigest digest,
            List<Shard> done,
            CompletableFuture<Round> future) {
        Shards cluster = Objects.requireNonNull(host.shards());
        List<Shard> shards = cluster.all().stream()
                .filter(shard -> shard.slots().intersects(range))
                .toList();
        List<Shard> missing = unassigned(shards) != null
                ? List.of()
                : shards.stream().filter(shard -> !done.contains(shard)).toList();
        Round round = new Round(shards, new HashMap<>());
        if (missing.isEmpty()) {
            future.complete(round);
        }
        long timeoutMillis = Math.max(1, millisLeft());
        for (Shard shard : missing) {
            BitSet slots = (BitSet) range.clone();
            slots.and(shard.slots());
            List<byte[]> command = List.of(
                    ShardHandler.COMMAND.getBytes(StandardCharsets.US_ASCII),
                    index.name().getBytes(StandardCharsets.UTF_8),
                    new ShardRequest(slots, timeoutMillis, digest, operation).encode());
            cluster.send(shard, command, timeoutMillis + GRACE_MILLIS, reply -> {
                round.replies().put(shard, reply);
                if (round.replies().size() == missing.size()) {
                    future.complete(round);
                }
            });
        }
    }

    private @Nullable String unassigned(List<Shard> shards) {
        BitSet assigned = new BitSet();
        shards.forEach(shard -> assigned.or(shard.slots()));
        int first = assigned.nextClearBit(range.nextSetBit(0));
        return first >= range.length()
                ? null
                : "CLUSTERDOWN A search needs all hash slots, but slot " + first + " is not assigned";
    }

    /** Returns the client's error in case the retries fail too. Throws any other error. */
    private String temporaryFailure(Shard shard, String error) {
        String prefix = "Cannot search " + ShardErrors.name(shard) + ": ";
        if (Shards.isTemporary(error)) {
            return "TRYAGAIN " + prefix + ShardErrors.cause(error);
        }
        if (ShardErrors.isRefusal(error)) {
            throw new SearchException("ERR " + prefix + ShardErrors.cause(error));
        }
        if (error.startsWith("No such index")) {
            return "TRYAGAIN " + prefix + "it lacks the index " + index.name() + ShardErrors.DIFFERENCE_REMEDY;
        }
        // An error of the query itself keeps its text, which clients match.
        throw new SearchException(error);
    }

    private long millisLeft() {
        return TimeUnit.NANOSECONDS.toMillis(deadline.nanosLeft());
    }

    private void pause(long millis) {
        Boolean _ = await(future -> host.after(millis, () -> future.complete(true)));
    }

    /** Starts a task on the event loop, and waits until it has completed the future or the client has gone. */
    private <T> T await(Consumer<CompletableFuture<T>> task) {
        CompletableFuture<T> future = new CompletableFuture<>();
        host.later(() -> {
            try {
                task.accept(future);
            } catch (RuntimeException failure) {
                future.completeExceptionally(failure);
            }
        });
        long endNanos = deadline.nanos() + TimeUnit.MILLISECONDS.toNanos(4 * GRACE_MILLIS);
        return new Deadline(endNanos, deadline.wanted(), deadline.memory()).await(future);
    }
}
