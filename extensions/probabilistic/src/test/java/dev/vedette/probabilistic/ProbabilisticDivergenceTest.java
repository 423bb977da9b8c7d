package dev.vedette.probabilistic;

import dev.vedette.store.MemoryServer;
import dev.vedette.store.command.Command;
import dev.vedette.store.sharding.migration.DivergenceTest;
import dev.vedette.store.sharding.migration.WriteGenerator;
import dev.vedette.wire.resp.Reply;
import java.util.List;
import java.util.Random;

class ProbabilisticDivergenceTest extends DivergenceTest {

    private static final List<String> VALUES = List.of(
            "item = a b c d e f g h i j k l m n o p 1 2 " + "long".repeat(20),
            "error_rate error probability = 0.3 0.3 0.3 0.01 1e-300",
            "capacity = 1 2 4 4 6 8",
            "expansion = 0 1 1 2",
            "bucketsize maxiterations topk = 1 2 3",
            "cms:width cms:depth topk:width topk:depth = 2 2 2 2 2 2 3",
            "cms:increment topk:increment cms:weight = 0 1 1 1 2 5 200 -1 4294967295",
            "decay = 0.5 0.9 1",
            "compression = 1 1 2 100",
            "tdigest:value = 0 -0 1 1 2 3 7 -3 0.1 1.5 1e308 -1e308");

    @Override
    protected int commandsForCoverage() {
        return 25_000;
    }

    @Override
    protected WriteGenerator generator(Random random, MemoryServer master) {
        return new Generator(random, master);
    }

    @Override
    protected List<String> masterSettings() {
        return List.of("bf-initial-size 2", "bf-error-rate 0.1", "cf-initial-size 4", "cf-max-expansions 3");
    }

    private static final class Generator extends WriteGenerator {
        private String chunk = "";

        Generator(Random random, MemoryServer master) {
            super(
                    random,
                    master,
                    List.of("bf", "cf", "cms", "topk", "tdigest"),
                    List.of("cf.insert", "cms.initbydim", "topk.reserve", "tdigest.create", "del"),
                    VALUES);
        }

        @Override
        protected String value(Command command, String name) {
            return switch (name) {
                case "iterator" -> nextChunk(command.group());
                case "data" -> chunk;
                default -> super.value(command, name);
            };
        }

        /** Reads a filter's header or first array into {@link #chunk}, and returns its iterator. */
        private String nextChunk(String group) {
            List<Reply> reply =
                    read(group + ".scandump", key(group), pick("0 1")).elements();
            chunk = reply.isEmpty() ? "junk" : String.valueOf(reply.getLast().byteText());
            return !reply.isEmpty() && reply.getFirst() instanceof Reply.Int(long iterator)
                    ? Long.toString(iterator)
                    : "1";
        }
    }
}
