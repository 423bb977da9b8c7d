package dev.vedette.console.operate;

import dev.vedette.console.client.CommandText;
import dev.vedette.console.client.Nodes;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Function;

/** One step of a plan. */
sealed interface Step {

    /** Id of the node that it is addressed to. */
    String node();

    /** The command, or a sentence that says what is waited for. */
    String text();

    /**
     * A command.
     *
     * @param essential false if the plan goes on when it fails
     */
    record Send(String node, List<String> command, boolean essential) implements Step {
        /** Whether it may be sent again when its reply was lost. */
        boolean isRepeatable() {
            return List.of("CONFIG", "CLIENT", "REPLICAOF").contains(command.getFirst());
        }

        @Override
        public String text() {
            return CommandText.of(command);
        }
    }

    /** Asks again and again until a condition holds; fails the plan after {@code limitMillis}. */
    record Await(String node, String text, long limitMillis, Function<Nodes, Future<Boolean>> condition)
            implements Step {}

    static Send send(String node, String... command) {
        return new Send(node, List.of(command), true);
    }

    static Send attempt(String node, String... command) {
        return new Send(node, List.of(command), false);
    }
}
