package dev.vedette.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertx.core.Completable;
import io.vertx.core.eventbus.impl.clustered.DefaultNodeSelector;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationUpdateEvent;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Late replies and lost updates, with the subscriber cache of Vert.x. */
class BusRoutesTest {

    private static final String ADDRESS = "news";
    private static final List<RegistrationInfo> OLDER = List.of(new RegistrationInfo("first", 1, false));
    private static final List<RegistrationInfo> NEWER =
            List.of(OLDER.getFirst(), new RegistrationInfo("second", 1, false));

    private final KnownSubscribers known = new KnownSubscribers();
    private final DefaultNodeSelector bus = new DefaultNodeSelector();
    private final BusRoutes routes = new BusRoutes(known, bus);
    private final List<Completable<List<RegistrationInfo>>> replies = new ArrayList<>();

    @BeforeEach
    void holdReplies() {
        bus.init(new HazelcastClusterManager() {
            @Override
            public void getRegistrations(String address, Completable<List<RegistrationInfo>> result) {
                routes.lookUp(address, result, replies::add);
            }
        });
    }

    @Test
    void aLateReplyDoesNotUndoAnUpdate() {
        Set<String> receivers = publish();

        update(NEWER);
        replies.getFirst().succeed(OLDER);

        assertEquals(Set.of("first", "second"), receivers);
        assertEquals(NEWER, known.of(ADDRESS));
    }

    @Test
    void aLateReplyDoesNotUndoALaterLookup() {
        publish();
        update(List.of());
        publish();

        replies.get(1).succeed(NEWER);
        replies.getFirst().succeed(OLDER);

        assertEquals(NEWER, known.of(ADDRESS));
    }

    @Test
    void anEmptyUpdateDoesNotDiscardWaitingMessages() {
        Set<String> receivers = publish();

        update(List.of());
        replies.getFirst().succeed(OLDER);

        assertEquals(Set.of("first"), receivers);
    }

    @Test
    void aRefreshRepairsALostUpdateWithoutDelayingMessages() {
        publish();
        replies.getFirst().succeed(OLDER);

        routes.refresh(ADDRESS, replies::add);

        assertEquals(Set.of("first"), publish());
        replies.get(1).succeed(NEWER);
        assertEquals(Set.of("first", "second"), publish());
    }

    private void update(List<RegistrationInfo> subscribers) {
        routes.registrationsUpdated(new RegistrationUpdateEvent(ADDRESS, subscribers));
    }

    /** Returns the nodes that get a message. The set is empty while the message waits for a lookup. */
    private Set<String> publish() {
        Set<String> receivers = new HashSet<>();
        bus.selectForPublish(ADDRESS, (nodes, _) -> nodes.forEach(receivers::add));
        return receivers;
    }
}
