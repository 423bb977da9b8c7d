package dev.vedette.tools.transfer.copy;

import dev.vedette.client.BlockingConnection;
import dev.vedette.client.Endpoint;
import dev.vedette.info.InfoFields;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.CompactionRules;
import dev.vedette.tools.datafile.RdbKeys;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.tools.snapshot.ScanBackup;
import dev.vedette.tools.transfer.deployment.History;
import dev.vedette.tools.transfer.deployment.MasterWatch;
import dev.vedette.tools.transfer.deployment.WriteCount;
import dev.vedette.tools.transfer.destination.Write;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Copies one shard with SCAN and DUMP, and then each key that a keyspace notification names. Notifications only save work: the
 * copy is complete once a comparison without writers has passed the differing keys to {@link #repair}.
 */
public final class ScanFeed extends SourceFeed {

    private static final long ROUND_MILLIS = 50;
    private static final int KEYS_PER_FILE = 500;

    /** Deleted keys are searched for whenever the keys copied since the last search exceed this fraction of the source's. */
    private static final int PURGE_DIVISOR = 8;

    private static final int WRITTEN_KEYS_MAX = 10;

    /** Notifications count as off if none has arrived this many rounds after a write. */
    private static final int SILENT_ROUNDS = 20;

    private record Link(Endpoint master, BlockingConnection server, KeyspaceEvents events) {}

    private final Set<Key> written = ConcurrentHashMap.newKeySet();
    private final RepairPacing pacing = new RepairPacing(System::nanoTime);
    private final AtomicBoolean librariesPending = new AtomicBoolean();
    private final WriteCount writesAtStart;
    private @Nullable Link link;
    private int silentRounds;
    private long sourceKeys;
    private long copiedSincePurge;
    private volatile boolean notified;
    private volatile boolean purging;

    /** The start of the last complete round. */
    private volatile long roundNanos = System.nanoTime();

    ScanFeed(CopyContext context, MasterWatch.Master master, boolean replaces, Path file) {
        super(context, master, replaces, file);
        writesAtStart = WriteCount.of(master.info());
    }

    /** Deletes the copied keys that the source lacks, before any further key is copied. */
    public void purge() {
        purging = true;
    }

    /** Returns true until the {@link #purge} has finished. */
    public boolean isPurging() {
        return purging;
    }

    /** Returns some of the keys that clients have changed since the previous call, according to the notifications. */
    public List<Key> takeWrittenKeys() {
        List<Key> keys = List.copyOf(written);
        keys.forEach(written::remove);
        return keys;
    }

    /** Copies the function libraries again. Their changes cause no notifications. */
    public void repairLibraries() {
        librariesPending.set(true);
    }

    /** A notification is dropped if too many keys are pending. */
    private void onNotification(Key key, boolean byClient) {
        // With --merge, a key that is not in the first scan could not be purged later. The comparison copies it.
        notified |= context.merge() || offer(key);
        if (byClient && written.size() < WRITTEN_KEYS_MAX && copies(key)) {
            written.add(key);
        }
    }

    @Override
    @Nullable
    String sync() throws ToolException, IOException {
        try {
            fromMaster(this::scan).forEach(context::omit);
            if (context.merge() && !context.target().exclusions().isEmpty()) {
                Files.copy(file, scannedKeys(), StandardCopyOption.REPLACE_EXISTING);
            }
            replaceCopy(copied.master(), copied.history());
            while (!stopping) {
                long startNanos = System.nanoTime();
                copyPending();
                History position = copied.history();
                applied = new Applied(
                        position.replicationId(),
                        position.offset(),
                        writer.flush().generation());
                roundNanos = startNanos;
                context.source().nodes().pause(ROUND_MILLIS);
            }
            return null;
        } finally {
            disconnect();
        }
    }

    private List<String> scan(Endpoint master) throws ToolException, IOException {
        disconnect();
        ScanBackup scan = reader(master);
        scan.writeAllExcept(context.target().exclusions()::matches);
        noteRules(scan);
        return scan.omissions();
    }

    private void noteRules(ScanBackup scan) {
        if (scan.omitsRules()) {
            context.omit(CompactionRules.OMISSION);
        }
    }

    private void copyPending() throws ToolException, IOException {
        boolean withLibraries = librariesPending.getAndSet(false);
        read(this::connect);
        if (withLibraries) {
            List<byte[]> libraries = read(master -> reader(master).libraries());
            context.libraries().deleteAll(slots, writer);
            for (byte[] code : libraries) {
                context.libraries().load(slots, code, writer);
            }
        }
        purgeIfDue();
        boolean urgent = context.isAwaited();
        for (List<Key> ofDatabase : pending.stream()
                .filter(key -> urgent || pacing.isDue(key))
                .collect(Collectors.groupingBy(Key::database))
                .values()) {
            for (List<Key> keys : ofDatabase.stream()
                    .gather(Gatherers.windowFixed(KEYS_PER_FILE))
                    .toList()) {
                // A notification during the read makes its key pending again.
                keys.forEach(pending::remove);
                copy(keys.getFirst().database(), keys.stream().map(Key::name).toList());
                copiedSincePurge += keys.size();
                purgeIfDue();
            }
        }
    }

    /** Not every deletion causes a notification. Without this, the keys that replace the deleted ones would overfill the target. */
    private void purgeIfDue() throws ToolException, IOException {
        boolean requested = purging;
        if (!requested && copiedSincePurge <= Math.max(KEYS_PER_FILE, sourceKeys / PURGE_DIVISOR)) {
            return;
        }
        copiedSincePurge = 0;
        if (!context.merge()) {
            for (int database : context.copiedDatabases()) {
                writer.select(database);
                writer.clear(slots, keys -> lacking(database, keys));
            }
        } else if (Files.exists(scannedKeys())) {
            purgeScannedKeys();
        }
        writer.flush();
        if (requested) {
            purging = false;
        }
    }

    /** Names the copy of the first scan, which distinguishes the copied keys from the target's own. */
    private Path scannedKeys() {
        return file.resolveSibling(file.getFileName() + ".scanned");
    }

    private void purgeScannedKeys() throws ToolException {
        List<Key> batch = new ArrayList<>();
        RdbKeys.read(scannedKeys(), (database, value, _) -> {
            if (!batch.isEmpty()
                    && (batch.size() == KEYS_PER_FILE || batch.getFirst().database() != database)) {
                deleteLacking(batch);
            }
            Key key = new Key(database, ByteText.of(value.key()));
            if (copies(key)) {
                batch.add(key);
            }
        });
        deleteLacking(batch);
    }

    /** Empties the list, whose keys are of one database. */
    private void deleteLacking(List<Key> keys) throws ToolException {
        if (!keys.isEmpty()) {
            int database = keys.getFirst().database();
            writer.select(database);
            for (String name : lacking(database, keys.stream().map(Key::name).toList())) {
                writer.send(Write.of("UNLINK", ByteText.bytes(name)));
            }
            keys.clear();
        }
    }

    private List<String> lacking(int database, List<String> names) throws ToolException {
        try {
            return read(master -> reader(master).lacking(database, names));
        } catch (IOException failure) {
            throw ToolException.failed("cannot search for the keys that the source has deleted", failure);
        }
    }

    /** Takes the path of a snapshot, which checks and converts the values and divides the large ones. */
    private void copy(int database, List<String> names) throws ToolException, IOException {
        writer.select(database);
        List<byte[]> missing = read(master -> {
            ScanBackup scan = reader(master);
            List<byte[]> absent = scan.writeKeys(database, names);
            noteRules(scan);
            return absent;
        });
        for (byte[] deleted : missing) {
            writer.send(Write.of("UNLINK", deleted));
        }
        verify(copied.master());
        load(value -> pacing.copied(new Key(database, ByteText.of(value.key())), value.bytes()));
    }

    /** Retries on new connections, because a failure may leave replies unread. */
    private <T> T read(Reading<T> reading) throws ToolException, IOException {
        MasterWatch.Master owner = context.sourceMasters().view().ownerOf(slots);
        try {
            return reading.from(owner == null ? copied.master() : owner.address());
        } catch (ToolException failure) {
            context.report("Reconnecting, which loses notifications: " + failure.getMessage() + ".");
            return fromMaster(master -> {
                disconnect();
                return reading.from(master);
            });
        }
    }

    private ScanBackup reader(Endpoint master) throws ToolException {
        return new ScanBackup(context.source().nodes().connector(), connect(master), file);
    }

    /** Returns a connection to a server that provably has all copied writes. */
    private BlockingConnection connect(Endpoint master) throws ToolException {
        ServerConnections nodes = context.source().nodes();
        if (link == null) {
            BlockingConnection server = nodes.open(master);
            try {
                link = new Link(master, server, new KeyspaceEvents(nodes, master, this::onNotification));
            } catch (ToolException failure) {
                server.close();
                throw failure;
            }
        }
        InfoFields info;
        try {
            info = InfoFields.parse(String.valueOf(link.server().call("INFO").text()));
        } catch (IOException failure) {
            throw ToolException.failed(master.toString(), failure);
        }
        if (!MasterWatch.isServing(info)
                || !link.master().equals(master)
                || link.events().isLost()) {
            throw ToolException.failed(link.master() + " is unavailable, or has ended the subscription");
        }
        requireHistory(info);
        copied = new Copied(master, History.of(info));
        sourceKeys = ServerConnections.keysByDatabase(info).values().stream()
                .mapToLong(Long::longValue)
                .sum();
        if (!notified && WriteCount.of(info).exceeds(writesAtStart) && ++silentRounds == SILENT_ROUNDS) {
            context.report("Warning: " + master
                    + " takes writes but sends no keyspace notifications, so its changes are copied"
                    + " only in the Verify step. Set notify-keyspace-events to EA, and allow PSUBSCRIBE.");
        }
        return link.server();
    }

    private void disconnect() {
        if (link != null) {
            link.server().close();
            link.events().close();
            link = null;
        }
    }

    /** The source's offset need not count its writes, so a round must also have started after the goal was set. */
    @Override
    long bytesBehind(MasterWatch.View goal) {
        return roundNanos - goal.observedNanos() > 0 ? super.bytesBehind(goal) : -1;
    }
}
