package dev.vedette.testkit;

import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opentest4j.TestAbortedException;

/**
 * Polls for the effects of other threads and processes. An attempt is repeated only after a failed assertion or an I/O
 * error, such as a refused connection. Any other exception is a bug and fails the test at once.
 */
public final class Eventually {

    /** The default timeout. It is long enough for a very busy machine. */
    public static final Duration LIMIT = Duration.ofMinutes(2);

    private static final long PAUSE_MICROS_MIN = 1_000;
    private static final long PAUSE_MICROS_MAX = 50_000;
    private static final int SHOWN_CHARS_MAX = 20_000;

    /** Reads a value that changes. */
    @FunctionalInterface
    public interface Question<T extends @Nullable Object> {
        T ask() throws Exception;
    }

    /** Assertions that must hold in the same attempt. */
    @FunctionalInterface
    public interface Claim {
        void check() throws Exception;
    }

    /** Ends a wait early, because its condition can no longer become true. */
    public static final class Hopeless extends RuntimeException {
        private static final long serialVersionUID = 1;

        public Hopeless(String why) {
            super(why);
        }
    }

    private Eventually() {}

    /** Waits until the value equals {@code wanted}. */
    public static void equal(String what, Object wanted, Question<? extends @Nullable Object> question) {
        match(what + " is " + wanted, question, wanted::equals);
    }

    /** Waits for a value that satisfies the predicate, and returns it. */
    public static <T extends @Nullable Object> T match(String what, Question<T> question, Predicate<? super T> wanted) {
        return await(LIMIT, what, () -> {
            T answer = question.ask();
            if (!wanted.test(answer)) {
                throw new AssertionError(shown(Objects.toString(answer)));
            }
            return answer;
        });
    }

    /** Waits until no assertion fails. */
    public static void holds(String what, Claim claim) {
        holds(LIMIT, what, claim);
    }

    /** Waits until no assertion fails. Use this variant only if the time limit itself is under test. */
    public static void holds(Duration limit, String what, Claim claim) {
        await(limit, what, () -> {
            claim.check();
            return true;
        });
    }

    private static <T extends @Nullable Object> T await(Duration limit, String what, Question<T> question) {
        long began = System.nanoTime();
        long pauseMicros = PAUSE_MICROS_MIN;
        while (true) {
            // Checked before the attempt, so that a thread that was paused for long tries once more.
            boolean last = System.nanoTime() - began > limit.toNanos();
            try {
                return question.ask();
            } catch (TestAbortedException unmetNeed) {
                throw unmetNeed;
            } catch (Hopeless ended) {
                throw new AssertionError("Waited until " + what + ", but " + ended.getMessage(), ended);
            } catch (InterruptedException interrupted) {
                throw interrupted(what);
            } catch (Exception | AssertionError notYet) {
                if (!isTransient(notYet)) {
                    throw new AssertionError(
                            "Unexpected exception while waiting until " + what + ": " + notYet, notYet);
                }
                if (last) {
                    throw new AssertionError(
                            "Waited " + limit.toSeconds() + " s until " + what + ", but there was: " + notYet, notYet);
                }
            }
            try {
                TimeUnit.MICROSECONDS.sleep(pauseMicros);
            } catch (InterruptedException interrupted) {
                throw interrupted(what);
            }
            pauseMicros = Math.min(PAUSE_MICROS_MAX, pauseMicros * 3 / 2);
        }
    }

    /** Client libraries and lambdas wrap I/O errors in unchecked exceptions, so the causes count too. */
    private static boolean isTransient(Throwable failure) {
        return failure instanceof AssertionError
                || Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                        .anyMatch(IOException.class::isInstance);
    }

    private static AssertionError interrupted(String what) {
        Thread.currentThread().interrupt();
        return new AssertionError("Interrupted while waiting until " + what);
    }

    /** Truncates a long text, such as a log, to its end. */
    private static String shown(String answer) {
        int cut = answer.length() - SHOWN_CHARS_MAX;
        return cut > 0 ? "..." + answer.substring(cut) : answer;
    }
}
