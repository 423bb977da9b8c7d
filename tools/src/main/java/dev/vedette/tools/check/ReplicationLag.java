package dev.vedette.tools.check;

import dev.vedette.info.InfoFields;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.compare.Traffic;
import dev.vedette.tools.connection.Connector;
import dev.vedette.tools.connection.ServerReader;
import java.util.concurrent.TimeUnit;

/** Waits for the target of {@code vedette check --replicas}: by offset if it replicates from the source, or else for a fixed time. */
final class ReplicationLag implements Traffic {

    private static final long UNKNOWN_LAG_MILLIS = 200;
    private static final long POLL_MILLIS = 5;

    // More samples allow for more lag, but also hide a counter's small error.
    private static final int REPLICA_WINDOW_SAMPLES = 4;
    private static final int LAGGING_WINDOW_SAMPLES = 128;

    private final ServerReader source;
    private final ServerReader target;
    private final Connector connector;
    private final boolean replicated;
    private long awaitedOffset = -1;

    /** Takes any server of each side, because a side with several servers has only masters. */
    ReplicationLag(ServerReader source, ServerReader target, Connector connector) throws ToolException {
        this.source = source;
        this.target = target;
        this.connector = connector;
        InfoFields copy = target.info("replication");
        replicated = copy.text("master_link_status").equals("up")
                && copy.text("master_replid").equals(source.info("replication").text("master_replid"));
    }

    @Override
    public boolean awaitCopy() throws ToolException {
        if (!replicated) {
            connector.pause(UNKNOWN_LAG_MILLIS);
            return false;
        }
        long previous = awaitedOffset;
        awaitedOffset = offset(source);
        int seconds = connector.access().timeoutSeconds();
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        while (offset(target) < awaitedOffset) {
            if (System.nanoTime() - deadline > 0) {
                throw ToolException.failed(
                        target.address() + " did not catch up with " + source.address() + " within " + seconds + " s");
            }
            connector.pause(POLL_MILLIS);
        }
        return awaitedOffset == previous;
    }

    @Override
    public boolean isReplicated() {
        return replicated;
    }

    @Override
    public int sampleWindow() {
        return replicated ? REPLICA_WINDOW_SAMPLES : LAGGING_WINDOW_SAMPLES;
    }

    private static long offset(ServerReader server) throws ToolException {
        InfoFields info = server.info("replication");
        return info.number("slave_repl_offset", info.number("master_repl_offset", 0));
    }
}
