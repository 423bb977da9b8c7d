package dev.vedette.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class PeersTest {

    private static Peers peers(String hosts, String... bind) throws IOException {
        return Peers.of(List.of(hosts.split(",")), List.of(bind));
    }

    private static void assertRefused(String text, String hosts, String... bind) {
        String message =
                assertThrows(IOException.class, () -> peers(hosts, bind)).toString();
        assertTrue(message.contains(text), message);
    }

    @Test
    void orderAndSpellingDoNotMatter() throws IOException {
        assertEquals(peers("fd00::1,fd00::2,fd00::3", "fd00::2"), peers("FD00::3, [fd00::1],fd00:0::2", "fd00::2"));
    }

    @Test
    void theBindAddressesIdentifyThisHost() throws IOException {
        assertEquals(
                "10.0.0.2",
                peers("10.0.0.1,10.0.0.2,10.0.0.3", "127.0.0.1", "-10.0.0.2").self());
        Peers named = peers("127.0.0.2,LocalHost,127.0.0.3", "127.0.0.1");
        assertEquals("localhost", named.self());
        assertTrue(named.hasNames());
    }

    @Test
    void aHostThatJoinsNeedNotListItself() throws IOException {
        assertEquals(peers("10.0.0.1,10.0.0.4", "10.0.0.4"), peers("10.0.0.1", "10.0.0.4"));
    }

    @Test
    void unusableListsAreRefused() {
        assertRefused("three different", "10.0.0.1,10.0.0.1", "10.0.0.1");
        assertRefused("Omit ports", "10.0.0.1,10.0.0.2,10.0.0.3:6379", "10.0.0.1");
        assertRefused("matches none", "10.0.0.1,10.0.0.2,10.0.0.3", "10.0.0.4", "10.0.0.5");
        assertRefused("matches none", "10.0.0.1,10.0.0.2,10.0.0.3", "127.0.0.1");
        assertRefused("do not resolve: node..invalid", "10.0.0.1,10.0.0.2,node..invalid", "*");
        assertRefused("127.0.0.1 and 127.0.0.2", "127.0.0.1,127.0.0.2,127.0.0.3", "*");
        assertRefused("/etc/hosts", "localhost,10.0.0.2,10.0.0.3", "10.0.0.1");
    }
}
