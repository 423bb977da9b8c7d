package dev.vedette.store.type.stream;

import dev.vedette.store.command.Call;
import dev.vedette.store.state.reply.Replies;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;

/**
 * The part of one XREADGROUP that concerns one stream. It delivers entries to the consumer, writes them to the reply,
 * and propagates each delivery as an XCLAIM.
 */
final class GroupDelivery {

    private final Call call;
    private final ReadOptions options;
    private final ReplyBudget budget;
    private final StreamValue stream;
    private final StreamGroup group;
    private final StreamConsumer consumer;
    private final ClaimPropagator claims;
    private final boolean created;
    private int written;

    /** Looks up the stream for writing and creates the consumer if needed. The group must exist. */
    GroupDelivery(Call call, ReadOptions options, ReplyBudget budget, byte[] key) {
        this.budget = budget;
        this.call = call;
        this.options = options;
        stream = Objects.requireNonNull(call.write(key, StreamValue.class));
        group = Objects.requireNonNull(stream.group(options.group));
        claims = new ClaimPropagator(call, key, group);
        StreamConsumer known = group.consumer(options.consumer);
        created = known == null;
        consumer = known != null ? known : StreamGroupCommands.createConsumer(call, key, group, options.consumer);
        consumer.seen(call.nowMillis());
    }

    /** Returns whether {@link #deliverNew} would deliver an entry. */
    boolean hasEntries() {
        return hasUnread() || options.claimIdleMillis != ReadOptions.NO_CLAIM && millisUntilClaimable() == 0;
    }

    private boolean hasUnread() {
        return stream.size() > 0 && stream.lastEntryId().compareTo(group.lastId()) > 0;
    }

    /** Returns the time until CLAIM can take a pending entry, or {@link Long#MAX_VALUE} if there is none. */
    long millisUntilClaimable() {
        for (Iterator<StreamId> ids = group.longestIdleFirst(); ids.hasNext(); ) {
            StreamId id = ids.next();
            if (stream.contains(id)) {
                long place = group.findPending(id);
                return isClaimable(place) ? 0 : options.claimIdleMillis - idleMillis(place);
            }
        }
        return Long.MAX_VALUE;
    }

    private boolean isClaimable(long place) {
        return StreamClaims.isClaimable(group, place, options.claimIdleMillis, call.nowMillis());
    }

    private long idleMillis(long place) {
        return Math.max(0, call.nowMillis() - group.deliveredAtMillis(place));
    }

    private void addEntry() {
        written++;
        budget.addEntry();
    }

    /** Replies with the entries that CLAIM takes, followed by those that the group has not read. */
    void deliverNew() {
        Replies out = call.out();
        int mark = out.open();
        boolean claiming = options.claimIdleMillis != ReadOptions.NO_CLAIM;
        if (claiming) {
            claimIdle();
        }
        if (hasUnread() && !budget.isFull(written)) {
            StreamCursor cursor = stream.cursor(group.lastId().next(), StreamId.MAX, false);
            for (; !budget.isFull(written) && cursor.next(); addEntry()) {
                StreamId id = cursor.id();
                stream.advance(group, id);
                if (claiming) {
                    EntryReplies.entry(out, cursor, 0, 0);
                } else {
                    EntryReplies.entry(out, cursor);
                }
                if (!options.noAck) {
                    // After XGROUP SETID, the entry may already be pending.
                    long place = group.addPending(id, call.nowMillis(), 1);
                    take(id, place < 0 ? group.findPending(id) : place, 1);
                }
            }
            claims.lastId();
        }
        out.closeArray(mark, written);
        call.addChanges(1);
    }

    private void claimIdle() {
        EntryFinder entries = new EntryFinder(stream);
        List<StreamId> idle = new ArrayList<>();
        for (Iterator<StreamId> ids = group.longestIdleFirst(); ids.hasNext() && !budget.isFull(idle.size()); ) {
            StreamId id = ids.next();
            if (!isClaimable(group.findPending(id))) {
                break;
            }
            if (entries.find(id) != null) {
                idle.add(id);
            }
        }
        for (StreamId id : idle) {
            if (budget.isSpent()) {
                break;
            }
            long place = group.findPending(id);
            StreamCursor cursor = Objects.requireNonNull(entries.find(id));
            EntryReplies.entry(call.out(), cursor, idleMillis(place), group.deliveries(place));
            take(id, place, StreamClaims.nextDeliveries(group, place));
            addEntry();
        }
    }

    private void take(StreamId id, long place, long deliveries) {
        group.deliver(place, call.nowMillis(), deliveries);
        group.assign(place, consumer);
        consumer.active(call.nowMillis());
        claims.claim(id, place);
    }

    /**
     * Replies with the consumer's own pending entries after the ID. As in Redis, this counts as a delivery, but not as a
     * change for the save points.
     */
    void redeliver(StreamId after) {
        EntryFinder entries = new EntryFinder(stream);
        Replies out = call.out();
        int mark = out.open();
        for (long place = group.pendingFrom(consumer, after.next());
                place >= 0 && !budget.isFull(written);
                place = group.nextPending(consumer, place)) {
            StreamId id = group.pendingId(place);
            StreamCursor cursor = entries.find(id);
            if (cursor != null) {
                EntryReplies.entry(out, cursor);
                group.deliver(place, call.nowMillis(), StreamClaims.nextDeliveries(group, place));
                claims.claim(id, place);
            } else {
                out.array(2);
                EntryReplies.id(out, id);
                out.nilArray();
            }
            addEntry();
        }
        out.closeArray(mark, written);
    }

    /** Propagates a new consumer that no XCLAIM has created on the replicas. */
    void finish() {
        if (created && consumer.pending() == 0) {
            claims.consumer(consumer.name());
        }
    }
}
