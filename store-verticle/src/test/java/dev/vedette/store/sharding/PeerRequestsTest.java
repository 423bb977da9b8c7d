package dev.vedette.store.sharding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.store.MemoryServer;
import dev.vedette.store.sharding.migration.PeerLink;
import dev.vedette.syntax.ByteText;
import dev.vedette.topology.Endpoint;
import dev.vedette.wire.resp.Reply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class PeerRequestsTest {

    private final MemoryServer server = new MemoryServer("masteruser peer", "masterauth secret");
    private final Map<String, Endpoint> nodes = new HashMap<>(Map.of("a", new Endpoint("10.0.0.1", 7000, 0, 0, "")));
    private final List<FakeLink> links = new ArrayList<>();
    private final List<String> replies = new ArrayList<>();
    private final PeerRequests requests = new PeerRequests(
            server.store.instance,
            nodes::get,
            (node, failed) -> {
                links.add(new FakeLink(failed));
                return links.getLast();
            },
            Runnable::run);

    @Test
    void concurrentRequestsHaveTheirOwnLinksWhichAreReusedUntilIdle() {
        send("one");
        send("two");
        links.get(1).reply("2");
        send("three");

        assertEquals(List.of("two: 2"), replies);
        assertEquals(List.of("AUTH peer secret", "one"), links.get(0).sent);
        assertEquals(List.of("AUTH peer secret", "two", "three"), links.get(1).sent);

        links.forEach(link -> link.reply("done"));
        server.advance(PeerRequests.IDLE_MILLIS);
        server.advance(PeerRequests.IDLE_MILLIS);
        assertTrue(links.stream().allMatch(link -> link.closed));
        assertEquals(3, replies.size());
    }

    @Test
    void requestsBeyondTheLimitWaitForALink() {
        for (int i = 0; i < PeerRequests.LINKS_PER_NODE_MAX; i++) {
            send("early");
        }
        send("late");
        links.get(5).reply("done");

        assertEquals(PeerRequests.LINKS_PER_NODE_MAX, links.size());
        assertEquals("late", links.get(5).sent.getLast());
    }

    @Test
    void eachFailureGivesOneError() {
        send("lost");
        links.getLast().failed.accept("reset");
        send("slow");
        server.advance(1000);
        send("pending");
        nodes.clear();
        requests.mapChanged();
        send("late");
        server.advance(1000);

        assertEquals(
                List.of(
                        "lost: TRYAGAIN reset",
                        "slow: TRYAGAIN it has not replied within 1000 ms",
                        "pending: TRYAGAIN its master has failed",
                        "late: TRYAGAIN its master has failed"),
                replies);
        assertTrue(links.stream().allMatch(link -> link.closed));
    }

    private void send(String command) {
        requests.send("a", ByteText.bytes(List.of(command)), 1000, reply -> replies.add(command + ": " + reply.text()));
    }

    private static final class FakeLink implements PeerLink {
        private final Consumer<String> failed;
        private final List<String> sent = new ArrayList<>();
        private final ArrayDeque<Consumer<Reply>> awaited = new ArrayDeque<>();
        private boolean closed;

        FakeLink(Consumer<String> failed) {
            this.failed = failed;
        }

        @Override
        public void send(Consumer<Reply> replied, byte[]... command) {
            sent.add(
                    String.join(" ", List.of(command).stream().map(ByteText::of).toList()));
            awaited.add(replied);
        }

        /** Replies to the last command. */
        void reply(String text) {
            awaited.removeLast().accept(new Reply.Simple(text));
        }

        @Override
        public void close() {
            closed = true;
        }
    }
}
