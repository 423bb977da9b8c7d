package dev.vedette.store.persistence.snapshot;

import static java.lang.System.Logger.Level.WARNING;

import dev.vedette.keyspace.Keyspace;
import dev.vedette.machine.MemoryBounds;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.platform.heap.HeapLimit;
import dev.vedette.store.platform.heap.JavaHeap;
import dev.vedette.store.platform.thread.Scheduling;
import dev.vedette.store.state.disk.PersistenceState;
import dev.vedette.wire.rdb.RdbReader;
import dev.vedette.wire.rdb.RdbSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Loads an RDB into a new keyspace on a worker thread, and reports progress in {@link PersistenceState}. The caller
 * receives the result on the event loop and decides whether to swap it in. A failed load changes nothing.
 *
 * <p>If a replica has data, the master's RDB file is read twice. {@link DumpCheck} first validates it; only then is the
 * old dataset dropped and the new one built. The two are never in memory together, and an unusable RDB destroys
 * nothing.
 *
 * <p>Logs Redis's messages. The reason for refusing a master's RDB is logged only when it changes. All public methods
 * must be called on the event loop.
 */
public final class DumpLoader {

    /** Why an RDB is loaded. */
    public enum Purpose {
        /** Start-up as a master: expired keys are dropped. */
        START_AS_MASTER(true),
        /** Start-up as a replica: expired keys stay until the master deletes them. */
        START_AS_REPLICA(false),
        /** The base of an AOF: expired keys stay, because later commands may refer to them. */
        APPEND_ONLY_BASE(false),
        /** DEBUG RELOAD on a master that records no writes. */
        RELOAD(true),
        /** DEBUG RELOAD with replication or an AOF: expired keys stay, because their deletion must be in the stream. */
        RELOAD_IN_STREAM(false),
        /** A full sync. Commands are refused during the load. */
        FULL_SYNC(false),
        /** A full sync within the same replication history. The old dataset is served during the load. */
        FULL_SYNC_ASIDE(false);

        private final boolean dropsExpired;

        Purpose(boolean dropsExpired) {
            this.dropsExpired = dropsExpired;
        }

        boolean comesFromMaster() {
            return this == FULL_SYNC || this == FULL_SYNC_ASIDE;
        }

        boolean isStart() {
            return this == START_AS_MASTER || this == START_AS_REPLICA;
        }
    }

    public sealed interface Outcome {
        record Loaded(LoadedDump dump) implements Outcome {}

        record NoFile() implements Outcome {}

        /** The RDB cannot be loaded. The reason has been logged. */
        record Failed(String reason) implements Outcome {}

        /** The connection to the master broke. This has been logged. */
        record CutOff(String reason) implements Outcome {}

        /** See {@link Load#cancel}. */
        record Cancelled() implements Outcome {}
    }

    /** A load in progress. */
    public interface Load {
        /** Cancels the load as soon as possible. The callback still receives an outcome. */
        void cancel();
    }

    /** Compiles function libraries to validate them. */
    @FunctionalInterface
    public interface FunctionCheck {
        /** Calls {@code then} on the event loop with the compile error, or null. Waits until no script is running. */
        void check(List<byte[]> sources, Consumer<@Nullable String> then);
    }

    /** A cancelled load ends within this time, however long key-load-delay is. */
    private static final long DELAY_STEP_MICROS = 20_000;
    /** Entries read per call. */
    private static final int ENTRIES_PER_CALL = 16;

    private static final Pattern NUMBER = Pattern.compile("\\d+");

    private final ServerConfig config;
    private final PersistenceState state;
    private final SnapshotEnvironment environment;
    private final FunctionCheck functions;
    private @Nullable EarlyLoad early;
    /** Why this master's last RDB was refused, with numbers masked; empty if it was not. */
    private String refusal = "";
    /** The value of key-load-delay, which also applies to a load in progress. Read by the worker thread. */
    private volatile int keyDelayMicros;

    public DumpLoader(
            ServerConfig config, PersistenceState state, SnapshotEnvironment environment, FunctionCheck functions) {
        this.config = config;
        this.state = state;
        this.environment = environment;
        this.functions = functions;
        this.keyDelayMicros = config.getInt("key-load-delay");
        config.afterChange(() -> keyDelayMicros = config.getInt("key-load-delay"), "key-load-delay");
    }

    /** Makes clients get LOADING errors from now on, before the load itself starts. */
    public void announce() {
        state.load.announce(environment.wallMillis().getAsLong());
    }

    /** Starts loading a file. {@code done} is called on the event loop. */
    public Load file(Path file, Purpose purpose, Consumer<Outcome> done) {
        return begin(new Loading(file, null, purpose, false, environment.log(), done));
    }

