package dev.vedette.store.sharding.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.commands.Args;
import dev.vedette.commands.KeyPositions;
import dev.vedette.keyspace.ContentDigest;
import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.Keyspace;
import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.store.command.Command;
import dev.vedette.store.state.stats.Counter;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Quoting;
import dev.vedette.testkit.Eventually;
import dev.vedette.wire.resp.HashSlot;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Seeded property test: whatever clients write, a replica, the reloaded AOF and the target of a slot migration have the master's
 * data. {@code -Dvedette.divergence.commands} sets the length, and {@code -Dvedette.sim.seed} the first seed.
 * Each extension has a subclass for its types.
 */
public class DivergenceTest {

    private static final int BATCHES_PER_SEED = 10;
    private static final int COMMANDS_PER_BATCH = 500;
    private static final int LOGGED_BYTES_MAX = 1000;
    private static final int SLOT = HashSlot.of(ByteText.bytes("{t}"));

    /** Runs ARGV, a sequence of commands that each follow their length. With redis.call, the first error ends it. */
    private static final String SCRIPT =
            "local i = 1 while i <= #ARGV do redis.CALL(unpack(ARGV, i + 1, i + ARGV[i])) i = i + ARGV[i] + 1 end";

    private static final List<String> SMALL_ENCODINGS = List.of(
            "hash-max-listpack-entries 2",
            "zset-max-listpack-entries 2",
            "set-max-intset-entries 2",
            "list-max-listpack-size 2",
            "stream-node-max-entries 2");

    /** How often each command under test has changed data outside transactions and scripts. */
    private final Map<String, Integer> effective = new TreeMap<>();

    /** Returns the length of a run in which every command under test changes data. */
    protected int commandsForCoverage() {
        return 75_000;
    }

    /** Returns the default length of a run. */
    protected int commands() {
        return commandsForCoverage();
    }

    /** Lets a subclass write its own data before each batch of generated commands. */
    protected void prepareBatch(MemoryServer master) {}

    protected WriteGenerator generator(Random random, MemoryServer master) {
        return new WriteGenerator(random, master);
    }

    /** Returns directives for the master. The replica and the server that loads the AOF keep their defaults. */
    protected List<String> masterSettings() {
        return List.of();
    }

    @Test
    protected void everyCopyEqualsTheMaster(@TempDir Path directory) throws IOException {
        int length = Integer.getInteger("vedette.divergence.commands", commands());
        long first = Long.getLong("vedette.sim.seed", 0);
        long seeds = Math.ceilDiv(length, BATCHES_PER_SEED * COMMANDS_PER_BATCH);
        List<String> failures = new ArrayList<>();
        for (long seed = first; seed < first + seeds; seed++) {
            Deployment deployment = new Deployment(Files.createDirectory(directory.resolve("seed" + seed)), seed);
            try {
                deployment.run();
            } catch (AssertionError failure) {
                failures.add("seed " + seed + ": " + failure.getMessage() + " after " + deployment.lastSteps);
                System.out.println(failures.getLast());
            } finally {
                deployment.close();
            }
        }
        System.out.println("Rarest changes: "
                + effective.entrySet().stream()
                        .sorted(Map.Entry.comparingByValue())
                        .limit(8)
                        .toList());
        assertEquals("", String.join("\n", failures));
        if (length >= commandsForCoverage()) {
            MemoryServer server = new MemoryServer();
            assertEquals(
                    List.of(),
                    WriteGenerator.writeCommands(server).stream()
                            .filter(generator(new Random(first), server)::covers)
                            .map(Command::fullName)
                            .filter(name -> !effective.containsKey(name))
                            .toList(),
                    "the generator never made these commands change data");
        }
    }

