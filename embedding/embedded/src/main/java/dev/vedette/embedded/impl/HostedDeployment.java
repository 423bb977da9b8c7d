package dev.vedette.embedded.impl;

import dev.vedette.embedded.LaunchMode;
import dev.vedette.embedded.VedetteDeployment;
import dev.vedette.embedded.VedetteException;
import dev.vedette.embedded.VedetteNode;
import dev.vedette.embedded.VedetteOptions;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** A deployment that a {@link Host} runs. Waits poll the host, so that other threads can inject faults meanwhile. */
public final class HostedDeployment implements VedetteDeployment {

    private static final long POLL_MILLIS = 20;
    private static final int VOTERS_MIN = 3;
    private static final Duration ADVANCE_MAX = Duration.ofDays(365_250);

    private final Host host;
    private final VedetteOptions options;
    /** The servers, then the sentinels. Filled before the deployment is returned. */
    private final List<VedetteNode> nodes = new ArrayList<>();

    private Duration advanced = Duration.ZERO;
    private boolean closed;

    private HostedDeployment(Host host, VedetteOptions options) {
        this.host = host;
        this.options = options;
    }

    /** See {@link VedetteDeployment#start(VedetteOptions)}. Keeps the options. */
    public static VedetteDeployment start(VedetteOptions options) {
        validate(options);
        HostedDeployment deployment = new HostedDeployment(launch(options), options);
        try {
            deployment.open();
            return deployment;
        } catch (RuntimeException | Error failure) {
            try {
                deployment.close();
            } catch (RuntimeException e) {
                failure.addSuppressed(e);
            }
            throw failure;
        }
    }

    private static void validate(VedetteOptions options) {
        if (options.getShards() > 0 && options.getSentinels() > 0) {
            throw new IllegalArgumentException(
                    "A cluster fails over without sentinels; set either shards or sentinels");
        }
        int voters = options.getShards() > 0 ? serverCount(options) : options.getSentinels();
        if (options.isWriteQuorum() && (options.getReplicas() == 0 || voters < VOTERS_MIN)) {
            throw new IllegalArgumentException(
                    "writeQuorum needs replicas and at least three voters, such as replicas = 2"
                            + " with sentinels = 3 or shards = 3");
        }
    }

    private static int serverCount(VedetteOptions options) {
        return Math.max(1, options.getShards()) * (options.getReplicas() + 1);
    }

    private static Host launch(VedetteOptions options) {
        int version = Runtime.version().feature();
        boolean suitable = version >= JdkFinder.VERSION;
        LaunchMode mode = options.getLaunchMode();
        if (mode == LaunchMode.IN_PROCESS && !suitable) {
            throw new VedetteException("LaunchMode.IN_PROCESS needs JDK " + JdkFinder.VERSION
                    + " or later, but this JVM is Java " + version + ". Use LaunchMode.AUTO.");
        }
        return suitable && mode != LaunchMode.CHILD_PROCESS
                ? new InProcessHost(System::getLogger)
                : ChildHost.start(JdkFinder.ofProcess().find(options.getJavaHome()), options.getTimeout());
    }

    private void open() {
        Path directory = options.getDirectory();
        List<String> reply = call(
                "open",
                "replicas=" + options.getReplicas(),
                "sentinels=" + options.getSentinels(),
                "shards=" + options.getShards(),
                "write-quorum=" + options.isWriteQuorum(),
                "port=" + options.getPort(),
                "password=" + Objects.requireNonNullElse(options.getPassword(), ""),
                "master-name=" + options.getMasterName(),
                "down-after=" + options.getDownAfter().toMillis(),
                "timeout=" + options.getTimeout().toMillis(),
                "directory=" + (directory == null ? "" : directory.toAbsolutePath()),
                "server-config=" + String.join("\n", options.getServerConfig()),
                "sentinel-config=" + String.join("\n", options.getSentinelConfig()));
        for (int i = 0; i < reply.size(); i += 2) {
            boolean server = nodes.size() < serverCount(options);
            nodes.add(new HostedNode(
                    this,
                    server ? "server" : "sentinel",
                    Integer.parseInt(reply.get(i)),
                    Path.of(reply.get(i + 1)),
                    server ? options.getPassword() : null));
        }
    }

    synchronized List<String> call(String... request) {
        if (closed) {
            throw new IllegalStateException("The deployment is closed");
        }
        return host.call(List.of(request));
    }

    @Override
    public VedetteNode master() {
        return masters().get(0);
    }

    @Override
    public List<VedetteNode> masters() {
        return call("masters").stream().map(this::server).toList();
    }

    @Override
    public VedetteNode masterOf(String key) {
        return server(call("master-of", key).get(0));
    }

    private VedetteNode server(String port) {
        return servers().stream()
                .filter(server -> server.port() == Integer.parseInt(port))
                .findFirst()
                .orElseThrow();
    }

