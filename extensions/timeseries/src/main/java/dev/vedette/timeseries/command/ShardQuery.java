package dev.vedette.timeseries.command;

import dev.vedette.store.extension.DeferredReply;
import dev.vedette.store.extension.Shards;
import dev.vedette.syntax.ByteText;
import dev.vedette.timeseries.series.Label;
import dev.vedette.wire.resp.HashSlot;
import dev.vedette.wire.resp.Reply;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Sends a label query to the master of every shard, and merges the matches. Thread: the event loop.
 *
 * <p>Invariant: all replies of a result belong to one map, and each shard served exactly its slots of that map. So no series is missed or
 * repeated during a migration.
 */
final class ShardQuery {

    private static final byte[] COMMAND = ByteText.bytes("_TS.SHARD");
    private static final long TIMEOUT_MILLIS = 30_000;
    private static final long PAUSE_MILLIS = 100;
    private static final long RETRY_NANOS = 3_000_000_000L;

    private final Shards shards;
    private final LabelQuery query;
    private final List<byte[]> words;
    private final Predicate<byte[]> mayRead;
    private final DeferredReply client;
    private final long startNanos = System.nanoTime();

    ShardQuery(Shards shards, LabelQuery query, List<byte[]> words, Predicate<byte[]> mayRead, DeferredReply client) {
        this.shards = shards;
        this.query = query;
        this.words = words;
        this.mayRead = mayRead;
        this.client = client;
    }

    static BitSet allSlots() {
        BitSet all = new BitSet(HashSlot.COUNT);
        all.set(0, HashSlot.COUNT);
        return all;
    }

    void send() {
        List<Shards.Shard> owners =
                shards.all().stream().filter(shard -> !shard.slots().isEmpty()).toList();
        if (owners.stream().mapToInt(shard -> shard.slots().cardinality()).sum() < HashSlot.COUNT) {
            retry("CLUSTERDOWN A label query needs all hash slots, but some are not assigned");
            return;
        }
        Map<Shards.Shard, Reply> replies = new LinkedHashMap<>();
        for (Shards.Shard shard : owners) {
            List<byte[]> command =
                    new ArrayList<>(List.of(COMMAND, shard.slots().toByteArray()));
            command.addAll(words);
            shards.send(shard, command, TIMEOUT_MILLIS, reply -> {
                replies.put(shard, reply);
                if (replies.size() == owners.size()) {
                    merge(replies);
                }
            });
        }
    }

    private void merge(Map<Shards.Shard, Reply> replies) {
        List<Match> matches = new ArrayList<>();
        for (Map.Entry<Shards.Shard, Reply> reply : replies.entrySet()) {
            for (Reply part : reply.getValue().isError()
                    ? List.of(reply.getValue())
                    : reply.getValue().elements()) {
                if (part instanceof Reply.Error(String error)) {
                    failed(reply.getKey(), error);
                    return;
                }
                matches.add(match(part.elements()));
            }
        }
        matches.sort(Comparator.comparing(Match::key));
        try {
            LabelQueryHandlers.permitted(query, matches, mayRead);
            client.complete(out -> new MatchReplies(query, out).write(matches));
        } catch (Refusal refusal) {
            fail(refusal.reply());
        }
    }

    private Match match(List<Reply> parts) {
        List<Label> labels = parts.get(1).elements().stream()
                .map(pair -> new Label(
                        text(pair.elements().getFirst()), text(pair.elements().getLast())))
                .toList();
        ByteBuffer rows = ByteBuffer.wrap(((Reply.Bulk) parts.get(2)).bytes());
        return new Match(text(parts.getFirst()), labels, () -> new PackedRows(rows, query.columns()));
    }

    private static String text(Reply reply) {
        return Objects.requireNonNull(reply.byteText());
    }

    private void failed(Shards.Shard shard, String error) {
        String message = "Cannot query the time series of shard " + shard.address() + ": ";
        if (Shards.isTemporary(error)) {
            retry("TRYAGAIN " + message + error);
        } else if (error.startsWith("ERR unknown command")) {
            fail("ERR " + message + "it does not support them; upgrade it");
        } else if (error.startsWith("NOPERM") || error.startsWith("NOAUTH")) {
            fail("ERR " + message + error
                    + " (check masteruser and masterauth, whose user needs +_ts.shard and access to the keys)");
        } else {
            fail("ERR " + message + error);
        }
    }

    private void retry(String error) {
        if (client.isWanted() && System.nanoTime() - startNanos < RETRY_NANOS) {
            shards.after(PAUSE_MILLIS, this::send);
        } else {
            fail(error);
        }
    }

    private void fail(String error) {
        client.complete(out -> out.error(error));
    }
}
