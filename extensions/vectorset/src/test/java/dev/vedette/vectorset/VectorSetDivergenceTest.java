package dev.vedette.vectorset;

import dev.vedette.store.MemoryServer;
import dev.vedette.store.sharding.migration.DivergenceTest;
import dev.vedette.store.sharding.migration.WriteGenerator;
import java.util.List;
import java.util.Random;

class VectorSetDivergenceTest extends DivergenceTest {

    private static final List<String> VALUES = List.of(
            "vector = abcd abcdefgh",
            "vadd:count = 1",
            "component = 0 1 -2.5 inf",
            "dimensions = 1",
            "effort = 1 200",
            "links = 16 16 16 4",
            "attributes = {\"a\":1} x ");

    @Override
    protected WriteGenerator generator(Random random, MemoryServer master) {
        return new WriteGenerator(random, master, List.of("vectorset"), List.of("vadd"), VALUES);
    }
}
