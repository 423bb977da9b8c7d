package dev.vedette.store.type.stream;

import dev.vedette.keyspace.Blob;
import dev.vedette.keyspace.ValueMemory;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A sorted map from stream IDs to a fixed number of long values ("details"). It is a two-level B-tree: a list of short
 * sorted runs, each in one blob.
 *
 * <pre>
 *   run = | count | millis sequence detail ... | millis sequence detail ... | spare capacity |
 * </pre>
 *
 * <p>IDs are addressed by opaque positions, which are valid until an ID is added or removed.
 */
final class StreamIds {

    private static final int RUN_BYTES_MAX = 4096;
    private static final int COUNT_BYTES = Long.BYTES;
    private static final int ID_BYTES = 2 * Long.BYTES;
    private static final int CAPACITY_MIN = 4;

    private final ValueMemory memory;
    private final BlobList runs;
    /** The size of an ID with its details. */
    private final int width;

    private final boolean ranked;
    private long size;

    private StreamIds(ValueMemory memory, BlobList runs, int width, boolean ranked) {
        this.memory = memory;
        this.runs = runs;
        this.width = width;
        this.ranked = ranked;
    }

    /** Creates an empty map with the given number of details per ID. */
    static StreamIds withDetails(ValueMemory memory, int details) {
        return new StreamIds(memory, new BlobList(), ID_BYTES + details * Long.BYTES, false);
    }

    /** Creates an empty map that is sorted by a signed rank first, and then by ID. */
    static StreamIds ranked(ValueMemory memory) {
        return new StreamIds(memory, new BlobList(), ID_BYTES + Long.BYTES, true);
    }

    /** Returns a copy in the given memory; see {@link BlobList#copy}. */
    StreamIds copy(ValueMemory to) {
        StreamIds copy = new StreamIds(to, runs.copy(memory, to), width, ranked);
        copy.size = size;
        return copy;
    }

    long size() {
        return size;
    }

    /** Returns the IDs in order, lazily. */
    Stream<StreamId> ids() {
        return LongStream.iterate(first(), at -> at >= 0, this::next)
                .mapToObj(at -> new StreamId(millis(at), sequence(at)));
    }

    // ------------------------------------------------------------------ positions

    /** Returns the position of the lowest ID, or -1. */
    long first() {
        return size == 0 ? -1 : 0;
    }

    /** Returns the position of the highest ID, or -1. */
    long last() {
        return size == 0 ? -1 : position(runs.size() - 1, count(runs.size() - 1) - 1);
    }

    /** Returns the next position, or -1. */
    long next(long position) {
        return atOrAfter(position + 1);
    }

    private long atOrAfter(long position) {
        int run = run(position);
        if (index(position) < count(run)) {
            return position;
        }
        return run + 1 < runs.size() ? position(run + 1, 0) : -1;
    }

    /** Returns the ID's position, or -1. */
    long find(long millis, long sequence) {
        return find(0, millis, sequence);
    }

    /** Like {@link #find(long, long)}, for a {@link #ranked} map. */
    long find(long rank, long millis, long sequence) {
        return size == 0 ? -1 : Math.max(-1, search(rank, millis, sequence));
    }

    /** Returns the position of the first ID that is not less than the given one, or -1. */
    long ceiling(long millis, long sequence) {
        if (size == 0) {
            return -1;
        }
        long found = search(0, millis, sequence);
        return found >= 0 ? found : atOrAfter(~found);
    }

    long millis(long position) {
        return runs.get(run(position)).getLong(offset(index(position)));
    }

    long sequence(long position) {
        return runs.get(run(position)).getLong(offset(index(position)) + Long.BYTES);
    }

    long detail(long position, int which) {
        return runs.get(run(position)).getLong(offset(index(position)) + ID_BYTES + which * Long.BYTES);
    }

    void setDetail(long position, int which, long number) {
        runs.writable(run(position)).setLong(offset(index(position)) + ID_BYTES + which * Long.BYTES, number);
    }

    private static long position(int run, int index) {
        return (long) run << 32 | index;
    }

    private static int run(long position) {
        return (int) (position >>> 32);
    }

    private static int index(long position) {
        return (int) position;
    }

    private int offset(int index) {
        return COUNT_BYTES + index * width;
    }

    private int count(int run) {
        return runs.get(run).getInt(0);
    }

