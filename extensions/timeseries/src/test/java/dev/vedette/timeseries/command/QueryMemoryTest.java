package dev.vedette.timeseries.command;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.commands.Args;
import dev.vedette.keyspace.Entries;
import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.store.extension.ModuleCall;
import dev.vedette.store.extension.ReplyWriter;
import dev.vedette.syntax.ByteText;
import dev.vedette.testkit.LiveHeap;
import dev.vedette.timeseries.series.SeriesValue;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.management.JMException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the estimate for GROUPBY with the objects that are live while its reply is written. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class QueryMemoryTest {

    private static final int SERIES = 2000;

    /** Covers the measurements themselves. */
    private static final long SLACK_BYTES = 48 << 10;

    private final MemoryServer server = new MemoryServer();
    private final MemoryClient client = server.client();

    @BeforeAll
    void fill() {
        server.store.dataset.changes.close();
        run("TS.CREATE long");
        run(IntStream.range(0, 1000)
                .mapToObj(i -> "long " + 100 * i + " 1")
                .collect(Collectors.joining(" ", "TS.MADD ", "")));
        for (int i = 0; i < SERIES; i++) {
            String labels = " LABELS kind cpu host h" + i;
            run("TS.ADD short" + i + " 1 1" + labels);
            run("COPY long long" + i);
            run("TS.ALTER long" + i + labels);
        }
    }

    @AfterAll
    void release() {
        server.release();
    }

    private void run(String command) {
        assertFalse(
                Objects.requireNonNull(client.command(command.split(" ", -1))).isError(), command);
    }

    private SeriesValue series(String key) {
        Object entry = server.store.dataset.keyspace.database(0).peekRaw(ByteText.bytes(key), 0, key.length());
        return (SeriesValue) Objects.requireNonNull(Entries.value(Objects.requireNonNull(entry)));
    }

    @ParameterizedTest
    @CsvSource({
        "short, kind, TS.MRANGE - +",
        "short, kind, TS.MREVRANGE - +",
        "short, host, TS.MRANGE - +",
        "long, kind, TS.MRANGE - + COUNT 3",
        "long, kind, TS.MREVRANGE - + COUNT 3",
        "long, kind, TS.MRANGE - + COUNT 3 AGGREGATION std.p 10",
        "long, kind, TS.MREVRANGE - + COUNT 3 AGGREGATION last 10 EMPTY",
        "long, kind, TS.MRANGE - + COUNT 3 AGGREGATION twa 10 EMPTY",
        "long, kind, TS.MREVRANGE - + COUNT 3 AGGREGATION twa 10 EMPTY"
    })
    void theEstimateCoversTheRealHeap(String prefix, String label, String range) throws JMException {
        String command = range + " FILTER kind=cpu GROUPBY " + label + " REDUCE sum";
        LabelQuery query = LabelQuery.parse(Args.of(command.split(" ", -1)));
        List<SeriesValue> selected =
                IntStream.range(0, SERIES).mapToObj(i -> series(prefix + i)).toList();
        ModuleCall call = proxy(ModuleCall.class, (_, method, _) -> {
            throw new AssertionError("unexpected call of " + method);
        });
        List<Match> matches = LabelQueryHandlers.matches(call, query, selected);
        // Initializes the classes that the query needs.
        new MatchReplies(query, proxy(ReplyWriter.class, new Writer(0))).write(matches.subList(0, 2));

        Writer writer = new Writer(3);
        LiveHeap before = LiveHeap.now();
        new MatchReplies(query, proxy(ReplyWriter.class, writer)).write(matches);
        LiveHeap peak = writer.heaps.stream()
                .max(Comparator.comparingLong(LiveHeap::bytes))
                .orElseThrow()
                .minus(before);

        long estimate = new QueryMemory(call, query).groupingBytes(selected);
        String sizes = "estimated " + estimate / SERIES + ", real " + peak.bytes() / SERIES + " bytes each: "
                + peak.largestPer(SERIES);
        assertTrue(peak.bytes() <= estimate + SLACK_BYTES, sizes);
        assertTrue(estimate <= 2 * peak.bytes(), sizes);
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    /** Discards a RESP2 reply. Measures the heap when a group's rows begin, and at each row's timestamp. */
    private static final class Writer implements InvocationHandler {
        final List<LiveHeap> heaps = new ArrayList<>();
        private final int measurementsMax;

        Writer(int measurementsMax) {
            this.measurementsMax = measurementsMax;
        }

        @Override
        public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws JMException {
            String name = method.getName();
            if (heaps.size() < measurementsMax && (name.equals("open") || name.equals("integer"))) {
                heaps.add(LiveHeap.now());
            }
            return switch (name) {
                case "protocol" -> 2;
                case "open" -> 0;
                case "isMuted" -> false;
                default -> null;
            };
        }
    }
}
