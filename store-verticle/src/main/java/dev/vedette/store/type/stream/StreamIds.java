package dev.vedette.store.type.stream;

import java.util.Arrays;

/**
 * A sorted map from stream IDs to a fixed number of long values ("details"). It is a two-level B-tree: an array of
 * short sorted runs.
 *
 * <pre>
 *   runs ->  | millis sequence detail ... | millis sequence detail ... |   | ...
 *            | <------- one ID ---------> |
 * </pre>
 *
 * <p>IDs are addressed by opaque positions, which are valid until an ID is added or removed. {@link #copy} shares runs
 * copy-on-write.
 */
final class StreamIds {

    /** The maximum number of IDs in a run. */
    private static final int RUN_MAX = 128;

    private static final int RUN_FIRST = 4;
    private static final int SPARSE = RUN_MAX / 4;
    private static final Run[] NONE = new Run[0];

    private static final class Run {
        final Object owner;
        long[] numbers;
        int count;

        Run(Object owner, long[] numbers, int count) {
            this.owner = owner;
            this.numbers = numbers;
            this.count = count;
        }
    }

    /** Placeholder for unused elements of the run array. */
    private static final Run EMPTY = new Run(NONE, new long[0], 0);

    private final int width;
    private Object owner = new Object();
    private Run[] runs = NONE;
    private int runCount;
    private long size;

    /** Creates an empty map with the given number of details per ID. */
    StreamIds(int details) {
        width = 2 + details;
    }

    /** Returns a copy that shares all runs. Another thread may read either the copy or the original. */
    StreamIds copy() {
        StreamIds copy = new StreamIds(width - 2);
        copy.runs = Arrays.copyOf(runs, runCount);
        copy.runCount = runCount;
        copy.size = size;
        owner = new Object();
        return copy;
    }

    long size() {
        return size;
    }

    /** Returns the approximate heap size. */
    long memoryBytes() {
        return 64 + 4L * runs.length + runCount * 48L + size * width * Long.BYTES * 5 / 4;
    }

    // ------------------------------------------------------------------ positions

    /** Returns the position of the lowest ID, or -1. */
    long first() {
        return size == 0 ? -1 : 0;
    }

    /** Returns the position of the highest ID, or -1. */
    long last() {
        return size == 0 ? -1 : position(runCount - 1, runs[runCount - 1].count - 1);
    }

    /** Returns the next position, or -1. */
    long next(long position) {
        int run = run(position);
        int index = index(position) + 1;
        if (index < runs[run].count) {
            return position(run, index);
        }
        return run + 1 < runCount ? position(run + 1, 0) : -1;
    }

    /** Returns the ID's position, or -1. */
    long find(long millis, long sequence) {
        long position = ceiling(millis, sequence);
        return position >= 0 && millis(position) == millis && sequence(position) == sequence ? position : -1;
    }

    /** Returns the position of the first ID that is not less than the given one, or -1. */
    long ceiling(long millis, long sequence) {
        if (size == 0) {
            return -1;
        }
        int run = runOf(millis, sequence);
        int index = lowerBound(runs[run], millis, sequence);
        if (index < runs[run].count) {
            return position(run, index);
        }
        return run + 1 < runCount ? position(run + 1, 0) : -1;
    }

    long millis(long position) {
        return runs[run(position)].numbers[index(position) * width];
    }

    long sequence(long position) {
        return runs[run(position)].numbers[index(position) * width + 1];
    }

    long detail(long position, int which) {
        return runs[run(position)].numbers[index(position) * width + 2 + which];
    }

