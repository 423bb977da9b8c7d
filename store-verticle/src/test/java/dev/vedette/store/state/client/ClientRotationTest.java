package dev.vedette.store.state.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.store.MemoryServer;
import dev.vedette.store.state.session.Session;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which clients the periodic work visits on each tick. */
class ClientRotationTest {

    private final MemoryServer server = new MemoryServer();
    private final ClientRegistry registry = server.store.clients.registry;
    private final ClientRotation rotation = new ClientRotation(registry, 3, _ -> false);

    @Test
    void fewClientsAreAllVisitedOnEveryTick() {
        List<Session> all = connect(ClientRotation.SHARE_MIN);
        assertEquals(all, tick());
        assertEquals(all, tick());
    }

    @Test
    void manyClientsAreVisitedOncePerRound() {
        List<Session> all = connect(601);
        assertEquals(all.subList(0, 201), tick());
        assertEquals(all.subList(201, 402), tick());
        assertEquals(all.subList(402, 601), tick());
        assertEquals(all.subList(0, 201), tick());
    }

    @Test
    void aClientThatDisconnectsDuringARoundIsSkipped() {
        List<Session> all = connect(600);
        rotation.tick(_ -> registry.remove(all.get(200)));
        assertEquals(all.subList(201, 400), tick());
    }

    @Test
    void dormantClientsAreVisitedLessOften() {
        List<Session> all = connect(2 * ClientRotation.SHARE_MIN);
        Session active = all.getFirst();
        ClientRotation sparing = new ClientRotation(registry, 1, session -> session != active);
        List<Session> visited = new ArrayList<>();
        for (int round = 0; round < ClientRotation.DORMANT_ROUNDS; round++) {
            sparing.tick(visited::add);
        }
        for (Session session : all) {
            assertEquals(
                    session == active ? ClientRotation.DORMANT_ROUNDS : 1, Collections.frequency(visited, session));
        }
    }

    private List<Session> connect(int count) {
        for (int i = 0; i < count; i++) {
            server.client();
        }
        return List.copyOf(registry.all());
    }

    private List<Session> tick() {
        List<Session> visited = new ArrayList<>();
        rotation.tick(visited::add);
        return visited;
    }
}
