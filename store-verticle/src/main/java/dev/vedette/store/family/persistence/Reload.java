package dev.vedette.store.family.persistence;

import static java.lang.System.Logger.Level.WARNING;

import dev.vedette.commands.Errors;
import dev.vedette.keyspace.Database;
import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.Keyspace;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.DeferredCall;
import dev.vedette.store.family.scripting.Scripting;
import dev.vedette.store.persistence.snapshot.DumpLoader;
import dev.vedette.store.persistence.snapshot.DumpLoader.Outcome;
import dev.vedette.store.persistence.snapshot.DumpLoader.Purpose;
import dev.vedette.store.persistence.snapshot.LoadedDump;
import dev.vedette.store.persistence.snapshot.Saving;
import dev.vedette.store.state.client.Pauses;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.instance.Instance;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * DEBUG RELOAD: saves an RDB file and loads it again, so that tests can check that it holds all the data. Meanwhile the
 * caller blocks, other clients get LOADING, and writes from a master wait. If loading fails, the existing data is kept.
 */
public final class Reload {

    private static final String FAILED = "ERR Error trying to load the RDB dump";

    private final Instance instance;
    private final Dataset dataset;
    private final Pauses pauses;
    private final Saving saving;
    private final DumpLoader loader;
    private final Scripting scripting;

    public Reload(
            Instance instance, Dataset dataset, Pauses pauses, Saving saving, DumpLoader loader, Scripting scripting) {
        this.instance = instance;
        this.dataset = dataset;
        this.pauses = pauses;
        this.saving = saving;
        this.loader = loader;
        this.scripting = scripting;
    }

    public void run(Call call) {
        boolean merge = false;
        boolean flush = true;
        boolean save = true;
        for (int i = 2; i < call.argc(); i++) {
            if (call.args().is(i, "merge")) {
                merge = true;
            } else if (call.args().is(i, "noflush")) {
                flush = false;
            } else if (call.args().is(i, "nosave")) {
                save = false;
            } else {
                call.fail("ERR DEBUG RELOAD only supports the MERGE, NOFLUSH and NOSAVE options.");
                return;
            }
        }
        if (!call.mayBlock()) {
            call.fail("ERR DEBUG RELOAD is not possible within a transaction");
        } else if (dataset.persistence.isLoading()) {
            call.fail(Errors.LOADING);
        } else if (save && !saving.save()) {
            call.fail("ERR");
        } else {
            load(call, flush, merge);
        }
    }

    private void load(Call call, boolean flush, boolean merge) {
        DeferredCall reply = call.defer(DeferredCall.Work.ADMIN);
        String history = dataset.replication.replid();
        pauses.begin(Pauses.Purpose.RELOAD, Long.MAX_VALUE, false);
        loader.file(
                instance.config.getPath("dbfilename"),
                dataset.replication.isReplica() || dataset.changes.isOpen() ? Purpose.RELOAD_IN_STREAM : Purpose.RELOAD,
                outcome -> {
                    boolean done =
                            outcome instanceof Outcome.Loaded(LoadedDump dump) && install(dump, history, flush, merge);
                    pauses.end(Pauses.Purpose.RELOAD);
                    if (done) {
                        instance.log.log(WARNING, "DB reloaded by DEBUG RELOAD");
                    }
                    reply.finish(done ? null : FAILED);
                });
    }

    /**
     * Replaces the dataset with the dump, or merges the two. Returns false on a conflict, or if the replication ID
     * changed during the load.
     */
    private boolean install(LoadedDump dump, String history, boolean flush, boolean merge) {
        boolean replidChanged = !dataset.replication.replid().equals(history);
        if (flush && !replidChanged) {
            loader.adopt(dump, dataset.keyspace);
            return true;
        }
        if (replidChanged
                || !merge && overlaps(dataset.keyspace, dump.keyspace())
                || !scripting.addLibraries(dump.functions(), merge)) {
            dump.keyspace().release();
            return false;
        }
        List<byte[][]> definitions = union(dataset.persistence.definitions.current(), dump.definitions());
        dataset.keyspace.merge(dump.keyspace());
        dataset.persistence.definitions.loaded(definitions);
        return true;
    }

    /** An existing index or alias takes precedence over a loaded one of the same name. */
    private static List<byte[][]> union(List<byte[][]> existing, List<byte[][]> loaded) {
        List<byte[][]> all = new ArrayList<>(existing);
        for (byte[][] command : loaded) {
            if (existing.stream()
                    .noneMatch(other -> Arrays.equals(
                            other,
                            0,
                            Math.min(2, other.length),
                            command,
                            0,
                            Math.min(2, command.length),
                            Arrays::compare))) {
                all.add(command);
            }
        }
        return all;
    }

    private static boolean overlaps(Keyspace there, Keyspace loaded) {
        boolean[] found = new boolean[1];
        for (int i = 0; i < there.databaseCount(); i++) {
            Database database = there.database(i);
            loaded.database(i)
                    .forEach(entry -> found[0] |= database.peekRaw(
                                    Entries.keyArray(entry), Entries.keyOffset(entry), Entries.keyLength(entry))
                            != null);
        }
        return found[0];
    }
}
