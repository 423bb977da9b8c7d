package dev.vedette.system.hosts;

import dev.vedette.testkit.Program;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Simulates hosts as network namespaces, joined by a bridge in another namespace. The machine's own network is not changed.
 * Each namespace is held by a process that exits when its standard input closes, so nothing is left behind.
 */
final class Hosts implements AutoCloseable {

    private static final String NETWORK = "10.203.7.";
    private static final String HOLD = "ip link set lo up && echo held && exec cat > /dev/null";

    /** Without root, use a user namespace if the kernel allows it. */
    private final boolean root;

    /** The processes that hold the bridge's namespace and then the hosts'. */
    private final List<Process> holders = new ArrayList<>();

    private Hosts(boolean root) {
        this.root = root;
    }

    /**
     * Creates hosts 1 to {@code count}, all connected.
     *
     * @throws IOException if this machine does not permit namespaces; the message has the tool's output
     */
    static Hosts start(int count) throws IOException, InterruptedException {
        Hosts hosts =
                new Hosts(Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0));
        try {
            hosts.hold(hosts.root ? List.of("unshare", "--net") : List.of("unshare", "--map-root-user", "--net"));
            hosts.link("add", "bridge", "type", "bridge");
            hosts.link("set", "bridge", "up");
            for (int host = 1; host <= count; host++) {
                hosts.hold(hosts.on(0, List.of("unshare", "--net")));
                String pid = Long.toString(hosts.holders.get(host).pid());
                hosts.link("add", cable(host), "type", "veth", "peer", "name", "eth0", "netns", pid);
                hosts.link("set", cable(host), "master", "bridge", "up");
                hosts.run(host, "ip", "address", "add", address(host) + "/24", "dev", "eth0");
                hosts.run(host, "ip", "link", "set", "eth0", "up");
            }
            return hosts;
        } catch (IOException | InterruptedException e) {
            hosts.close();
            throw e;
        }
    }

    private void hold(List<String> unshare) throws IOException {
        Path errors = Files.createTempFile("vedette-hosts", ".err");
        errors.toFile().deleteOnExit();
        Process holder = Program.of("env", unshare, "sh", "-c", HOLD).startPiped(errors);
        holders.add(holder);
        String said = holder.inputReader(StandardCharsets.UTF_8).readLine();
        if (!"held".equals(said)) {
            throw new IOException(Files.readString(errors));
        }
    }

    private void link(String... words) throws IOException, InterruptedException {
        run(0, Stream.concat(Stream.of("ip", "link"), Stream.of(words)).toArray(String[]::new));
    }

    private static String cable(int host) {
        return "cable" + host;
    }

    static String address(int host) {
        return NETWORK + host;
    }

    /** Returns the network in the notation of {@code <interface>}. */
    static String network() {
        return NETWORK + "*";
    }

    void unplug(int host) throws IOException, InterruptedException {
        link("set", cable(host), "down");
    }

    void plug(int host) throws IOException, InterruptedException {
        link("set", cable(host), "up");
    }

    /** Returns the command line that runs a command on a host. It execs the command, which so keeps the process ID. */
    List<String> on(int host, List<String> command) {
        List<String> words = new ArrayList<>(
                List.of("nsenter", "--target", Long.toString(holders.get(host).pid()), "--net"));
        if (!root) {
            words.addAll(List.of("--user", "--preserve-credentials"));
        }
        words.addAll(command);
        return words;
    }

    /** Runs a command on a host and returns its output. */
    String run(int host, String... command) throws IOException, InterruptedException {
        Program.Result result = Program.of("env", on(host, List.of(command))).run();
        if (result.status() != 0) {
            throw new IOException(
                    String.join(" ", command) + ": " + result.output().strip());
        }
        return result.output();
    }

    @Override
    public void close() {
        for (Process holder : holders) {
            holder.destroyForcibly();
            holder.onExit().join();
        }
        holders.clear();
    }
}
