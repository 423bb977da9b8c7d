package dev.vedette.array;

import dev.vedette.store.MemoryServer;
import dev.vedette.store.sharding.migration.DivergenceTest;
import dev.vedette.store.sharding.migration.WriteGenerator;
import java.util.List;
import java.util.Random;

class ArrayDivergenceTest extends DivergenceTest {

    private static final List<String> VALUES =
            List.of("array:index array:start array:end = 0 0 1 2 3 5 9 300 18446744073709551614", "size = 1 2 3 5 200");

    @Override
    protected WriteGenerator generator(Random random, MemoryServer master) {
        return new WriteGenerator(random, master, List.of("array"), List.of("arset", "arinsert"), VALUES);
    }
}
