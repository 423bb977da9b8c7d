package dev.vedette.system.model;

import java.util.List;
import java.util.Random;

/** The configuration that all servers of one sequence share. */
record Settings(String fsync, boolean rdbBase, boolean disklessLoad, boolean recoverTail, boolean activeExpiry) {

    static Settings random(Random random) {
        return new Settings(
                List.of("always", "everysec", "no").get(random.nextInt(3)),
                random.nextInt(4) > 0,
                random.nextInt(4) == 0,
                random.nextInt(3) == 0,
                random.nextBoolean());
    }

    List<String> directives() {
        return List.of(
                "appendfsync " + fsync,
                "aof-use-rdb-preamble " + (rdbBase ? "yes" : "no"),
                "repl-diskless-load " + (disklessLoad ? "swapdb" : "disabled"),
                "aof-recover-tail " + (recoverTail ? "yes" : "no"));
    }
}
