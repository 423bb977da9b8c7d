package dev.vedette.store.connection;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.state.change.ChangeStream;
import dev.vedette.store.state.gate.ReplyGate;
import dev.vedette.store.state.gate.ReplyGate.Verdict;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Interleaves pipelines, flushes, event-loop tasks, the progress of each reader, disk errors and new epochs at random.
 * Every write increments one counter, so each reply and message shows which writes it reflects.
 *
 * <p>Safety: nothing reaches a channel before all readers have those writes, or ever if they were lost with their epoch.
 * Liveness: once the readers have caught up, each remaining client has received everything, in order.
 */
class ReplyGatePropertyTest {

    private static final int SEEDS = 240;
    private static final int STEPS = 250;
    private static final int BIG_BYTES = 300_000;

    private int errors;
    private int discards;
    private int messages;

    @Test
    void outputWaitsForEveryReaderAndThenArrivesInOrder() throws FatalConfigException {
        Long only = Long.getLong("vedette.seed");
        if (only != null) {
            new Run(only).play();
            return;
        }
        for (long seed = 0; seed < SEEDS; seed++) {
            new Run(seed).play();
        }
        assertTrue(errors > 0 && discards > 0 && messages > 0, errors + " " + discards + " " + messages);
    }

    /** The end of a batch of changes, and the counter's value there. */
    private record Mark(long offset, long sequence, int value) {}

    private final class Run {
        private final long seed;
        private final Random random;
        private final GatedServer server = new GatedServer();
        private final ChangeStream changes = server.store.dataset.changes;
        private final ReplyGate gate = server.store.dataset.gate;
        private final boolean hasDisk;
        private final boolean hasReplica;
        private final boolean hasQuorum;
        private final List<Client> clients = new ArrayList<>();
        /** Collected, because the channel would swallow an assertion error. */
        private final List<String> violations = new ArrayList<>();

        private final Queue<Mark> unsynced = new ArrayDeque<>();
        private final Queue<Mark> uncommitted = new ArrayDeque<>();
        private final BitSet lost = new BitSet();
        private int recorded;
        private int synced;
        private int replicated;
        private int committed;
        private long committedOffset;
        private boolean failing;

        Run(long seed) throws FatalConfigException {
            this.seed = seed;
            random = new Random(seed);
            hasDisk = (seed & 1) != 0;
            hasReplica = (seed & 2) != 0;
            hasQuorum = (seed & 4) != 0;
        }

        void play() {
            setUp();
            for (int i = 0; i < STEPS; i++) {
                step();
            }
            setFailing(false);
            while (server.runTask() || sync() || commit()) {
                assertTrue(violations.isEmpty(), this::failure);
            }
            clients.forEach(Client::checkComplete);
            assertEquals(List.of(), violations, this::failure);
        }

        private String failure() {
            return "-Dvedette.seed=" + seed + ": " + violations.getFirst();
        }

        private void setUp() {
            server.new Peer(line -> {}).send("SET n 0", "SETRANGE big " + (BIG_BYTES - 1) + " x");
            server.runTasks();
            changes.recordTo(
                    (bytes, streamBytes) -> {
                        recorded += increments(bytes.toArray());
                        Mark mark = new Mark(changes.offset(), changes.sequence(), recorded);
                        unsynced.add(mark);
                        uncommitted.add(mark);
                    },
                    () -> 0);
            server.onReplicated =
                    batch -> replicated += increments(batch.bytes().toArray());
            if (hasDisk) {
                server.disk.start();
                server.syncAll();
            }
            if (hasReplica) {
                server.replicaAt(0);
            }
            if (hasQuorum) {
                committedOffset = changes.offset();
                gate.addReader(position -> position.offset() <= committedOffset ? Verdict.PASS : Verdict.HOLD);
            }
            for (int i = 0; i < 4; i++) {
                clients.add(new Client(i == 0));
            }
        }

        private static int increments(byte[] bytes) {
            return new String(bytes, ISO_8859_1).split("INCR", -1).length - 1;
        }

        private void step() {
            int index = random.nextInt(clients.size());
            Client client = clients.get(index);
            switch (random.nextInt(20)) {
                case 0, 1, 2, 3, 4 -> client.sendPipeline();
                case 5 -> client.peer.channel.pipeline().fireChannelReadComplete();
                case 6 -> client.peer.connection.flushSoon();
                case 7 -> client.peer.connection.writable();
                case 8, 9 -> sync();
                case 10, 11 -> commit();
                case 12 -> setFailing(hasDisk && random.nextInt(6) == 0);
                case 13 -> {
                    if (random.nextInt(6) == 0) {
                        replaceHistory();
                    }
                }
                default -> server.runTask();
            }
            if (!client.peer.channel.isOpen()) {
                client.checkComplete();
                server.runTasks();
                clients.set(index, new Client(client.subscriber));
            }
        }

