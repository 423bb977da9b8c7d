package dev.vedette.tools.backup;

import dev.vedette.client.Endpoint;
import dev.vedette.tools.host.KeyState;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.resp.HashSlot;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntUnaryOperator;

/** Compares the number of keys in RDB files with that on each master, for a user who may neither read keys nor replicate. */
public final class CountComparison {

    private final ComparedServer master;
    private final Map<Integer, ComparedServer.KeyCount> actual;

    /** A key that expires before this time may be gone from the master. */
    private final long horizonMillis;

    private final Map<Integer, Long> allKeys = new HashMap<>();
    private final Map<Integer, Long> lastingKeys = new HashMap<>();

    private CountComparison(ComparedServer master) throws ToolException {
        this.master = master;
        this.actual = master.keyCounts();
        this.horizonMillis = System.currentTimeMillis() + KeyState.CLOCK_SKEW_MILLIS;
    }

    /** Takes the arguments of {@link FileComparison#run}. */
    public static Differences run(
            Map<Path, SlotSet> files,
            IntUnaryOperator databases,
            DataComparison.Masters target,
            Scope scope,
            PrintWriter out)
            throws ToolException {
        Differences found = new Differences(out);
        for (Map.Entry<Endpoint, SlotSet> shard : target.slots().entrySet()) {
            CountComparison comparison = new CountComparison(ComparedServer.open(target.connector(), shard.getKey()));
            for (Map.Entry<Path, SlotSet> file : files.entrySet()) {
                comparison.count(file.getKey(), file.getValue().intersection(shard.getValue()), databases);
            }
            comparison.report(scope, found);
        }
        return found;
    }

    private void count(Path file, SlotSet slots, IntUnaryOperator databases) throws ToolException {
        RdbKeys.read(file, new RdbKeys.Receiver() {
            @Override
            public void key(int database, byte[][] command) throws ToolException {
                if (slots.contains(HashSlot.of(command[1]))) {
                    allKeys.merge(databases.applyAsInt(database), 1L, Long::sum);
                    if (ReadBack.stateAfter(command, master).existsUntil(horizonMillis)) {
                        lastingKeys.merge(databases.applyAsInt(database), 1L, Long::sum);
                    }
                }
            }

            @Override
            public void library(byte[] code) {}
        });
    }

    private void report(Scope scope, Differences found) {
        Set<Integer> databases = new TreeSet<>(allKeys.keySet());
        databases.addAll(actual.keySet());
        for (int database : databases) {
            long keys =
                    actual.getOrDefault(database, ComparedServer.KeyCount.NONE).keys();
            long least = lastingKeys.getOrDefault(database, 0L);
            long most = allKeys.getOrDefault(database, 0L);
            found.countKeys(least);
            if (keys < least) {
                found.addKeyCount(database, least, keys, master);
            } else if (keys > most && scope.forbidsExtraKeys(database, most > 0)) {
                found.addKeyCount(database, most, keys, master);
            }
        }
    }
}
