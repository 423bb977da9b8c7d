package dev.vedette.store.state.disk;

/** The status of a job that has one run at a time: the background save, or the AOF rewrite. */
public final class BackgroundJob {

    private boolean scheduled;
    private boolean running;
    private long startMillis;
    private long lastSeconds = -1;
    private boolean failed;
    private long runs;

    public void schedule() {
        scheduled = true;
    }

    /** Returns false if no run was scheduled. */
    public boolean unschedule() {
        boolean wasScheduled = scheduled;
        scheduled = false;
        return wasScheduled;
    }

    public void started(long nowMillis) {
        running = true;
        startMillis = nowMillis;
    }

    public void ended(long nowMillis) {
        lastSeconds = currentSeconds(nowMillis);
        running = false;
    }

    /** A cancelled run has no outcome, and leaves that of the previous run. */
    public void recordOutcome(boolean success) {
        failed = !success;
    }

    /** Separate from {@link #started}, because SAVE counts too, and a rewrite counts only once it writes. */
    public void countRun() {
        runs++;
    }

    public void resetRuns() {
        runs = 0;
    }

    public long runs() {
        return runs;
    }

    public boolean isScheduled() {
        return scheduled;
    }

    public boolean isRunning() {
        return running;
    }

    public boolean hasFailed() {
        return failed;
    }

    /** Returns the duration of the current run, or -1 if there is none. */
    public long currentSeconds(long nowMillis) {
        return running ? (nowMillis - startMillis) / 1000 : -1;
    }

    /** Returns the duration of the last run, or -1 if there was none. */
    public long lastSeconds() {
        return lastSeconds;
    }
}