        private boolean sync() {
            Mark mark = failing ? null : unsynced.poll();
            if (mark != null && hasDisk) {
                synced = mark.value;
                server.disk.synced(mark.offset, mark.sequence);
            }
            return mark != null;
        }

        private boolean commit() {
            Mark mark = uncommitted.poll();
            if (mark != null) {
                committed = mark.value;
                committedOffset = mark.offset;
                gate.acknowledged();
            }
            return mark != null;
        }

        private void setFailing(boolean now) {
            failing = now;
            server.disk.setFailing(now);
        }

        /** Continues at another offset, as after a full sync. The uncommitted writes are not part of that history. */
        private void replaceHistory() {
            server.store.outbox.sendChanges();
            if (hasQuorum) {
                lost.set(committed + 1, recorded + 1);
            }
            uncommitted.clear();
            changes.open(random.nextLong(changes.offset() + 50));
            committed = recorded;
            committedOffset = changes.offset();
            gate.newEpoch();
        }

        private void require(boolean condition, String violation) {
            if (!condition) {
                violations.add(violation);
            }
        }

        private final class Client {
            final boolean subscriber;
            final GatedServer.Peer peer = server.new Peer(this::received);
            private final Queue<String> unanswered = new ArrayDeque<>();
            private final long firstEpoch = gate.epoch();
            private int value = recorded;
            private boolean quitting;

            Client(boolean subscriber) {
                this.subscriber = subscriber;
                if (subscriber) {
                    peer.send("SUBSCRIBE __keyevent@0__:incrby");
                }
            }

            void sendPipeline() {
                List<String> commands = new ArrayList<>();
                for (int i = random.nextInt(4); i >= 0 && !quitting && !subscriber; i--) {
                    int choice = random.nextInt(60);
                    quitting = choice == 0;
                    commands.add(quitting ? "QUIT" : choice == 1 ? "GET big" : choice < 25 ? "GET n" : "INCR n");
                }
                if (!commands.isEmpty()) {
                    unanswered.addAll(commands);
                    peer.receive(commands.toArray(String[]::new));
                    server.later(() -> peer.channel.pipeline().fireChannelReadComplete());
                }
            }

            private void received(String line) {
                if (subscriber) {
                    if (line.equals("message")) {
                        messages++;
                        sees(++value, "message");
                        require(!lost.get(value), "a message about the lost write " + value);
                    }
                    return;
                }
                String command = String.valueOf(unanswered.poll());
                if (command.equals("INCR n") && line.startsWith("-MISCONF")) {
                    errors++;
                    require(failing, "an error from a working disk");
                } else if (command.equals("INCR n") && line.matches(":\\d+")) {
                    int written = Integer.parseInt(line.substring(1));
                    require(written > value, "replies out of order");
                    value = written;
                    sees(value, "write");
                    require(!hasDisk || value <= synced, "write " + value + " acknowledged despite the disk error");
                    require(!hasReplica || value <= replicated, "write " + value + " acknowledged before replication");
                    require(!lost.get(value), "the lost write " + value + " was acknowledged");
                } else if (command.equals("GET n") && line.matches("\\d+")) {
                    require(Integer.parseInt(line) >= value, "a stale read");
                    value = Integer.parseInt(line);
                    sees(value, "read");
                } else {
                    require(
                            command.equals("QUIT")
                                    ? line.equals("+OK")
                                    : command.equals("GET big") && line.length() == BIG_BYTES,
                            "a wrong reply to " + command);
                }
            }

            private void sees(int seen, String kind) {
                require(!hasDisk || failing || seen <= synced, kind + " " + seen + " sent before its fsync");
                require(!hasQuorum || seen <= committed, kind + " " + seen + " sent before its commit");
                require(!hasReplica || hasDisk || seen <= replicated, kind + " " + seen + " sent before replication");
            }

            void checkComplete() {
                boolean complete = subscriber ? peer.channel.isOpen() && value == recorded : unanswered.isEmpty();
                if (!complete && !peer.channel.isOpen() && hasQuorum && gate.epoch() != firstEpoch) {
                    discards++;
                } else {
                    require(complete, "missing output: " + unanswered + " at " + value + " of " + recorded);
                    require(quitting != peer.channel.isOpen(), "QUIT and the channel's state disagree");
                }
            }
        }
    }
}
