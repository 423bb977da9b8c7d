package dev.vedette.store.type.stream;

import static dev.vedette.store.type.stream.EntryReplies.word;

import dev.vedette.store.command.Call;

/**
 * Propagates a consumer group's deliveries to replicas and the AOF: each pending entry's owner, delivery time and
 * delivery count, and the group's last delivered ID.
 */
final class ClaimPropagator {

    private static final byte[] XCLAIM = word("XCLAIM");
    private static final byte[] XACK = word("XACK");
    private static final byte[] XGROUP = word("XGROUP");
    private static final byte[] SETID = word("SETID");
    private static final byte[] CREATECONSUMER = word("CREATECONSUMER");
    private static final byte[] ENTRIESREAD = word("ENTRIESREAD");
    private static final byte[] TIME = word("TIME");
    private static final byte[] RETRYCOUNT = word("RETRYCOUNT");
    private static final byte[] FORCE = word("FORCE");
    private static final byte[] JUSTID = word("JUSTID");
    private static final byte[] LASTID = word("LASTID");
    private static final int CLAIM_WORDS = 14;
    private static final int SETID_WORDS = 7;

    private final Call call;
    private final byte[] key;
    private final StreamGroup group;

    ClaimPropagator(Call call, byte[] key, StreamGroup group) {
        this.call = call;
        this.key = key;
        this.group = group;
    }

    /** Propagates the state of the pending entry at position {@code place} as an XCLAIM. */
    void claim(StreamId id, long place) {
        StreamConsumer owner = group.owner(place);
        if (owner == null) {
            throw new IllegalStateException("pending entry has no owner");
        }
        call.propagation().begin(CLAIM_WORDS);
        call.propagation().arg(XCLAIM);
        call.propagation().arg(key);
        call.propagation().arg(group.name());
        call.propagation().arg(owner.name());
        call.propagation().integer(0);
        call.propagation().arg(EntryReplies.word(id));
        call.propagation().arg(TIME);
        call.propagation().integer(group.deliveredAtMillis(place));
        call.propagation().arg(RETRYCOUNT);
        call.propagation().integer(group.deliveries(place));
        call.propagation().arg(FORCE);
        call.propagation().arg(JUSTID);
        call.propagation().arg(LASTID);
        call.propagation().arg(EntryReplies.word(group.lastId()));
    }

    /** Propagates the removal of a pending entry. */
    void removed(StreamId id) {
        call.propagation().command(XACK, key, group.name(), word(id));
    }

    /** Propagates the group's last delivered ID and its entries-read counter, which XCLAIM does not carry. */
    void lastId() {
        call.propagation().begin(SETID_WORDS);
        call.propagation().arg(XGROUP);
        call.propagation().arg(SETID);
        call.propagation().arg(key);
        call.propagation().arg(group.name());
        call.propagation().arg(EntryReplies.word(group.lastId()));
        call.propagation().arg(ENTRIESREAD);
        call.propagation().integer(group.entriesRead());
    }

    /** Propagates XGROUP CREATECONSUMER. Used when no XCLAIM will create the consumer. */
    void consumer(byte[] name) {
        call.propagation().command(XGROUP, CREATECONSUMER, key, group.name(), name);
    }
}
