package dev.vedette.embedded;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The options of a {@link VedetteDeployment}. The default is one server on a free port, without persistence. Setters
 * return this object, and throw {@link IllegalArgumentException} for a value out of range. Not thread-safe.
 */
public final class VedetteOptions {

    /** The default name of the master in the sentinels' configuration. */
    public static final String DEFAULT_MASTER_NAME = "mymaster";

    /** The default {@code down-after-milliseconds} of the sentinels. */
    public static final long DEFAULT_DOWN_AFTER_MILLIS = 1000;

    /** The default limit for starting a deployment and for each wait, in milliseconds. */
    public static final long DEFAULT_TIMEOUT_MILLIS = 30_000;

    private static final int NODES_MAX = 32;
    private static final int PORT_MAX = 65_535;

    private int replicas;
    private int sentinels;
    private int shards;
    private boolean writeQuorum;
    private int port;
    private @Nullable String password;
    private String masterName = DEFAULT_MASTER_NAME;
    private Duration downAfter = Duration.ofMillis(DEFAULT_DOWN_AFTER_MILLIS);
    private Duration timeout = Duration.ofMillis(DEFAULT_TIMEOUT_MILLIS);
    private @Nullable Path directory;
    private LaunchMode launchMode = LaunchMode.AUTO;
    private @Nullable Path javaHome;
    private final List<String> serverConfig = new ArrayList<>();
    private final List<String> sentinelConfig = new ArrayList<>();

    /** Creates the default options. */
    public VedetteOptions() {}

    /** Copies other options. */
    public VedetteOptions(VedetteOptions other) {
        replicas = other.replicas;
        sentinels = other.sentinels;
        shards = other.shards;
        writeQuorum = other.writeQuorum;
        port = other.port;
        password = other.password;
        masterName = other.masterName;
        downAfter = other.downAfter;
        timeout = other.timeout;
        directory = other.directory;
        launchMode = other.launchMode;
        javaHome = other.javaHome;
        serverConfig.addAll(other.serverConfig);
        sentinelConfig.addAll(other.sentinelConfig);
    }

    /** Returns the number of replicas. */
    public int getReplicas() {
        return replicas;
    }

    /** Sets the number of replicas of each master, from 0 (the default) to 32. */
    public VedetteOptions setReplicas(int replicas) {
        this.replicas = checkRange("replicas", replicas, NODES_MAX);
        return this;
    }

    /** Returns the number of sentinels. */
    public int getSentinels() {
        return sentinels;
    }

    /** Sets the number of sentinels, from 0 (the default) to 32. Their quorum is a majority. */
    public VedetteOptions setSentinels(int sentinels) {
        this.sentinels = checkRange("sentinels", sentinels, NODES_MAX);
        return this;
    }

    /** Returns the number of shards, or 0 if the servers do not run in cluster mode. */
    public int getShards() {
        return shards;
    }

    /**
     * Starts a cluster with this many masters, up to 32, and divides the slots evenly among them. A cluster has no
     * sentinels. The default, 0, starts no cluster.
     */
    public VedetteOptions setShards(int shards) {
        this.shards = checkRange("shards", shards, NODES_MAX);
        return this;
    }

    /** Returns whether the servers run in quorum mode. */
    public boolean isWriteQuorum() {
        return writeQuorum;
    }

    /**
     * Sets {@code write-quorum majority}, so that no failover loses an acknowledged write. This needs replicas and,
     * except in a cluster, at least three sentinels. With only one replica, the loss of a server blocks writes.
     */
    public VedetteOptions setWriteQuorum(boolean writeQuorum) {
        this.writeQuorum = writeQuorum;
        return this;
    }

    /** Returns the initial master's port, or 0 for a free one. */
    public int getPort() {
        return port;
    }

    /** Sets the initial master's port. The default, 0, selects a free one. Other nodes always get free ports. */
    public VedetteOptions setPort(int port) {
        this.port = checkRange("port", port, PORT_MAX);
        return this;
    }

    /** Returns the servers' password, or null. */
    public @Nullable String getPassword() {
        return password;
    }

    /** Sets the password of the servers' default user; null or empty for none. Sentinels require no password. */
    public VedetteOptions setPassword(@Nullable String password) {
        this.password = password == null || password.isEmpty() ? null : password;
        return this;
    }

