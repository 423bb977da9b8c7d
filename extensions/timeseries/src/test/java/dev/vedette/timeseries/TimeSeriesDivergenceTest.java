package dev.vedette.timeseries;

import dev.vedette.store.MemoryServer;
import dev.vedette.store.command.Command;
import dev.vedette.store.sharding.migration.DivergenceTest;
import dev.vedette.store.sharding.migration.WriteGenerator;
import java.util.List;
import java.util.Random;

class TimeSeriesDivergenceTest extends DivergenceTest {

    private static final List<String> VALUES = List.of(
            "from = - 0 3 10 21 40",
            "to = + + 5 21 30 90",
            "sample amount = 0 1 1 2 -3.5 0.1 1e308 nan",
            "retention = 0 0 30 100",
            "size = 48 48 64",
            "max-time-diff max-value-diff alignment = 0 0 1 3",
            "label = a b",
            "duration = 1 4 10 10 50",
            "aggregator = min max sum avg count first last range std.p var.s twa twa countnan countall");

    @Override
    protected int commandsForCoverage() {
        return 20_000;
    }

    @Override
    protected WriteGenerator generator(Random random, MemoryServer master) {
        return new WriteGenerator(
                random, master, List.of("timeseries"), List.of("ts.add", "ts.add", "ts.createrule", "rename"), VALUES) {
            @Override
            protected String value(Command command, String name) {
                if (!name.equals("timestamp")) {
                    return super.value(command, name);
                }
                return random.nextInt(50) == 0 ? "*" : Integer.toString(random.nextInt(100));
            }
        };
    }

    @Override
    protected List<String> masterSettings() {
        return List.of(
                "ts-duplicate-policy sum",
                "ts-chunk-size-bytes 56",
                "ts-retention-policy 80",
                "ts-compaction-policy twa:7m:0;last:20m:60m:3m");
    }
}