    /**
     * Starts loading the master's RDB from the socket, beside the old dataset. {@code done} is called on the event
     * loop.
     *
     * @param source may block on reads
     */
    public Load source(RdbSource source, Purpose purpose, Consumer<Outcome> done) {
        BufferedLog log = new BufferedLog(environment.log());
        if (refusal.isEmpty()) {
            log.release();
        }
        return begin(new Loading(null, source, purpose, false, log, outcome -> {
            if (recordOutcome(outcome)) {
                log.release();
            }
            done.accept(outcome);
        }));
    }

    /**
     * Starts reading the master's RDB while it is still arriving, so that little work remains for {@link #received}.
     * Clients see no effect until then.
     *
     * @param file the file being received
     * @param arriving ends when the transfer is complete, and throws if it is aborted
     * @param build true to build the keyspace already, which needs memory beside the old dataset; false only to
     *     validate
     */
    public void ahead(Path file, RdbSource arriving, boolean build) {
        dropAhead();
        if (!build) {
            early = new Replacement(file).start(arriving);
        } else if (keyDelayMicros == 0) { // tests delay a load in order to observe it
            StreamingLoad started = new StreamingLoad(file, arriving);
            early = started;
            environment.workers().execute(started.loading);
        }
    }

    /** Cancels the work started by {@link #ahead}. */
    public void dropAhead() {
        EarlyLoad started = early;
        early = null;
        if (started != null) {
            started.cancel();
        }
    }

    /**
     * Loads the master's complete RDB file. Both callbacks run on the event loop.
     *
     * @param dropOldData called between validation and loading, to drop the old dataset; not called if {@link #ahead} has
     *     already built the keyspace
     */
    public Load received(Path file, Runnable dropOldData, Consumer<Outcome> done) {
        EarlyLoad started = early;
        if (started == null || !started.reads(file)) {
            dropAhead();
            started = new Replacement(file).start(null);
        }
        early = null;
        started.attach(dropOldData, done);
        return started;
    }

    /** Makes the next refusal appear in the log even if its reason is unchanged. */
    public void forgetRefusal() {
        refusal = "";
    }

    /** Replaces the keyspace's content, the function libraries and the index definitions with the dump's. */
    public void adopt(LoadedDump dump, Keyspace keyspace) {
        keyspace.adopt(dump.keyspace());
        state.setFunctionLibraries(dump.functions());
        state.definitions.loaded(dump.definitions());
        state.site.setPositions(dump.standby());
    }

    private boolean usesChecksum() {
        return config.getBool("rdbchecksum") && !state.skipsChecksums();
    }

    /** Records the outcome for a master's RDB, and returns whether it should be logged. */
    private boolean recordOutcome(Outcome outcome) {
        String now = outcome instanceof Outcome.Failed(String reason)
                ? NUMBER.matcher(reason).replaceAll("n")
                : "";
        boolean isNew = now.isEmpty() || !now.equals(refusal);
        if (!(outcome instanceof Outcome.Cancelled || outcome instanceof Outcome.CutOff)) {
            refusal = now;
        }
        return isNew;
    }

    private Load begin(Loading loading) {
        publish(loading);
        environment.workers().execute(loading);
        return loading;
    }

    /** Makes this load visible in INFO and to clients. */
    private void publish(Loading loading) {
        loading.published = true;
        state.load.begin(
                environment.wallMillis().getAsLong(),
                loading.size(),
                loading.purpose.comesFromMaster(),
                loading.purpose == Purpose.FULL_SYNC_ASIDE);
    }

    private static void drop(Outcome outcome) {
        if (outcome instanceof Outcome.Loaded(LoadedDump dump)) {
            dump.keyspace().release();
        }
    }

    /** Work on a master's RDB that started before the transfer finished. Used on the event loop. */
    private interface EarlyLoad extends Load {
        boolean reads(Path file);

        /** Supplies the callbacks of {@link DumpLoader#received}, once the transfer is complete. */
        void attach(Runnable dropOldData, Consumer<Outcome> done);
    }

    /** Loads an RDB while it arrives. Used when the replica has no data to protect. */
    private final class StreamingLoad implements EarlyLoad {
        private final Path file;
        private final BufferedLog log = new BufferedLog(environment.log());
        private final Loading loading;
        private @Nullable Outcome outcome;
        private @Nullable Consumer<Outcome> done;
        private boolean cancelled;

        StreamingLoad(Path file, RdbSource arriving) {
            this.file = file;
            this.loading = new Loading(file, arriving, Purpose.FULL_SYNC, false, log, this::ended);
        }

        @Override
        public boolean reads(Path wanted) {
            return file.equals(wanted);
        }

