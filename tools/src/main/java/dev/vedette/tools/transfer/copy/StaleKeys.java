package dev.vedette.tools.transfer.copy;

import dev.vedette.client.Endpoint;
import dev.vedette.info.InfoFields;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.CompactionRules;
import dev.vedette.tools.connection.ReadBudget;
import dev.vedette.tools.datafile.RdbExcerpt;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.tools.transfer.deployment.History;
import dev.vedette.tools.transfer.deployment.MasterWatch;
import dev.vedette.tools.transfer.deployment.Retries;
import dev.vedette.tools.transfer.destination.ClusterWriter;
import dev.vedette.tools.transfer.destination.Conversion;
import dev.vedette.tools.transfer.destination.Write;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.rdb.DumpPayload;
import dev.vedette.wire.rdb.ServerVersion;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Repairs the keys whose state on the target is unknown, by reading them from the source.
 *
 * <p>One transaction returns the values and the source's replication offset. A repaired key is ahead of the stream until
 * that offset, so its commands up to there are skipped. Invariant: every key that is neither stale nor ahead has the value
 * that it had at the stream's current position. One thread.
 */
final class StaleKeys implements AutoCloseable {

    private static final int KEYS_PER_READ = 32;

    /** Bounds the memory. Beyond this number of keys, a full sync is the better repair. */
    private static final int KEYS_MAX = 200_000;

    private static final long READ_TIMEOUT_MILLIS = 15_000;

    /** A key that keeps becoming stale is read at most this often, which limits the load on the source. */
    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final CopyContext context;
    private final SlotSet slots;
    private final ClusterWriter writer;
    private final Path scratchFile;
    private final ServerConnections nodes;
    private final Retries retries;
    private final RepairPacing pacing = new RepairPacing(System::nanoTime);
    private final Set<Key> stale = new LinkedHashSet<>();

    /** The offset at which each repaired key was read. */
    private final Map<Key, Long> ahead = new HashMap<>();

    private @Nullable Boolean sourceIsReadable;
    private Endpoint master;
    private String replicationId = "";
    private long dueNanos = System.nanoTime();

    StaleKeys(CopyContext context, SlotSet slots, ClusterWriter writer, Path scratchFile) {
        this.context = context;
        this.slots = slots;
        this.writer = writer;
        this.scratchFile = scratchFile;
        nodes = context.source().nodes().fork(READ_TIMEOUT_MILLIS);
        retries = new Retries(context.source(), context.out());
        master = context.source().seed();
    }

    /** Sets the origin of the next commands. Offsets from an earlier history are not valid in a new one. */
    void follow(Endpoint newMaster, String newReplicationId) {
        if (!newReplicationId.equals(replicationId)) {
            discardReads();
        }
        master = newMaster;
        replicationId = newReplicationId;
    }

    /** Makes the keys that are ahead stale again. */
    void discardReads() {
        stale.addAll(ahead.keySet());
        ahead.clear();
    }

    void add(List<Key> keys) {
        keys.stream()
                .filter(key -> slots.contains(key.slot()) && !context.excludes(key))
                .forEach(stale::add);
    }

    /** Returns how many more keys can be added without the risk of a full sync. */
    int spareCapacity() {
        return Math.max(0, KEYS_MAX / 2 - stale.size() - ahead.size());
    }

    /** Returns whether another stale key, such as this one, can be repaired without a full sync. */
    boolean canRepair(Key key) {
        if (sourceIsReadable == null) {
            try {
                withinBudget(List.of(key));
                sourceIsReadable = read(List.of(key)).stream().noneMatch(Reply::isError);
            } catch (FullSyncNeeded tooLarge) {
                return false;
            } catch (ToolException unreachable) {
                sourceIsReadable = false;
            }
        }
        return sourceIsReadable && spareCapacity() > 0;
    }

    boolean containsAny(List<Key> keys) {
        return keys.stream().anyMatch(stale::contains);
    }

    /** Returns true if the command that ends at this offset must be skipped, because repairs cover its effect. */
    boolean absorbs(List<Key> keys, long offset) {
        if (stale.isEmpty() && ahead.isEmpty()) {
            return false;
        }
        long covered = keys.stream()
                .filter(key -> stale.contains(key) || ahead.getOrDefault(key, -1L) >= offset)
                .count();
        if (covered > 0 && covered < keys.size()) {
            // Reading all of them together gives them one offset. Otherwise two keys could make each other stale
            // forever.
            add(keys);
        }
        return covered > 0;
    }

