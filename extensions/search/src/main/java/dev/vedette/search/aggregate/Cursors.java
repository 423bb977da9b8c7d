package dev.vedette.search.aggregate;

import dev.vedette.search.limits.Limits;
import dev.vedette.search.limits.QueryMemory;
import dev.vedette.search.limits.SearchException;
import dev.vedette.store.extension.ExtensionHost;
import dev.vedette.store.extension.ReplyWriter;
import dev.vedette.syntax.ByteText;
import java.lang.System.Logger.Level;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The open cursors of one server. They are neither saved nor replicated. Thread: the event loop. */
public final class Cursors {

    static final long IDLE_MILLIS_MAX = 300_000;

    private static final long SWEEP_MILLIS = 1000;
    private static final long LOG_MILLIS = 60_000;

    /** JavaScript and Lua clients hold an ID in a double. */
    private static final long ID_BOUND = 1L << 53;

    private final ExtensionHost host;
    private final QueryMemory memory;
    private final Map<Long, Cursor> open = new HashMap<>();
    private @Nullable SecureRandom random;
    private boolean sweepScheduled;
    private long nextLogMillis;

    public Cursors(ExtensionHost host, QueryMemory memory) {
        this.host = host;
        this.memory = memory;
    }

    /** Closes the cursors of an index. */
    public void dropIndex(String index) {
        closeIf(cursor -> cursor.index().name().equals(index));
    }

    /** Returns the estimated heap size of all cursors, in constant time. */
    public long memoryBytes() {
        return memory.takenBytes();
    }

    public int count() {
        return open.size();
    }

    /** Returns the number of an index's open cursors. */
    public int count(String index) {
        return (int) open.values().stream()
                .filter(cursor -> cursor.index().name().equals(index))
                .count();
    }

    /** Writes the first page and keeps the cursor if more can follow. Writes an error if that would exceed a limit. */
    void start(Cursor cursor, ReplyWriter out) {
        if (cursor.isAtLastPage()) {
            cursor.writePage(out, 0, host.nowMillis());
            return;
        }
        closeExpired();
        String index = cursor.index().name();
        if (count(index) >= Limits.CURSORS_PER_INDEX_MAX) {
            refuse(
                    out,
                    "Too many cursors allocated for index " + ByteText.encode(index) + "; the limit is "
                            + Limits.CURSORS_PER_INDEX_MAX
                            + ". Read them to the end, or delete them with FT.CURSOR DEL");
            return;
        }
        try {
            memory.take(cursor.bytes());
        } catch (SearchException full) {
            refuse(out, full.reply());
            return;
        }
        long id = newId();
        open.put(id, cursor);
        scheduleSweep();
        cursor.writePage(out, id, host.nowMillis());
    }

    private void refuse(ReplyWriter out, String error) {
        if (host.nowMillis() >= nextLogMillis) {
            nextLogMillis = host.nowMillis() + LOG_MILLIS;
            host.log().log(Level.WARNING, "Rejected a search cursor: " + error);
        }
        out.error(error);
    }

    /** Returns null if the cursor does not exist, has expired, or belongs to another index. */
    @Nullable
    Cursor find(String indexOrAlias, long id) {
        Cursor cursor = open.get(id);
        return cursor != null && cursor.belongsTo(indexOrAlias) && !cursor.hasExpired(host.nowMillis()) ? cursor : null;
    }

    /** Writes the next page, and closes the cursor after the last. */
    void read(long id, Cursor cursor, ReplyWriter out) {
        boolean last = cursor.isAtLastPage();
        if (last) {
            close(id);
        }
        cursor.writePage(out, last ? 0 : id, host.nowMillis());
    }

    void close(long id) {
        Cursor cursor = open.remove(id);
        if (cursor != null) {
            memory.giveBack(cursor.bytes());
        }
    }

    private long newId() {
        if (random == null) {
            random = new SecureRandom();
        }
        long id;
        do {
            id = random.nextLong(1, ID_BOUND);
        } while (open.containsKey(id));
        return id;
    }

    /** One timer serves all cursors, because a timer cannot be cancelled when its cursor closes. */
    private void scheduleSweep() {
        if (!sweepScheduled && !open.isEmpty()) {
            sweepScheduled = true;
            host.after(SWEEP_MILLIS, () -> {
                sweepScheduled = false;
                closeExpired();
                scheduleSweep();
            });
        }
    }

    private void closeExpired() {
        long nowMillis = host.nowMillis();
        closeIf(cursor -> cursor.hasExpired(nowMillis));
    }

    private void closeIf(Predicate<Cursor> condition) {
        List<Long> ids = open.entrySet().stream()
                .filter(entry -> condition.test(entry.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        ids.forEach(this::close);
    }
}
