package dev.vedette.launcher.shards;

import dev.vedette.commands.Args;
import dev.vedette.launcher.backup.ServerConnection;
import dev.vedette.launcher.backup.SnapshotDownload;
import dev.vedette.launcher.backup.ToolException;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.resp.CommandDecoder;
import dev.vedette.wire.resp.RespFormatException;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Replicates one source master into the cluster: its snapshot, then its stream. {@link #run} takes a thread until the feed
 * fails or is closed. The other methods are for the thread that supervises it.
 */
final class SourceFeed implements AutoCloseable {

    final Address source;
    private final SlotSet slots;
    private final ServerConnection link;

    final AtomicLong keysCopied = new AtomicLong();
    /** The number of keys in the snapshot, or -1 until it has been received. */
    volatile long keysTotal = -1;
    /** The source's replication offset up to which the cluster has acknowledged all writes, or -1 during the snapshot. */
    volatile long appliedOffset = -1;

    SourceFeed(Nodes sources, Address source, SlotSet slots) throws ToolException {
        this.source = source;
        this.slots = slots;
        this.link = sources.open(source);
    }

    /** Never returns normally. */
    void run(Nodes targets, List<Member> masters, Path spool) throws ToolException, IOException {
        SnapshotDownload snapshot = SnapshotDownload.to(spool, link, true);
        if (snapshot.offset() < 0) {
            throw ToolException.failed(source + " does not allow PSYNC");
        }
        keysTotal = SnapshotLoad.count(spool, source.toString(), slots);
        try (ClusterWriter writer = new ClusterWriter(targets, masters);
                ServerConnection commands = targets.open(masters.getFirst().address())) {
            writer.sendToAll(
                    ClusterWriter.ascii("CLIENT"), ClusterWriter.ascii("IMPORT-SOURCE"), ClusterWriter.ascii("ON"));
            SnapshotLoad.copy(spool, slots, writer, keysCopied::incrementAndGet);
            Files.delete(spool);
            appliedOffset = snapshot.offset();
            boolean onlySource = slots.size() == SlotSet.SLOTS;
            follow(snapshot, writer, new StreamRouter(source, onlySource, writer, new ServerKeyFinder(commands)));
        }
    }

    private void follow(SnapshotDownload snapshot, ClusterWriter writer, StreamRouter router) throws ToolException {
        CommandDecoder decoder = new CommandDecoder(Long.MAX_VALUE);
        long offset = snapshot.offset();
        try {
            for (Buffer chunk = snapshot.rest(); ; chunk = link.read()) {
                decoder.feed(chunk);
                for (byte[][] command = decoder.next(); command != null; command = decoder.next()) {
                    router.route(command);
                    offset += Args.of(command).encodedLength();
                }
                writer.flush();
                appliedOffset = offset;
            }
        } catch (IOException | RespFormatException failure) {
            throw ToolException.failed("lost the replication stream of " + source + ": " + failure.getMessage()
                    + ". If its log mentions an output buffer limit, raise 'client-output-buffer-limit replica'.");
        }
    }

    /** Reports progress to the source. That keeps the link open, and makes a diskless source start its stream. */
    void acknowledge() {
        if (keysTotal >= 0) {
            link.send("REPLCONF", "ACK", Long.toString(Math.max(0, appliedOffset)));
        }
    }

    @Override
    public void close() {
        link.close();
    }
}
