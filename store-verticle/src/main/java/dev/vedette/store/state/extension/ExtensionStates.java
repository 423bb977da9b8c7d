package dev.vedette.store.state.extension;

import static java.lang.System.Logger.Level.WARNING;

import dev.vedette.commands.Args;
import dev.vedette.keyspace.Database;
import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.KeyObserver;
import dev.vedette.keyspace.Value;
import dev.vedette.keyspace.ValueType;
import dev.vedette.store.config.InstalledExtensions;
import dev.vedette.store.extension.Extension;
import dev.vedette.store.extension.ExtensionState;
import dev.vedette.store.extension.QueryThreads;
import dev.vedette.store.extension.Shards;
import dev.vedette.store.state.client.Pauses;
import dev.vedette.store.state.disk.ExtensionDefinitions;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.session.BackgroundRead;
import dev.vedette.syntax.ByteText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** The {@link ExtensionState}s of one server. Each is created when it is first needed. Thread: the store's event loop. */
public final class ExtensionStates implements ExtensionDefinitions.Owner {

    public final IndexLoad indexLoad;

    private final Instance instance;
    private final Database database;
    private final Pauses pauses;
    private final List<Extension> installed = new ArrayList<>();
    private final KeyObserver observer = new Observer();
    private @Nullable HostServices services;

    /** One for each state. An array, because it is iterated for most commands. */
    private Host[] hosts = {};

    private @Nullable QueryThreads queryThreads;
    private @Nullable Executor backgroundReads;
    private boolean observing;
    private boolean closed;

    /** @param database database 0 */
    public ExtensionStates(Instance instance, Database database, Pauses pauses, BooleanSupplier loadingKeys) {
        this.instance = instance;
        this.database = database;
        this.pauses = pauses;
        indexLoad = new IndexLoad(instance, loadingKeys, this::isBuilding);
    }

    /** Must be called before the first state is created. */
    public void connect(HostServices hostServices) {
        services = hostServices;
    }

    /** Returns null outside cluster mode. */
    public @Nullable Shards shards() {
        return services == null ? null : services.shards().get();
    }

    public void install(Extension extension) {
        installed.add(extension);
    }

    /** Returns the state of an extension, or null if nothing has needed it yet. */
    public @Nullable ExtensionState existingState(String name) {
        for (Host host : hosts) {
            if (host.extension.name().equals(name)) {
                return host.state();
            }
        }
        return null;
    }

    /** Returns the state of an installed extension, and creates it if necessary. */
    public ExtensionState state(String name) {
        ExtensionState existing = existingState(name);
        if (existing != null) {
            return existing;
        }
        for (Extension extension : installed) {
            if (extension.name().equals(name)) {
                return create(extension).state();
            }
        }
        throw new IllegalArgumentException("extension not installed: " + name);
    }

    /** Creates the state that applies the definitions in the cluster's map. */
    public void followMap() {
        if (!closed) {
            installed.stream().filter(Extension::followsMap).forEach(extension -> state(extension.name()));
        }
    }

    private Host create(Extension extension) {
        if (closed) {
            throw new IllegalStateException("the server has stopped");
        }
        Host host = new Host(
                extension,
                instance,
                database,
                pauses,
                Objects.requireNonNull(services),
                path -> InstalledExtensions.jsonPathError(installed, path),
                this::queryThreads,
                this::updateObserver);
        host.createState();
        hosts = Arrays.copyOf(hosts, hosts.length + 1);
        hosts[hosts.length - 1] = host;
        updateObserver();
        // The AOF creates its indexes by commands.
        indexLoad.begin();
        return host;
    }

    public void saveCaches() {
        for (Host host : hosts) {
            host.state().saveCaches();
        }
    }

    /** Closes all states, because the server is stopping. Idempotent. */
    public void close() {
        closed = true;
        Host[] closing = hosts;
        hosts = new Host[0];
        updateObserver();
        for (Host host : closing) {
            host.close();
        }
        if (queryThreads != null) {
            queryThreads.close();
        }
    }

    // ------------------------------------------------------------------ definitions

    @Override
    public List<byte[][]> definitions() {
        List<byte[][]> all = new ArrayList<>();
        for (Host host : hosts) {
            all.addAll(host.state().definitions());
        }
        return List.copyOf(all);
    }

    /** Resets every state. A definition that cannot be restored is logged and skipped, so that the keys are still served. */
    @Override
    public void loaded(List<byte[][]> definitions) {
        resetAll(definitions);
        if (hosts.length > 0) {
            indexLoad.begin();
        }
    }

    private void resetAll(List<byte[][]> definitions) {
        if (closed) {
            return;
        }
        List<byte[][]> unclaimed = new ArrayList<>(definitions);
        for (Extension extension : installed) {
            List<byte[][]> own = claim(extension, unclaimed);
            if (!own.isEmpty() || hostOf(extension) != null) {
                reset(extension, own);
            }
        }
        for (byte[][] definition : unclaimed) {
            String name = commandName(definition);
            instance.log.log(
                    WARNING,
                    "Skipped a saved definition: no installed extension has the command '"
                            + (ByteText.isPrintable(name) ? name : "?") + "'. The next save will omit the definition.");
        }
    }

