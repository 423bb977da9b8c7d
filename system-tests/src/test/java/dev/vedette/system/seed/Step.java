package dev.vedette.system.seed;

import dev.vedette.testkit.Node;
import java.util.List;

/** A step of a transcript. {@code line} is its line number. */
sealed interface Step {

    int line();

    /** Starts nodes. Without directives, they keep their earlier configuration. */
    record Start(int line, Node.Kind kind, List<Integer> nodes, List<String> config) implements Step {}

    /** Sends a command to a node. */
    record Command(int line, int node, List<byte[]> words, Expected expected) implements Step {}

    /** Repeats commands until all replies match in one round. */
    record Eventually(int line, List<Command> commands) implements Step {}

    /** Matches the next lines of a node's log. */
    record Log(int line, int node, Expected expected) implements Step {}

    /** Sends a signal to a node. */
    record Signal(int line, int node, String name) implements Step {}

    /** Waits until a node exits. */
    record Ends(int line, int node) implements Step {}

    /** Sleeps. */
    record Sleep(int line, long millis) implements Step {}
}
