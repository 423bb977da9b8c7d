package dev.vedette.tools.transfer.copy;

import dev.vedette.client.BlockingConnection;
import dev.vedette.info.InfoFields;
import dev.vedette.tools.backup.ScanBackup;
import dev.vedette.tools.backup.ToolException;
import dev.vedette.tools.nodes.NodeAddress;
import dev.vedette.tools.nodes.NodeConnections;
import dev.vedette.tools.transfer.deployment.History;
import dev.vedette.tools.transfer.deployment.MasterWatch;
import dev.vedette.tools.transfer.deployment.WriteCount;
import dev.vedette.tools.transfer.destination.Write;
import java.io.IOException;
import java.nio.file.Path;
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

    /** Bounds the memory. Further notifications are dropped. */
    private static final int PENDING_KEYS_MAX = 200_000;

    /** Notifications count as off if none has arrived this many rounds after a write. */
    private static final int SILENT_ROUNDS = 20;

    private record Link(NodeAddress master, BlockingConnection server, KeyspaceEvents events) {}

    private final Set<Key> pending = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean librariesPending = new AtomicBoolean();
    private final WriteCount writesAtStart;
    private @Nullable Link link;
    private int silentRounds;
    private volatile boolean notified;

    /** The start of the last complete round. */
    private volatile long roundNanos = System.nanoTime();

    ScanFeed(CopyContext context, MasterWatch.Master master, boolean replaces, Path file) {
        super(context, master, replaces, file);
        writesAtStart = WriteCount.of(master.info());
    }

    /** Copies the key again if it belongs to this shard. Blocks while too many are pending. */
    public void repair(String name, int database) {
        while (!stopping && !offer(new Key(database, name))) {
            context.source().nodes().pause(ROUND_MILLIS);
        }
    }

    /** Copies the function libraries again. Their changes cause no notifications. */
    public void repairLibraries() {
        librariesPending.set(true);
    }

    private boolean offer(Key key) {
        boolean fits = pending.size() < PENDING_KEYS_MAX;
        if (fits && slots.contains(key.slot()) && context.target().takes(key.database())) {
            pending.add(key);
        }
        return fits;
    }

    @Override
    @Nullable
    String sync() throws ToolException, IOException {
        try {
            fromMaster(this::scan).forEach(omission -> context.omissions().add(" Warning: " + omission));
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

    private List<String> scan(NodeAddress master) throws ToolException, IOException {
        disconnect();
        ScanBackup scan = reader(master);
        scan.writeAll();
        return scan.omissions();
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
        for (List<Key> ofDatabase :
                pending.stream().collect(Collectors.groupingBy(Key::database)).values()) {
            for (List<Key> keys : ofDatabase.stream()
                    .gather(Gatherers.windowFixed(KEYS_PER_FILE))
                    .toList()) {
                // A notification during the read makes its key pending again.
                keys.forEach(pending::remove);
                copy(keys.getFirst().database(), keys.stream().map(Key::name).toList());
            }
        }
    }

    /** Takes the path of a snapshot, which checks and converts the values and divides the large ones. */
    private void copy(int database, List<String> names) throws ToolException, IOException {
        writer.select(database);
        for (byte[] deleted : read(master -> reader(master).writeKeys(database, names))) {
            writer.send(Write.of("UNLINK", deleted));
        }
        verify(copied.master());
        load(() -> {});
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

    private ScanBackup reader(NodeAddress master) throws ToolException {
        return new ScanBackup(context.source().nodes().connector(), connect(master), file);
    }

    /** Returns a connection to a server that provably has all copied writes. */
    private BlockingConnection connect(NodeAddress master) throws ToolException {
        NodeConnections nodes = context.source().nodes();
        if (link == null) {
            BlockingConnection server = nodes.open(master);
            try {
                link = new Link(master, server, new KeyspaceEvents(nodes, master, key -> notified |= offer(key)));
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
