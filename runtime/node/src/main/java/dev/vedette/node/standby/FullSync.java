package dev.vedette.node.standby;

import dev.vedette.file.PrivateFiles;
import dev.vedette.node.feed.CommittedFeed;
import dev.vedette.node.feed.Worker;
import dev.vedette.store.StreamAccess;
import dev.vedette.syntax.ByteText;
import dev.vedette.topology.SlotSet;
import dev.vedette.topology.StandbyPosition;
import dev.vedette.topology.StandbyPositions;
import dev.vedette.wire.resp.CommandDecoder;
import dev.vedette.wire.resp.RespFormatException;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger.Level;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/** Replaces the keys of some slots of a standby. Nothing changes until the snapshot is on this disk and committed, and the old data is saved. */
record FullSync(StreamAccess server, CommittedFeed feed, Batches batches, Path directory, System.Logger log) {
    private static final int READ_BYTES = 1 << 16;

    /**
     * Loads the snapshot, and then follows the stream until the link fails.
     *
     * @param hasOwnData whether the slots have data that did not come from the other group
     */
    void run(StandbyPosition loading, StreamAccess.Lead lead, boolean hasOwnData, StreamCopy copy)
            throws IOException, InterruptedException {
        long offset = feed.offset();
        byte[][] first;
        try (FileChannel file = PrivateFiles.open(
                directory.resolve("standby-sync-" + UUID.randomUUID()),
                StandardOpenOption.CREATE_NEW,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE)) {
            feed.reportStandby(0);
            feed.download(Channels.newOutputStream(file), directory);
            first = feed.take();
            saveOldData(loading.slots(), lead, hasOwnData);
            batches.restart();
            batches.deleteKeys(loading);
            batches.add("function", ByteText.bytes(List.of("FUNCTION", "FLUSH")), loading.slots());
            load(Channels.newInputStream(file.position(0)), loading);
        }
        StandbyPosition loaded = loading.at(feed.replid(), offset, 0);
        batches.apply(loaded);
        copy.follow(loaded, first, offset);
    }

    /** A copy of the other group's data is replaced by the next one. Writes that only this group has stay until someone deletes them. */
    private void saveOldData(SlotSet slots, StreamAccess.Lead lead, boolean hasOwnData)
            throws IOException, InterruptedException {
        StandbyPositions old = lead.positions().within(slots);
        boolean isEmpty =
                lead.map().sharded() && Worker.await(server.keysIn(slots)).isEmpty();
        if (isEmpty || (!hasOwnData && old.all().stream().allMatch(StandbyPosition::isLoading))) {
            return;
        }
        String part = lead.map().sharded() ? "-slot-" + slots.first() : "";
        Path file = directory.resolve(
                hasOwnData
                        ? "replaced-term-" + lead.map().site().since() + part + ".rdb"
                        : "standby-previous" + part + ".rdb");
        if (hasOwnData && Files.exists(file)) {
            return;
        }
        Future<Boolean> saved = server.saveCopy(file, hasOwnData);
        while (!saved.isComplete()) {
            keepAlive();
            Worker.pause(Duration.ofMillis(20));
        }
        if (Worker.await(saved)) {
            log.log(
                    hasOwnData ? Level.WARNING : Level.INFO,
                    "Saved this group's data to " + file + " before the full sync."
                            + (hasOwnData ? " It has any writes that the active group lacks." : ""));
        }
    }

    private void load(InputStream snapshot, StandbyPosition loading) throws IOException, InterruptedException {
        CommandDecoder decoder = new CommandDecoder(Long.MAX_VALUE);
        try {
            for (byte[] bytes = snapshot.readNBytes(READ_BYTES);
                    bytes.length > 0;
                    bytes = snapshot.readNBytes(READ_BYTES)) {
                decoder.feed(Buffer.buffer(bytes));
                for (byte[][] command = decoder.next(); command != null; command = decoder.next()) {
                    batches.add(CommittedFeed.nameOf(command), command, loading.slots());
                }
                if (batches.isFull()) {
                    batches.apply(loading);
                }
                keepAlive();
            }
        } catch (RespFormatException invalid) {
            throw new IOException("the snapshot is invalid: " + invalid.getMessage(), invalid);
        }
    }

    private void keepAlive() {
        try {
            feed.keepAlive();
        } catch (IOException linkLost) {
            // The snapshot is complete, so the load finishes even if the other site is lost.
        }
    }
}
