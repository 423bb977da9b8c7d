package dev.vedette.junit5;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.embedded.VedetteDeployment;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import redis.clients.jedis.Jedis;

/** Runs pairs of classes that add 10 to a counter at their start and 1 in each test, and leave the server paused. */
class SharingIT {

    private static final Set<VedetteDeployment> DEPLOYMENTS = ConcurrentHashMap.newKeySet();
    private static final List<Long> COUNTS = new CopyOnWriteArrayList<>();

    abstract static class Counting {
        @BeforeAll
        static void load(VedetteDeployment redis) {
            DEPLOYMENTS.add(redis);
            add(redis, 10);
        }

        @RepeatedTest(2)
        void count(VedetteDeployment redis) {
            COUNTS.add(add(redis, 1));
            redis.master().pause();
        }

        private static long add(VedetteDeployment redis, int amount) {
            try (Jedis jedis = new Jedis(redis.uri(), 10_000)) {
                return jedis.incrBy("count", amount);
            }
        }
    }

    @VedetteTest(shared = true)
    static class EachTest extends Counting {}

    @VedetteTest(shared = true)
    static class EachTestAgain extends Counting {}

    @VedetteTest(shared = true, reset = ResetMode.BEFORE_CLASS)
    static class PerClass extends Counting {}

    static class PerClassAgain extends PerClass {}

    @VedetteTest(shared = true, reset = ResetMode.NEVER)
    static class Never extends Counting {}

    static class NeverAgain extends Never {}

    static class Closing extends EachTest {
        @AfterAll
        static void close(VedetteDeployment redis) {
            redis.close();
        }
    }

    static class Meeting extends EachTest {
        private static final CountDownLatch BOTH = new CountDownLatch(2);

        @BeforeAll
        static void meet() throws InterruptedException {
            BOTH.countDown();
            assertTrue(BOTH.await(60, TimeUnit.SECONDS));
        }
    }

    static class MeetingAgain extends Meeting {}

    @Test
    void resetsBeforeEachTestByDefault() {
        assertEquals("1 [1, 1, 1, 1]", run(false, EachTest.class, EachTestAgain.class));
    }

    @Test
    void resetsOncePerClass() {
        assertEquals("1 [11, 12, 11, 12]", run(false, PerClass.class, PerClassAgain.class));
    }

    @Test
    void neverResets() {
        assertEquals("1 [11, 12, 23, 24]", run(false, Never.class, NeverAgain.class));
    }

    @Test
    void differentAnnotationsDoNotShare() {
        assertEquals("2 [11, 12, 11, 12]", run(false, PerClass.class, Never.class));
    }

    @Test
    void aClosedDeploymentIsNotReused() {
        assertEquals("2 [1, 1, 1, 1]", run(false, Closing.class, EachTest.class));
    }

    @Test
    void concurrentClassesDoNotShare() {
        assertEquals("2 [1, 1, 1, 1]", run(true, Meeting.class, MeetingAgain.class));
    }

    /** Returns the number of deployments and the counter's values. Checks that the run closes all deployments. */
    private static String run(boolean concurrent, Class<?>... classes) {
        DEPLOYMENTS.clear();
        COUNTS.clear();
        String parallel = "junit.jupiter.execution.parallel.";
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(Arrays.stream(classes)
                                        .map(DiscoverySelectors::selectClass)
                                        .toList())
                                .configurationParameter(parallel + "enabled", Boolean.toString(concurrent))
                                .configurationParameter(parallel + "mode.classes.default", "concurrent")
                                .configurationParameter(parallel + "config.dynamic.factor", "3")
                                .build(),
                        listener);
        listener.getSummary().getFailures().forEach(failure -> {
            throw new AssertionError(failure.getException());
        });
        DEPLOYMENTS.forEach(redis -> assertThrows(IllegalStateException.class, redis::master));
        return DEPLOYMENTS.size() + " " + COUNTS;
    }
}