        @Override
        public void attach(Runnable dropOldData, Consumer<Outcome> onDone) {
            done = onDone;
            if (refusal.isEmpty()) {
                log.release();
            }
            Outcome already = outcome;
            if (already == null) {
                publish(loading);
            } else {
                environment.loop().execute(() -> deliver(onDone, already));
            }
        }

        private void ended(Outcome result) {
            outcome = result;
            if (done != null) {
                deliver(done, result);
            } else if (cancelled) {
                drop(result);
            }
        }

        private void deliver(Consumer<Outcome> onDone, Outcome result) {
            if (recordOutcome(result)) {
                log.release();
            }
            onDone.accept(result);
        }

        @Override
        public void cancel() {
            cancelled = true;
            loading.cancel();
            if (outcome != null && done == null) {
                drop(outcome);
            }
        }
    }

    /**
     * Replaces an existing dataset, in these steps: validate the RDB (possibly while it arrives), wait for the load
     * request, compile the functions, drop the old dataset, load.
     */
    private final class Replacement implements EarlyLoad {
        private final Path file;
        private final BufferedLog log = new BufferedLog(environment.log());
        private final DumpReading reading = new DumpReading(Purpose.FULL_SYNC, usesChecksum(), log);
        private @Nullable Runnable dropOldData;
        private @Nullable Consumer<Outcome> done;
        private @Nullable Runnable checked;
        private @Nullable Load loading;

        Replacement(Path file) {
            this.file = file;
        }

        /** Starts validating the file, or the transfer if it is still arriving. */
        Replacement start(@Nullable RdbSource arriving) {
            environment.workers().execute(() -> check(arriving));
            return this;
        }

        /** Runs on the worker thread. */
        private void check(@Nullable RdbSource arriving) {
            Scheduling.yieldToOthers();
            DumpCheck check = new DumpCheck(config, MemoryBounds.ofProcess(), reading, log);
            Outcome failure = arriving == null ? reading.file(file, check) : reading.arriving(arriving, check);
            if (failure == null && check.isUnsure()) {
                failure = reading.file(file, check.again());
            }
            Outcome found = failure;
            List<byte[]> sources = check.functions();
            environment.loop().execute(() -> {
                checked = () -> compileFunctions(found, sources);
                continueIfReady();
            });
        }

        @Override
        public boolean reads(Path wanted) {
            return file.equals(wanted);
        }

        @Override
        public void attach(Runnable onValidated, Consumer<Outcome> onDone) {
            dropOldData = onValidated;
            done = onDone;
            environment.loop().execute(this::continueIfReady);
        }

        private void continueIfReady() {
            Runnable next = checked;
            if (next != null && done != null) {
                checked = null;
                next.run();
            }
        }

        private void compileFunctions(@Nullable Outcome failure, List<byte[]> sources) {
            if (failure != null) {
                end(failure);
                return;
            }
            functions.check(sources, error -> {
                if (error == null) {
                    load();
                } else {
                    end(badLibrary(error, Purpose.FULL_SYNC, log));
                }
            });
        }

        private void load() {
            Runnable drop = dropOldData;
            if (reading.isCancelled() || drop == null) {
                end(new Outcome.Cancelled());
                return;
            }
            drop.run();
            loading = begin(new Loading(file, null, Purpose.FULL_SYNC, true, environment.log(), this::end));
        }

        private void end(Outcome outcome) {
            Consumer<Outcome> onDone = done;
            if (recordOutcome(outcome) && outcome instanceof Outcome.Failed) {
                log.release();
            }
            if (onDone != null) {
                onDone.accept(outcome);
            }
        }

        @Override
        public void cancel() {
            reading.cancel();
            if (loading != null) {
                loading.cancel();
            }
        }
    }

    private static Outcome badLibrary(String error, Purpose purpose, System.Logger log) {
        log.log(WARNING, "Failed loading library, " + error);
        if (purpose.isStart()) {
            log.log(WARNING, "Short read or OOM loading DB. Unrecoverable error, aborting now.");
        }
        return new Outcome.Failed("Failed loading library, " + error);
    }

    /** Builds a keyspace from one dump. */
    private final class Loading implements Runnable, Load, DumpReading.Pass {
        private final @Nullable Path file;
        private final @Nullable RdbSource live;
        private final Purpose purpose;
        private final System.Logger log;
        private final Consumer<Outcome> done;
        private final boolean checked;
        private final DumpReading reading;
        private final KeyspaceBuilder builder;
        private final HeapLimit heapLimit =
                HeapLimit.forLoads(new JavaHeap(), Runtime.getRuntime().maxMemory());
        private final long beganNanos = System.nanoTime();
        private long keysDelayed;
        private long bytesRead;
        private volatile boolean published;

