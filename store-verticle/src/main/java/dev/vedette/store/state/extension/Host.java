package dev.vedette.store.state.extension;

import static java.lang.System.Logger.Level.ERROR;

import dev.vedette.keyspace.Database;
import dev.vedette.keyspace.Entries;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.extension.CacheSpace;
import dev.vedette.store.extension.Extension;
import dev.vedette.store.extension.ExtensionHost;
import dev.vedette.store.extension.ExtensionState;
import dev.vedette.store.extension.FreeMemory;
import dev.vedette.store.extension.JsonDocument;
import dev.vedette.store.extension.KeyContent;
import dev.vedette.store.extension.KeyView;
import dev.vedette.store.extension.QueryThreads;
import dev.vedette.store.extension.Shards;
import dev.vedette.store.platform.heap.HeapGrowth;
import dev.vedette.store.state.client.Pauses;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.session.ByteKey;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Serves one extension's state in one server, and collects the changes of the keys that it watches. */
final class Host implements ExtensionHost {

    /** More changed keys are reported before the next command, so that backpressure takes effect within a pipeline. */
    private static final int UNREPORTED_KEYS_MAX = 64;

    final Extension extension;
    private final Instance instance;
    private final Database database;
    private final Pauses pauses;
    private final HostServices services;
    private final JsonDocument.PathSyntax paths;
    private final Supplier<QueryThreads> queryThreads;
    private final Runnable onInterestChanged;
    private final KeyViews views;

    /** Null only while the extension creates it. */
    private @Nullable ExtensionState state;

    private boolean watching;
    private LinkedHashSet<ByteKey> changed = new LinkedHashSet<>();
    private boolean reportScheduled;
    private boolean writersWait;
    private volatile boolean closed;

    /** @param onInterestChanged called when the result of {@link #observesKeys} may have changed */
    Host(
            Extension extension,
            Instance instance,
            Database database,
            Pauses pauses,
            HostServices services,
            JsonDocument.PathSyntax paths,
            Supplier<QueryThreads> queryThreads,
            Runnable onInterestChanged) {
        this.extension = extension;
        this.instance = instance;
        this.database = database;
        this.pauses = pauses;
        this.services = services;
        this.paths = paths;
        this.queryThreads = queryThreads;
        this.onInterestChanged = onInterestChanged;
        views = new KeyViews(database, services, onInterestChanged);
    }

    void createState() {
        state = extension.newState(this);
    }

    ExtensionState state() {
        return Objects.requireNonNull(state);
    }

    /** Recreates the state after the keys were replaced. */
    void reset(List<byte[][]> definitions) {
        invalidateViews();
        changed = new LinkedHashSet<>();
        resumeWriters();
        state().reset(definitions);
    }

    void close() {
        try {
            state().close();
        } finally {
            closed = true;
            invalidateViews();
        }
    }

    // ------------------------------------------------------------------ services

    @Override
    public void later(Runnable task) {
        if (!closed) {
            services.eventLoop().execute(() -> runBetweenCommands(task));
        }
    }

    @Override
    public void after(long delayMillis, Runnable task) {
        if (!closed) {
            instance.clock.after(delayMillis, () -> runBetweenCommands(task));
        }
    }

    private void runBetweenCommands(Runnable task) {
        services.afterScripts().execute(() -> {
            if (!closed) {
                instance.clock.tick();
                try {
                    task.run();
                } catch (RuntimeException bug) {
                    logBug(bug);
                }
            }
        });
    }

    private void logBug(RuntimeException bug) {
        instance.log.log(ERROR, "Bug in the extension '" + extension.name() + "'", bug);
    }

    @Override
    public long nowMillis() {
        return database.keyspace().nowMillis();
    }

    @Override
    public System.Logger log() {
        return instance.log;
    }

    @Override
    public long integerDirective(String name) {
        return instance.config.getLong(name);
    }

    @Override
    public QueryThreads queryThreads() {
        return queryThreads.get();
    }

