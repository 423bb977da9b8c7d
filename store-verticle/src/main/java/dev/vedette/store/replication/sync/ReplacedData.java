package dev.vedette.store.replication.sync;

import dev.vedette.controller.agent.LineageKeeper;
import dev.vedette.store.persistence.snapshot.Saving;
import dev.vedette.store.state.change.ReplicationState;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.instance.Instance;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.lang.System.Logger.Level;
import java.nio.file.Path;

/**
 * Saves a copy that has lost a recovery, before a full sync replaces it. The RDB file is written from memory, so it is complete whatever the server's
 * persistence settings are. Runs on the store's event loop.
 */
final class ReplacedData {
    private final Instance instance;
    private final Dataset dataset;
    private final Saving saving;
    private final LineageKeeper lineage;
    private Future<Void> lastSave = Future.succeededFuture();

    ReplacedData(Instance instance, Dataset dataset, Saving saving, LineageKeeper lineage) {
        this.instance = instance;
        this.dataset = dataset;
        this.saving = saving;
        this.lineage = lineage;
    }

    /** Completes when a full sync may replace the data. A failure's message is a complete log line. */
    Future<Void> keep(boolean tailSaved) {
        ReplicationState replication = dataset.replication;
        Path file =
                instance.config.resolve("replaced-" + replication.replid() + "-" + dataset.changes.offset() + ".rdb");
        if ((dataset.keyspace.size() == 0
                        && dataset.persistence.definitions.current().isEmpty())
                || !instance.config.getBool("replica-keep-replaced-data")
                || !lineage.mustKeepData(tailSaved)
                || file.toString().equals(replication.replacedDataFile())) {
            return Future.succeededFuture();
        }
        if (!lastSave.isComplete()) {
            return Future.failedFuture(
                    "Full resync postponed: this server is still saving the data that it would replace");
        }
        lastSave = Future.future(saved -> save(file, saved));
        return lastSave;
    }

    private void save(Path file, Promise<Void> saved) {
        long keys = dataset.keyspace.size();
        saving.saveCopy(file, error -> {
            if (error != null) {
                String refusal =
                        "Full resync refused: the master may lack writes that this server has, and saving them to "
                                + file + " failed: " + error
                                + ". Fix the disk or, to discard them, run CONFIG SET replica-keep-replaced-data no";
                dataset.replication.replacedDataNotSaved(refusal);
                saved.fail(refusal);
                return;
            }
            dataset.replication.replacedDataSaved(file.toString());
            instance.log.log(
                    Level.WARNING,
                    "The master may lack writes that this server has, so its " + keys + " keys were saved to " + file
                            + " before the full resync. To inspect them, start a standalone server from that file. To restore them, see the runbook's section"
                            + " 'Restore a replaced copy'. Otherwise delete the file.");
            saved.complete();
        });
    }
}
