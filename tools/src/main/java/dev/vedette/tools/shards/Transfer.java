package dev.vedette.tools.shards;

import dev.vedette.tools.backup.CredentialOptions;
import dev.vedette.tools.backup.DataComparison;
import dev.vedette.tools.backup.Staging;
import dev.vedette.tools.backup.ToolException;
import dev.vedette.tools.host.ToolProcess;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Copies a running deployment into another one, with a {@link SourceFeed} for each source master. */
final class Transfer {

    /** The options that import and export share. */
    static final class Options {
        @Option(
                names = "--follow",
                description = "Keep copying new writes. SIGINT or SIGTERM copies the remaining ones and finishes.")
        boolean follow;

        @Option(
                names = "--pause-source",
                paramLabel = "SECONDS",
                description =
                        "To finish, pause the source's writes, copy the rest and compare both sides. The pause then lasts this much longer, for switching the clients.")
        @Nullable
        Integer pauseSeconds;

        @Option(names = "--compare", description = "Compare both sides at the end, without a pause.")
        boolean compare;

        @Option(names = "--merge", description = "Allow a target that has keys. Keys of the same name are replaced.")
        boolean merge;

        @Option(
                names = "--spool-dir",
                paramLabel = "DIR",
                description =
                        "The directory that holds the source's snapshots until they are loaded. Default: the current one")
        Path spoolDirectory = Path.of(".");
    }

    /** A deployment, given by a master or by any node of a cluster. */
    record Side(NodeConnections nodes, NodeAddress seed, CredentialOptions access) {}

    /** The number of source masters, and of keys on the target. */
    record Result(int sources, long keys) {}

    private static final long POLL_MILLIS = 100;
    private static final int POLLS_PER_MASTER_CHECK = 10;

    private final Side source;
    private final Side target;
    private final Options options;
    private final PrintWriter out;
    private final AtomicInteger signals = new AtomicInteger();
    private final List<SourceFeed> feeds = new ArrayList<>();
    private final List<Background<Boolean>> threads = new ArrayList<>();
    private int signalsExpected;
    private int polls;
    private long pauseMillis;

    Transfer(Side source, Side target, Options options, PrintWriter out) {
        this.source = source;
        this.target = target;
        this.options = options;
        this.out = out;
    }

    Result run() throws ToolException {
        CredentialOptions.require(
                options.pauseSeconds == null || options.pauseSeconds > 0, "--pause-source must be positive");
        try (TransferTarget destination = new TransferTarget(target.nodes, target.seed, options.merge, out);
                Staging staging = Staging.in(options.spoolDirectory, "import")) {
            for (SourceShard shard : SourceShard.all(source.nodes, source.seed)) {
                destination.requireDistinctFrom(source.nodes.info(shard.master()));
                feeds.add(new SourceFeed(shard, destination, staging.file(feeds.size() + ".rdb"), out));
            }
            ToolProcess.get().onStopSignal(signals::incrementAndGet);
            try {
                copy(destination);
                verify();
            } catch (ToolException failure) {
                if (pauseMillis > 0) {
                    feeds.forEach(feed -> feed.shard.unpause(out));
                }
                throw failure;
            } finally {
                feeds.forEach(SourceFeed::close);
            }
            return new Result(feeds.size(), destination.keys());
        } catch (IOException failure) {
            throw ToolException.failed("cannot write to " + options.spoolDirectory, failure);
        }
    }

    private void copy(TransferTarget destination) throws ToolException {
        try {
            ConnectedReplicas replicas = destination.begin();
            for (SourceFeed feed : feeds) {
                threads.add(new Background<>(() -> {
                    feed.run();
                    return true;
                }));
            }
            awaitSnapshots();
            catchUp();
            if (options.follow) {
                follow();
            }
            if (options.pauseSeconds != null) {
                pauseMillis = TimeUnit.SECONDS.toMillis(options.pauseSeconds);
                catchUp();
            }
            whilePolling(() -> {
                replicas.awaitWrites();
                return true;
            });
        } catch (ToolException failure) {
            throw ToolException.failed(failure.getMessage() + System.lineSeparator()
                    + "The copy is incomplete. Flush the target before you start again.");
        }
    }