    @Override
    public FreeMemory freeMemory() {
        return services.freeMemory().get();
    }

    @Override
    public void limitGarbage(long freeBytes) {
        HeapGrowth.PROMOTED.collectIfScarce(freeBytes);
    }

    @Override
    public boolean evict() {
        return services.evict().getAsBoolean();
    }

    @Override
    public @Nullable String jsonPathError(String path) {
        return paths.pathError(path);
    }

    @Override
    public boolean isLoading() {
        return services.persistence().load.isBlocking()
                && !services.persistence().load.isAsync();
    }

    /** Servers that share a directory differ in the name of a data file. */
    @Override
    public CacheSpace cacheSpace() {
        ServerConfig config = instance.config;
        int dataFiles = Objects.hash(
                config.getString("dbfilename"), config.getString("appenddirname"), config.getString("appendfilename"));
        boolean persistent = config.getBool("appendonly")
                || !config.savePoints().isEmpty()
                || services.persistence().bgsave.runs() > 0;
        return new CacheSpace(
                config.resolve(extension.name() + "-cache-" + Integer.toHexString(dataFiles)),
                persistent,
                2 * services.usedBytes().getAsLong(),
                services.persistence().replacements(config.getBool("appendonly")));
    }

    @Override
    public @Nullable Shards shards() {
        return services.shards().get();
    }

    // ------------------------------------------------------------------ reading keys

    @Override
    public @Nullable KeyContent read(byte[] key) {
        return views.readCurrent(key);
    }

    @Override
    public long scanKeys(long cursor, int count, Consumer<byte[]> action) {
        return database.scanAll(cursor, count, entry -> action.accept(Entries.key(entry)));
    }

    @Override
    public long keyCount() {
        return database.size();
    }

    @Override
    public KeyView openView() {
        KeyView view = views.open();
        onInterestChanged.run();
        return view;
    }

    void invalidateViews() {
        views.invalidateAll();
    }

    long viewBytes() {
        return views.bytes();
    }

    // ------------------------------------------------------------------ changes

    @Override
    public void watchKeys(boolean any) {
        watching = any;
        views.widen();
        resumeWriters();
        onInterestChanged.run();
    }

    boolean observesKeys() {
        return watching || !views.isEmpty();
    }

    /** Records that a key is about to change. The entry is null if the key holds no document, or was passed before. */
    void beforeChange(byte[] key, int offset, int length, @Nullable Object entry) {
        ByteKey name = new ByteKey(Arrays.copyOfRange(key, offset, offset + length));
        boolean watched = watching && state().watches(name.bytes());
        if (watched || views.hasWideViews()) {
            views.preserve(name, entry);
        }
        if (watched && changed.add(name) && !reportScheduled) {
            reportScheduled = true;
            later(() -> {
                reportScheduled = false;
                views.measureAllowance();
                reportChanges();
            });
        }
    }

    @Override
    public void reportChanges() {
        boolean grown = changed.size() > 16 * UNREPORTED_KEYS_MAX;
        // The state may call this method again.
        while (!changed.isEmpty()) {
            try {
                state().keyChanged(changed.removeFirst().bytes());
            } catch (RuntimeException bug) {
                logBug(bug);
            }
        }
        if (grown) {
            changed = new LinkedHashSet<>();
        }
    }

    void reportIfMany() {
        if (changed.size() >= UNREPORTED_KEYS_MAX) {
            reportChanges();
        }
    }

    // ------------------------------------------------------------------ backpressure

    /** Returns whether a writer of the key must wait. If so, {@link #resumeWriters} resumes the postponed clients. */
    boolean postponesWriter(byte[] key) {
        boolean waits = state().holdsWriters(key);
        writersWait |= waits;
        return waits;
    }

    @Override
    public void resumeWriters() {
        if (writersWait) {
            writersWait = false;
            later(pauses::resumeClients);
        }
    }
}
