package dev.vedette.sentinel.simulation;

import static dev.vedette.sentinel.simulation.Cluster.GROUP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.sentinel.decide.Address;
import dev.vedette.sentinel.decide.Decision;
import dev.vedette.sentinel.decide.Effect;
import dev.vedette.sentinel.decide.Event;
import dev.vedette.sentinel.decide.Info;
import dev.vedette.sentinel.decide.LinkId;
import dev.vedette.sentinel.decide.LinkId.Channel;
import dev.vedette.sentinel.decide.Master;
import dev.vedette.sentinel.decide.Moment;
import dev.vedette.sentinel.decide.Replica;
import dev.vedette.sentinel.decide.Sentinel;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server with two addresses must not become its own replica. */
class NodeIdentityTest {

    private static final Address OLD_IP = new Address("redis.example", "10.9.9.8", 6380);
    private static final Address NEW_IP = new Address("redis.example", "10.9.9.9", 6380);

    private final Cluster cluster = Cluster.of(3, 2, 1, 5000).start();

    @Test
    void aReplicaThatIsPromotedAtANewIpLeavesTheReplicas() {
        Master master = afterIpChange(at -> new Event.SwitchAnnounced(at, GROUP, 1, cluster.sentinel(2).id, NEW_IP));

        assertEquals(NEW_IP, master.node().address());
        assertNull(master.nodeAt(OLD_IP));
        assertEquals(2, master.replicas().size());
    }

    @ParameterizedTest
    @ValueSource(ints = {6379, 6381})
    void aPromotedReplicaMayHaveTheFormerIpOfAnotherNode(int other) {
        Address former = new Address("other.example", NEW_IP.ip(), NEW_IP.port());
        cluster.sentinel(1).feed(at -> new Event.HostMoved(at, linkTo(other), former));

        Master master = afterIpChange(at -> new Event.SwitchAnnounced(at, GROUP, 1, cluster.sentinel(2).id, NEW_IP));

        assertEquals(NEW_IP.host(), master.node().address().host());
        assertTrue(master.replicas().has(Address.of(former.host(), former.port())));
        assertEquals(2, master.replicas().size());
    }

    @Test
    void twoNodesMaySwapTheirIps() {
        SimSentinel sentinel = cluster.sentinel(1);
        sentinel.feed(at -> new Event.HostMoved(at, linkTo(6379), new Address("a", "10.9.9.1", 7000)));
        sentinel.feed(at -> new Event.HostMoved(at, linkTo(6380), new Address("b", "10.9.9.2", 7000)));
        Address a = new Address("a", "10.9.9.2", 7000);
        Address b = new Address("b", "10.9.9.1", 7000);

        // Each connection attempt reports the IP that the name has now.
        for (Address resolved : List.of(a, b, a)) {
            Address known = Stream.concat(
                            Stream.of(cluster.master(1).node().address()),
                            StreamSupport.stream(cluster.master(1).replicas().spliterator(), false)
                                    .map(Replica::address))
                    .filter(address -> address.host().equals(resolved.host()))
                    .findFirst()
                    .orElseThrow();
            sentinel.feed(at -> new Event.HostMoved(at, new LinkId.ToNode(GROUP, known), resolved));
        }

        assertEquals(a, cluster.master(1).node().address());
        assertEquals(
                "b",
                Objects.requireNonNull(cluster.master(1).nodeAt(b)).address().host());
    }

    @Test
    void aSecondEntryOfThePromotedReplicaIsDisconnected() {
        SimSentinel sentinel = cluster.sentinel(1);
        Address byIp = cluster.node(6380).address;
        Address byName = new Address(OLD_IP.host(), byIp.ip(), byIp.port());
        sentinel.feed(at -> new Event.HostMoved(at, linkTo(6381), OLD_IP));
        cluster.run(200);

        Decision decision = Sentinel.step(
                sentinel.rules,
                sentinel.state,
                new Event.SwitchAnnounced(sentinel.moment(), GROUP, 1, cluster.sentinel(2).id, byName));

        assertNull(Objects.requireNonNull(decision.state().masters().get(GROUP)).nodeAt(OLD_IP));
        for (Channel channel : Channel.values()) {
            assertTrue(decision.effects().contains(new Effect.Disconnect(new LinkId.ToNode(GROUP, OLD_IP), channel)));
        }
    }

    @Test
    void aReplicaThatTheMasterListsAtANewIpIsNotAddedAgain() {
        Info last = Objects.requireNonNull(cluster.master(1).node().info());
        Info info = new Info(
                last.runId(),
                last.role(),
                null,
                false,
                0,
                last.priority(),
                last.offset(),
                true,
                List.of(NEW_IP),
                last.contents(),
                last.persistence(),
                false,
                last.vedette());

        Master master = afterIpChange(at -> new Event.InfoArrived(at, linkTo(6379), info));

        assertTrue(master.replicas().has(NEW_IP));
        assertEquals(2, master.replicas().size());
    }

    @Test
    void aNodeWithTheMastersRunIdIsForgottenInsteadOfDemoted() {
        SimNode alias = cluster.node(6380);
        alias.runId = cluster.node(6379).runId;
        alias.master = null;

        cluster.run(60_000);

        assertNull(alias.master);
        assertNull(cluster.master(1).nodeAt(alias.address));
    }

    @Test
    void aNodeWithThePromotedReplicasRunIdIsNotPointedAtIt() {
        SimNode old = cluster.node(6379);
        cluster.node(6381).runId = cluster.node(6380).runId;
        cluster.run(15_000);

        old.crash();
        cluster.run(30_000);

        cluster.assertLogged("+failover-end ");
        SimNode alias = cluster.node(cluster.master(1).node().address().port() == 6380 ? 6381 : 6380);
        assertEquals(old.address, alias.master);
    }

    /** Returns the group after an event, at a sentinel that knows one replica by {@link #OLD_IP}. */
    private Master afterIpChange(Function<Moment, Event> event) {
        SimSentinel sentinel = cluster.sentinel(1);
        sentinel.feed(at -> new Event.HostMoved(at, linkTo(6380), OLD_IP));
        Decision decision = Sentinel.step(sentinel.rules, sentinel.state, event.apply(sentinel.moment()));
        return Objects.requireNonNull(decision.state().masters().get(GROUP));
    }

    private LinkId.ToNode linkTo(int port) {
        return new LinkId.ToNode(GROUP, cluster.node(port).address);
    }
}