    private void follow() throws ToolException {
        out.println(
                options.pauseSeconds == null
                        ? "In sync. Stop the clients of the source, then press Ctrl-C to finish."
                        : "In sync. Press Ctrl-C to pause the source's writes and finish.");
        out.flush();
        signalsExpected = 1;
        while (signals.get() == 0) {
            poll();
        }
        catchUp();
    }

    private void awaitSnapshots() throws ToolException {
        ProgressBar bar = new ProgressBar(out);
        try {
            for (boolean loaded = false; !loaded; ) {
                poll();
                loaded = feeds.stream().allMatch(feed -> feed.appliedOffset >= 0);
                if (feeds.stream().allMatch(feed -> feed.keysTotal >= 0)) {
                    long total =
                            feeds.stream().mapToLong(feed -> feed.keysTotal).sum();
                    long copied = feeds.stream()
                            .mapToLong(feed -> feed.keysCopied.get())
                            .sum();
                    bar.show(copied, total, copied + "/" + total + " keys");
                }
            }
        } finally {
            bar.end();
        }
    }

    /** Waits until the target has every write that the source has accepted so far. */
    private void catchUp() throws ToolException {
        for (SourceFeed feed : feeds) {
            // An offset is valid for one master only, so a new link needs a new goal.
            SourceShard.Position goal = null;
            int links = -1;
            while (goal == null || !feed.hasReached(goal)) {
                poll();
                if (goal == null || links != feed.links.get()) {
                    links = feed.links.get();
                    goal = feed.shard.position();
                }
            }
        }
    }

    private void verify() throws ToolException {
        if (!options.compare && pauseMillis == 0) {
            return;
        }
        long writes = writes();
        DataComparison.Result found = whilePolling(() -> DataComparison.deployments(
                feeds.getFirst().shard.master().toString(), source.access, target.seed.toString(), target.access, out));
        if (found.missing() + found.different() + (options.merge ? 0 : found.extra()) > 0) {
            throw ToolException.damaged("the target differs from the source as listed above; keep using the source");
        }
        out.println("Compared " + Table.count(found.keys(), "key") + " and found no difference"
                + (found.changing() > 0 ? "; " + found.changing() + " kept changing." : "."));
        if (pauseMillis > 0) {
            catchUp();
            if (writes() != writes) {
                throw ToolException.failed(
                        "the source accepted writes during the comparison, because it failed over or its pause ended; keep using the source");
            }
            out.println("The source's writes stay paused for " + options.pauseSeconds
                    + " s. Switch the clients now: later writes to the source are not copied.");
        }
    }

    private long writes() {
        return feeds.stream().mapToLong(feed -> feed.writes.get()).sum();
    }

    /** Keeps the links and the pause alive while the task runs. The task must not use the source's {@link NodeConnections}. */
    private <T> T whilePolling(Background.Task<T> task) throws ToolException {
        Background<T> running = new Background<>(task);
        while (!running.isDone()) {
            poll();
        }
        return running.result();
    }

    private void poll() throws ToolException {
        source.nodes.pause(POLL_MILLIS);
        if (signals.get() > signalsExpected) {
            throw ToolException.failed("interrupted");
        }
        for (Background<Boolean> thread : threads) {
            thread.isDone();
        }
        polls++;
        for (SourceFeed feed : feeds) {
            if (polls % POLLS_PER_MASTER_CHECK == 0) {
                feed.shard.locateMaster();
            }
            feed.supervise();
            if (pauseMillis > 0) {
                feed.shard.pause(pauseMillis);
            }
        }
    }
}