    /** Returns a digest of each key, including expired ones, and the function libraries. */
    private static Map<String, Long> contents(MemoryServer server, boolean onlySlot) {
        Map<String, Long> contents = new HashMap<>();
        Keyspace keyspace = server.store.dataset.keyspace;
        for (int i = 0; i < keyspace.databaseCount(); i++) {
            String prefix = i + ":";
            Consumer<Object> add = entry -> {
                byte[] key = Entries.key(entry);
                if (!onlySlot || HashSlot.of(key) == SLOT) {
                    contents.put(prefix + Entries.type(entry) + ":" + ByteText.of(key), ContentDigest.exact(entry));
                }
            };
            if (keyspace.isBySlot()) {
                keyspace.database(i).scanSlot(SLOT, 0, Integer.MAX_VALUE, add);
            } else {
                keyspace.database(i).forEach(add);
            }
        }
        server.store.dataset.persistence.functionLibraries.forEach(code -> contents.put(ByteText.of(code), 0L));
        return contents;
    }

    /** Runs the server's event loop, without letting virtual time pass, until its worker threads have done their part. */
    private static void await(MemoryServer server, BooleanSupplier done) {
        long deadline = System.nanoTime() + Eventually.LIMIT.toNanos();
        while (!done.getAsBoolean()) {
            assertTrue(System.nanoTime() - deadline < 0, "timed out");
            LockSupport.parkNanos(100_000);
            server.advance(0);
        }
    }

    /** One seed's servers. With an odd seed, the master is in cluster mode and migrates the keys' slot during each batch. */
    private final class Deployment {
        final List<String> lastSteps = new ArrayList<>();
        private final Random random;
        private final @Nullable TwoShards shards;
        private final MemoryServer master;
        private final MemoryServer replica = new MemoryServer("databases 2");
        private final MemoryServer reloaded;
        private final MemoryClient replicaReader = replica.client();
        private final WriteGenerator generator;
        private final List<Command> commands;
        private final Deque<MemoryClient> blocked = new ArrayDeque<>();
        private MemoryClient client;

        Deployment(Path directory, long seed) throws IOException {
            random = new Random(seed);
            List<String> settings = new ArrayList<>(
                    List.of("appendfsync no", "aof-use-rdb-preamble " + (seed % 3 == 0 ? "no" : "yes")));
            settings.addAll(seed % 4 < 2 ? SMALL_ENCODINGS : List.of());
            settings.addAll(masterSettings());
            shards = seed % 2 == 0 ? null : new TwoShards(directory, settings.toArray(String[]::new));
            settings.addAll(List.of("databases 2", "save \"\"", "dir \"" + directory + "\""));
            master = shards == null ? new MemoryServer(settings.toArray(String[]::new)) : shards.source;
            reloaded = new MemoryServer(
                    "databases 2",
                    "enable-debug-command yes",
                    "dir \"" + master.store.instance.config.directory() + "\"");
            generator = generator(random, master);
            // A flush cancels a migration, and functions belong to no slot.
            commands = WriteGenerator.writeCommands(master).stream()
                    .filter(command -> shards == null || KeyPositions.has(command))
                    .toList();
            client = master.client();
        }

        void run() {
            // The target of MIGRATE refuses some keys.
            master.otherServers = (address, _, opening, requests, replies) -> master.store.instance.clock.after(
                    1,
                    () -> replies.accept(Stream.<Reply>generate(
                                    () -> random.nextInt(6) == 0 ? new Reply.Error("BUSYKEY") : new Reply.Simple("OK"))
                            .limit(opening.size() + (long) requests.size())
                            .toList()));
            replicaReader.command("REPLICAOF", "127.0.0.1", "7000");
            // An effect must not depend on the time at which it is applied.
            replica.advance(5000);
            reloaded.advance(5000);
            client.command("CONFIG", "SET", "appendonly", "yes");
            awaitRewrite();
            for (int batch = 0; batch < BATCHES_PER_SEED; batch++) {
                prepareBatch(master);
                // Starting a snapshot would pass these changes to the replication verticle, which the fixture lacks.
                replica.store.master.apply(Buffer.buffer(master.takeChanges()));
                if (shards != null) {
                    beginMigration(shards);
                }
                if (batch % 3 == 2) {
                    client.command("BGREWRITEAOF");
                }
                for (int sent = 0; sent < COMMANDS_PER_BATCH; ) {
                    // The replica is compared often, before later writes can overwrite a difference.
                    lastSteps.clear();
                    sent += step() + step() + step() + step();
                    compareReplica();
                }
                compareAof();
                if (shards != null) {
                    finishMigration(shards);
                }
            }
            checkForLeaks();
        }

