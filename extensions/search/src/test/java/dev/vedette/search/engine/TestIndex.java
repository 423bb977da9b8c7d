package dev.vedette.search.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vedette.commands.Args;
import dev.vedette.search.document.RawDocument;
import dev.vedette.search.document.TestContent;
import dev.vedette.search.limits.Deadline;
import dev.vedette.search.limits.MemoryBudget;
import dev.vedette.search.limits.Scheduler;
import dev.vedette.search.query.Node;
import dev.vedette.search.query.QueryParser;
import dev.vedette.search.query.QueryText;
import dev.vedette.search.schema.Attribute;
import dev.vedette.search.schema.DefinitionParser;
import dev.vedette.search.schema.IndexDefinition;
import dev.vedette.store.extension.KeyContent;
import dev.vedette.store.extension.QueryThreads;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** An engine on JSON documents without a store. Each attribute's path is {@code $.NAME}. */
final class TestIndex implements AutoCloseable {

    final Scheduler scheduler = new Scheduler(new QueryThreads());
    final MemoryBudget budget = new MemoryBudget();
    final CompletableFuture<Throwable> failure = new CompletableFuture<>();
    final IndexDefinition definition;
    final IndexEngine engine;

    /** @param attributes each a name and its declaration, such as {@code t TEXT NOSTEM} */
    TestIndex(String... attributes) {
        this(define("", attributes));
    }

    TestIndex(IndexDefinition definition) {
        this.definition = definition;
        this.engine = new IndexEngine(definition, null, scheduler, budget, () -> {}, failure::complete);
    }

    static IndexDefinition define(String options, String... attributes) {
        StringBuilder command = new StringBuilder("FT.CREATE i ON JSON " + options + " SCHEMA");
        for (String attribute : attributes) {
            command.append(" $.").append(attribute.split(" ")[0]).append(" AS ").append(attribute);
        }
        return DefinitionParser.create(Args.of(command.toString().split(" +")), _ -> null);
    }

    Attribute field(String name) {
        return Objects.requireNonNull(definition.attribute(name));
    }

    /** @param pairs names and values; a list stands for several matches of the path */
    void put(String key, Object... pairs) {
        Map<String, List<byte[]>> matches = new HashMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            List<?> values = pairs[i + 1] instanceof List<?> list ? list : List.of(pairs[i + 1]);
            matches.put(
                    "$." + pairs[i],
                    values.stream().map(value -> json(value).getBytes(UTF_8)).toList());
        }
        KeyContent content = new TestContent(-1, path -> matches.getOrDefault(path, List.of()), Map.of(), Map.of());
        engine.put(Objects.requireNonNull(RawDocument.copy(definition, key.getBytes(UTF_8), content, 0)));
    }

    void remove(String key) {
        engine.remove(key.getBytes(UTF_8));
    }

    IndexSnapshot snapshot() {
        return engine.snapshot().join();
    }

    Node parse(String query) {
        return QueryParser.parse(new QueryText(query, 2, Map.of(), false, false, List.of(), -1, false), definition);
    }

    static HitRequest request(Node query, HitRequest.@Nullable Order order, @Nullable BitSet slots) {
        return new HitRequest(
                query, "english", "BM25STD", order, 100_000, null, slots, Deadline.afterMillis(0, () -> true));
    }

    Hits search(HitRequest request) {
        try (IndexSnapshot snapshot = snapshot()) {
            return snapshot.search(request);
        }
    }

    Hits search(Node query) {
        return search(request(query, null, null));
    }

    /** Returns the matching keys, sorted and separated by spaces. */
    String matches(String query) {
        return String.join(" ", keys(search(parse(query))).stream().sorted().toList());
    }

    static List<String> keys(Hits hits) {
        return hits.hits().stream().map(hit -> new String(hit.key(), UTF_8)).toList();
    }

    @Override
    public void close() {
        engine.close();
        scheduler.close();
    }

    private static String json(Object value) {
        return switch (value) {
            case String text -> '"' + text + '"';
            case float[] vector -> Arrays.toString(vector);
            default -> value.toString();
        };
    }
}
