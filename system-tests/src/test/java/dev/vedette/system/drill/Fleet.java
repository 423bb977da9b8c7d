package dev.vedette.system.drill;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.info.InfoFields;
import dev.vedette.testkit.Certificates;
import dev.vedette.testkit.Checkout;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Need;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The disks, password and certificates of a drill's processes. Nodes and tools use TLS; the test uses the plain ports. */
final class Fleet implements AutoCloseable {

    final Path directory;
    final Deployment deployment;
    volatile String password = "first";

    private final List<Path> mounts = new ArrayList<>();
    private final Certificates installed;

    Fleet(Path directory) throws Exception {
        this.directory = directory;
        installed = Certificates.in(directory.resolve("tls")).issue("node");
        deployment = new Deployment(directory).withTls(installed);
    }

    /** Adds a node that is not running yet. Its data directory is a small file system, if this machine allows that. */
    Node add(Node.Kind kind) throws IOException {
        Node node = deployment.add(kind);
        Path data = Files.createDirectories(node.file("data"));
        if (Need.MOUNTS.isMet()) {
            Program.shell("mount -t tmpfs -o size=48m none $1", data).output();
            mounts.add(data);
        }
        return node;
    }

    /** Starts the node with an empty disk and a new configuration file. */
    void startEmpty(Node node, String... directives) throws IOException {
        Program.of("find", node.file("data"), "-mindepth", 1, "-delete").output();
        List<String> lines = new ArrayList<>(List.of("dir " + node.file("data"), "tls-auto-reload-interval 1"));
        lines.addAll(
                node.kind() == Node.Kind.SERVER
                        ? List.of(
                                "requirepass " + password,
                                "masterauth " + password,
                                "appendonly yes",
                                "save \"\"",
                                "repl-diskless-sync-delay 0",
                                "write-quorum 2")
                        : List.of("user default on >" + password + " &* +@all", "sentinel sentinel-pass " + password));
        lines.addAll(List.of(directives));
        deployment.configure(node, lines);
        node.start();
    }

    static void stop(List<Node> nodes) throws IOException {
        for (Node node : nodes) {
            node.signal("TERM");
        }
        for (Node node : nodes) {
            assertEquals(0, node.awaitExit(), node.toString());
        }
    }

    void remove(Node node) throws IOException {
        try (node) {
            deployment.remove(node);
            stop(List.of(node));
        }
    }

    String tlsPort(Node node) {
        return String.valueOf(deployment.announcedPort(node));
    }

    String address(Node node) {
        return "127.0.0.1:" + tlsPort(node);
    }

    /** Returns the reply, which may be an error. */
    Reply send(Node node, String... command) throws IOException {
        try (TestClient client = node.connect()) {
            client.call("AUTH", password);
            return client.call(command);
        }
    }

    String call(Node node, String... command) throws IOException {
        Reply reply = send(node, command);
        assertFalse(reply.isError(), () -> node + " " + List.of(command) + ": " + reply.text());
        return reply.elements().isEmpty()
                ? String.valueOf(reply.text())
                : reply.elements().stream().map(Reply::text).collect(Collectors.joining("|", "|", "|"));
    }

    InfoFields info(Node node) throws IOException {
        return InfoFields.parse(call(node, "INFO"));
    }

    List<Node> masters() throws IOException {
        List<Node> masters = new ArrayList<>();
        for (Node server : deployment.servers()) {
            if (server.isAlive() && info(server).text("role").equals("master")) {
                masters.add(server);
            }
        }
        return masters;
    }

    /** Runs the readiness probe of the container image. */
    Program.Result probe(Node node) throws IOException {
        return Program.of(Checkout.file("packaging/container/vedette-member"), "ready")
                .env(Map.of("PORT", "" + node.port(), "REDISCLI_AUTH", password, "MUST_VOTE", "yes"))
                .run();
    }

    /** Runs {@code vedette}, which must succeed. */
    String tool(Object... arguments) throws IOException {
        return Program.bin(
                        "vedette",
                        Stream.concat(Stream.of(arguments), tlsOptions(installed, installed).stream())
                                .toArray())
                .env("REDISCLI_AUTH", password)
                .output();
    }

    private static List<Object> tlsOptions(Certificates trusted, Certificates own) {
        return List.of(
                "--tls", "--cacert", trusted.authority(), "--cert", own.certificate("node"), "--key", own.key("node"));
    }

    void rotatePassword() throws IOException {
        String old = password;
        String next = old + "+";
        for (Node node : deployment.nodes()) {
            call(node, "ACL", "SETUSER", "default", ">" + next);
        }
        password = next;
        for (Node server : deployment.servers()) {
            call(server, "CONFIG", "SET", "masterauth", next);
        }
        for (Node sentinel : deployment.sentinels()) {
            call(sentinel, "SENTINEL", "SET", "mymaster", "auth-pass", next);
            call(sentinel, "SENTINEL", "CONFIG", "SET", "sentinel-pass", next);
        }
        for (Node server : deployment.servers()) {
            call(server, "CONFIG", "SET", "requirepass", next);
            call(server, "CONFIG", "REWRITE");
        }
        for (Node sentinel : deployment.sentinels()) {
            call(sentinel, "ACL", "SETUSER", "default", "<" + old);
            call(sentinel, "SENTINEL", "FLUSHCONFIG");
        }
        for (Node node : deployment.nodes()) {
            assertTrue(send(node, "AUTH", old).isError());
        }
        reconnect();
    }

    /** Replaces the CA together with the certificates. */
    void rotateCertificates() throws Exception {
        Certificates next =
                Certificates.in(Files.createTempDirectory(directory, "tls")).issue("node");
        Path oldCertificate = Files.copy(installed.certificate("node"), next.certificate("old"));
        Path oldKey = Files.copy(installed.key("node"), next.key("old"));
        install(installed.authority(), Files.readString(installed.authority()) + Files.readString(next.authority()));
        awaitHandshakes("both CAs are trusted", true, tlsOptions(installed, next));
        install(installed.key("node"), Files.readString(next.key("node")));
        install(installed.certificate("node"), Files.readString(next.certificate("node")));
        awaitHandshakes("the new certificate is in use", true, tlsOptions(next, next));
        install(installed.authority(), Files.readString(next.authority()));
        awaitHandshakes(
                "the old certificate is refused",
                false,
                List.of("--tls", "--cacert", next.authority(), "--cert", oldCertificate, "--key", oldKey));
        reconnect();
    }

    private static void install(Path file, String contents) throws IOException {
        Files.move(Files.writeString(file.resolveSibling("new"), contents), file, StandardCopyOption.ATOMIC_MOVE);
    }

    private void awaitHandshakes(String description, boolean succeed, List<Object> options) {
        for (Node node : deployment.nodes()) {
            Eventually.match(
                    description + " on " + node,
                    () -> Program.of("redis-cli", options, "-p", tlsPort(node), "PING")
                            .run()
                            .output(),
                    reply -> reply.contains("NOAUTH") == succeed);
        }
    }

    /** Established connections would hide wrong credentials. */
    private void reconnect() throws IOException {
        for (Node node : deployment.nodes()) {
            call(node, "CLIENT", "KILL", "LADDR", address(node));
        }
    }

    @Override
    public void close() throws IOException {
        deployment.kill();
        for (Path mount : mounts) {
            Program.of("umount", "--lazy", mount).run();
        }
    }
}
