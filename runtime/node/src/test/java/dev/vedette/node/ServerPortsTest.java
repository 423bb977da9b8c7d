package dev.vedette.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ServerPortsTest {

    @Test
    void theDefaultPortsSkipTheMasterPortAndEndWhereTheChartExpects() {
        List<Integer> ports = ServerPorts.of(6379, 0, Set.of(6390, 26379));
        assertEquals(List.of(6379, 6411), List.of(ports.getFirst(), ports.getLast()));
        assertFalse(ports.contains(6390));
    }

    @Test
    void aPlainPortBesideTheTlsPortBelongsToOneServer() {
        assertEquals(
                List.of(6380, 6382, 6386),
                ServerPorts.of(6380, 6379, Set.of(6384)).subList(0, 3));
    }

    @Test
    void thereAreFewerNearTheLastPort() {
        assertEquals(List.of(65_534, 65_535), ServerPorts.of(65_534, 0, Set.of()));
    }
}
