package dev.vedette.store.command;

import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.ExpiryMode;
import dev.vedette.store.state.reply.Replies;
import java.util.ArrayList;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/** Writes the keys of one step of a scan. Expired keys are collected for later deletion, because the table must not change meanwhile. */
@ApiStatus.Internal
public final class KeyScan {

    private final Call call;
    private final ScanOptions options;
    private final List<byte[]> expired = new ArrayList<>();
    private int written;
    private long visited;

    public KeyScan(Call call, ScanOptions options) {
        this.call = call;
        this.options = options;
    }

    /** An import source can still read and change an expired key, so it must also be able to find and delete it. */
    public static boolean isExpired(Object entry, Call call) {
        long at = Entries.expireAt(entry);
        return at >= 0 && at <= call.nowMillis() && call.keyspace().expiryMode() != ExpiryMode.IGNORE;
    }

    public static void writeKey(Replies out, Object entry) {
        out.bulk(Entries.keyArray(entry), Entries.keyOffset(entry), Entries.keyLength(entry));
    }

    public void visit(Object entry) {
        visited++;
        if (!options.matches(Entries.keyArray(entry), Entries.keyOffset(entry), Entries.keyLength(entry))) {
            return;
        }
        if (isExpired(entry, call)) {
            expired.add(Entries.key(entry));
            return;
        }
        String type = options.type();
        if (type == null || Entries.typeName(entry).equalsIgnoreCase(type)) {
            writeKey(call.out(), entry);
            written++;
        }
    }

    public long visited() {
        return visited;
    }

    public int written() {
        return written;
    }

    /** Call after the step. */
    public void removeExpired() {
        for (byte[] key : expired) {
            call.db().peek(key, 0, key.length);
        }
    }
}
