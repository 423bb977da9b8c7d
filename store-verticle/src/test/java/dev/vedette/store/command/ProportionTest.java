package dev.vedette.store.command;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.testkit.Eventually;
import dev.vedette.wire.resp.Reply;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Checks that commands scale linearly or take constant time, by comparing CPU time at sizes n and 10n. A comparison is
 * retried until it passes, which a worse complexity never does. {@code bench/run proportion} covers more commands.
 */
class ProportionTest {

    private static final int FACTOR = 10;
    /** Between linear (10) and quadratic (100) growth. */
    private static final double LINEAR_MAX = 30;
    /** Between constant (1) and linear (10) growth. */
    private static final double CONSTANT_MAX = 3;

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @Test
    void selectorsOfAUser() {
        grows(LINEAR_MAX, 2000, n -> new String[0], n -> words("ACL SETUSER u", n, "(+get ~k%d)"));
    }

    @Test
    void theMiddleOfAListThatIsNotSorted() {
        grows(CONSTANT_MAX, 20_000, n -> words("RPUSH l", n, "%d"), n -> words("SORT l BY nosort LIMIT 5 10"));
    }

    @Test
    void theMiddleOfASortedSetThatIsNotSorted() {
        grows(
                CONSTANT_MAX,
                20_000,
                n -> words("ZADD z", 2 * n, "%d"),
                n -> words("SORT z BY nosort DESC LIMIT " + n / 2 + " 10"));
    }

    @Test
    void someOfASetThatIsNotSorted() {
        grows(CONSTANT_MAX, 20_000, n -> words("SADD s", n, "m%d"), n -> words("SORT s BY nosort LIMIT 0 10"));
    }

    /** Returns the line's tokens, followed by {@code n} numbered arguments. */
    private static String[] words(String line, int n, String each) {
        return Stream.concat(
                        Stream.of(line.split(" ")), IntStream.range(0, n).mapToObj(i -> each.replace("%d", "" + i)))
                .toArray(String[]::new);
    }

    private static String[] words(String line) {
        return words(line, 0, "");
    }

    /** Asserts that the command takes at most {@code max} times as long when the data is ten times as large. */
    private static void grows(double max, int n, IntFunction<String[]> preparation, IntFunction<String[]> command) {
        Eventually.holds(PATIENCE, "the growth is at most " + max, () -> {
            double small = nanos(preparation.apply(n), command.apply(n));
            double large = nanos(preparation.apply(n * FACTOR), command.apply(n * FACTOR));
            assertTrue(large / small <= max, () -> small + " ns became " + large);
        });
    }

    /** Returns the minimum over several runs. */
    private static long nanos(String[] preparation, String[] command) {
        long least = Long.MAX_VALUE;
        for (int i = 0; i < 5; i++) {
            MemoryServer server = new MemoryServer();
            MemoryClient client = server.client();
            if (preparation.length > 0) {
                good(client.command(preparation));
            }
            long before = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
            Reply reply = client.command(command);
            least = Math.min(least, ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - before);
            good(reply);
        }
        return least;
    }

    private static void good(@Nullable Reply reply) {
        assertTrue(reply == null || !reply.isError(), () -> String.valueOf(reply));
    }
}