    /**
     * Repairs the stale keys if that is due. Returns whether none is left.
     *
     * @param offset the position up to which the stream has been applied
     * @param urgent true to include the large keys that were read recently
     */
    boolean repair(long offset, boolean urgent, boolean immediately) throws ToolException, IOException, FullSyncNeeded {
        if (stale.size() + ahead.size() > KEYS_MAX) {
            throw new FullSyncNeeded("more than " + KEYS_MAX + " keys would have to be read from the source");
        }
        if (immediately || System.nanoTime() - dueNanos >= 0) {
            ahead.values().removeIf(readAt -> readAt <= offset);
            for (List<Key> keys : groups(urgent || immediately)) {
                String failure = copyWithinBudget(keys);
                if (failure != null) {
                    awaitSource(failure);
                    break;
                }
                retries.progressed();
            }
            dueNanos = System.nanoTime() + INTERVAL_NANOS;
        }
        return stale.isEmpty();
    }

    /** A feed whose slots have moved is replaced when the resharding has ended, however long that takes. */
    private void awaitSource(String failure) throws ToolException {
        if (context.sourceMasters().view().ownerOf(slots) != null) {
            retries.failed("cannot read keys from " + master + ": " + failure);
        }
    }

    /** Divides the stale keys into transactions, which span neither databases nor, in cluster mode, slots. */
    private List<List<Key>> groups(boolean urgent) {
        boolean clustered = context.sourceMasters().isClustered();
        return stale.stream()
                .filter(key -> urgent || pacing.isDue(key))
                .collect(Collectors.groupingBy(key -> clustered ? key.slot() : key.database()))
                .values()
                .stream()
                .flatMap(keys -> keys.stream().gather(Gatherers.windowFixed(KEYS_PER_READ)))
                .toList();
    }

    /** Divides a group whose values are too large for one reply. */
    private List<List<Key>> withinBudget(List<Key> keys) throws ToolException, FullSyncNeeded {
        int database = keys.getFirst().database();
        ReadBudget.Commands inDatabase = commands -> {
            List<byte[][]> all = new ArrayList<>(commands);
            if (context.target().takesAllDatabases()) {
                all.addFirst(ServerConnections.utf8("SELECT", Integer.toString(database)));
            }
            return nodes.pipeline(master, all).subList(all.size() - commands.size(), all.size());
        };
        try {
            return nodes
                    .connector()
                    .budget(master)
                    .planTransactions(inDatabase, keys.stream().map(Key::name).toList())
                    .stream()
                    .map(names ->
                            names.stream().map(name -> new Key(database, name)).toList())
                    .toList();
        } catch (ToolException failure) {
            if (failure.isPermanent()) {
                // A snapshot does not count towards the source's maxmemory.
                throw new FullSyncNeeded(String.valueOf(failure.getMessage()));
            }
            throw failure;
        }
    }

    /** Returns null, or the reason why the source cannot be read now. */
    private @Nullable String copyWithinBudget(List<Key> keys) throws ToolException, IOException, FullSyncNeeded {
        List<List<Key>> parts;
        try {
            parts = withinBudget(keys);
        } catch (ToolException unreachable) {
            return String.valueOf(unreachable.getMessage());
        }
        for (List<Key> part : parts) {
            String failure = copy(part);
            if (failure != null) {
                return failure;
            }
        }
        return null;
    }

    private List<Reply> read(List<Key> keys) throws ToolException {
        List<byte[][]> transaction = new ArrayList<>();
        if (context.target().takesAllDatabases()) {
            transaction.add(ServerConnections.utf8(
                    "SELECT", Integer.toString(keys.getFirst().database())));
        }
        transaction.add(Write.command("MULTI"));
        for (Key key : keys) {
            transaction.add(Write.command("PEXPIRETIME", key.bytes()));
            transaction.add(Write.command("DUMP", key.bytes()));
        }
        transaction.add(ServerConnections.utf8("INFO", "replication"));
        transaction.add(Write.command("EXEC"));
        return nodes.pipeline(master, transaction);
    }

