package dev.vedette.tools.compare;

import static dev.vedette.tools.connection.ServerReader.text;

import dev.vedette.client.Endpoint;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Quoting;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.Connector;
import dev.vedette.tools.connection.Headroom;
import dev.vedette.tools.connection.PagedValue;
import dev.vedette.tools.connection.ReadBudget;
import dev.vedette.tools.connection.ServerReader;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.rdb.DumpPayload;
import dev.vedette.wire.resp.HashSlot;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PrimitiveIterator;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** The keys of a server, or of one node per shard. It sends only read commands, so it works on replicas and hosted services. */
public final class ServerKeys implements KeySource {

    private final Map<ServerReader, SlotSet> servers = new LinkedHashMap<>();
    private final ServerReader[] bySlot = new ServerReader[SlotSet.SLOTS];
    private final ValueHash hash = new ValueHash();
    private boolean exactExpiries = true;
    private Predicate<String> abandoned = _ -> false;

    /** Connects to each server. Its keys outside the given slots are ignored. */
    public ServerKeys(Connector connector, Map<Endpoint, SlotSet> shards) throws ToolException {
        try {
            for (Map.Entry<Endpoint, SlotSet> shard : shards.entrySet()) {
                ServerReader server = ServerReader.open(connector, shard.getKey());
                servers.put(server, shard.getValue());
                shard.getValue().bits().stream().forEach(slot -> bySlot[slot] = server);
                exactExpiries &= server.hasExactExpiries();
            }
        } catch (ToolException failure) {
            close();
            throw failure;
        }
    }

    /** Stops reading a large value as soon as its key matches. The returned state is then invalid. */
    public void abandon(Predicate<String> keys) {
        abandoned = keys;
    }

    public List<ServerReader> servers() {
        return List.copyOf(servers.keySet());
    }

    @Override
    public Map<Integer, Long> keyCounts() throws ToolException {
        return counts(ServerReader.KeyCount::keys);
    }

    /** Returns the number of keys without a TTL in each database that has some. */
    public Map<Integer, Long> persistentKeys() throws ToolException {
        return counts(count -> count.keys() - count.expiring());
    }

    private Map<Integer, Long> counts(ToLongFunction<ServerReader.KeyCount> measure) throws ToolException {
        Map<Integer, Long> counts = new TreeMap<>();
        for (ServerReader server : servers()) {
            server.keyCounts()
                    .forEach((database, count) -> counts.merge(database, measure.applyAsLong(count), Long::sum));
        }
        counts.values().removeIf(count -> count == 0);
        return counts;
    }

    @Override
    public void scan(IntPredicate databases, BatchReceiver receiver) throws ToolException {
        for (ServerReader server : servers()) {
            for (int database : server.keyCounts().keySet()) {
                if (databases.test(database)) {
                    scan(server, database, receiver);
                }
            }
        }
    }

    /** Passes each key of this type with its database. */
    public void forEachOfType(String type, ObjIntConsumer<String> receiver) throws ToolException {
        for (ServerReader server : servers()) {
            for (int database : server.keyCounts().keySet()) {
                scan(server, database, batch -> {
                    List<Reply> types = server.forEach(batch.keys(), "TYPE");
                    for (int i = 0; i < types.size(); i++) {
                        if (text(server.require(types.get(i), "TYPE")).equals(type)) {
                            receiver.accept(batch.keys().get(i), database);
                        }
                    }
                });
            }
        }
    }

    private void scan(ServerReader server, int database, BatchReceiver receiver) throws ToolException {
        server.scan(database, page -> {
            List<String> keys =
                    page.stream().filter(key -> server.equals(ownerOf(key))).toList();
            receiver.accept(batch(database, keys, KeyState.horizon(0)));
        });
    }

    @Override
    public List<KeyState> read(int database, List<String> keys, long horizonMillis) throws ToolException {
        Map<String, KeyState> states = HashMap.newHashMap(keys.size());
        for (Map.Entry<ServerReader, List<String>> shard : byOwner(keys)) {
            if (shard.getKey().select(database)) {
                read(shard.getKey(), shard.getValue(), horizonMillis, states);
            }
        }
        return keys.stream()
                .map(key -> states.getOrDefault(key, KeyState.MISSING))
                .toList();
    }

