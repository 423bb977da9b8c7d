package dev.vedette.system.inprocess;

import dev.vedette.embedded.VedetteDeployment;
import dev.vedette.embedded.VedetteOptions;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Runner;
import dev.vedette.testkit.Servers;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The test kit's fixtures, with Vedette's nodes inside the test JVM. They have real sockets, files and logs, but share
 * the loaded and compiled code, so a start takes little CPU time. Redis still runs as a process.
 *
 * <p>SHUTDOWN, TERM and KILL work, and STOP blocks only the event loop. Use processes to freeze all threads, for Hazelcast,
 * fatal configuration errors, process IDs, memory and CPU metrics, and for durability under a real {@code kill -9}.
 */
public final class InProcess {

    public static final Runner RUNNER = NodeRun::new;

    private InProcess() {}

    /** Starts a deployment of the test library, with a time limit for a busy machine. */
    public static VedetteDeployment deployment(VedetteOptions options) {
        return VedetteDeployment.start(options.setTimeout(Eventually.LIMIT));
    }

    /** Like {@link Deployment#Deployment(Path)}. */
    public static Deployment deployment(Path directory) {
        return new Deployment(directory).withRunner(RUNNER);
    }

    /** Like {@link Servers#Servers(Path)}. */
    public static Servers servers(Path directory) {
        return new Servers(directory, RUNNER);
    }

    /** Like {@link Node#server(Maker, Path, String...)}. */
    public static Node server(Maker maker, Path home, String... config) throws IOException {
        return Node.server(RUNNER, maker, home, config);
    }
}
