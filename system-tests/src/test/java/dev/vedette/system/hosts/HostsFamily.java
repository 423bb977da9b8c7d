package dev.vedette.system.hosts;

import dev.vedette.testkit.Checkout;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.RunningProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A server and a sentinel on each host, and the console on the last, all with the same {@code cluster.xml}. */
final class HostsFamily implements AutoCloseable {

    static final int SERVER_PORT = 6379;
    static final int SENTINEL_PORT = 26379;
    private static final int CONSOLE_PORT = 8080;
    private static final String SMALL = " -Xmx128m";
    private static final int PATIENCE_SECONDS = 20;

    /** Sends $2 to $0:$1, and prints the response until the connection closes, or for $3 seconds if that is not 0. */
    private static final String TALK =
            "exec 3<>\"/dev/tcp/$0/$1\" && printf %s \"$2\" >&3 && exec timeout \"$3\" cat <&3";

    private final Hosts hosts;
    private final int count;
    private final Path directory;
    private final Map<String, RunningProgram> processes = new HashMap<>();
    private final List<Process> streams = new ArrayList<>();

    /** Writes the configuration without starting anything. The first host has the master. */
    HostsFamily(Hosts hosts, int count, Path directory) throws IOException {
        this.hosts = hosts;
        this.count = count;
        this.directory = directory;
        String shipped = Files.readString(Checkout.file("cluster.xml"));
        String members = IntStream.rangeClosed(1, count)
                .mapToObj(host -> "<member>" + Hosts.address(host) + "</member>")
                .collect(Collectors.joining());
        Files.writeString(
                clusterConfig(),
                shipped.replace("<member>127.0.0.1</member>", members)
                        .replace("<interface>127.0.0.1<", "<interface>" + Hosts.network() + "<"));
        for (int host = 1; host <= count; host++) {
            Path home = Files.createDirectory(home(host));
            String master = Hosts.address(1) + " " + SERVER_PORT;
            Files.writeString(home.resolve("redis.conf"), """
                    port %d
                    bind 0.0.0.0
                    protected-mode no
                    save ""
                    warm-up no
                    repl-diskless-sync-delay 0
                    dir %s
                    %s
                    """.formatted(
                            SERVER_PORT, home, host == 1 ? "" : "replicaof " + master));
            // A process that is short of CPU for some seconds must not count as down.
            Files.writeString(home.resolve("sentinel.conf"), """
                    port %d
                    bind 0.0.0.0
                    protected-mode no
                    dir %s
                    sentinel monitor family %s 2
                    sentinel down-after-milliseconds family 10000
                    sentinel failover-timeout family 30000
                    """.formatted(SENTINEL_PORT, home, master));
        }
    }

    private Path clusterConfig() {
        return directory.resolve("cluster.xml");
    }

    private Path home(int host) {
        return directory.resolve("host" + host);
    }

    void startNodes(int host) throws IOException {
        start(host, "server", home(host).resolve("redis.conf").toString());
        start(host, "sentinel", home(host).resolve("sentinel.conf").toString());
    }

    void startConsole() throws IOException {
        start(
                count,
                "console",
                "--host",
                Hosts.address(count),
                "--port",
                Integer.toString(CONSOLE_PORT),
                "--anonymous",
                "viewer",
                "--history",
                home(count).resolve("failovers.json").toString());
    }

    private void start(int host, String program, String... arguments) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Checkout.bin("vedette-" + program).toString());
        command.addAll(List.of(arguments));
        command.addAll(List.of("--cluster-config", clusterConfig().toString()));
        Path log = log(host, program);
        processes.put(
                program + host,
                Program.of("env", hosts.on(host, command))
                        .in(home(host))
                        .javaOptions(SMALL)
                        .start(log, log));
    }

    private Path log(int host, String program) {
        return home(host).resolve(program + ".log");
    }

    /** Returns the log of a program on a host. */
    String logOf(int host, String program) throws IOException {
        return Files.readString(log(host, program));
    }

    /** Returns all logs. */
    String logs() throws IOException {
        StringBuilder all = new StringBuilder();
        for (int host = 1; host <= count; host++) {
            for (String program : List.of("server", "sentinel", "console")) {
                if (Files.exists(log(host, program))) {
                    all.append(log(host, program)).append(":\n").append(logOf(host, program));
                }
            }
        }
        return all.toString();
    }

    /** Kills a host's server and sentinel, so that they cannot notify their peers. */
    void killNodes(int host) {
        for (String program : List.of("server", "sentinel")) {
            RunningProgram process = processes.remove(program + host);
            if (process != null) {
                process.close();
            }
        }
    }

    /** Connects to the console from its own host, as soon as it runs. */
    ConsoleStream watchConsole() throws IOException {
        Eventually.match("the console listens", () -> logOf(count, "console"), log -> log.contains("Console is at"));
        String host = Hosts.address(count);
        Process stream = talk(count, CONSOLE_PORT, "GET /api/events HTTP/1.0\r\nHost: " + host + "\r\n\r\n", 0);
        streams.add(stream);
        return ConsoleStream.follow(stream.inputReader());
    }

    /** Returns the console's IDs of all servers and sentinels. */
    Set<String> all() {
        Set<String> all = new TreeSet<>();
        for (int host = 1; host <= count; host++) {
            all.add(server(host));
            all.add(Hosts.address(host) + ":" + SENTINEL_PORT);
        }
        return all;
    }

    static String server(int host) {
        return Hosts.address(host) + ":" + SERVER_PORT;
    }

    /** Sends a command to a node from its own host, and returns the texts of the reply in order. */
    List<String> ask(int host, int port, String command) throws IOException, InterruptedException {
        Process client = talk(host, port, command + "\r\nquit\r\n", PATIENCE_SECONDS);
        try (var reply = client.inputReader()) {
            return reply.lines()
                    .filter(line -> !line.startsWith("$") && !line.startsWith("*"))
                    .toList();
        }
    }

    private Process talk(int host, int port, String request, int seconds) throws IOException {
        List<String> command = List.of(
                "bash", "-c", TALK, Hosts.address(host), Integer.toString(port), request, Integer.toString(seconds));
        return Program.of("env", hosts.on(host, command)).startPiped(directory.resolve("clients.err"));
    }

    @Override
    public void close() {
        streams.forEach(Process::destroyForcibly);
        processes.values().forEach(RunningProgram::close);
        processes.clear();
    }
}
