package dev.vedette.keyspace;

import java.util.BitSet;
import java.util.IdentityHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A point-in-time view of the keyspace, delivered to a visitor segment by segment while writes continue.
 *
 * <p>Each segment that exists at the snapshot point is delivered once: when {@link #walk} reaches it or just before its
 * first modification, whichever comes first. Delivered entries stay constant until the visitor has finished with them
 * ({@link SegmentVisitor#finishedVisits}) or {@link #end} is called. Until then, a write to a packed entry goes to a
 * new cell, and a write to a heap value goes to a copy ({@link Value#successor}).
 *
 * <p>No operation waits for the whole snapshot. If a database is flushed, swapped or replaced by a load, its old table
 * stays in memory and the scan continues there. Any number of snapshots may be active.
 *
 * <p>Thread: the event loop that owns the keyspace.
 */
public final class KeyspaceSnapshot {

    private final Keyspace keyspace;
    private final SegmentVisitor visitor;

    /** The hash slots in the snapshot, or null for all keys. */
    private final @Nullable BitSet slots;
    /** Sequence number. Each segment records the number of the newest snapshot that has visited it. */
    final long number;

    /** Maps each database's storage to its database index at the snapshot point. */
    private final IdentityHashMap<Database.Content, Integer> databases = new IdentityHashMap<>();

    /** Tables that were discarded before the snapshot ended. */
    private final IdentityHashMap<Database.Content, KeyTable> discarded = new IdentityHashMap<>();

    private final Database.Content[] contents;
    private final long[] sizes;
    private final long[] ttlCounts;

    private int walking;
    private long cursor;
    private long visits;
    private boolean ended;

    KeyspaceSnapshot(Keyspace keyspace, long number, SegmentVisitor visitor, @Nullable BitSet slots) {
        this.slots = slots;
        this.keyspace = keyspace;
        this.number = number;
        this.visitor = visitor;
        int count = keyspace.databaseCount();
        contents = new Database.Content[count];
        sizes = new long[count];
        ttlCounts = new long[count];
        for (int i = 0; i < count; i++) {
            Database database = keyspace.database(i);
            contents[i] = database.content();
            sizes[i] = slots == null ? database.size() : database.slots().size(slots);
            ttlCounts[i] =
                    slots == null ? database.ttlCount() : database.slots().ttlCount(slots);
            databases.put(contents[i], i);
        }
    }

    /** Returns the number of keys in the database at the snapshot point. */
    public long size(int database) {
        return sizes[database];
    }

    /** Returns the number of keys with a TTL in the database at the snapshot point. */
    public long ttlCount(int database) {
        return ttlCounts[database];
    }

    /** Returns the total number of keys at the snapshot point. */
    public long size() {
        long size = 0;
        for (long one : sizes) {
            size += one;
        }
        return size;
    }

    /**
     * Delivers segments until the deadline ({@link System#nanoTime}). Always makes progress, even if the deadline has
     * passed.
     *
     * @return true once all segments have been delivered
     */
    public boolean walk(long deadlineNanos) {
        while (walking < contents.length) {
            if (sizes[walking] == 0 || walkContent(contents[walking], deadlineNanos)) {
                walking++;
                cursor = 0;
            }
            if (System.nanoTime() - deadlineNanos >= 0) {
                break;
            }
        }
        return walking == contents.length;
    }

    private boolean walkContent(Database.Content content, long deadlineNanos) {
        KeyTable retained = discarded.get(content);
        KeyTable table = retained != null ? retained : holder(content).table();
        do {
            if (slots != null && !slots.get(SlotTable.slotAt(cursor))) {
                int slot = slots.nextSetBit(SlotTable.slotAt(cursor));
                if (slot < 0) {
                    return true;
                }
                cursor = SlotTable.start(slot);
            }
            Segment segment = table.segmentAt(cursor);
            keyspace.beforeChange(content, segment);
            cursor = table.after(cursor, segment);
        } while (cursor != 0 && System.nanoTime() - deadlineNanos < 0);
        return cursor == 0;
    }

    private Database holder(Database.Content content) {
        Database likely = keyspace.database(walking);
        if (likely.content() == content) {
            return likely;
        }
        for (int i = 0; i < contents.length; i++) {
            if (keyspace.database(i).content() == content) {
                return keyspace.database(i);
            }
        }
        throw new IllegalStateException("the snapshot cannot find the table of database " + walking);
    }

    /** Returns whether the segment belongs to this snapshot. Storage created by a later flush or load does not. */
    boolean has(Database.Content content, Segment segment) {
        return databases.containsKey(content) && (slots == null || slots.get(segment.hashSlot));
    }

    /** Delivers one segment's entries to the visitor and returns the visit's sequence number. */
    long visit(Database.Content content, HeldEntries entries) {
        Integer database = databases.get(content);
        if (database != null) {
            visitor.visit(database, entries);
        }
        return ++visits;
    }

    void abort() {
        visitor.abort();
    }

    long finishedVisits() {
        return visitor.finishedVisits();
    }

    /** Retains a discarded table, which no longer changes, so that the scan can continue in it. */
    void retainDiscarded(Database.Content content, KeyTable table) {
        @Nullable Integer database = databases.get(content);
        if (database != null && sizes[database] > 0) {
            discarded.put(content, table);
        }
    }

    /** Returns whether this snapshot retains the discarded storage. */
    boolean needs(Database.Content content) {
        return discarded.containsKey(content);
    }

    /** Ends the snapshot, whether complete or not. Delivered entries may change afterwards. Idempotent. */
    public void end() {
        if (!ended) {
            ended = true;
            keyspace.ended(this);
        }
    }
}
