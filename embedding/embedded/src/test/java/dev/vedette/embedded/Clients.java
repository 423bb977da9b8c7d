package dev.vedette.embedded;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.function.Function;
import org.junit.jupiter.api.function.Executable;
import redis.clients.jedis.Jedis;

/** Uses nodes as an application would. */
final class Clients {

    private static final int TIMEOUT_MILLIS = 10_000;

    private Clients() {}

    static Jedis connect(VedetteNode node) {
        return new Jedis(node.uri(), TIMEOUT_MILLIS);
    }

    static <T> T on(VedetteNode node, Function<Jedis, T> commands) {
        try (Jedis jedis = connect(node)) {
            return commands.apply(jedis);
        }
    }

    static void assertFails(Class<? extends Throwable> type, String part, Executable action) {
        String message = String.valueOf(assertThrows(type, action).getMessage());
        assertTrue(message.contains(part), message);
    }
}