        /**
         * @param file a complete file, a growing one if {@code live} is set, or null for a diskless load
         * @param checked whether the checksum and the functions have already been validated
         */
        Loading(
                @Nullable Path file,
                @Nullable RdbSource live,
                Purpose purpose,
                boolean checked,
                System.Logger log,
                Consumer<Outcome> done) {
            this.file = file;
            this.live = live;
            this.purpose = purpose;
            this.log = log;
            this.done = done;
            this.checked = checked;
            this.reading = new DumpReading(purpose, !checked && usesChecksum(), log);
            this.builder = new KeyspaceBuilder(
                    config,
                    purpose.dropsExpired ? KeyspaceBuilder.Expired.DROP : KeyspaceBuilder.Expired.KEEP,
                    false,
                    environment.wallMillis().getAsLong(),
                    log);
        }

        long size() {
            try {
                return file == null ? 0 : Files.size(file);
            } catch (IOException unreadable) {
                return 0;
            }
        }

        @Override
        public void cancel() {
            reading.cancel();
        }

        // -------------------------------------------------------------- on the worker

        @Override
        public void run() {
            if (purpose.comesFromMaster()) {
                Scheduling.yieldToOthers();
            }
            Outcome failure = read();
            if (failure != null) {
                builder.keyspace().release();
                environment.loop().execute(() -> end(failure));
                return;
            }
            builder.logDone();
            LoadedDump dump = new LoadedDump(
                    builder.keyspace(),
                    builder.keysLoaded(),
                    builder.dropped(),
                    builder.functions(),
                    builder.definitions(),
                    builder.standby(),
                    builder.point(),
                    builder.isAofBase(),
                    builder.hasExpiredKeys(),
                    bytesRead,
                    TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos));
            environment.loop().execute(() -> loaded(dump));
        }

        private @Nullable Outcome read() {
            if (live == null) {
                return reading.file(Objects.requireNonNull(file), this);
            }
            return file == null ? reading.stream(live, this) : reading.arriving(live, this);
        }

        @Override
        public boolean next(RdbReader reader) throws IOException {
            boolean more = readEntries(reader);
            advanced(reader.position());
            return more;
        }

        @Override
        public void advanced(long bytes) throws FatalDumpException {
            if (heapLimit.isReached()) {
                throw new FatalDumpException("Not enough memory for the data set: the Java heap is full after "
                        + builder.keysLoaded() + " keys. " + HeapLimit.REMEDY);
            }
            bytesRead = bytes;
            if (published) {
                state.load.advanced(bytes, builder.usedMemoryBytes(), builder.keysLoaded());
            }
        }

        /** A separate, frequently called method, so that the JIT compiles it before the first large load. */
        private boolean readEntries(RdbReader reader) throws IOException {
            int delayMicros = keyDelayMicros;
            for (int i = 0; i < ENTRIES_PER_CALL; i++) {
                if (reading.isCancelled() || !reader.next(builder)) {
                    return false;
                }
                if (delayMicros != 0 && builder.keys() != keysDelayed) {
                    keysDelayed = builder.keys();
                    delay(keysDelayed, delayMicros);
                }
            }
            return true;
        }

        @Override
        public void end() throws IOException {
            builder.settle();
        }

        private void delay(long keys, int delayMicros) {
            try {
                if (delayMicros > 0) {
                    long left = delayMicros;
                    while (left > 0 && keyDelayMicros != 0 && !reading.isCancelled()) {
                        TimeUnit.MICROSECONDS.sleep(Math.min(left, DELAY_STEP_MICROS));
                        left -= DELAY_STEP_MICROS;
                    }
                } else if (keys % -(long) delayMicros == 0) {
                    TimeUnit.MICROSECONDS.sleep(1);
                }
            } catch (InterruptedException stopped) {
                reading.cancel();
            }
        }

        // -------------------------------------------------------------- on the event loop

        private void loaded(LoadedDump dump) {
            if (checked || dump.functions().isEmpty()) {
                end(new Outcome.Loaded(dump));
                return;
            }
            functions.check(dump.functions(), error -> {
                if (error == null) {
                    end(new Outcome.Loaded(dump));
                } else {
                    dump.keyspace().release();
                    end(badLibrary(error, purpose, log));
                }
            });
        }

        private void end(Outcome outcome) {
            if (published) {
                state.load.end();
            }
            if (outcome instanceof Outcome.Loaded(LoadedDump dump)) {
                state.load.countKeys(dump.keysLoaded(), dump.dropped().size());
            }
            done.accept(outcome);
        }
    }
}
