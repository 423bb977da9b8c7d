package dev.vedette.system.rough;

import static dev.vedette.testkit.Environment.CURRENT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.testkit.Environment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.Roughness;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/** Three processes of {@code vedette node} with the default ports and timeouts. */
final class ThreeNodes implements Group {

    private static final int SERVER_PORT = 6379;
    private static final int MASTER_PORT = 6390;

    private final Path directory;
    private final List<String> hosts = IntStream.rangeClosed(1, 3)
            .mapToObj(machine -> CURRENT.host(machine, SERVER_PORT))
            .toList();
    private final Map<String, RunningProgram> processes = new HashMap<>();

    /** The host that was stopped last, or empty while all run. */
    private String stopped = "";

    private boolean frozen;

    ThreeNodes(Path directory) {
        this.directory = directory;
    }

    @Override
    public void start() throws IOException {
        Program.shell("umask 077; head -c 32 /dev/urandom | base64 > secret")
                .in(directory)
                .output();
        for (String host : hosts) {
            Roughness.assignAddress(host);
        }
        for (String host : hosts) {
            start(host);
        }
        awaitHealthy();
        Roughness.begin(hosts.stream()
                .map(host -> new InetSocketAddress(host, MASTER_PORT))
                .toList());
    }

    private void start(String host) throws IOException {
        Path home = Files.createDirectories(directory.resolve("node" + hosts.indexOf(host)));
        processes.put(
                host,
                Program.bin(
                                "vedette",
                                "node",
                                "--dir",
                                home,
                                "--bind",
                                host,
                                "--peers",
                                String.join(",", hosts),
                                List.of(
                                        "--cluster-secret-file",
                                        directory.resolve("secret"),
                                        "--protected-mode",
                                        "no",
                                        "--warm-up",
                                        "no",
                                        "--no-console"))
                        .in(directory)
                        .start(home.resolve("log"), home.resolve("log")));
    }

    @Override
    public InetSocketAddress lookUpMaster() {
        return new InetSocketAddress(
                hosts.stream().filter(host -> !host.equals(stopped)).findFirst().orElseThrow(), MASTER_PORT);
    }

    @Override
    public void failOver() throws IOException {
        stopMaster("TERM");
    }

    /** Each node is a member of Hazelcast, and a group of three cannot lose a second one. So the master is the frozen member. */
    @Override
    public void breakMaster() throws IOException {
        frozen = CURRENT == Environment.FROZEN_MEMBER;
        stopMaster(frozen ? "STOP" : "KILL");
    }

    private void stopMaster(String signal) throws IOException {
        for (String host : hosts) {
            if ("master".equals(replication(host).get("role"))) {
                stopped = host;
            }
        }
        Objects.requireNonNull(processes.get(stopped)).signal(signal);
    }

    @Override
    public void restore() throws IOException {
        RunningProgram process = Objects.requireNonNull(processes.get(stopped));
        if (frozen) {
            process.signal("KILL");
        }
        process.awaitExit();
        Roughness.assignAddress(stopped);
        start(stopped);
        stopped = "";
        awaitHealthy();
    }

    private void awaitHealthy() {
        Eventually.holds("all nodes are in sync and vote", () -> {
            for (String host : hosts) {
                Map<String, String> info = replication(host);
                assertEquals("3", info.get("quorum_in_sync_count"), host);
                assertEquals(
                        "master".equals(info.get("role")) ? "2" : "up",
                        info.getOrDefault("master_link_status", info.get("connected_slaves")),
                        host);
                try (TestClient sentinel = new TestClient(new Socket(host, 26379))) {
                    List<String> status = sentinel.call("SENTINEL", "QUORUM", "STATUS", "mymaster").elements().stream()
                            .map(reply -> String.valueOf(reply.text()))
                            .toList();
                    assertEquals("3", status.isEmpty() ? "" : status.get(status.indexOf("voters-reachable") + 1), host);
                }
            }
        });
    }

    private static Map<String, String> replication(String host) throws IOException {
        try (TestClient client = new TestClient(new Socket(host, SERVER_PORT))) {
            return client.info("replication");
        }
    }

    @Override
    public void close() {
        processes.values().forEach(RunningProgram::close);
    }
}
