package dev.vedette.launcher.shards;

import dev.vedette.info.InfoFields;
import dev.vedette.launcher.backup.AccessOptions;
import dev.vedette.launcher.backup.Staging;
import dev.vedette.launcher.backup.ToolException;
import dev.vedette.launcher.node.Signals;
import dev.vedette.topology.SlotSet;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vedette cluster import}. */
@Command(
        name = "import",
        description = {
            "Copies a running Redis, Valkey or Vedette server or cluster into a cluster, by replicating from it.",
            "The source keeps serving and is not changed."
        })
final class ImportCommand extends ClusterTool {

    private static final long POLL_MILLIS = 100;
    private static final int POLLS_PER_LAYOUT_CHECK = 20;

    @Parameters(index = "0", paramLabel = "HOST:PORT", description = ANY_NODE)
    private String seed = "";

    @Option(
            names = "--from",
            required = true,
            paramLabel = "HOST:PORT",
            description = "The source: a master, or any node of a cluster.")
    private String from = "";

    @Option(
            names = "--follow",
            description = "Keep copying new writes. SIGINT or SIGTERM copies the remaining ones and ends the import.")
    private boolean follow;

    @Option(names = "--merge", description = "Allow a cluster that has keys. Keys of the same name are replaced.")
    private boolean merge;

    @Option(
            names = "--spool-dir",
            paramLabel = "DIR",
            description =
                    "The directory that holds the source's snapshots until they are loaded. Default: the current one")
    private Path spoolDirectory = Path.of(".");

    @Option(names = "--from-user", paramLabel = "USER", description = "ACL user on the source.")
    private @Nullable String fromUser;

    @Option(names = "--from-password-file", paramLabel = "FILE", description = "File with the source's password.")
    private @Nullable Path fromPasswordFile;

    @Option(names = "--from-tls", description = "Connect to the source over TLS.")
    private boolean fromTls;

    @Option(names = "--from-cacert", paramLabel = "FILE", description = "Like --cacert, for the source.")
    private @Nullable Path fromCaFile;

    @Option(names = "--from-cert", paramLabel = "FILE", description = "Like --cert, for the source.")
    private @Nullable Path fromCertificate;

    @Option(names = "--from-key", paramLabel = "FILE", description = "Like --key, for the source.")
    private @Nullable Path fromKey;

    private final AtomicInteger signals = new AtomicInteger();
    private final List<SourceFeed> feeds = new ArrayList<>();
    private final List<Background<Boolean>> threads = new ArrayList<>();
    /** Null if the source is a single server. */
    private @Nullable SourceMasters sourceCluster;

    private int polls;

    @Override
    int run(Nodes nodes, PrintWriter out) throws ToolException {
        Layout layout = nodes.layout(Address.parse(seed));
        List<Member> masters = StableCluster.require(nodes, layout);
        if (!merge) {
            ClusterWriter.requireEmpty(nodes, masters);
        }
        try (Nodes sources = new Nodes(
                        access.with(fromUser, fromPasswordFile, fromTls, fromCaFile, fromCertificate, fromKey));
                Staging staging = Staging.in(spoolDirectory, "import")) {
            connect(sources, layout);
            Signals.handle(signal -> signals.incrementAndGet(), "INT", "TERM");
            try {
                setImportMode(nodes, masters, "yes");
                for (SourceFeed feed : feeds) {
                    Path spool = staging.file(threads.size() + ".rdb");
                    threads.add(new Background<>(() -> {
                        feed.run(nodes, masters, spool);
                        return true;
                    }));
                }
                supervise(sources, out);
            } catch (ToolException failure) {
                throw ToolException.failed(failure.getMessage() + System.lineSeparator()
                        + "The copy is incomplete. Flush the cluster before you import again.");
            } finally {
                feeds.forEach(SourceFeed::close);
                endImportMode(nodes, masters, out);
            }
        } catch (IOException failure) {
            throw ToolException.failed("cannot write to " + spoolDirectory, failure);
        }
        long keys = 0;
        for (Member master : masters) {
            keys += nodes.number(master.address(), "DBSIZE");
        }
        out.println("Imported from " + Table.count(feeds.size(), "master") + ". The cluster has "
                + Table.count(keys, "key") + ".");
        return 0;
    }

    private void connect(Nodes sources, Layout target) throws ToolException {
        Address source = Address.parse(from);
        if (sources.isInClusterMode(source)) {
            SourceMasters cluster = SourceMasters.of(sources, source);
            sourceCluster = cluster;
            for (Member master : cluster.masters()) {
                AccessOptions.require(
                        target.byId(master.id()) == null, "the source and the target are the same cluster");
                feeds.add(new SourceFeed(sources, master.address(), master.slots()));
            }
            return;
        }
        InfoFields info = sources.info(source);
        if (!info.text("role").equals("master")) {
            throw ToolException.refused(source + " is not a master");
        }
        List<String> others = info.sections().values().stream()
                .flatMap(section -> section.keySet().stream())
                .filter(field -> field.matches("db[1-9][0-9]*"))
                .toList();
        if (!others.isEmpty()) {
            throw ToolException.refused(
                    source + " has keys in " + String.join(", ", others) + ", but a cluster has only database 0");
        }
        feeds.add(new SourceFeed(sources, source, SlotSet.of(0, SlotSet.SLOTS - 1)));
    }

    /** In import mode only the source expires keys. Otherwise a key could expire here just before its TTL is extended. */
    private static void setImportMode(Nodes nodes, List<Member> masters, String value) throws ToolException {
        for (Member master : masters) {
            nodes.call(master.address(), "CONFIG", "SET", "import-mode", value);
        }
    }

    private static void endImportMode(Nodes nodes, List<Member> masters, PrintWriter out) {
        for (Member master : masters) {
            try {
                setImportMode(nodes, List.of(master), "no");
            } catch (ToolException failure) {
                out.println("Warning: run CONFIG SET import-mode no on " + master + ": " + failure.getMessage());
            }
        }
    }

    private void supervise(Nodes sources, PrintWriter out) throws ToolException {
        awaitSnapshots(sources, out);
        catchUp(sources, 0);
        if (follow) {
            out.println("In sync. Stop the clients of the source, then press Ctrl-C to finish.");
            out.flush();
            while (signals.get() == 0) {
                poll(sources, 1);
            }
            catchUp(sources, 1);
        }
        if (sourceCluster != null) {
            sourceCluster.requireUnchanged();
        }
    }

    private void awaitSnapshots(Nodes sources, PrintWriter out) throws ToolException {
        ProgressBar bar = new ProgressBar(out);
        try {
            for (boolean loaded = false; !loaded; ) {
                poll(sources, 0);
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

    /** Waits until the cluster has every write that the source has accepted so far. */
    private void catchUp(Nodes sources, int signalsExpected) throws ToolException {
        for (SourceFeed feed : feeds) {
            long offset = sources.info(feed.source).number("master_repl_offset", Long.MAX_VALUE);
            while (feed.appliedOffset < offset) {
                poll(sources, signalsExpected);
            }
        }
    }

    private void poll(Nodes sources, int signalsExpected) throws ToolException {
        sources.pause(POLL_MILLIS);
        if (signals.get() > signalsExpected) {
            throw ToolException.failed("interrupted");
        }
        for (Background<Boolean> thread : threads) {
            thread.isDone();
        }
        feeds.forEach(SourceFeed::acknowledge);
        if (sourceCluster != null && ++polls % POLLS_PER_LAYOUT_CHECK == 0) {
            sourceCluster.requireUnchanged();
        }
    }
}
