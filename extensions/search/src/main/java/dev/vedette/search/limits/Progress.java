package dev.vedette.search.limits;

/** Checks a query's deadline after every thousand small steps, because reading the clock costs more than one step. */
public final class Progress {

    private static final int STEPS_PER_CHECK = 1024;

    private final Deadline deadline;
    private int stepsLeft;

    public Progress(Deadline deadline) {
        this.deadline = deadline;
    }

    /** Throws a {@code SearchException} soon after the deadline has passed. */
    public void step() {
        if (--stepsLeft < 0) {
            check();
        }
    }

    public void check() {
        stepsLeft = STEPS_PER_CHECK;
        deadline.check();
    }
}
