package dev.vedette.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The servers of one test. They have no save points and no sync delay, and allow DEBUG. */
public final class Servers implements AutoCloseable {

    private static final List<String> CONFIG =
            List.of("save \"\"", "enable-debug-command local", "repl-diskless-sync-delay 0");

    private final Path directory;
    private final @Nullable Runner runner;
    private final List<Node> nodes = new ArrayList<>();

    /** Each server will be a process, with a subdirectory of {@code directory}. */
    public Servers(Path directory) {
        this(directory, null);
    }

    /** Vedette's servers will be started by {@code runner}. */
    public Servers(Path directory, @Nullable Runner runner) {
        this.directory = directory;
        this.runner = runner;
    }

    /** Starts a server with these additional directives, and waits until it serves. */
    public Node start(Maker maker, String... config) throws IOException {
        return start(maker, maker.program(Node.Kind.SERVER), config);
    }

    /** Starts a particular version of Redis or Valkey. */
    public Node start(Peer peer, String... config) throws IOException {
        return start(Maker.REDIS, peer.program(), config);
    }

    private Node start(Maker maker, String program, String[] config) throws IOException {
        List<String> lines = new ArrayList<>(CONFIG);
        lines.addAll(List.of(config));
        Node node = Node.server(
                runner, maker, program, directory.resolve("node" + nodes.size()), lines.toArray(String[]::new));
        nodes.add(node);
        return node;
    }

    /** Kills all servers, and asserts that none has written to standard error. */
    @Override
    public void close() throws IOException {
        nodes.forEach(Node::close);
        for (Node node : nodes) {
            assertEquals("", node.standardError(), node.toString());
        }
    }
}
