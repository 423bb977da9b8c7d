package dev.vedette.console.operate;

import dev.vedette.console.client.CommandText;
import dev.vedette.console.client.Nodes;
import dev.vedette.messages.Message;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Function;

/** One step of a plan. */
sealed interface Step {

    /** Returns the ID of the node on which the step acts. */
    String node();

    /** Returns the command, or a sentence that describes the awaited condition. */
    Message text();

    /**
     * Sends a command.
     *
     * @param essential whether a failure aborts the plan
     */
    record Send(String node, List<String> command, boolean essential) implements Step {
        /** Returns whether the command is safe to resend after its reply was lost. */
        boolean isRepeatable() {
            return List.of("CONFIG", "CLIENT", "REPLICAOF").contains(command.getFirst());
        }

        @Override
        public Message text() {
            return Message.verbatim(CommandText.of(command));
        }
    }

    /** Polls until a condition holds; aborts the plan after {@code limitMillis}. */
    record Await(String node, Message text, long limitMillis, Function<Nodes, Future<Boolean>> condition)
            implements Step {}

    static Send send(String node, String... command) {
        return new Send(node, List.of(command), true);
    }

    static Send attempt(String node, String... command) {
        return new Send(node, List.of(command), false);
    }
}