    /** Returns the key's position, or the complement of its insertion point. There must be a run. */
    private long search(long rank, long millis, long sequence) {
        int run = runOf(rank, millis, sequence);
        Blob blob = runs.get(run);
        int low = 0;
        int high = count(run) - 1;
        // Probes the end first, because most IDs are appended.
        for (int probe = high; low <= high; probe = low + high >>> 1) {
            int order = compare(blob, probe, rank, millis, sequence);
            if (order == 0) {
                return position(run, probe);
            } else if (order < 0) {
                low = probe + 1;
            } else {
                high = probe - 1;
            }
        }
        return ~position(run, low);
    }

    /** Returns the last run that starts at or before the key, or the first run if none does. */
    private int runOf(long rank, long millis, long sequence) {
        int low = 0;
        int high = runs.size() - 1;
        for (int probe = high; low < high; probe = low + high + 1 >>> 1) {
            if (compare(runs.get(probe), 0, rank, millis, sequence) <= 0) {
                low = probe;
            } else {
                high = probe - 1;
            }
        }
        return low;
    }

    private int compare(Blob run, int index, long rank, long millis, long sequence) {
        int at = offset(index);
        int order = ranked ? Long.compare(run.getLong(at + ID_BYTES), rank) : 0;
        return order != 0 ? order : StreamId.compare(run.getLong(at), run.getLong(at + Long.BYTES), millis, sequence);
    }

    // ------------------------------------------------------------------ writing

    /** Adds an ID, whose details the caller must set. Returns its position, or -1 if it is already present. */
    long add(long millis, long sequence) {
        return add(0, millis, sequence);
    }

    /** Like {@link #add(long, long)}, for a {@link #ranked} map. */
    long add(long rank, long millis, long sequence) {
        if (size == 0) {
            runs.insert(0, memory.allocate(offset(CAPACITY_MIN)));
        }
        long found = search(rank, millis, sequence);
        if (found >= 0) {
            return -1;
        }
        long position = splitIfFull(~found);
        int count = count(run(position));
        Blob run = setCount(run(position), count + 1);
        int at = offset(index(position));
        run.write(at + width, run, at, offset(count) - at);
        run.setLong(at, millis);
        run.setLong(at + Long.BYTES, sequence);
        if (ranked) {
            run.setLong(at + ID_BYTES, rank);
        }
        size++;
        return position;
    }

    /** Returns the insertion point after the split. Appending starts an empty run, so that the last one stays full. */
    private long splitIfFull(long position) {
        int run = run(position);
        int count = count(run);
        if (offset(count + 1) <= RUN_BYTES_MAX) {
            return position;
        }
        int kept = position > last() ? count : count / 2;
        runs.insert(run + 1, memory.allocate(COUNT_BYTES));
        append(run + 1, run, kept);
        setCount(run, kept);
        return index(position) < kept ? position : position(run + 1, index(position) - kept);
    }

    /** Removes the ID at the position. */
    void remove(long position) {
        int run = run(position);
        int count = count(run) - 1;
        size--;
        if (count == 0) {
            runs.remove(run);
            return;
        }
        Blob blob = runs.writable(run);
        int at = offset(index(position));
        blob.write(at, blob, at + width, offset(count) - at);
        setCount(run, count);
        joinIfSparse(run + 1);
        joinIfSparse(run);
    }

    /** Merges the run into the previous one, if both together fill at most half a run. */
    private void joinIfSparse(int run) {
        if (run > 0 && run < runs.size() && offset(count(run - 1) + count(run)) <= RUN_BYTES_MAX / 2) {
            append(run - 1, run, 0);
            runs.remove(run);
        }
    }

    /** Removes all IDs and frees their memory. */
    void clear() {
        runs.clear();
        size = 0;
    }

    /** Appends a copy of the source run's IDs, starting at the index, to the target run. */
    private void append(int target, int source, int fromIndex) {
        int present = count(target);
        int added = count(source) - fromIndex;
        setCount(target, present + added).write(offset(present), runs.get(source), offset(fromIndex), added * width);
    }

    /** Sets a run's count, grows the run if necessary, and returns its writable blob. */
    private Blob setCount(int run, int count) {
        Blob blob = runs.writable(run);
        if (offset(count) > blob.length()) {
            blob.resized(Math.min(RUN_BYTES_MAX, offset(2 * count + CAPACITY_MIN)));
        }
        blob.setInt(0, count);
        return blob;
    }
}