    /** Returns null, or the reason why the source cannot be read now. */
    private @Nullable String copy(List<Key> keys) throws ToolException, IOException, FullSyncNeeded {
        List<Reply> replies;
        try {
            replies = read(keys);
        } catch (ToolException unreachable) {
            return String.valueOf(unreachable.getMessage());
        }
        List<Reply> values = replies.getLast().elements();
        Reply refusal = Stream.concat(replies.stream(), values.stream())
                .filter(Reply::isError)
                .findFirst()
                .orElse(null);
        if (refusal instanceof Reply.Error(String error)) {
            if (Retries.isTransient(error.replaceFirst("^EXECABORT .*?: -?", ""))) {
                return error;
            }
            throw new FullSyncNeeded(master + " refused to send single keys: " + error);
        }
        InfoFields info = InfoFields.parse(String.valueOf(values.getLast().text()));
        History readAt = History.of(info);
        if (!MasterWatch.isServing(info) || !readAt.replicationId().equals(replicationId)) {
            return "it has restarted or failed over";
        }
        try {
            noteRules(keys, values);
        } catch (ToolException unreachable) {
            return String.valueOf(unreachable.getMessage());
        }
        store(keys, values);
        for (Key key : keys) {
            stale.remove(key);
            ahead.put(key, readAt.offset());
        }
        return null;
    }

    /** Must follow {@link #read}, which has selected the database. */
    private void noteRules(List<Key> keys, List<Reply> values) throws ToolException {
        List<String> series = IntStream.range(0, keys.size())
                .filter(i -> values.get(2 * i + 1) instanceof Reply.Bulk(byte[] payload)
                        && CompactionRules.isSeries(payload))
                .mapToObj(i -> keys.get(i).name())
                .toList();
        if (CompactionRules.mayInvolve(series, commands -> nodes.pipeline(master, commands))) {
            context.omit(CompactionRules.OMISSION);
        }
    }

    /** Writes the keys, given the replies to PEXPIRETIME and DUMP for each. */
    private void store(List<Key> keys, List<Reply> values) throws ToolException, IOException {
        ServerVersion target = context.target().version();
        writer.select(keys.getFirst().database());
        long bytesMax = writer.payloadBytesMax();
        for (int i = 0; i < keys.size(); i++) {
            byte[] key = keys.get(i).bytes();
            long expireAtMillis = values.get(2 * i) instanceof Reply.Int(long time) ? time : -1;
            if (!(values.get(2 * i + 1) instanceof Reply.Bulk(byte[] payload))) {
                writer.send(Write.of("UNLINK", key));
                continue;
            }
            pacing.copied(keys.get(i), payload.length);
            if (Conversion.reads(target, DumpPayload.version(payload)) && payload.length <= bytesMax) {
                writer.send(Write.restore(key, payload, expireAtMillis));
            } else {
                storeAsSnapshot(keys.get(i), payload, expireAtMillis);
            }
        }
        writer.flush();
    }

    /** Takes the path of a snapshot, which converts a value and divides a large one. */
    private void storeAsSnapshot(Key key, byte[] payload, long expireAtMillis) throws ToolException, IOException {
        try (OutputStream file = Files.newOutputStream(scratchFile)) {
            DumpPayload.writeAsFile(key.bytes(), payload, expireAtMillis, file::write);
        }
        loadScratchFile(_ -> key.database());
    }

    /** Repairs keys from a snapshot of the stream's current position, which needs no read of the source. */
    void repairFrom(Path snapshot, Set<Key> keys) throws ToolException, IOException {
        for (Key key : keys) {
            writer.select(key.database());
            writer.send(Write.of("UNLINK", key.bytes()));
            stale.remove(key);
            ahead.remove(key);
        }
        if (!RdbExcerpt.ofKeys((database, name) -> keys.contains(new Key(database, name)))
                .write(snapshot, scratchFile)) {
            Files.copy(snapshot, scratchFile, StandardCopyOption.REPLACE_EXISTING);
        }
        loadScratchFile(IntUnaryOperator.identity());
    }

    private void loadScratchFile(IntUnaryOperator databases) throws ToolException, IOException {
        context.target().convert(scratchFile);
        new SnapshotLoad(writer, slots, databases, _ -> {}, _ -> {}).copy(scratchFile);
        Files.delete(scratchFile);
    }

    @Override
    public void close() {
        nodes.close();
    }
}
