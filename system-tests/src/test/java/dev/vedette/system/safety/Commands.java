package dev.vedette.system.safety;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.testkit.Node;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Shorthand for the tests of this package. */
final class Commands {

    private Commands() {}

    /** Runs space-separated commands on one connection and returns the last reply. None may fail. */
    static String run(Node server, String... commands) throws IOException {
        try (TestClient client = server.connect()) {
            String reply = "";
            for (String command : commands) {
                reply = client.text(command.split(" "));
            }
            return reply;
        }
    }

    static String resp(String... commands) {
        StringBuilder text = new StringBuilder();
        for (String command : commands) {
            String[] words = command.split(" ");
            text.append("*" + words.length + "\r\n");
            for (String word : words) {
                text.append("$" + word.length() + "\r\n" + word + "\r\n");
            }
        }
        return text.toString();
    }

    static void stop(Node server, String signal) throws IOException, InterruptedException {
        server.signal(signal);
        server.awaitExit();
    }

    static void start(Node server, String... arguments) throws IOException {
        server.start(arguments);
        server.awaitServing();
    }

    static void startAsReplica(Node replica, Node master) throws IOException {
        start(replica, "--replicaof", "127.0.0.1 " + master.port());
    }

    /** Waits for the first sync, and for the AOF base that follows it. */
    static void attach(Node replica, Node master) throws IOException {
        replica.follow(master);
        replica.awaitSynced(master);
        replica.awaitInfo("persistence", "aof_rewrite_in_progress", "0");
    }

    static void assertSameData(Node master, Node replica) throws IOException {
        replica.awaitSynced(master);
        assertEquals(run(master, "DEBUG DIGEST"), run(replica, "DEBUG DIGEST"));
    }

    /** Returns the only file of the AOF directory whose name contains {@code kind}: base or incr. */
    static Path aofFile(Node server, String kind) throws IOException {
        try (Stream<Path> files = Files.list(server.file("appendonlydir"))) {
            return files.filter(file -> file.getFileName().toString().contains("." + kind + "."))
                    .reduce((first, second) -> {
                        throw new AssertionError(first + " and " + second);
                    })
                    .orElseThrow();
        }
    }

    static void shell(String script) throws IOException, InterruptedException {
        Program.shell(script).output();
    }
}