    @Override
    public List<VedetteNode> replicas() {
        List<VedetteNode> masters = masters();
        return servers().stream().filter(server -> !masters.contains(server)).toList();
    }

    @Override
    public List<VedetteNode> servers() {
        return List.copyOf(nodes.subList(0, serverCount(options)));
    }

    @Override
    public List<VedetteNode> sentinels() {
        return List.copyOf(nodes.subList(serverCount(options), nodes.size()));
    }

    @Override
    public String masterName() {
        return options.getMasterName();
    }

    @Override
    public URI uri() {
        return master().uri();
    }

    @Override
    public URI forwardedUri() {
        if (options.getSentinels() == 0) {
            throw new IllegalStateException("A forwarded URI needs sentinels, such as replicas = 2 and sentinels = 3");
        }
        return ClientSettings.uri(
                "redis", options.getPassword(), "127.0.0.1:" + call("forwarder").get(0));
    }

    @Override
    public Set<String> sentinelAddresses() {
        Set<String> addresses = new LinkedHashSet<>();
        sentinels().forEach(sentinel -> addresses.add(sentinel.address()));
        return Collections.unmodifiableSet(addresses);
    }

    @Override
    public URI sentinelUri() {
        return clientSettings().sentinelUri();
    }

    @Override
    public Map<String, String> springProperties() {
        return clientSettings().spring(master());
    }

    @Override
    public Map<String, String> quarkusProperties() {
        boolean hasUsers = options.getServerConfig().stream()
                .flatMap(String::lines)
                .anyMatch(line -> line.matches("(?i)\\s*(user|aclfile|requirepass)\\s.*"));
        VedetteNode master = master();
        return QuarkusOverrides.of(
                clientSettings().quarkus(master), QuarkusOverrides.configured(), master.uri(), hasUsers);
    }

    private ClientSettings clientSettings() {
        return new ClientSettings(
                sentinels(), options.getShards() > 0 ? servers() : List.of(), masterName(), options.getPassword());
    }

    @Override
    public void partition(VedetteNode... side) {
        List<VedetteNode> others = new ArrayList<>(nodes);
        others.removeAll(List.of(side));
        partition(List.of(side), others);
    }

    void partition(List<VedetteNode> side, List<VedetteNode> others) {
        if (side.isEmpty() || others.isEmpty() || !Collections.disjoint(side, others)) {
            throw new IllegalArgumentException("A partition needs different nodes on each side, but has " + side
                    + " and " + others + ". To make a node unresponsive for clients, use pause().");
        }
        call("partition", ports(side), ports(others));
    }

    private String ports(List<VedetteNode> side) {
        if (!nodes.containsAll(side)) {
            throw new IllegalArgumentException("Not all of " + side + " belong to this deployment");
        }
        return side.stream().map(node -> Integer.toString(node.port())).collect(Collectors.joining(","));
    }

    @Override
    public void heal() {
        nodes.forEach(VedetteNode::heal);
    }

    @Override
    public VedetteNode awaitFailover() {
        if (options.getSentinels() + options.getShards() == 0 || options.getReplicas() == 0) {
            throw new IllegalStateException(
                    "A failover needs replicas and sentinels, such as replicas = 2 and sentinels = 3, or replicas and shards");
        }
        return await("check-failover", "No failover has finished");
    }

    @Override
    public void awaitStable() {
        await("check-stable", "The deployment is not stable");
    }

    @Override
    public void awaitReplication() {
        await("check-replication", "The replicas have not received all writes");
    }

    /** Repeats a check until it passes, and returns the master. */
    private VedetteNode await(String check, String failure) {
        long deadline = System.nanoTime() + options.getTimeout().toNanos();
        while (true) {
            List<String> reply = call(check);
            String problem = reply.get(1);
            if (problem.isEmpty()) {
                return server(reply.get(0));
            }
            if (System.nanoTime() - deadline > 0) {
                throw new VedetteException(
                        failure + " after " + options.getTimeout().toMillis() + " ms: " + problem);
            }
            try {
                Thread.sleep(POLL_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new VedetteException("Interrupted. " + failure + ": " + problem, e);
            }
        }
    }

    @Override
    public synchronized void advanceClock(Duration duration) {
        if (duration.isNegative() || duration.compareTo(ADVANCE_MAX.minus(advanced)) > 0) {
            throw new IllegalArgumentException(
                    "The clock can advance by 0 to 1,000 years in total, not by " + duration);
        }
        advanced = advanced.plus(duration);
        call("set-clock-offset", Long.toString(advanced.toMillis()));
    }

    @Override
    public synchronized void reset() {
        advanced = Duration.ZERO;
        call("reset");
    }

    /** Like {@link #reset}, but keeps the data and the clock, and fails rather than recreate the nodes. */
    public void recover() {
        call("recover");
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            host.close();
        }
    }

    @Override
    public String toString() {
        return "VedetteDeployment" + nodes;
    }
}
