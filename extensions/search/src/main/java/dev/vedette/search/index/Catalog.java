package dev.vedette.search.index;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vedette.commands.Args;
import dev.vedette.search.aggregate.Cursors;
import dev.vedette.search.cluster.ClusterDefinitions;
import dev.vedette.search.limits.MemoryBudget;
import dev.vedette.search.limits.MemoryBudget.Use;
import dev.vedette.search.limits.QueryMemory;
import dev.vedette.search.limits.Scheduler;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.rows.QueryRunner;
import dev.vedette.search.rows.ShardQueries;
import dev.vedette.search.schema.DefinitionParser;
import dev.vedette.search.schema.DefinitionWriter;
import dev.vedette.search.schema.IndexDefinition;
import dev.vedette.search.schema.LocalDefinitions;
import dev.vedette.store.extension.ExtensionHost;
import dev.vedette.store.extension.ExtensionState;
import dev.vedette.store.extension.ModuleCall;
import dev.vedette.store.extension.ReplyWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** All of search's state in one server: indexes, aliases, cursors and running queries. Thread: the event loop. */
public final class Catalog implements ExtensionState, LocalDefinitions {

    /** The name in MODULE LIST. */
    public static final String EXTENSION = "search";

    private final ExtensionHost host;
    private final Scheduler scheduler;
    private final MemoryBudget budget = new MemoryBudget();
    private final Indexes indexes;
    private final Queries queries;
    private final Cursors cursors;
    private final ClusterDefinitions clusterDefinitions;

    // Query threads add to these two.
    private final AtomicLong queryCount = new AtomicLong();
    private final AtomicLong queryNanos = new AtomicLong();
    private long cursorReads;

    public Catalog(ExtensionHost host) {
        scheduler = new Scheduler(host.queryThreads());
        this.host = host;
        indexes = new Indexes(host, scheduler, budget, this::advanced);
        queries = new Queries(host, indexes, scheduler, budget);
        cursors = new Cursors(host, new QueryMemory(budget));
        clusterDefinitions = new ClusterDefinitions(host, this);
    }

    public static Catalog of(ModuleCall call) {
        return (Catalog) call.state(EXTENSION);
    }

    private void advanced(LiveIndex index) {
        queries.advance(index.definition().name(), false);
    }

    public ExtensionHost host() {
        return host;
    }

    MemoryBudget budget() {
        return budget;
    }

    Scheduler scheduler() {
        return scheduler;
    }

    public List<String> names() {
        return indexes.all().stream().map(index -> index.definition().name()).toList();
    }

    @Override
    public @Nullable IndexDefinition find(String nameOrAlias) {
        LiveIndex index = indexes.find(nameOrAlias);
        return index == null ? null : index.definition();
    }

    /** Creates an index, or replaces and rebuilds the one of the same name. */
    @Override
    public void put(IndexDefinition definition) {
        IndexDefinition old = find(definition.name());
        boolean replaces = old != null && old.name().equals(definition.name());
        indexes.put(definition, replaces || !definition.options().contains(IndexDefinition.Option.SKIPINITIALSCAN));
    }

    /** Removes an index with its aliases and cursors. */
    @Override
    public void drop(String name) {
        // Queries that arrived earlier, perhaps through an alias that has moved since, still get their results.
        queries.advance(name, true);
        indexes.drop(name);
        cursors.dropIndex(name);
    }

    /**
     * Deletes an index's documents in this server, and propagates one DEL for each. Returns false if it has not finished: the
     * handler must then return without a reply, and the command runs again.
     */
    public boolean deleteDocuments(ModuleCall call, String name) {
        return DocumentDeletion.run(call, host, indexes, indexes.require(name));
    }

    /** Returns the index name of each alias. */
    public Map<String, String> aliases() {
        return indexes.aliases();
    }

    @Override
    public void setAlias(String alias, String index) {
        indexes.setAlias(alias, index);
    }

    @Override
    public void removeAlias(String alias) {
        indexes.removeAlias(alias);
    }

    public QueryRunner queries() {
        return (call, index, timeoutMillis, query) ->
                queries.runEverywhere(call, index, timeoutMillis, false, source -> {
                    long startNanos = System.nanoTime();
                    Consumer<ReplyWriter> result = query.run(source);
                    queryNanos.addAndGet(System.nanoTime() - startNanos);
                    queryCount.incrementAndGet();
                    return result;
                });
    }