    /** Removes the definitions whose command belongs to the extension from the list, and returns them. */
    private static List<byte[][]> claim(Extension extension, List<byte[][]> definitions) {
        if (definitions.isEmpty()) {
            return List.of();
        }
        List<String> names =
                extension.commands().stream().map(command -> command.name()).toList();
        List<byte[][]> own = definitions.stream()
                .filter(definition -> names.contains(commandName(definition)))
                .toList();
        definitions.removeIf(definition -> names.contains(commandName(definition)));
        return own;
    }

    private static String commandName(byte[][] definition) {
        return definition.length == 0 ? "" : ByteText.lower(ByteText.of(definition[0]));
    }

    private @Nullable Host hostOf(Extension extension) {
        for (Host host : hosts) {
            if (host.extension.name().equals(extension.name())) {
                return host;
            }
        }
        return null;
    }

    private void reset(Extension extension, List<byte[][]> definitions) {
        try {
            Host host = hostOf(extension);
            (host == null ? create(extension) : host).reset(definitions);
        } catch (RuntimeException invalid) {
            instance.log.log(
                    WARNING, "Could not restore all definitions of the extension '" + extension.name() + "'", invalid);
        }
    }

    /** Returns whether some state {@linkplain ExtensionState#isBuilding is being built}. */
    public boolean isBuilding() {
        return Arrays.stream(hosts).anyMatch(host -> host.state().isBuilding());
    }

    /** Discards all definitions. Call after database 0 was emptied. */
    public void flushed() {
        loaded(List.of());
    }

    /** Rebuilds all states from their definitions. Call after database 0 was swapped. */
    public void swapped() {
        resetAll(definitions());
    }

    // ------------------------------------------------------------------ changes and backpressure

    private void updateObserver() {
        observing = false;
        for (Host host : hosts) {
            observing |= host.observesKeys();
        }
        database.setObserver(observing ? observer : null);
    }

    /** Returns false if no key is watched. The other methods for backpressure then need not be called. */
    public boolean isWatching() {
        return observing;
    }

    /** Reports the changed keys if many have accumulated, and returns whether some state is backed up. Call between commands. */
    public boolean checkBacklog() {
        boolean backedUp = false;
        for (Host host : hosts) {
            host.reportIfMany();
            backedUp |= host.state().isBackedUp();
        }
        return backedUp;
    }

    /** Returns whether a write to this key argument must be postponed. Postponed clients are resumed when a backlog shrinks. */
    public boolean postponesWriter(Args args, int arg) {
        for (Host host : hosts) {
            if (host.postponesWriter(args.bytes(arg))) {
                return true;
            }
        }
        return false;
    }

    private QueryThreads queryThreads() {
        if (queryThreads == null) {
            queryThreads = new QueryThreads();
        }
        return queryThreads;
    }

    /** Starts to read a value on a query thread. The postponed clients are resumed when that ends. */
    public BackgroundRead readInBackground(Value value, Supplier<?> work) {
        if (backgroundReads == null) {
            backgroundReads = queryThreads().newLane();
        }
        BackgroundRead read = new BackgroundRead(value, work, this::resumeClientsLater);
        backgroundReads.execute(read);
        return read;
    }

    /** Resumes the postponed clients in a later event-loop iteration. Thread-safe. */
    public void resumeClientsLater() {
        HostServices connected = Objects.requireNonNull(services);
        connected.eventLoop().execute(() -> connected.afterScripts().execute(pauses::resumeClients));
    }

    private final class Observer implements KeyObserver {

        @Override
        public boolean observes(ValueType type) {
            return type == ValueType.HASH || type == ValueType.MODULE;
        }

        @Override
        public void beforeChange(Object entry) {
            byte[] key = Entries.keyArray(entry);
            for (Host host : hosts) {
                host.beforeChange(key, Entries.keyOffset(entry), Entries.keyLength(entry), entry);
            }
        }

        @Override
        public void beforeStore(byte[] key, int offset, int length) {
            for (Host host : hosts) {
                host.beforeChange(key, offset, length, null);
            }
        }

        @Override
        public void beforeReplacement() {
            for (Host host : hosts) {
                host.invalidateViews();
            }
        }
    }

    // ------------------------------------------------------------------ memory

    private long sum(ToLongFunction<Host> part) {
        long sum = 0;
        for (Host host : hosts) {
            sum += part.applyAsLong(host);
        }
        return sum;
    }

    /** Returns the states' share of used_memory. */
    public long memoryBytes() {
        return sum(host -> host.state().memoryBytes());
    }

    public long cursorBytes() {
        return sum(host -> host.state().cursorBytes());
    }

    public long heapBytes() {
        return sum(host -> host.state().heapBytes());
    }

    public long offHeapBytes() {
        return sum(host -> host.state().offHeapBytes());
    }

    public long failedParts() {
        return sum(host -> host.state().failedParts());
    }

    /** Returns the memory of old content in open views. It is not part of used_memory, because eviction would add to it. */
    public long viewBytes() {
        return sum(Host::viewBytes);
    }

    /** Reports the changed keys now, and returns the resulting decrease of {@link #memoryBytes}. */
    public long reportEviction() {
        long before = memoryBytes();
        for (Host host : hosts) {
            host.reportChanges();
        }
        return Math.max(0, before - memoryBytes());
    }
}
