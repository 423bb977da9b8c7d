package dev.vedette.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

class SampledTest {

    private static final List<String> RAN = new ArrayList<>();

    static class Cases {
        @Test
        @Sampled(oneIn = 2)
        void a() {
            RAN.add("a");
        }

        @Test
        void always() {
            RAN.add("always");
        }

        @Test
        @Sampled(oneIn = 2)
        void b() {
            RAN.add("b");
        }

        @ParameterizedTest
        @ValueSource(strings = {"c1", "c2", "c3", "c4"})
        @Sampled(oneIn = 2)
        void c(String name) {
            RAN.add(name);
        }
    }

    @Test
    void consecutiveSeedsRunEachCaseOnce() {
        assertEquals(List.of("a", "always", "c1", "c3"), run(true, 4_000_000_000L));
        assertEquals(List.of("always", "b", "c2", "c4"), run(true, 4_000_000_001L));
    }

    @Test
    void aLongRoundRunsAllCases() {
        assertEquals(List.of("a", "always", "b", "c1", "c2", "c3", "c4"), run(false, 1));
    }

    private static List<String> run(boolean shortRound, long seed) {
        RAN.clear();
        LauncherFactory.create()
                .execute(LauncherDiscoveryRequestBuilder.request()
                        .selectors(selectClass(Cases.class))
                        .configurationParameter(Round.SHORT_PROPERTY, Boolean.toString(shortRound))
                        .configurationParameter(Round.SEED_PROPERTY, Long.toString(seed))
                        .build());
        return RAN.stream().sorted().toList();
    }
}
