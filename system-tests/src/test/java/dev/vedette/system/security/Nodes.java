package dev.vedette.system.security;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Starts servers and sentinels below one directory and stops them all on close. */
final class Nodes implements AutoCloseable {

    private final Path directory;
    private final List<Node> started = new ArrayList<>();

    Nodes(Path directory) {
        this.directory = directory;
    }

    Node server(String... lines) throws IOException {
        return start(Node.Kind.SERVER, lines);
    }

    Node start(Node.Kind kind, String... lines) throws IOException {
        Node node = configured(kind, lines);
        node.start();
        node.awaitServing();
        return node;
    }

    Node configured(Node.Kind kind, String... lines) throws IOException {
        Node node = new Node(Maker.VEDETTE, kind, directory.resolve("node" + started.size()), Ports.reserve());
        started.add(node);
        node.configure(List.of(lines));
        return node;
    }

    /** Sends a command whose arguments are separated by spaces, and expects an error that contains {@code error}. */
    static void assertRefused(String error, TestClient client, String command) throws IOException {
        Reply reply = client.call(command.split(" "));
        assertTrue(reply.isError() && String.valueOf(reply.text()).contains(error), command + ": " + reply);
    }

    @Override
    public void close() {
        started.forEach(Node::close);
    }
}
