package dev.vedette.store.persistence.aof;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.bus.local.StreamBytes;
import dev.vedette.store.state.disk.DiskProgress.Policy;
import dev.vedette.store.state.disk.StreamMark;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Runs random writes, rewrites, disk errors, power losses and restarts, and checks the surviving data against a model.
 * The changes are numbered from 1, and a base file holds the number of its last change.
 */
class PowerCutTest {

    /** Silenced, because each of thousands of files would log a line. */
    private static final java.util.logging.Logger LOG = java.util.logging.Logger.getLogger("power-cut");

    static {
        LOG.setLevel(java.util.logging.Level.OFF);
    }

    private static final int SEEDS = Integer.getInteger("vedette.cuts", 1000);
    private static final String NAME = "appendonly.aof";
    private static final int CHANGE_BYTES = 9;
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    @Test
    void nothingThatTheDiskHadIsMissing() throws IOException {
        Integer only = Integer.getInteger("vedette.cut");
        int first = only != null ? only : Integer.getInteger("vedette.sim.first", 0);
        int end = first + (only != null ? 1 : SEEDS);
        for (int seed = first; seed < end; seed++) {
            try {
                new Run(seed, Policy.ALWAYS).lives();
                new Run(seed, Policy.EVERYSEC).lives();
            } catch (AssertionError | IOException | RuntimeException e) {
                throw new AssertionError("to replay it: make test-power-cuts SEED=" + seed, e);
            }
        }
    }

    /** One server's run, including its crashes and restarts. */
    private static final class Run implements AofWriter.Listener {
        private final Random random;
        private final CuttableDisk disk;
        private final Policy policy;
        private final Deque<Runnable> loop = new ArrayDeque<>();
        private long nowNanos = SECOND;

        private AofWriter thread;
        private long changes;
        private long cuts;
        private AofHistory history = new AofHistory("start", false, List.of());
        /** The changes that were acknowledged as durable. */
        private long acknowledged;

        /** The changes in the page cache, which is when {@code everysec} acknowledges them. */
        private long written;

        /** The same at earlier instants. */
        private final NavigableMap<Long, Long> writtenAt = new TreeMap<>();

        /** A disk error has lost a change, so nothing is acknowledged until there is a new base file. */
        private boolean needsBase;

        /** The last change in a base that is complete and not yet installed, or -1. */
        private long baseAt = -1;

        private boolean installing;

        /** The last change before each new replication history since the last restart. */
        private final NavigableSet<Long> promotions = new TreeSet<>();

        Run(int seed, Policy policy) {
            this.random = new Random(seed);
            this.disk = new CuttableDisk(random);
            this.policy = policy;
            this.thread = started();
        }

        private AofWriter started() {
            loop.clear();
            AofWriter fresh = new AofWriter(
                    new AofFiles(disk, NAME, System.getLogger(LOG.getName())),
                    loop::add,
                    this::ask,
                    this,
                    () -> nowNanos);
            fresh.policy = policy;
            return fresh;
        }

        /** Runs the task now or in a later event-loop iteration, at random. */
        private void ask(Runnable question) {
            if (random.nextBoolean()) {
                question.run();
            } else {
                loop.add(question);
            }
        }

        void lives() throws IOException {
            beginBase(true);
            finishBase();
            settle();
            for (int i = 0; i < 4; i++) {
                disk.failing = random.nextInt(3) == 0 ? 10 : 0;
                for (int step = random.nextInt(60); step > 0; step--) {
                    step();
                }
                disk.failing = 0;
                disk.cut();
                restart();
            }
        }

        private void step() throws IOException {
            switch (random.nextInt(8)) {
                case 0, 1, 2 -> change(1 + random.nextInt(5));
                case 3 -> turn();
                case 4 -> settle();
                case 5 -> pass(random.nextInt(400));
                case 6 -> {
                    if (baseAt < 0 && !installing) {
                        beginBase(needsBase);
                    }
                }
                default -> finishBase();
            }
        }

        private void change(int count) {
            StringBuilder bytes = new StringBuilder();
            for (int i = 0; i < count; i++) {
                bytes.append(String.format(Locale.ROOT, "%8d\n", ++changes));
            }
            byte[] array = bytes.toString().getBytes(StandardCharsets.US_ASCII);
            if (random.nextInt(4) == 0) {
                history = new AofHistory("p" + (changes - count), false, List.of());
                promotions.add(changes - count);
            }
            thread.write(new AofWriter.Batch(history, end(), StreamBytes.of(array), array.length));
        }

        private StreamMark end() {
            return new StreamMark(changes * CHANGE_BYTES, changes * CHANGE_BYTES);
        }

        /** Runs one step of the writer and the pending tasks. Returns true if more work may be ready. */
        private boolean turn() {
            boolean more = thread.step() == 0;
            for (Runnable task = loop.poll(); task != null; task = loop.poll()) {
                task.run();
                more = true;
            }
            return more;
        }

