package dev.vedette.sentinel.observe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.sentinel.decide.Address;
import dev.vedette.sentinel.decide.LinkId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InfoCacheTest {

    private static final LinkId.ToNode NODE = new LinkId.ToNode("m", Address.of("127.0.0.1", 6379));
    private static final long SECOND = 1_000_000_000;

    private final InfoCache cache = new InfoCache();

    private static String info(String version, String role) {
        return "# Server\r\nredis_version:" + version
                + "\r\n\r\n# Memory\r\nused_memory:5\r\n\r\n# Replication\r\nrole:" + role + "\r\n\r\n# Keyspace\r\n";
    }

    @ParameterizedTest
    @CsvSource({"2.8.7,false", "6.2.17,false", "7.0.0,true", "8.8.0,true", "10.1.0,true"})
    void requestsSectionsOnlyFromAServerThatAcceptsSeveral(String version, boolean accepts) {
        assertEquals(List.of(), cache.monitoredSections(NODE, 0));
        cache.received(NODE, List.of(), info(version, "slave"), 0);
        assertEquals(accepts, cache.monitoredSections(NODE, 0).contains("replication"));
    }

    @Test
    void aPartialReplyUpdatesItsSectionsUntilTheNextWholeOne() {
        cache.received(NODE, List.of(), info("7.4.1", "slave"), 0);
        List<String> sections = cache.monitoredSections(NODE, 0);
        cache.received(NODE, sections, info("7.4.1", "master").replace("# Memory\r\nused_memory:5\r\n\r\n", ""), 0);
        assertEquals(Optional.of(info("7.4.1", "master")), cache.text(NODE));

        cache.received(NODE, List.of(), info("7.4.1", "slave"), 0);
        assertEquals(Optional.of(info("7.4.1", "slave")), cache.text(NODE));
    }

    @Test
    void briefQueriesPostponeTheWholeOneFor30SecondsAtMost() {
        cache.received(NODE, List.of(), info("7.4.1", "slave"), 0);
        for (int second = 1; second < 30; second++) {
            List<String> sections = cache.monitoredSections(NODE, second * SECOND);
            assertTrue(sections.contains("replication"));
            cache.received(NODE, sections, "# Replication\r\nrole:slave\r\n", second * SECOND);
        }
        assertEquals(List.of(), cache.monitoredSections(NODE, 30 * SECOND));

        cache.received(NODE, List.of(), info("7.4.1", "slave"), 30 * SECOND);
        assertTrue(cache.monitoredSections(NODE, 31 * SECOND).contains("replication"));
    }

    @Test
    void aRefusalIsFollowedByAWholeRequest() {
        cache.received(NODE, List.of(), info("7.4.1", "slave"), 0);
        cache.sectionsRefused(NODE);
        assertEquals(List.of(), cache.monitoredSections(NODE, 0));
    }

    @Test
    void forgetsNodesThatAreNoLongerMonitored() {
        cache.received(NODE, List.of(), info("7.4.1", "slave"), 0);
        cache.retain(_ -> false);
        assertTrue(cache.text(NODE).isEmpty());
    }
}
