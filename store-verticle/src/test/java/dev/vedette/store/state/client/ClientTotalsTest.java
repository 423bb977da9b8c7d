package dev.vedette.store.state.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.store.state.client.ClientCensus.State;
import dev.vedette.store.state.session.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Compares the running totals with a count of all clients. */
class ClientTotalsTest {

    private static final List<String> COMMANDS = List.of(
            "WATCH k",
            "UNWATCH",
            "MULTI",
            "EXEC",
            "RESET",
            "SET k v",
            "SUBSCRIBE c",
            "UNSUBSCRIBE",
            "PUBLISH c m",
            "BLPOP list 0",
            "BLPOP list 1",
            "LPUSH list v",
            "CLIENT SETNAME name",
            "CLIENT PAUSE 300 WRITE",
            "CLIENT UNPAUSE");

    private final MemoryServer server = new MemoryServer();

    private void assertCount(State state, Predicate<Session> applies, int step) {
        assertEquals(
                server.store.clients.registry.all().stream().filter(applies).count(),
                server.store.memory.usage.currentClients().census.count(state),
                state + " at step " + step);
    }

    @Test
    void theTotalsFollowEveryChangeOfState() {
        Random random = new Random(1);
        List<MemoryClient> clients = new ArrayList<>();
        for (int step = 0; step < 5000; step++) {
            while (clients.size() < 8) {
                clients.add(server.client());
            }
            MemoryClient client = clients.get(random.nextInt(clients.size()));
            int choice = random.nextInt(20);
            if (choice == 0) {
                client.close();
                clients.remove(client);
            } else if (choice == 1) {
                server.advance(400);
            } else if (client.session().waiting() == null && !client.session().isPostponed()) {
                client.command(COMMANDS.get(random.nextInt(COMMANDS.size())).split(" ", -1));
            }
            clients.forEach(MemoryClient::all);

            assertCount(State.SUBSCRIBED, Session::isSubscribed, step);
            assertCount(State.WATCHING, session -> session.watched() != null, step);
            assertCount(State.BLOCKED, session -> session.waiting() != null, step);
            assertCount(State.POSTPONED, Session::isPostponed, step);
        }
    }
}