        private void settle() {
            boolean more = true;
            while (more) {
                more = turn();
            }
        }

        /** Advances the clock, with a writer thread that keeps up. */
        private void pass(int millis) {
            writtenAt.put(nowNanos, written);
            nowNanos += TimeUnit.MILLISECONDS.toNanos(millis);
            settle();
        }

        private void beginBase(boolean waits) {
            baseAt = changes;
            thread.rotate(++cuts, new byte[0], waits, history, end(), failure -> {
                if (failure != null) {
                    baseAt = -1;
                }
            });
        }

        /** Installs the base file that another thread has written. */
        private void finishBase() throws IOException {
            if (baseAt < 0) {
                return;
            }
            settle();
            if (baseAt < 0) {
                return;
            }
            String temporary = "temp-base";
            int failing = disk.failing;
            disk.failing = 0;
            try (AofDisk.File base = disk.open(temporary, true)) {
                base.append(ByteBuffer.wrap(Long.toString(baseAt).getBytes(StandardCharsets.US_ASCII)));
                base.force();
            }
            disk.failing = failing;
            baseAt = -1;
            long taken = cuts;
            installing = true;
            thread.submit(files -> files.install(taken, temporary, 0, true), failure -> {
                installing = false;
                if (failure == null) {
                    needsBase = false;
                    thread.syncNow();
                    thread.submit(AofFiles::deleteReplaced, ignored -> {});
                } else if (needsBase) {
                    thread.submit(AofFiles::suspend, ignored -> {});
                }
            });
        }

        // -------------------------------------------------------------- the writer's callbacks

        @Override
        public void written(StreamMark end) {
            written = end.offset() / CHANGE_BYTES;
        }

        @Override
        public void synced(StreamMark end, long beganMillis, long tookMillis) {
            if (!needsBase) {
                acknowledged = Math.max(acknowledged, end.offset() / CHANGE_BYTES);
            }
        }

        @Override
        public void failing(@Nullable String reason) {}

        @Override
        public void lost(String reason) {
            needsBase = true;
        }

        // -------------------------------------------------------------- after the cut

        /** No change may be in the files while the manifest names a history that ended before it. */
        private void assertHistoryCovers(Manifest manifest, long lastChange) {
            Long latest = promotions.lower(lastChange);
            String replid =
                    Objects.requireNonNull(manifest.position()).history().replid();
            if (latest != null && !replid.equals("start")) {
                assertTrue(Long.parseLong(replid.substring(1)) >= latest, replid + " for change " + lastChange);
            } else {
                assertEquals(null, latest, "the manifest still names " + replid);
            }
        }

        private void restart() throws IOException {
            Manifest manifest = Manifest.read(disk, NAME);
            Manifest.Part base = manifest.base();
            if (base == null) {
                throw new AssertionError("there is no base");
            }
            long found = Long.parseLong(new String(disk.read(base.file()), StandardCharsets.US_ASCII));
            int last = manifest.increments().size() - 1;
            long commandBytes = 0;
            for (int i = 0; i <= last; i++) {
                String file = manifest.increments().get(i).file();
                byte[] bytes = disk.read(file);
                int length = bytes.length;
                while (i == last && length > 0 && bytes[length - 1] == 0) {
                    length--; // A failed disk leaves trailing zeros.
                }
                commandBytes = length - (long) length % CHANGE_BYTES;
                assertTrue(i == last || commandBytes == bytes.length, "an increment before the last is cut short");
                for (int at = 0; at < commandBytes; at += CHANGE_BYTES) {
                    String number = new String(bytes, at, CHANGE_BYTES, StandardCharsets.US_ASCII);
                    assertEquals(++found, Long.parseLong(number.strip()), "in " + file + " of " + manifest.text());
                }
                if (i == last) {
                    try (AofDisk.File cut = disk.open(file, false)) {
                        cut.truncate(commandBytes);
                        cut.force();
                    }
                }
            }
            assertHistoryCovers(manifest, found);
            assertTrue(found >= acknowledged, found + " changes are there, " + acknowledged + " were acknowledged");
            Map.Entry<Long, Long> old = writtenAt.floorEntry(nowNanos - 2 * SECOND);
            assertTrue(
                    needsBase || old == null || found >= old.getValue(),
                    found + " changes are there, and two seconds ago there were " + old);
            changes = found;
            acknowledged = found;
            written = found;
            writtenAt.clear();
            baseAt = -1;
            installing = false;
            needsBase = false;
            thread = started();
            Map<String, Checksum> loaded = new HashMap<>();
            for (Manifest.Part part : manifest.parts()) {
                loaded.put(part.file(), Checksum.of(ByteBuffer.wrap(disk.read(part.file()))));
            }
            promotions.clear();
            history = new AofHistory("start", false, List.of());
            thread.resume(loaded, history, end(), 0, failure -> {
                if (failure != null) {
                    throw new IllegalStateException(failure);
                }
            });
            settle();
        }
    }
}
