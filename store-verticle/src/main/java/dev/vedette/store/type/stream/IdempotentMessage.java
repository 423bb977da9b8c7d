package dev.vedette.store.type.stream;

import com.dynatrace.hash4j.hashing.HashValue128;
import com.dynatrace.hash4j.hashing.Hashing;
import dev.vedette.commands.Args;
import dev.vedette.store.command.Call;
import java.nio.ByteBuffer;

/** The identity of a message added by XADD with IDMP or IDMPAUTO: its producer and its idempotent ID. */
final class IdempotentMessage {

    private static final byte[] XIDMPRECORD = EntryReplies.word("XIDMPRECORD");

    private final Call call;
    private final byte[] producer;
    private final byte[] iid;

    /**
     * Reads the identity from XADD's arguments.
     *
     * @param option the index of IDMP or IDMPAUTO
     * @param firstField the index of the entry's first field
     */
    IdempotentMessage(Call call, int option, int firstField) {
        this.call = call;
        this.producer = call.bytes(option + 1);
        this.iid = call.args().is(option, "idmp") ? call.bytes(option + 2) : contentHash(call.args(), firstField);
    }

    /** Hashes the field-value pairs to 128 bits, independently of their order. The result is stored in dumps. */
    private static byte[] contentHash(Args args, int firstField) {
        long high = 0;
        long low = 0;
        for (int i = firstField; i < args.count(); i += 2) {
            HashValue128 pair = Hashing.xxh3_128()
                    .hashStream()
                    .putInt(args.length(i))
                    .putBytes(args.array(i), args.offset(i), args.length(i))
                    .putBytes(args.array(i + 1), args.offset(i + 1), args.length(i + 1))
                    .get();
            high += pair.getMostSignificantBits();
            low += pair.getLeastSignificantBits();
        }
        return ByteBuffer.allocate(2 * Long.BYTES).putLong(high).putLong(low).array();
    }

    /**
     * Replies with the original entry's ID and returns true if the message is a duplicate.
     *
     * <p>A master's verdict is followed, because the record may expire at a different moment here. Redis propagates a
     * new message with its explicit ID, and a duplicate with {@code *}.
     */
    boolean replyIfDuplicate(StreamValue stream, boolean explicitId) {
        StreamIdempotency state = IdempotencyCommands.state(call, stream);
        StreamId original = state.find(producer, iid, call.nowMillis());
        if (call.fromMaster() ? explicitId : original == null) {
            return false;
        }
        state.countDuplicate();
        EntryReplies.id(call.out(), original == null ? StreamId.MIN : original);
        return true;
    }

    /** Records that the message created the entry. */
    void record(StreamValue stream, StreamId id) {
        StreamIdempotency state = IdempotencyCommands.state(call, stream);
        state.expire(call.nowMillis());
        state.record(producer, iid, id);
    }

    /** Propagates the record. The entry must exist on the replica at that point. */
    void propagate(StreamId id) {
        call.propagation().command(XIDMPRECORD, call.bytes(1), producer, iid, EntryReplies.word(id));
    }
}
