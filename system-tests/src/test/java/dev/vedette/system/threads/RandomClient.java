package dev.vedette.system.threads;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.RespEncoder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Sends random pipelines, split at random bytes, and checks each reply for ordering and atomicity. */
final class RandomClient {

    private static final String TRANSFER =
            "return {redis.call('decrby', KEYS[1], ARGV[1]), redis.call('incrby', KEYS[2], ARGV[1])}";

    /** The state that all clients have observed. */
    static final class Ledger {
        final Set<Long> tickets = ConcurrentHashMap.newKeySet();
        final AtomicLong highestTicket = new AtomicLong();
        final Set<String> pushed = ConcurrentHashMap.newKeySet();
        final AtomicLong published = new AtomicLong();
    }

    private final String name;
    private final Random random;
    private final Ledger ledger;
    private final ByteArrayOutputStream requests = new ByteArrayOutputStream();
    private final List<Consumer<Reply>> checks = new ArrayList<>();
    private long count;
    private long pushes;
    private long messages;

    RandomClient(String name, long seed, Ledger ledger) {
        this.name = name;
        this.random = new Random(seed);
        this.ledger = ledger;
    }

    void run(Callable<TestClient> connect, BooleanSupplier goOn) throws Exception {
        do {
            try (TestClient client = connect.call()) {
                client.text("HELLO", random.nextBoolean() ? "2" : "3", "SETNAME", name);
                do {
                    pipeline(client);
                } while (random.nextInt(30) > 0 && goOn.getAsBoolean());
                leave(client, connect);
            }
        } while (goOn.getAsBoolean());
    }

    private void leave(TestClient client, Callable<TestClient> connect) throws Exception {
        switch (random.nextInt(4)) {
            case 0 -> assertEquals("OK", client.text("QUIT"));
            case 1 -> {
                client.send("PING");
                client.reset();
            }
            case 2 -> {
                try (TestClient killer = connect.call()) {
                    assertEquals("1", killer.text("CLIENT", "KILL", "ID", client.text("CLIENT", "ID")));
                }
                assertEquals("", client.readToEnd());
            }
            default -> client.send("BLPOP", "nothing", "0");
        }
    }

    private void pipeline(TestClient client) throws IOException {
        for (int left = random.nextBoolean() ? 1 : 1 + random.nextInt(24); left > 0; left--) {
            addStep();
        }
        byte[] bytes = requests.toByteArray();
        int cut = random.nextBoolean() ? 0 : random.nextInt(bytes.length);
        client.write(Arrays.copyOf(bytes, cut));
        client.write(Arrays.copyOfRange(bytes, cut, bytes.length));
        for (Consumer<Reply> check : checks) {
            check.accept(client.read());
        }
        requests.reset();
        checks.clear();
    }

    private void addStep() {
        String amount = Integer.toString(random.nextInt(100));
        switch (random.nextInt(12)) {
            case 0 -> {
                expect("OK", "MULTI");
                expect("QUEUED", "DECRBY", "debit", amount);
                expect("QUEUED", "INCRBY", "credit", amount);
                ask(RandomClient::assertBalanced, "EXEC");
            }
            case 1 -> ask(RandomClient::assertBalanced, "EVAL", TRANSFER, "2", "debit", "credit", amount);
            case 2 -> ask(RandomClient::assertBalanced, "MGET", "debit", "credit");
            case 3 -> takeTicket();
            case 4 -> {
                String value = (name + amount).repeat(random.nextInt(random.nextInt(100) == 0 ? 80_000 : 40));
                expect("OK", "SET", "value:" + name, value);
                ask(reply -> assertTrue(value.equals(reply.text()), "GET differs from SET"), "GET", "value:" + name);
            }
            case 5 -> {
                String job = name + " " + ++pushes;
                ledger.pushed.add(job);
                ask(reply -> assertInstanceOf(Reply.Int.class, reply), "RPUSH", "jobs", job);
            }
            case 6 -> {
                ledger.published.incrementAndGet();
                ask(reply -> assertFalse(reply.isError()), "PUBLISH", "news", name + " " + ++messages);
            }
            case 7 -> {
                send("CLIENT", "REPLY", "SKIP");
                send("INCR", name);
                expect(Long.toString(++count), "GET", name);
            }
            case 8 -> {
                requests.writeBytes(("ECHO " + amount + "\r\n").getBytes(StandardCharsets.US_ASCII));
                checks.add(reply -> assertEquals(amount, reply.text()));
            }
            case 9 -> ask(reply -> assertTrue(reply.isError()), "NOSUCHCOMMAND", amount);
            default -> expect(Long.toString(++count), "INCR", name);
        }
    }

    /** A command sees every write that was acknowledged to anyone before it was sent. */
    private void takeTicket() {
        long seen = ledger.highestTicket.get();
        ask(
                reply -> {
                    long ticket = number(reply);
                    assertTrue(ticket > seen && ledger.tickets.add(ticket), ticket + " after " + seen);
                    ledger.highestTicket.accumulateAndGet(ticket, Math::max);
                },
                "INCR",
                "tickets");
    }

    private static void assertBalanced(Reply pair) {
        assertEquals(2, pair.elements().size(), pair::toString);
        assertEquals(-number(pair.elements().getFirst()), number(pair.elements().getLast()), "half a transfer");
    }

    private static long number(Reply reply) {
        return Long.parseLong(Objects.requireNonNull(reply.text()));
    }

    private void expect(String text, String... words) {
        ask(reply -> assertEquals(text, reply.text(), words[0] + " of " + name), words);
    }

    private void ask(Consumer<Reply> check, String... words) {
        send(words);
        checks.add(check);
    }

    private void send(String... words) {
        requests.writeBytes(RespEncoder.command(words).getBytes());
    }
}
