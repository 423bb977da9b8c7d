package dev.vedette.acl;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The ACL LOG: denied commands and failed logins, newest first. A recent duplicate increments the existing entry's
 * count.
 */
final class SecurityLog {

    private static final long SAME_WITHIN_MILLIS = 60_000;
    private static final int DUPLICATE_SEARCH_MAX = 10;
    private static final long ENTRY_BYTES = 256;

    /**
     * A denied command or failed login.
     *
     * @param context toplevel, multi or lua
     * @param object the denied command, key or channel, or the command used to authenticate
     */
    record Violation(Denial.Reason reason, String context, String object, String user) {}

    /** A log entry: the denied action, its count and the time of its last occurrence. */
    static final class Entry {
        final Violation violation;
        final long id;
        final long createdMillis;
        long count = 1;
        long atMillis;
        String client;

        Entry(Violation violation, long id, long atMillis, String client) {
            this.id = id;
            this.createdMillis = atMillis;
            this.violation = violation;
            this.atMillis = atMillis;
            this.client = client;
        }

        private long heapBytes() {
            return ENTRY_BYTES + client.length() + violation.object.length() + violation.user.length();
        }
    }

    private final Deque<Entry> entries = new ArrayDeque<>();
    private long nextId;
    private long heapBytes;

    /**
     * Adds an entry, or merges it with a recent duplicate.
     *
     * @param client the client's CLIENT LIST line
     * @param lengthMax maximum number of entries to keep
     * @param bytesMax the memory limit of all entries
     */
    void add(Violation violation, long nowMillis, String client, long lengthMax, long bytesMax) {
        Entry same = lengthMax == 0 ? null : takeSame(violation, nowMillis);
        if (same != null) {
            same.count++;
            same.atMillis = nowMillis;
            same.client = client;
        }
        entries.addFirst(same == null ? new Entry(violation, nextId++, nowMillis, client) : same);
        heapBytes += entries.getFirst().heapBytes();
        while (same == null && entries.size() > lengthMax || heapBytes > bytesMax) {
            heapBytes -= entries.removeLast().heapBytes();
        }
    }

    long heapBytes() {
        return heapBytes;
    }

    private @Nullable Entry takeSame(Violation violation, long nowMillis) {
        Iterator<Entry> newest = entries.iterator();
        for (int i = 0; i < DUPLICATE_SEARCH_MAX && newest.hasNext(); i++) {
            Entry entry = newest.next();
            if (entry.violation.equals(violation) && Math.abs(nowMillis - entry.atMillis) <= SAME_WITHIN_MILLIS) {
                newest.remove();
                heapBytes -= entry.heapBytes();
                return entry;
            }
        }
        return null;
    }

    /** Returns up to {@code count} entries, newest first. */
    List<Entry> newest(long count) {
        return entries.stream().limit(Math.max(0, count)).toList();
    }

    void clear() {
        entries.clear();
        heapBytes = 0;
    }
}