    void setDetail(long position, int which, long number) {
        own(run(position)).numbers[index(position) * width + 2 + which] = number;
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

    /** Returns the last run that starts at or before the ID, or the first run if none does. */
    private int runOf(long millis, long sequence) {
        int low = 0;
        int high = runCount - 1;
        while (low < high) {
            int middle = low + high + 1 >>> 1;
            long[] numbers = runs[middle].numbers;
            if (StreamId.compare(numbers[0], numbers[1], millis, sequence) <= 0) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    /** Returns the index of the first ID in the run that is not less than the given one. */
    private int lowerBound(Run run, long millis, long sequence) {
        int low = 0;
        int high = run.count;
        while (low < high) {
            int middle = low + high >>> 1;
            int at = middle * width;
            if (StreamId.compare(run.numbers[at], run.numbers[at + 1], millis, sequence) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    // ------------------------------------------------------------------ writing

    /** Adds an ID with all details set to 0. Returns its position, or -1 if it is already present. */
    long add(long millis, long sequence) {
        if (runCount == 0) {
            insertRun(0, new Run(owner, new long[RUN_FIRST * width], 0));
        }
        int number = runOf(millis, sequence);
        int index = lowerBound(runs[number], millis, sequence);
        if (index < runs[number].count && isAt(runs[number], index, millis, sequence)) {
            return -1;
        }
        if (runs[number].count == RUN_MAX) {
            split(number, index);
            if (index > runs[number].count || index == RUN_MAX) {
                index -= runs[number].count;
                number++;
            }
        }
        Run run = own(number);
        insert(run, index, millis, sequence);
        size++;
        return position(number, index);
    }

    private boolean isAt(Run run, int index, long millis, long sequence) {
        return run.numbers[index * width] == millis && run.numbers[index * width + 1] == sequence;
    }

    private void insert(Run run, int index, long millis, long sequence) {
        if ((run.count + 1) * width > run.numbers.length) {
            run.numbers = Arrays.copyOf(run.numbers, Math.min(RUN_MAX, 2 * run.count + RUN_FIRST) * width);
        }
        long[] numbers = run.numbers;
        int at = index * width;
        System.arraycopy(numbers, at, numbers, at + width, (run.count - index) * width);
        numbers[at] = millis;
        numbers[at + 1] = sequence;
        Arrays.fill(numbers, at + 2, at + width, 0);
        run.count++;
    }

    /** Splits a full run. When appending at its end, the new run starts empty so that the old one stays full. */
    private void split(int number, int index) {
        Run full = own(number);
        int kept = index == RUN_MAX ? RUN_MAX : RUN_MAX / 2;
        int moved = RUN_MAX - kept;
        long[] numbers = new long[(moved + RUN_FIRST) * width];
        System.arraycopy(full.numbers, kept * width, numbers, 0, moved * width);
        full.count = kept;
        if (moved > 0) {
            full.numbers = Arrays.copyOf(full.numbers, (kept + RUN_FIRST) * width);
        }
        insertRun(number + 1, new Run(owner, numbers, moved));
    }

    /** Removes the ID at the position. */
    void remove(long position) {
        int number = run(position);
        Run run = own(number);
        int at = index(position) * width;
        System.arraycopy(run.numbers, at + width, run.numbers, at, (run.count - index(position) - 1) * width);
        run.count--;
        size--;
        if (run.count == 0) {
            removeRun(number);
        } else if (run.count < SPARSE && number + 1 < runCount && runs[number + 1].count < SPARSE) {
            join(run, number + 1);
        }
    }

    private void join(Run run, int next) {
        Run other = runs[next];
        int together = run.count + other.count;
        if (together * width > run.numbers.length) {
            run.numbers = Arrays.copyOf(run.numbers, together * width);
        }
        System.arraycopy(other.numbers, 0, run.numbers, run.count * width, other.count * width);
        run.count = together;
        removeRun(next);
    }

    private Run own(int number) {
        Run run = runs[number];
        if (run.owner != owner) {
            run = new Run(owner, run.numbers.clone(), run.count);
            runs[number] = run;
        }
        return run;
    }

    private void insertRun(int number, Run run) {
        if (runCount == runs.length) {
            runs = Arrays.copyOf(runs, Math.max(1, 2 * runCount));
            Arrays.fill(runs, runCount, runs.length, EMPTY);
        }
        System.arraycopy(runs, number, runs, number + 1, runCount - number);
        runs[number] = run;
        runCount++;
    }

    private void removeRun(int number) {
        runCount--;
        System.arraycopy(runs, number + 1, runs, number, runCount - number);
        if (runCount < runs.length / 4) {
            runs = Arrays.copyOf(runs, runCount);
        } else {
            runs[runCount] = EMPTY;
        }
    }
}
