package dev.vedette.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The machine and the network that a deployment runs on. {@link #run} starts a JVM in namespaces of its own, and every {@link Deployment} of
 * that JVM then uses the environment. Tests still reach each node at 127.0.0.1.
 */
public enum Environment {
    /** IPv4 loopback, and this machine's disk. */
    IDEAL,
    /** An fsync takes 300 ms, after {@link Deployment#roughen}. */
    SLOW_FSYNC,
    /** A packet between members takes 20 ms. */
    NETWORK_DELAY,
    IPV6,
    /** All connections between members come from one gateway's address. */
    TRANSLATED_ADDRESSES,
    /** Members have host names, and get a new address at each start. */
    MOVING_NAMES,
    /** The C library's error messages are in German. */
    GERMAN_LOCALE,
    /** The members join Hazelcast. {@link Deployment#roughen} adds one that stops responding. */
    FROZEN_MEMBER,
    /** {@link Deployment#roughen} opens 2,000 connections to each member. */
    IDLE_CONNECTIONS;

    /** This JVM's environment. */
    public static final Environment CURRENT = valueOf(System.getProperty("vedette.environment", "IDEAL"));

    private static final Duration LIMIT = Duration.ofMinutes(9);

    /** Returns all environments but the ideal one. */
    public static List<Environment> rough() {
        return List.of(values()).subList(1, values().length);
    }

    /** Runs a class in this environment, and asserts that it succeeds. Its {@code main} gets the directory, followed by the arguments. */
    public void run(Class<?> main, Path directory, Object... arguments) throws IOException {
        Need.NAMESPACES.require();
        Need.ENVIRONMENTS.require();
        Path own = Files.createDirectories(directory.resolve("environment"));
        List<Object> java = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java"),
                List.of(
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-Dsun.net.inetaddr.ttl=0",
                        "-Dsun.net.inetaddr.negative.ttl=0"),
                List.of("-Dvedette.environment=" + this, "-Dvedette.environment.directory=" + own),
                List.of("-D" + Round.SHORT_PROPERTY + "=" + Round.isShort(), "-Dvedette.programs=" + Checkout.bin("")),
                List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        Path log = own.resolve("log");
        Path script = Checkout.file("libraries/testkit/src/test/environments/enter.sh");
        try (RunningProgram running =
                Program.of(script, this, own, java, directory, arguments).start(log, log)) {
            Eventually.holds(LIMIT, "the test in " + directory + " has ended", () -> assertFalse(running.isAlive()));
            assertEquals(0, running.awaitExit(), this + " in " + directory + ":\n" + running.out());
            System.out.print(running.out());
        }
    }

    /** Returns the host under which the others know a member. Members with the same port must have different {@code machine} numbers, from 1 to 3. */
    public String host(int machine, int port) {
        return switch (this) {
            case IPV6 -> "fd00::" + machine;
            case NETWORK_DELAY, TRANSLATED_ADDRESSES -> "10.9.0." + machine;
            case MOVING_NAMES -> "member-" + machine + "-" + port + ".test";
            default -> "127.0.0." + machine;
        };
    }

    /** Returns a file that the fixtures share with {@code enter.sh}. */
    static Path file(String name) {
        return Path.of(System.getProperty("vedette.environment.directory"), name);
    }
}
