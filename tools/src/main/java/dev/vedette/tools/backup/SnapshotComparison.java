package dev.vedette.tools.backup;

import dev.vedette.client.Endpoint;
import dev.vedette.socket.RawConnection;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.host.KeyState;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.resp.HashSlot;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;

/**
 * Compares RDB files with a snapshot of each master, for a user who may replicate but not read keys. Its memory depends on the
 * largest value, not on the number of keys.
 */
public final class SnapshotComparison {

    @FunctionalInterface
    private interface KeyReceiver {
        void accept(int database, byte[] key, KeyState state) throws ToolException;
    }

    /** One side's files, each with the slots whose keys are valid in it. */
    private record Dataset(Map<Path, SlotSet> files, IntUnaryOperator databases) {}

    private static final int STATE_BYTES = Integer.BYTES + 2 * Long.BYTES;

    private final ComparedServer master;
    private final SlotSet slots;
    private final Scope scope;
    private final Differences found;
    private final Set<Integer> usedDatabases = new HashSet<>();

    /** A key that expires before this time may be absent from the snapshot, so both sides skip it. */
    private final long horizonMillis = System.currentTimeMillis() + KeyState.CLOCK_SKEW_MILLIS;

    private SnapshotComparison(ComparedServer master, SlotSet slots, Scope scope, Differences found) {
        this.master = master;
        this.slots = slots;
        this.scope = scope;
        this.found = found;
    }

    /** Like {@link FileComparison#run}, but a key with another value counts as missing. */
    public static Differences run(
            Map<Path, SlotSet> files,
            IntUnaryOperator databases,
            DataComparison.Masters target,
            Scope scope,
            PrintWriter out)
            throws ToolException {
        Differences found = new Differences(out);
        Dataset source = new Dataset(files, databases);
        for (Map.Entry<Endpoint, SlotSet> shard : target.slots().entrySet()) {
            ComparedServer master = ComparedServer.open(target.connector(), shard.getKey());
            try (Staging staging = Staging.temporary("compare")) {
                Path file = staging.file("target.rdb");
                long keys;
                try (RawConnection server = target.connector().openForSync(shard.getKey())) {
                    keys = SnapshotDownload.to(file, server, target.connector().saveWatch(shard.getKey(), out))
                            .keys();
                }
                Dataset copy = new Dataset(Map.of(file, shard.getValue()), IntUnaryOperator.identity());
                SnapshotComparison comparison = new SnapshotComparison(master, shard.getValue(), scope, found);
                long keysBefore = found.keys();
                comparison.findUnmatched(source, copy, keys, staging);
                // If every source key has a copy, equal counts prove that there are no others.
                if (scope != Scope.MERGED && (found.total() > 0 || found.keys() - keysBefore != keys)) {
                    comparison.findExtraKeys(source, copy, staging);
                }
            } catch (IOException failure) {
                throw ToolException.failed("cannot compare a snapshot of " + master.address() + " in TMPDIR", failure);
            }
        }
        return found;
    }

    private void findUnmatched(Dataset source, Dataset copy, long copiedKeys, Staging staging)
            throws ToolException, IOException {
        try (KeySubtraction entries = new KeySubtraction(staging, copiedKeys)) {
            Map<String, Set<String>> copiedLibraries =
                    read(copy, (database, key, state) -> entries.addExpected(withState(key, state), database));
            Map<String, Set<String>> libraries = read(source, (database, key, state) -> {
                found.countKeys(1);
                usedDatabases.add(database);
                entries.addActual(withState(key, state), database);
            });
            entries.forEachUnexpected((entry, database) -> found.addUnmatchedKey(
                    ByteText.of(Arrays.copyOf(entry, entry.length - STATE_BYTES)), database, master));
            if (scope.hasLibraries()) {
                compareLibraries(libraries, copiedLibraries);
            }
        }
    }

    private static byte[] withState(byte[] key, KeyState state) {
        byte[] entry = Arrays.copyOf(key, key.length + STATE_BYTES);
        ByteBuffer.wrap(entry, key.length, STATE_BYTES)
                .putInt(state.type().hashCode())
                .putLong(state.digest())
                .putLong(state.expireAtMillis());
        return entry;
    }

    private void compareLibraries(Map<String, Set<String>> originals, Map<String, Set<String>> copies) {
        originals.forEach((name, versions) -> {
            if (Collections.disjoint(versions, copies.getOrDefault(name, Set.of()))) {
                found.addLibrary(name, true, copies.containsKey(name), master);
            }
        });
        for (String name : copies.keySet()) {
            if (scope == Scope.EVERYTHING && !originals.containsKey(name)) {
                found.addLibrary(name, false, true, master);
            }
        }
    }

    private void findExtraKeys(Dataset source, Dataset copy, Staging staging) throws ToolException, IOException {
        try (KeySubtraction names = new KeySubtraction(staging, found.keys())) {
            read(source, (database, key, _) -> names.addExpected(key, database));
            read(copy, (database, key, _) -> {
                if (scope.forbidsExtraKeys(database, usedDatabases.contains(database))) {
                    names.addActual(key, database);
                }
            });
            names.forEachUnexpected((key, database) -> found.addExtraKey(ByteText.of(key), database, master));
        }
    }

    /** Passes the unexpired keys of the master's slots to the receiver. Returns each library's versions by name. */
    private Map<String, Set<String>> read(Dataset dataset, KeyReceiver receiver) throws ToolException {
        Map<String, Set<String>> libraries = new TreeMap<>();
        for (Map.Entry<Path, SlotSet> file : dataset.files().entrySet()) {
            SlotSet valid = file.getValue().intersection(slots);
            RdbKeys.read(file.getKey(), new RdbKeys.Receiver() {
                @Override
                public void key(int database, byte[][] command) throws ToolException {
                    if (valid.contains(HashSlot.of(command[1]))) {
                        KeyState state = ReadBack.stateAfter(command, master);
                        if (state.existsUntil(horizonMillis)) {
                            receiver.accept(dataset.databases().applyAsInt(database), command[1], state);
                        }
                    }
                }

                @Override
                public void library(byte[] code) {
                    FileComparison.addLibrary(code, libraries);
                }
            });
        }
        return libraries;
    }
}
