package dev.vedette.sentinel.act;

import dev.vedette.sentinel.serve.SentinelAccess;
import dev.vedette.syntax.BytePath;
import dev.vedette.syntax.ProcessWords;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs notification and client-reconfig scripts, oldest first and at most 16 at a time. A script that exits with 1 or
 * is killed by a signal is retried with exponential back-off, for up to ten attempts. A script that exceeds its time
 * limit is killed and retried. The queue holds 256 scripts; on overflow, the oldest waiting script is dropped.
 *
 * <p>A script inherits the environment and the standard streams, but no other file descriptors. Its working directory
 * is {@code dir}. Processes are started and awaited off the event loop.
 */
public final class NotificationScripts {

    private static final int QUEUE_MAX = 256;
    private static final int RUNNING_MAX = 16;
    private static final int ATTEMPTS_MAX = 10;
    private static final int SIGNAL_STATUS = 128;
    private static final int RETRY_STATUS = 1;
    /** The exit status that Redis reports when exec fails. */
    private static final int NOT_EXECUTABLE_STATUS = 2;

    /** Receives the sentinel events about scripts. */
    public interface Listener {
        /** Handles {@code +script-child}, {@code -script-child}, {@code -script-error} or {@code -script-timeout}. */
        void event(boolean warning, String type, String text);
    }

    /**
     * The script timers that SENTINEL DEBUG can change.
     *
     * @param maxRuntimeMs a script that runs longer is killed
     * @param retryDelayMs the delay before the first retry
     */
    public record Timers(long maxRuntimeMs, long retryDelayMs) {}

    private static final class Job {
        private final List<String> argv;
        private boolean running;
        private boolean killed;
        private @Nullable Process process;
        private int attempts;
        /** The start time while the job is running; otherwise the earliest time at which it may start. */
        private long timeMs;

        Job(List<String> argv) {
            this.argv = argv;
        }
    }

    private final Vertx vertx;
    private final Path directory;
    private final LongSupplier nowMs;
    private final Supplier<Timers> timers;
    private final Listener listener;
    private final List<Job> queue = new ArrayList<>();
    private boolean closed;

    public NotificationScripts(
            Vertx vertx, Path directory, LongSupplier nowMs, Supplier<Timers> timers, Listener listener) {
        this.vertx = vertx;
        this.directory = directory;
        this.nowMs = nowMs;
        this.timers = timers;
        this.listener = listener;
    }

    /** Queues a script. */
    public void run(String path, List<String> arguments) {
        List<String> argv = new ArrayList<>(List.of(path));
        argv.addAll(arguments);
        queue.add(new Job(List.copyOf(argv)));
        if (queue.size() > QUEUE_MAX) {
            queue.stream().filter(job -> !job.running).findFirst().ifPresent(queue::remove);
        }
        startDue();
    }

    /** Starts due scripts and kills those that exceed the time limit. Called several times per second. */
    public void tick() {
        long now = nowMs.getAsLong();
        for (Job job : List.copyOf(queue)) {
            @Nullable Process process = job.process;
            if (job.running && process != null && !job.killed && now - job.timeMs > timers.get().maxRuntimeMs) {
                job.killed = true;
                listener.event(true, "-script-timeout", job.argv.getFirst() + " " + process.pid());
                process.destroyForcibly();
            }
        }
        startDue();
    }

    private void startDue() {
        long now = nowMs.getAsLong();
        for (Job job : List.copyOf(queue)) {
            if (closed || queue.stream().filter(other -> other.running).count() >= RUNNING_MAX) {
                return;
            }
            if (!job.running && job.timeMs <= now) {
                start(job, now);
            }
        }
    }

    private void start(Job job, long now) {
        job.running = true;
        job.killed = false;
        job.timeMs = now;
        job.attempts++;
        List<String> command = new ArrayList<>(job.argv);
        command.set(0, BytePath.text(BytePath.resolve(directory, job.argv.getFirst())));
        vertx.executeBlocking(
                        () -> new ProcessBuilder(ProcessWords.of(command))
                                .directory(directory.toFile())
                                .redirectInput(Redirect.INHERIT)
                                .redirectOutput(Redirect.INHERIT)
                                .redirectError(Redirect.INHERIT)
                                .start(),
                        false)
                .onSuccess(process -> {
                    job.process = process;
                    listener.event(false, "+script-child", String.valueOf(process.pid()));
                    var context = vertx.getOrCreateContext();
                    process.onExit().thenAccept(ended -> context.runOnContext(v -> ended(job, ended)));
                })
                .onFailure(failure -> {
                    if (failure instanceof IOException) {
                        finished(job, 0, NOT_EXECUTABLE_STATUS);
                    } else {
                        throw new IllegalStateException(failure);
                    }
                });
    }

    private void ended(Job job, Process process) {
        int status = process.exitValue();
        // Java reports death by signal N as 128 + N.
        boolean bySignal = status > SIGNAL_STATUS;
        int signal = bySignal ? status - SIGNAL_STATUS : 0;
        int exitCode = bySignal ? 0 : status;
        listener.event(false, "-script-child", process.pid() + " " + exitCode + " " + signal);
        finished(job, signal, exitCode);
    }

    private void finished(Job job, int signal, int exitCode) {
        job.running = false;
        job.process = null;
        if ((signal != 0 || exitCode == RETRY_STATUS) && job.attempts < ATTEMPTS_MAX) {
            job.timeMs = nowMs.getAsLong() + (timers.get().retryDelayMs << (job.attempts - 1));
        } else {
            if (signal != 0 || exitCode != 0) {
                listener.event(true, "-script-error", job.argv.getFirst() + " " + signal + " " + exitCode);
            }
            queue.remove(job);
        }
        startDue();
    }

    /** Returns the running and waiting scripts, oldest first. */
    public List<SentinelAccess.Script> list() {
        long now = nowMs.getAsLong();
        return queue.stream()
                .map(job -> {
                    @Nullable Process process = job.process;
                    return new SentinelAccess.Script(
                            job.argv,
                            job.running,
                            process == null ? 0 : process.pid(),
                            job.running ? now - job.timeMs : Math.max(0, job.timeMs - now),
                            job.attempts);
                })
                .toList();
    }

    /** Stops starting scripts. As in Redis Sentinel, running scripts are not killed. */
    public void close() {
        closed = true;
    }
}
