package dev.vedette.store.family.key;

import dev.vedette.keyspace.Value;
import dev.vedette.store.command.Call;
import dev.vedette.store.persistence.snapshot.EntryPayloads;
import dev.vedette.syntax.ByteText;

/** Propagates the COPY of a type that Redis cannot copy. A Redis replica would skip the command, and still acknowledge it. */
final class CopyPropagation {

    /** A larger payload would delay the other writes on their way to every replica. */
    private static final long RESTORED_BYTES_MAX = 4 << 20;

    private static final byte[] RESTORE = ByteText.bytes("RESTORE");
    private static final byte[] COPY = ByteText.bytes("COPY");
    private static final byte[] DB = ByteText.bytes("DB");
    private static final byte[] REPLACE = ByteText.bytes("REPLACE");
    private static final byte[] ABSTTL = ByteText.bytes("ABSTTL");

    private CopyPropagation() {}

    /** Replaces the call's command in the change stream, given the new key's value and expiry time. */
    static void rewrite(Call call, Value value, long expireAt, int targetDatabase) {
        if (!call.propagation().propagates()) {
            return;
        }
        if (value.memoryBytes() > RESTORED_BYTES_MAX) {
            // The second REPLACE changes nothing, but marks the command: a Redis replica gets a full sync instead.
            call.propagation()
                    .command(COPY, call.bytes(1), call.bytes(2), DB, number(targetDatabase), REPLACE, REPLACE);
        } else {
            byte[] ttl = number(Math.max(0, expireAt));
            byte[] payload = new EntryPayloads(false, call.nowMillis())
                    .withoutReferences(value)
                    .toArray();
            call.propagation().commandIn(targetDatabase, RESTORE, call.bytes(2), ttl, payload, REPLACE, ABSTTL);
        }
    }

    private static byte[] number(long value) {
        return ByteText.bytes(Long.toString(value));
    }
}