    /** Reads small values in batches, and each large one in pages. */
    private void read(ServerReader server, List<String> keys, long horizonMillis, Map<String, KeyState> states)
            throws ToolException {
        PrimitiveIterator.OfLong expiries = LongStream.of(server.expiries(keys)).iterator();
        for (ReadBudget.Batch batch : server.plan(keys)) {
            String first = batch.keys().getFirst();
            hash.reset(horizonMillis);
            // Even with enough free memory, the DUMP of a large value would block the server.
            if ((batch.oversized() || batch.size().likelyBytes() > Headroom.BATCH_BYTES_MAX)
                    && new PagedValue(server, first, hash, abandoned)
                            .read(text(server.call("TYPE", first)), batch.size())) {
                states.put(first, hash.state(expiries.nextLong()));
                continue;
            }
            List<byte[][]> commands = batch.keys().stream()
                    .map(key -> ByteText.bytes(List.of("DUMP", key)))
                    .toList();
            Iterator<Reply> dumps = server.readWhole(batch, commands).iterator();
            for (String key : batch.keys()) {
                hash.reset(horizonMillis);
                hashPayload(key, server.require(dumps.next(), "DUMP"));
                states.put(key, hash.state(expiries.nextLong()));
            }
        }
    }

    private void hashPayload(String key, Reply dump) throws ToolException {
        try {
            if (dump instanceof Reply.Bulk(byte[] payload)) {
                DumpPayload.read(payload, false, hash);
            }
        } catch (IOException invalid) {
            throw ToolException.failed("cannot read the key " + Quoting.quote(key) + " of " + locationOf(key), invalid);
        }
    }

    @Override
    public List<String> lacking(int database, List<String> keys) throws ToolException {
        List<String> lacking = new ArrayList<>();
        for (Map.Entry<ServerReader, List<String>> shard : byOwner(keys)) {
            ServerReader server = shard.getKey();
            List<String> own = shard.getValue();
            long[] exists = server.select(database) ? server.numbers(own, "EXISTS") : new long[own.size()];
            IntStream.range(0, own.size()).filter(i -> exists[i] == 0).forEach(i -> lacking.add(own.get(i)));
        }
        return lacking;
    }

    /** Returns the replies to PTTL for these keys, in any order. */
    public List<Long> timesToLive(int database, List<String> keys) throws ToolException {
        List<Long> times = new ArrayList<>();
        for (List<String> batch : Suspects.batches(keys)) {
            for (Map.Entry<ServerReader, List<String>> shard : byOwner(batch)) {
                if (shard.getKey().select(database)) {
                    LongStream.of(shard.getKey().numbers(shard.getValue(), "PTTL"))
                            .forEach(times::add);
                }
            }
        }
        return times;
    }

    @Override
    public List<Libraries> libraries() throws ToolException {
        List<Libraries> all = new ArrayList<>();
        for (Map.Entry<ServerReader, SlotSet> shard : servers.entrySet()) {
            ServerReader server = shard.getKey();
            Map<String, String> code = server.libraries();
            if (code == null) {
                throw ToolException.failed(
                        server.address() + " refused FUNCTION LIST, so its libraries cannot be compared");
            }
            all.add(new Libraries(server.address(), shard.getValue(), code));
        }
        return all;
    }

    /** Returns whether a server neither lists nor counts its libraries, as behind the proxy of a hosted service. */
    public boolean hidesLibraries() throws ToolException {
        for (ServerReader server : servers()) {
            if (server.info("memory").text("number_of_libraries").isEmpty() && server.libraries() == null) {
                return true;
            }
        }
        return false;
    }

    @Override
    public String locationOf(String key) {
        return ownerOf(key).address();
    }

    @Override
    public boolean hasExactExpiries() {
        return exactExpiries;
    }

    private ServerReader ownerOf(String key) {
        return bySlot[HashSlot.of(ByteText.bytes(key))];
    }

    private Set<Map.Entry<ServerReader, List<String>>> byOwner(List<String> keys) {
        return keys.stream().collect(Collectors.groupingBy(this::ownerOf)).entrySet();
    }

    @Override
    public void close() {
        servers().forEach(ServerReader::close);
    }
}
