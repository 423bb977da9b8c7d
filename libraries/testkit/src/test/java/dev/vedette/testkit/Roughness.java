package dev.vedette.testkit;

import static dev.vedette.testkit.Environment.CURRENT;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Applies the current {@link Environment} to the members of a deployment. */
public final class Roughness {

    private static final int IDLE_CONNECTIONS = 2000;

    private static final String HOLD_CONNECTIONS =
            "for ((i = 0; i < $3; i++)); do exec {fd}<> /dev/tcp/$1/$2 || exit; done; echo; read -r";

    /** Each has one member's idle connections, and ends with this JVM. One process could exceed its limit of open files. */
    private static final Queue<Process> IDLE = new ConcurrentLinkedQueue<>();

    private static int lastAddress = 10;

    private Roughness() {}

    /** Returns the directives that a node's operator would set here. */
    static List<String> directives(Node node) {
        List<String> lines = new ArrayList<>();
        if (!node.host().equals("127.0.0.1")) {
            lines.addAll(List.of("bind " + node.host() + " 127.0.0.1", "protected-mode no"));
        }
        boolean server = node.kind() == Node.Kind.SERVER;
        if (CURRENT == Environment.MOVING_NAMES) {
            lines.addAll(
                    server
                            ? List.of("cluster-announce-hostname " + node.host())
                            : List.of("sentinel resolve-hostnames yes", "sentinel announce-hostnames yes"));
        }
        if (CURRENT == Environment.MOVING_NAMES || CURRENT == Environment.TRANSLATED_ADDRESSES) {
            lines.add((server ? "replica-announce-ip " : "sentinel announce-ip ") + node.host());
        }
        return lines;
    }

    /** Prepares a node's start, and returns its additional arguments. */
    static List<String> beforeStart(Node node) throws IOException {
        String address = assignAddress(node.host());
        return switch (CURRENT) {
            case MOVING_NAMES, TRANSLATED_ADDRESSES ->
                node.kind() == Node.Kind.SERVER ? List.of("--cluster-announce-ip", address) : List.of();
            case FROZEN_MEMBER ->
                node.maker() == Maker.VEDETTE
                        ? List.of("--cluster-config", patientClusterConfig().toString())
                        : List.of();
            default -> List.of();
        };
    }

    /** Makes every member's name fail to resolve, as in an outage of the name server. */
    public static synchronized void forgetNames() throws IOException {
        Path hosts = Environment.file("hosts");
        Files.write(hosts, Files.readAllLines(hosts).subList(0, 1));
    }

    /** Gives a host name a new address, if names move here. Returns the host's address. */
    public static synchronized String assignAddress(String host) throws IOException {
        if (CURRENT != Environment.MOVING_NAMES) {
            return host;
        }
        String address = "10.9.0." + ++lastAddress;
        Path hosts = Environment.file("hosts");
        List<String> lines = new ArrayList<>(Files.readAllLines(hosts));
        String line = "%-15s %s".formatted(address, host);
        lines.replaceAll(old -> old.endsWith(" " + host) ? line : old);
        if (!lines.contains(line)) {
            lines.add(line);
        }
        // The file is mounted, and others read it meanwhile. So it is overwritten in place, and never shrinks.
        Files.write(hosts, lines, StandardOpenOption.WRITE);
        return address;
    }

    /** With Hazelcast's own default, a frozen member stalls the others for a minute. */
    private static synchronized Path patientClusterConfig() throws IOException {
        Path file = Environment.file("cluster.xml");
        return Files.exists(file)
                ? file
                : Files.writeString(
                        file,
                        Files.readString(Checkout.file("cluster.xml"))
                                .replace("no.heartbeat.seconds\">10<", "no.heartbeat.seconds\">60<"));
    }

    /** Slows the disk or opens the idle connections. That is done once the members run, to keep their start short. */
    public static void begin(List<InetSocketAddress> members) throws IOException {
        if (CURRENT == Environment.SLOW_FSYNC) {
            Files.writeString(Environment.file("slow"), "");
        }
        if (CURRENT == Environment.IDLE_CONNECTIONS) {
            for (InetSocketAddress member : members) {
                openIdleConnections(member);
            }
        }
    }

    private static void openIdleConnections(InetSocketAddress member) throws IOException {
        Process holder = new ProcessBuilder(
                        "bash",
                        "-c",
                        HOLD_CONNECTIONS,
                        "bash",
                        member.getAddress().getHostAddress(),
                        Integer.toString(member.getPort()),
                        Integer.toString(IDLE_CONNECTIONS))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        IDLE.add(holder);
        if (holder.getInputStream().read() < 0) {
            throw new IOException("cannot open the idle connections to " + member);
        }
    }
}