        /** Without data, no server may keep off-heap blobs. A pin that was never closed would keep them. */
        private void checkForLeaks() {
            blocked.forEach(MemoryClient::close);
            Map<String, MemoryServer> servers = new TreeMap<>(Map.of("master", master, "AOF loader", reloaded));
            if (shards != null) {
                servers.put("migration's target", shards.target);
            }
            servers.values()
                    .forEach(server ->
                            assertEquals(new Reply.Simple("OK"), server.client().command("FLUSHALL")));
            compareReplica();
            servers.put("replica", replica);
            servers.forEach((name, server) -> Eventually.equal("off-heap bytes of the empty " + name, 0L, () -> {
                server.advance(0);
                server.takeChanges();
                server.store.dataset.keyspace.defragment(System.nanoTime() + Eventually.LIMIT.toNanos());
                return server.store.dataset.keyspace.allocatedBlobBytes();
            }));
        }

        /** Sends a command, a transaction or a script, and returns the number of generated commands. */
        private int step() {

            master.advance(random.nextInt(3));
            if (shards == null && random.nextInt(30) == 0) {
                send(List.of("SELECT", random.nextInt(4) == 0 ? "1" : "0"));
            }
            if (random.nextInt(4) == 0) {
                // A read deletes expired fields.
                send(List.of("HGET", generator.key("hash"), generator.pick(List.of("a", "b", "1"))));
            }
            int form = random.nextInt(12);
            if (form > 1) {
                single(nextCommand());
                return 1;
            }
            List<List<String>> group = Stream.generate(() -> generator.next(nextCommand()))
                    .limit(random.nextInt(1, 5))
                    .toList();
            if (form == 0) {
                send(List.of("MULTI"));
                group.forEach(this::send);
                send(List.of("EXEC"));
            } else {
                List<String> eval = new ArrayList<>(
                        List.of("EVAL", SCRIPT.replace("CALL", random.nextBoolean() ? "call" : "pcall"), "1", "{t}"));
                for (List<String> words : group) {
                    eval.add(Integer.toString(words.size()));
                    eval.addAll(words);
                }
                send(eval);
            }
            return group.size();
        }

        private Command nextCommand() {
            Command command = generator.pickCommand(commands);
            // Commands for any type mostly destroy data.
            boolean destroys =
                    command.group().equals("generic") && !command.name().matches("move|persist|sort");
            int rarity = command.name().startsWith("flush") ? 6 : destroys ? 3 : 1;
            return random.nextInt(rarity) == 0 ? command : nextCommand();
        }

        private void single(Command command) {
            List<String> words = generator.next(command);
            long changes = master.store.dataset.persistence.dirty();
            send(words);
            if (master.store.dataset.persistence.dirty() != changes) {
                if (generator.covers(command)) {
                    effective.merge(command.fullName(), 1, Integer::sum);
                }
                // A migration forwards only the commands whose keys it can locate.
                assertNotNull(KeyPositions.of(command, Args.of(ByteText.bytes(words))), "the keys are not found");
            }
        }

        /** A client that blocks stays connected for a while, so that later writes serve it. */
        private void send(List<String> words) {
            lastSteps.add(words.stream()
                    .map(word ->
                            word.length() > LOGGED_BYTES_MAX ? "<" + word.length() + " bytes>" : Quoting.quote(word))
                    .collect(Collectors.joining(" ")));
            Reply reply = client.command(ByteText.bytes(words));
            if (reply == null) {
                master.advance(1);
                blocked.add(client);
                client = master.client();
            }
            assertFalse(client.isClosed() || blocked.stream().anyMatch(MemoryClient::isClosed), "internal error");
            if (blocked.size() > 3) {
                blocked.remove().close();
            }
        }

