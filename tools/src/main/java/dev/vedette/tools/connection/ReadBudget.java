package dev.vedette.tools.connection;

import dev.vedette.client.Endpoint;
import dev.vedette.info.InfoFields;
import dev.vedette.socket.RawConnection;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Quoting;
import dev.vedette.tools.command.ToolException;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Limits the bytes that a tool requests from one server at a time, and counts the server's evictions. Every read of values goes
 * through {@link #plan}. The connector keeps one budget per server for all its connections. Keys have one byte per char. Thread-safe.
 */
public final class ReadBudget {

    /** The server's clients change its free memory, so an older figure is read again. */
    private static final long REFRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** A server that has stopped replying must not delay a tool's last lines for long. */
    private static final long SAMPLE_MILLIS = 3000;

    /** Sends commands to the server, with the keys' database selected, and returns their replies. */
    @FunctionalInterface
    public interface Commands {
        List<Reply> pipeline(List<byte[][]> commands) throws ToolException;
    }

    /**
     * Keys whose values may be requested in one round trip.
     *
     * @param oversized true for a single value that must be read in pages, or else with {@link #readWhole}
     */
    public record Batch(List<String> keys, ValueSize size, boolean oversized) {}

    private final Connector connector;
    private final Endpoint server;
    private final EvictionCount evictions = new EvictionCount();
    private final Map<List<String>, Boolean> capabilities = new ConcurrentHashMap<>();
    private final Object oversizedRead = new Object();
    private volatile Headroom headroom = Headroom.of(InfoFields.EMPTY);
    private volatile long refreshNanos = System.nanoTime();
    private volatile boolean replica;

    ReadBudget(Connector connector, Endpoint server) {
        this.connector = connector;
        this.server = server;
    }

    /** Takes the reply to an INFO that was sent at this {@link System#nanoTime}. */
    public void observe(InfoFields info, long sentNanos) {
        headroom = Headroom.of(info);
        replica = info.text("role").equals("slave");
        refreshNanos = sentNanos + REFRESH_NANOS;
        evictions.sample(info, sentNanos, System.nanoTime());
    }

    /** Observes the server on a new connection. Returns false if it is unreachable or refuses INFO. */
    public boolean sample() {
        long sentNanos = System.nanoTime();
        try (RawConnection connection = connector.openRaw(server, SAMPLE_MILLIS)) {
            InfoFields info = InfoFields.parse(connection.call("INFO").text());
            // An error has no role, and neither has a sentinel.
            if (info.text("role").isEmpty()) {
                return false;
            }
            observe(info, sentNanos);
            return true;
        } catch (IOException | ToolException unavailable) {
            return false;
        }
    }

    /** Takes a last sample. Returns a sentence if the server has evicted keys since the first one, or may have. */
    Optional<String> describeEvictions() {
        return Optional.ofNullable(evictions.describe(sample())).map(text -> server + " " + text);
    }

    /** Returns whether the server runs this command. Each is probed once. */
    boolean works(String... command) throws ToolException {
        Boolean known = capabilities.get(List.of(command));
        if (known == null) {
            try (Probe probe = new Probe(connector, server)) {
                known = probe.works(List.of(command));
            }
            capabilities.put(List.of(command), known);
        }
        return known;
    }

    Headroom headroom(Commands commands) throws ToolException {
        if (System.nanoTime() - refreshNanos >= 0) {
            refresh(commands);
        }
        return headroom;
    }

    private void refresh(Commands commands) throws ToolException {
        long sentNanos = System.nanoTime();
        Reply info = commands.pipeline(List.<byte[][]>of(ByteText.bytes(List.of("INFO"))))
                .getFirst();
        if (!info.isError()) {
            observe(InfoFields.parse(ServerReader.text(info)), sentNanos);
        }
    }

    /** Measures the values, and divides the keys into batches in their order. */
    List<Batch> plan(Commands commands, List<String> keys) throws ToolException {
        Headroom now = headroom(commands);
        return divide(keys, sizes(commands, keys, now), now.batchBytes(), now.valueBytes());
    }

    /**
     * Divides the keys into the largest groups that one transaction may read, in their order.
     *
     * @throws ToolException with the status of a refusal, if a single value would make the server evict keys
     */
    public List<List<String>> planTransactions(Commands commands, List<String> keys) throws ToolException {
        Headroom now = headroom(commands);
        List<List<String>> groups = new ArrayList<>();
        for (Batch batch : divide(keys, sizes(commands, keys, now), now.valueBytes(), now.valueBytes())) {
            if (batch.oversized()) {
                requireTolerable(batch);
            }
            groups.add(batch.keys());
        }
        return groups;
    }

    private List<ValueSize> sizes(Commands commands, List<String> keys, Headroom now) throws ToolException {
        if (keys.isEmpty()) {
            return List.of();
        }
        if (works("MEMORY", "USAGE", Probe.KEY, "SAMPLES", "0")) {
            return ValueSize.measure(commands, keys, now.evicts());
        }
        return ValueSize.estimate(commands, keys, now.evicts(), now.evicts() && works("OBJECT", "ENCODING", Probe.KEY));
    }

    static List<Batch> divide(List<String> keys, List<ValueSize> sizes, long batchBytes, long valueBytes) {
        List<Batch> batches = new ArrayList<>();
        for (int from = 0, to; from < keys.size(); from = to) {
            long likely = sizes.get(from).likelyBytes();
            long worst = sizes.get(from).worstBytes();
            for (to = from + 1; to < keys.size(); to++) {
                ValueSize next = sizes.get(to);
                if (likely + next.likelyBytes() > batchBytes || worst + next.worstBytes() > valueBytes) {
                    break;
                }
                likely += next.likelyBytes();
                worst += next.worstBytes();
            }
            batches.add(new Batch(keys.subList(from, to), new ValueSize(likely, worst), worst > valueBytes));
        }
        return batches;
    }

    /** Sends the commands that read the batch. Refuses an oversized value that would make the server evict keys. */
    List<Reply> readWhole(Commands commands, Batch batch, List<byte[][]> reads) throws ToolException {
        if (!batch.oversized()) {
            return commands.pipeline(reads);
        }
        // Such a value may take most of the free memory, so two connections must not read one each.
        synchronized (oversizedRead) {
            if (batch.size().isMeasured() && !headroom.tolerates(batch.size().likelyBytes())) {
                // The last figure may include the reply to another connection.
                refresh(commands);
            }
            requireTolerable(batch);
            return commands.pipeline(reads);
        }
    }

    /** A guess is no reason to refuse, and by default a replica evicts nothing. */
    private void requireTolerable(Batch batch) throws ToolException {
        Headroom now = headroom;
        long bytes = batch.size().likelyBytes();
        if (batch.size().isMeasured() && !replica && !now.tolerates(bytes)) {
            throw ToolException.refused(
                    "reading the key " + Quoting.quote(batch.keys().getFirst()) + " would make "
                            + server + " evict keys: it takes " + bytes + " bytes in one reply, and " + now.freeBytes()
                            + " are free below maxmemory. Raise maxmemory, set maxmemory-policy to noeviction, or read a replica");
        }
    }
}
