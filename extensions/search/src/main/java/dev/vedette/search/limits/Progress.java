package dev.vedette.search.limits;

/** Checks a query's deadline after every thousand small steps, because reading the clock costs more than one step. */
public final class Progress {

    private static final int STEPS_PER_CHECK = 1024;
    private static final long NANOS_PER_YIELD = 1_000_000;

    private final Deadline deadline;
    private int stepsLeft;
    private long checkedNanos = System.nanoTime();

    public Progress(Deadline deadline) {
        this.deadline = deadline;
    }

    /** Throws a {@code SearchException} soon after the deadline has passed. */
    public void step() {
        if (--stepsLeft < 0) {
            check();
        }
    }

    /** Checks the deadline now, but lets other queries run only once per millisecond. */
    public void check() {
        stepsLeft = STEPS_PER_CHECK;
        long now = System.nanoTime();
        if (now - checkedNanos >= NANOS_PER_YIELD || now - deadline.nanos() >= 0) {
            deadline.check();
            checkedNanos = System.nanoTime();
        }
    }
}
