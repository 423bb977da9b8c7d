package dev.vedette.client.topology;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.client.Endpoint;
import dev.vedette.net.HostPort;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.resp.Reply;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TopologyRepliesTest {

    private static void forEachSeed(Consumer<Random> property) {
        for (int seed = 0; seed < 1000; seed++) {
            try {
                property.accept(new Random(seed * 7919L));
            } catch (AssertionError | RuntimeException failure) {
                throw new AssertionError("seed " + seed, failure);
            }
        }
    }

    private static <T> T pick(Random random, List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    private static HostPort address(Random random) {
        return new HostPort(
                pick(random, List.of("", "10.0.0.1", "2001:db8::1", "db.example")), random.nextInt(1, 65536));
    }

    private static Reply array(Object... parts) {
        return new Reply.Array(Stream.of(parts)
                .map(part -> part instanceof Reply reply ? reply : Reply.Bulk.of(part.toString()))
                .toList());
    }

    @Test
    void readsEveryFieldOfClusterNodes() {
        forEachSeed(random -> {
            HostPort address = address(random);
            boolean master = random.nextBoolean();
            BitSet slots = new BitSet();
            BitSet open = new BitSet();
            StringBuilder line = new StringBuilder(
                    "aaaaaaaa " + address + "@17000" + pick(random, List.of("", ",name", ",,tls-port=1"))
                            + (master ? " myself,master -" : " slave bbbbbbbb") + " 0 0 7 connected");
            for (int i = random.nextInt(5); i > 0; i--) {
                int first = random.nextInt(16384);
                int last = random.nextBoolean() ? first : random.nextInt(first, 16384);
                if (random.nextInt(4) == 0) {
                    open.set(first);
                    line.append(" [")
                            .append(first)
                            .append(pick(random, List.of("->-", "-<-")))
                            .append("cccccccc]");
                } else {
                    slots.set(first, last + 1);
                    line.append(' ').append(first).append(first == last ? "" : "-" + last);
                }
            }
            Set<String> flags = master ? Set.of("myself", "master") : Set.of("slave");
            assertEquals(
                    List.of(new Member(
                            "aaaaaaaa",
                            new Endpoint.Tcp(address),
                            17000,
                            flags,
                            master ? "aaaaaaaa" : "bbbbbbbb",
                            7,
                            SlotSet.of(slots),
                            SlotSet.of(open))),
                    Member.allIn(line + "\n", null));
            String invalid = line + pick(random, List.of(" 16384", " 9-8", " 1-", " x", " 99999999999"));
            assertThrows(IllegalArgumentException.class, () -> Member.allIn(invalid, null));
        });
    }

    @Test
    void shardsAndSlotsNameTheSameOwner() {
        forEachSeed(random -> {
            HostPort at = address(random);
            int first = random.nextInt(16384);
            int last = random.nextInt(first, 16384);
            Reply master =
                    array("ip", at.host(), "port", 1, "tls-port", at.port(), "role", "master", "health", "online");
            Reply failed = array("ip", "old", "port", 2, "role", "master", "health", "fail");
            for (ShardMap map : List.of(
                    ShardMap.ofShards(
                            array(array("slots", array(first, last), "nodes", array(failed, master))),
                            true,
                            HostPort::toString),
                    ShardMap.ofSlots(
                            array(array(first, last, array(at.host(), at.port(), "id"))), HostPort::toString))) {
                assertEquals(at.toString(), map.masterOf(last).orElseThrow().id());
                assertEquals(last - first + 1, map.assignedSlots());
            }
        });
    }

    private static Reply anyReply(Random random, int depth) {
        return depth == 0 || random.nextInt(4) == 0
                ? Reply.Bulk.of(pick(
                        random, List.of("slots", "nodes", "ip", "port", "", "-1", "1", "16384", "4294967297", "::")))
                : new Reply.Array(Stream.generate(() -> anyReply(random, depth - 1))
                        .limit(random.nextInt(6))
                        .toList());
    }

    @Test
    void anyReplyYieldsOnlyValidPortsAndSlots() {
        forEachSeed(random -> {
            Reply reply = anyReply(random, 5);
            SentinelEntry.allIn(reply)
                    .forEach(entry -> assertTrue(
                            entry.address().port() >= 0 && entry.address().port() < 65536));
            MasterClaim.address(anyReply(random, 1))
                    .ifPresent(master -> assertTrue(master.port() >= 0 && master.port() < 65536));
            Stream.of(ShardMap.ofShards(reply, false, HostPort::toString), ShardMap.ofSlots(reply, HostPort::toString))
                    .flatMap(map -> map.shards().stream())
                    .flatMap(shard -> shard.slots().ranges().stream())
                    .forEach(range ->
                            assertTrue(0 <= range.first() && range.first() <= range.last() && range.last() < 16384));
        });
    }

    @Test
    void theHighestEpochWinsOverAnyNumberOfOlderClaims() {
        forEachSeed(random -> {
            List<MasterClaim<String>> claims = new ArrayList<>(List.of(new MasterClaim<>("new", 9)));
            random.ints(random.nextInt(6), -1, 9).forEach(epoch -> claims.add(new MasterClaim<>("old", epoch)));
            Collections.shuffle(claims, random);
            assertEquals("new", MasterClaim.choose(claims, "old").orElseThrow().master());
        });
    }

    @Test
    void aTieGoesToTheMasterInUseThenToTheMostFrequentThenToTheFirst() {
        List<MasterClaim<String>> claims = Stream.of("a", "b", "c", "c", "b")
                .map(master -> new MasterClaim<>(master, 1))
                .toList();
        assertEquals("a", MasterClaim.choose(claims, "a").orElseThrow().master());
        assertEquals("b", MasterClaim.choose(claims, null).orElseThrow().master());
    }
}
