package dev.vedette.store.replication.sync;

import dev.vedette.controller.agent.LineageKeeper;
import dev.vedette.store.persistence.snapshot.Saving;
import dev.vedette.store.state.change.ReplicationState;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.instance.Instance;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.File;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Saves data that the master may lack, before a full sync replaces it. The RDB file is written from memory, so it is complete whatever the server's
 * persistence settings are. Runs on the store's event loop.
 *
 * <p>Under a map, the sync waits until the copy is saved. Plain replication promises less, and Redis would sync at once. There,
 * only a server that persists saves a copy, a failure does not stop the sync, and two copies are kept at most.
 */
final class ReplacedData {
    private static final String PLAIN_PREFIX = "replaced-async-";
    private static final long SMALL_FILE_BYTES = 1 << 20;

    private final Instance instance;
    private final Dataset dataset;
    private final Saving saving;
    private final LineageKeeper lineage;
    private final Context context;
    private @Nullable Path lastFile;
    private Future<Void> lastSave = Future.succeededFuture();

    ReplacedData(Instance instance, Dataset dataset, Saving saving, LineageKeeper lineage, Context context) {
        this.context = context;
        this.instance = instance;
        this.dataset = dataset;
        this.saving = saving;
        this.lineage = lineage;
    }

    /** Completes when a full sync may replace the data. A failure's message is a complete log line. */
    Future<Void> keep(boolean tailSaved) {
        ReplicationState replication = dataset.replication;
        boolean managed = dataset.control.isManaged();
        Path file = instance.config.resolve((managed ? "replaced-" : PLAIN_PREFIX) + replication.replid() + "-"
                + dataset.changes.offset() + ".rdb");
        if ((dataset.keyspace.size() == 0
                        && dataset.persistence.definitions.current().isEmpty())
                || !isEnabled()
                || !(managed ? lineage.mustKeepData(tailSaved) : !tailSaved && persists())
                || file.equals(lastFile)) {
            return Future.succeededFuture();
        }
        if (!lastSave.isComplete()) {
            return Future.failedFuture(
                    "Full resync postponed: this server is still saving the data that it would replace");
        }
        long keys = dataset.keyspace.size();
        lastSave = managed
                ? save(file)
                        .compose(_ -> requireSpaceForSync(file))
                        .onSuccess(_ -> reportSaved(file, keys))
                        .recover(failure -> refuseSync(file, failure))
                : saveIfPossible(file, keys);
        return lastSave;
    }

    /** Returns whether a lost-writes file of this size may be written. It must not take the space of the next snapshot. */
    Future<Boolean> admitsLostWrites(long bytes) {
        if (!isEnabled() || !persists() || bytes < SMALL_FILE_BYTES) {
            return Future.succeededFuture(isEnabled());
        }
        return freeBytes().otherwise(0L).map(free -> {
            boolean fits = (free - bytes) / 2 >= dataset.keyspace.dataBytes();
            if (!fits) {
                instance.log.log(
                        Level.WARNING,
                        "Cannot save the " + bytes
                                + " bytes of writes that the new master does not have: too little disk space.");
            }
            return fits;
        });
    }

    /** With rdb-del-sync-files and no persistence, the operator wants no data on the disk. */
    private boolean isEnabled() {
        return instance.config.getBool("replica-keep-replaced-data")
                && (persists() || !instance.config.getBool("rdb-del-sync-files"));
    }

    private Future<Long> freeBytes() {
        File directory = instance.config.resolve(".").toFile();
        return context.executeBlocking(directory::getUsableSpace, false);
    }

    /** Deletes a copy that leaves too little space for the files of the sync, which would then fail and stop writes. */
    private Future<Void> requireSpaceForSync(Path file) {
        File copy = file.toFile();
        return context.executeBlocking(() -> copy.getUsableSpace() >= copy.length() || !copy.delete(), false)
                .compose(kept -> kept ? Future.succeededFuture() : Future.failedFuture("too little disk space"));
    }

    private boolean persists() {
        return instance.config.getBool("appendonly")
                || !instance.config.savePoints().isEmpty();
    }

    private Future<Void> refuseSync(Path file, Throwable failure) {
        String refusal = "Full resync refused: the master may lack writes that this server has, and saving them to "
                + file + " failed: " + failure.getMessage()
                + ". Fix the disk or, to discard them, run CONFIG SET replica-keep-replaced-data no";
        dataset.replication.replacedDataNotSaved(refusal);
        return Future.failedFuture(refusal);
    }

    private Future<Void> saveIfPossible(Path file, long keys) {
        // Besides the copy, the sync needs space for its own file and for a new AOF.
        Future<Void> saved = freeBytes()
                .compose(free -> free / 3 < dataset.keyspace.dataBytes()
                        ? Future.failedFuture("too little disk space")
                        : save(file))
                .onSuccess(_ -> reportSaved(file, keys))
                .onSuccess(_ -> context.executeBlocking(Executors.callable(() -> deleteOlderCopies(file)), false));
        return saved.onFailure(failure -> instance.log.log(
                        Level.WARNING,
                        "The master may lack writes that this server has, and the full resync will discard them:"
                                + " could not save " + file + ": " + failure.getMessage()))
                .otherwiseEmpty();
    }

    /** Spares the largest one, because a master in a crash loop causes a series of nearly empty copies. */
    private void deleteOlderCopies(Path newest) {
        try (Stream<Path> files = Files.list(newest.resolveSibling("."))) {
            List<Path> older = files.filter(
                            file -> file.getFileName().toString().matches(PLAIN_PREFIX + "\\p{XDigit}+-\\d+\\.rdb"))
                    .filter(file -> !file.getFileName().equals(newest.getFileName()))
                    .sorted(Comparator.comparingLong(file -> -file.toFile().length()))
                    .skip(1)
                    .toList();
            for (Path file : older) {
                Files.delete(file);
                instance.log.log(Level.INFO, "Deleted the older copy " + file);
            }
        } catch (IOException failure) {
            instance.log.log(Level.WARNING, "Could not delete an older copy of replaced data: " + failure);
        }
    }

    private Future<Void> save(Path file) {
        Promise<Void> saved = Promise.promise();
        saving.saveCopy(file, error -> saved.complete(null, error == null ? null : new IOException(error)));
        return saved.future();
    }

    private void reportSaved(Path file, long keys) {
        lastFile = file;
        // After a plain REPLICAOF, INFO has exactly the fields of Redis.
        if (dataset.control.isManaged()) {
            dataset.replication.replacedDataSaved(file.toString());
        }
        instance.log.log(
                Level.WARNING,
                "The master may lack writes that this server has, so its " + keys + " keys were saved to " + file
                        + " before the full resync. To inspect them, start a standalone server from that file. To restore them, see"
                        + " 'Restore a replaced copy' in docs/operating/incidents.md. Otherwise delete the file.");
    }
}