    /** Counts a successful FT.CURSOR READ. */
    public void countCursorRead() {
        cursorReads++;
    }

    /** Returns the current statistics, without waiting for any index. */
    public SearchUsage usage() {
        List<SearchUsage.Index> each = indexes.all().stream()
                .map(index -> index.usage(
                        queries.unfinished(index), indexes.feeder().builds().contains(index)))
                .toList();
        return new SearchUsage(
                each, cursors.count(), queryCount.get(), cursorReads, TimeUnit.NANOSECONDS.toMillis(queryNanos.get()));
    }

    /** Returns a runner that does not wait for the initial scan. Its queries may use only the index's status. */
    public QueryRunner reports() {
        return (call, index, timeoutMillis, query) -> queries.runEverywhere(call, index, timeoutMillis, true, query);
    }

    public ShardQueries shardQueries() {
        return queries::runHere;
    }

    public Cursors cursors() {
        return cursors;
    }

    public ClusterDefinitions clusterDefinitions() {
        return clusterDefinitions;
    }

    // ------------------------------------------------------------------ ExtensionState

    @Override
    public List<byte[][]> definitions() {
        List<byte[][]> commands = new ArrayList<>();
        indexes.all().forEach(index -> commands.add(DefinitionWriter.command(index.definition())));
        aliases()
                .forEach((alias, index) -> commands.add(
                        new byte[][] {"FT.ALIASADD".getBytes(UTF_8), alias.getBytes(UTF_8), index.getBytes(UTF_8)}));
        return List.copyOf(commands);
    }

    /** Recreates every valid definition before it throws for an invalid one. */
    @Override
    public void reset(List<byte[][]> definitions) {
        clusterDefinitions.changedLocally();
        dropAll();
        List<String> invalid = new ArrayList<>();
        for (byte[][] definition : definitions) {
            Args command = Args.of(definition);
            try {
                recreate(command);
            } catch (SearchException refused) {
                invalid.add((command.count() > 1 ? command.text(1) : "") + ": " + refused.reply());
            }
        }
        if (!invalid.isEmpty()) {
            throw new IllegalArgumentException(String.join("; ", invalid));
        }
    }

    private void dropAll() {
        List.copyOf(aliases().keySet()).forEach(this::removeAlias);
        for (String name : names()) {
            indexes.drop(name);
            cursors.dropIndex(name);
        }
    }

    private void recreate(Args command) {
        if (command.count() > 2 && command.is(0, "ft.create")) {
            indexes.put(DefinitionParser.create(command, host::jsonPathError), true)
                    .markLoaded();
        } else if (command.count() == 3 && command.is(0, "ft.aliasadd")) {
            setAlias(
                    command.text(1),
                    indexes.require(command.text(2)).definition().name());
        } else {
            throw new SearchException("not a definition");
        }
    }

    @Override
    public boolean watches(byte[] key) {
        return !indexes.covering(key).isEmpty();
    }

    @Override
    public void keyChanged(byte[] key) {
        for (LiveIndex index : indexes.covering(key)) {
            indexes.feeder().keyChanged(index, key);
        }
    }

    @Override
    public boolean isBackedUp() {
        return indexes.feeder().hasLagging();
    }

    @Override
    public boolean holdsWriters(byte[] key) {
        return indexes.covering(key).stream().anyMatch(indexes.feeder()::holdsWriters);
    }

    @Override
    public boolean isBuilding() {
        return !indexes.feeder().builds().isEmpty();
    }

    @Override
    public int failedParts() {
        return indexes.supervisor().failedCount();
    }

    @Override
    public long memoryBytes() {
        return budget.bytes(Use.DOCUMENTS);
    }

    @Override
    public long cursorBytes() {
        return cursors.memoryBytes();
    }

    @Override
    public long heapBytes() {
        return budget.heapBytes();
    }

    @Override
    public long offHeapBytes() {
        return budget.offHeapBytes();
    }

    @Override
    public void saveCaches() {
        indexes.caches().saveBeforeShutdown();
    }

    @Override
    public void close() {
        queries.close();
        indexes.all().forEach(index -> index.close("ERR The server is stopping"));
        indexes.caches().close();
        scheduler.close();
    }
}
