package dev.vedette.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UnreachedHostsTest {

    private final UnreachedHosts hosts = new UnreachedHosts();

    @Test
    void saysOnceWhoIsMissingAndOnceWhoIsBack() {
        Map<String, String> missing = Map.of("10.0.0.2", "no response", "10.0.0.3", "no response");
        assertEquals(List.of(), hosts.now(missing), "may be a moment's weakness");
        assertEquals(
                List.of("Unreachable cluster hosts: 10.0.0.2 (no response), 10.0.0.3 (no response)"),
                hosts.now(missing));
        assertEquals(List.of(), hosts.now(missing));
        assertEquals(List.of(), hosts.now(Map.of("10.0.0.2", "another reason", "10.0.0.3", "no response")));
        assertEquals(List.of("Cluster hosts reachable again: 10.0.0.2"), hosts.now(Map.of("10.0.0.3", "no response")));
        assertEquals(
                List.of("Cluster hosts reachable again: 10.0.0.3; all hosts are now reachable"), hosts.now(Map.of()));
    }

    @Test
    void aHostThatComesAndGoesIsNoNews() {
        for (int i = 0; i < 10; i++) {
            assertEquals(List.of(), hosts.now(Map.of("10.0.0.2", "no response")));
            assertEquals(List.of(), hosts.now(Map.of()));
        }
    }
}