    /** Returns the name under which the sentinels monitor the master. */
    public String getMasterName() {
        return masterName;
    }

    /** Sets the name under which the sentinels monitor the master. */
    public VedetteOptions setMasterName(String masterName) {
        if (!masterName.matches("[A-Za-z0-9._-]+")) {
            throw new IllegalArgumentException(
                    "masterName must consist of letters, digits, '.', '_' and '-', but is '" + masterName + "'");
        }
        this.masterName = masterName;
        return this;
    }

    /** Returns the sentinels' {@code down-after-milliseconds}. */
    public Duration getDownAfter() {
        return downAfter;
    }

    /** Sets how long a node must be unresponsive before it counts as down. In a cluster, this is {@code cluster-node-timeout}. */
    public VedetteOptions setDownAfter(Duration downAfter) {
        this.downAfter = checkRange("downAfter", downAfter);
        return this;
    }

    /** Returns the limit for starting and for each wait. */
    public Duration getTimeout() {
        return timeout;
    }

    /** Sets the limit for starting the deployment and for each wait, such as {@link VedetteDeployment#awaitFailover}. */
    public VedetteOptions setTimeout(Duration timeout) {
        this.timeout = checkRange("timeout", timeout);
        return this;
    }

    /** Returns the directory for the nodes' files, or null for a temporary one. */
    public @Nullable Path getDirectory() {
        return directory;
    }

    /**
     * Sets a directory that is kept after {@link VedetteDeployment#close}, which then shuts the servers down gracefully.
     * Each node gets a subdirectory. A single server loads the data that it finds there. A deployment with replicas
     * refuses existing data, because the files do not show which server was the last master. The default, null, selects
     * a temporary directory.
     */
    public VedetteOptions setDirectory(@Nullable Path directory) {
        this.directory = directory;
        return this;
    }

    /** Returns where the nodes run. */
    public LaunchMode getLaunchMode() {
        return launchMode;
    }

    /** Sets where the nodes run. The default is {@link LaunchMode#AUTO}. */
    public VedetteOptions setLaunchMode(LaunchMode launchMode) {
        this.launchMode = Objects.requireNonNull(launchMode, "launchMode");
        return this;
    }

    /** Returns the JDK for a child process, or null to search for one. */
    public @Nullable Path getJavaHome() {
        return javaHome;
    }

    /**
     * Sets the JDK for a child process. The default, null, uses the system property {@code vedette.java.home} or the
     * environment variable {@code VEDETTE_JAVA_HOME}, and otherwise this JVM's JDK, {@code JAVA_HOME} or {@code PATH}.
     */
    public VedetteOptions setJavaHome(@Nullable Path javaHome) {
        this.javaHome = javaHome;
        return this;
    }

    /** Returns the additional lines of each server's redis.conf. */
    public List<String> getServerConfig() {
        return List.copyOf(serverConfig);
    }

    /**
     * Adds lines to each server's redis.conf, such as {@code "appendonly yes"}. They override the defaults. The
     * deployment itself sets {@code port}, {@code dir}, {@code replicaof} and {@code io-threads}.
     */
    public VedetteOptions addServerConfig(String... lines) {
        serverConfig.addAll(List.of(lines));
        return this;
    }

    /** Returns the additional lines of each sentinel's sentinel.conf. */
    public List<String> getSentinelConfig() {
        return List.copyOf(sentinelConfig);
    }

    /** Adds lines to each sentinel's sentinel.conf, such as {@code "sentinel parallel-syncs mymaster 1"}. */
    public VedetteOptions addSentinelConfig(String... lines) {
        sentinelConfig.addAll(List.of(lines));
        return this;
    }

    private static int checkRange(String name, int value, int max) {
        if (value < 0 || value > max) {
            throw new IllegalArgumentException(name + " must be 0 to " + max + ", but is " + value);
        }
        return value;
    }

    private static Duration checkRange(String name, Duration value) {
        if (value.compareTo(Duration.ofMillis(1)) < 0 || value.compareTo(Duration.ofDays(1)) > 0) {
            throw new IllegalArgumentException(name + " must be 1 ms to 1 day, but is " + value);
        }
        return value;
    }
}
