package dev.vedette.junit5;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.vedette.embedded.VedetteDeployment;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;
import redis.clients.jedis.Jedis;

/** Runs four classes at once, with concurrent methods. */
class ParallelIT {

    private static final CountDownLatch ALL_STARTED = new CountDownLatch(4);
    private static final Set<VedetteDeployment> DEPLOYMENTS = ConcurrentHashMap.newKeySet();

    @VedetteTest(replicas = 2, sentinels = 3)
    abstract static class Base {
        @BeforeAll
        static void meet(VedetteDeployment redis) throws InterruptedException {
            DEPLOYMENTS.add(redis);
            ALL_STARTED.countDown();
            assertTrue(ALL_STARTED.await(60, TimeUnit.SECONDS));
        }

        @RepeatedTest(5)
        void hasTheDataToItself(VedetteDeployment redis) {
            try (Jedis jedis = new Jedis(redis.uri(), 10_000)) {
                for (int i = 1; i <= 50; i++) {
                    assertEquals(i, jedis.incr("count"));
                }
            }
        }
    }

    static class First extends Base {}

    static class Second extends Base {}

    static class Third extends Base {}

    static class Fourth extends Base {}

    @Test
    void classesRunInParallelAndCloseTheirDeployments() {
        String parallel = "junit.jupiter.execution.parallel.";
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(
                                        selectClass(First.class),
                                        selectClass(Second.class),
                                        selectClass(Third.class),
                                        selectClass(Fourth.class))
                                .configurationParameter(parallel + "enabled", "true")
                                .configurationParameter(parallel + "mode.default", "concurrent")
                                .configurationParameter(parallel + "config.strategy", "fixed")
                                .configurationParameter(parallel + "config.fixed.parallelism", "8")
                                .build(),
                        listener);
        TestExecutionSummary summary = listener.getSummary();
        assertEquals(
                List.of(),
                summary.getFailures().stream()
                        .map(TestExecutionSummary.Failure::getException)
                        .toList());
        assertEquals(20, summary.getTestsSucceededCount());
        assertEquals(4, DEPLOYMENTS.size());
        DEPLOYMENTS.forEach(redis -> assertThrows(IllegalStateException.class, redis::master));
    }
}
