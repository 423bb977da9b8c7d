package dev.vedette.json;

import dev.vedette.store.MemoryServer;
import dev.vedette.store.sharding.migration.DivergenceTest;
import dev.vedette.store.sharding.migration.WriteGenerator;
import java.util.List;
import java.util.Random;

class JsonDivergenceTest extends DivergenceTest {

    private static final String PATHS =
            "$ $ $ . $.a .a $.b $.* $.* $..* $..* $..a $[0] $.a[-1] $.a[::2] $..[?@>1] $[0,0]";
    private static final List<String> VALUES = List.of(
            "json:path = " + PATHS,
            // Frequent whole documents give the other commands arrays, numbers and strings to change.
            "json.set:path = " + "$ ".repeat(20) + PATHS,
            "json = 1 0.1 true null \"s\" [] {} {\"a\":null} [1,[2.123456],false,\"s\"] "
                    + "{\"a\":[1,2,3],\"b\":{\"a\":true,\"c\":\"s\"}} ".repeat(5)
                    + "{\"b\":2,\"a\":[" + "\"longlonglonglong\",".repeat(120) + "true]}",
            "json-string = \"\" \"s\" 1",
            "json:number = 0 1 2 -1 0.1 1e308 " + WriteGenerator.EXTREMES);

    @Override
    protected int commandsForCoverage() {
        return 15_000;
    }

    @Override
    protected WriteGenerator generator(Random random, MemoryServer master) {
        return new WriteGenerator(
                random, master, List.of("json"), List.of("json.set", "json.set", "json.set", "del", "copy"), VALUES);
    }
}