        private void compareReplica() {
            replica.store.master.apply(Buffer.buffer(master.takeChanges()));
            replicaReader.command("PFCOUNT", generator.key("hyperloglog"));
            replica.takeChanges();
            assertEquals(
                    0,
                    replica.store.stats.get(Counter.UNEXPECTED_ERROR_REPLIES),
                    "commands that failed on the replica");
            compare("the replica", contents(master, shards != null), replica);
        }

        private void awaitRewrite() {
            await(
                    master,
                    () -> String.valueOf(client.command("INFO", "persistence")).contains("aof_rewrite_in_progress:0"));
        }

        private void compareAof() {
            awaitRewrite();
            AtomicBoolean written = new AtomicBoolean();
            master.store.appendOnly.flush(() -> written.set(true));
            await(master, written::get);
            MemoryClient loader = reloaded.client();
            reloaded.dispatcher.dispatch(
                    loader.session(), Args.of(ByteText.bytes(List.of("DEBUG", "LOADAOF"))), null, 0, 0);
            await(reloaded, () -> !loader.session().isBlocked());
            assertEquals(new Reply.Simple("OK"), loader.next());
            compare("the AOF", contents(master, shards != null), reloaded);
        }

        /** Takes the snapshot but holds it back, so that the batch reaches the target as a stream of changes. */
        private void beginMigration(TwoShards pair) {
            pair.delivers = request -> !request.equals("DATA");
            migrate(pair, master, pair.target);
            turnUntil(pair, () -> "copying".equals(pair.task(master).get("state")));
        }

        /** Completes the migration, and then moves the slot back for the next batch. */
        private void finishMigration(TwoShards pair) {
            blocked.forEach(MemoryClient::close);
            blocked.clear();
            Map<String, Long> expected = contents(master, shards != null);
            pair.delivers = request -> true;
            awaitMoved(pair, master);
            compare("the migration's target", expected, pair.target);
            migrate(pair, pair.target, master);
            awaitMoved(pair, pair.target);
            compare("the master after its import", expected, master);
            pair.target.takeChanges();
        }

        private void migrate(TwoShards pair, MemoryServer from, MemoryServer to) {
            assertEquals(
                    "OK",
                    pair.run(
                            from,
                            "CLUSTER MIGRATESLOTS SLOTSRANGE " + SLOT + " " + SLOT + " NODE " + TwoShards.id(to)));
        }

        private void awaitMoved(TwoShards pair, MemoryServer from) {
            turnUntil(pair, () -> {
                Map<String, String> task = pair.task(from);
                assertNotEquals("failed", task.get("state"), task::toString);
                return "success".equals(task.get("state"))
                        && from.store.dataset.keyspace.database(0).slotSize(SLOT) == 0;
            });
        }

        private void turnUntil(TwoShards pair, BooleanSupplier done) {
            await(master, () -> {
                pair.turn();
                replica.store.master.apply(Buffer.buffer(master.takeChanges()));
                return done.getAsBoolean();
            });
        }

        private void compare(String name, Map<String, Long> expected, MemoryServer copy) {
            Map<String, Long> actual = contents(copy, shards != null);
            assertTrue(
                    expected.equals(actual),
                    () -> name + " differs in "
                            + Stream.concat(expected.keySet().stream(), actual.keySet().stream())
                                    .filter(key -> !Objects.equals(expected.get(key), actual.get(key)))
                                    .distinct()
                                    .toList());
        }

        void close() {
            master.store.appendOnly.finish();
            if (shards != null) {
                shards.awaitSaved();
            }
            List.of(master, replica, reloaded).forEach(server -> server.store.scripting.close());
        }
    }
}
