package dev.vedette.tools.transfer.copy;

import dev.vedette.client.Endpoint;
import dev.vedette.client.topology.Member;
import dev.vedette.tools.command.ProgressBar;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.SearchIndexes;
import dev.vedette.tools.disk.Staging;
import dev.vedette.tools.servers.Background;
import dev.vedette.tools.servers.Patience;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.tools.transfer.deployment.CommandProbe;
import dev.vedette.tools.transfer.deployment.MasterWatch;
import dev.vedette.tools.transfer.deployment.Retries;
import dev.vedette.tools.transfer.deployment.Side;
import dev.vedette.tools.transfer.destination.TransferTarget;
import dev.vedette.tools.transfer.report.Findings;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The Copy step for a running source, with one {@link SourceFeed} for each of its masters. The command's thread supervises
 * the feeds by calling {@link #poll}. Only {@link #shards} and the counters are thread-safe.
 */
public final class LiveCopy implements AutoCloseable {

    private static final long POLL_MILLIS = 10;
    private static final long CHANGED_BYTES_MAX = 128 << 20;
    private static final Duration STOP_WAIT = Duration.ofSeconds(3);

    /** Resharding has ended once no slot has moved for this long. */
    private static final Duration RESHARDING_PAUSE = Duration.ofSeconds(2);

    private final Side source;
    private final TransferTarget target;
    private final boolean merge;
    private final Findings.Check keepCopy;
    private final PrintWriter out;
    private final MasterWatch watch;
    private final ChangedKeys changes;
    private final Upstream upstream;
    private final AtomicLong reloads = new AtomicLong();
    private final AtomicInteger waiters = new AtomicInteger();
    private final Map<SourceFeed, Background<Boolean>> feeds = new ConcurrentHashMap<>();
    private final Set<String> omissions = new CopyOnWriteArraySet<>();

    /** The feeds' threads that wait for a backup of the target. */
    private final Queue<Thread> awaitingBackup = new ConcurrentLinkedQueue<>();

    /** Non-null while the feeds must not write. */
    private volatile Findings.@Nullable Check beforeWrites;

    private @Nullable CopyContext context;
    private Path spoolPrefix = Path.of("");
    private int feedsStarted;
    private boolean scans;
    private boolean awaitsUpstream;

    /** Non-null while the source's shards differ from the feeds. */
    private @Nullable Patience resharding;

    /** Non-null while a snapshot is being loaded. */
    private @Nullable ProgressBar bar;

    /** Creates a copy that runs {@code keepCopy}, on the command's thread, before it removes writes that the source has lost. */
    public LiveCopy(Side source, TransferTarget target, boolean merge, Findings.Check keepCopy, PrintWriter out) {
        this.source = source;
        this.target = target;
        this.merge = merge;
        this.keepCopy = keepCopy;
        this.out = out;
        watch = new MasterWatch(source, "the source");
        upstream = new Upstream(source, watch);
        changes = new ChangedKeys(
                Math.min(CHANGED_BYTES_MAX, Runtime.getRuntime().maxMemory() / 8), target.exclusions()::matches);
    }

    /** Discovers the source's shards and selects the method, after the target is located. Refuses an unstable cluster. */
    public void locate(boolean scanRequested) throws ToolException {
        watch.discover(true);
        if (!watch.isClustered() && !target.watch().isClustered()) {
            target.takeAllDatabases();
        }
        scans = scanRequested;
        for (MasterWatch.Master master : watch.view().masters()) {
            if (!scans && !CommandProbe.permitsReplication(source.nodes(), master.address())) {
                out.println(master.address() + " forbids PSYNC or REPLCONF.");
                scans = true;
            }
        }
    }

    /** Returns true if the copy uses SCAN instead of replication. It may then lack any write, until the key is repaired. */
    public boolean scans() {
        return scans;
    }

    public void check(boolean mayCountAsReplica, Findings findings) {
        for (MasterWatch.Master master : watch.view().masters()) {
            new SourceChecks(source.nodes(), master, target, findings).run(scans, mayCountAsReplica);
            if (!MasterWatch.isMaster(master.info())) {
                checkReplica(master, findings);
            }
        }
    }

    private void checkReplica(MasterWatch.Master replica, Findings findings) {
        if (!MasterWatch.isServing(replica.info())) {
            findings.problem(replica.address() + " is a replica without a link to its master, so it may lack writes");
            return;
        }
        try {
            out.println("The source is a replica of " + upstream.of(replica).address()
                    + ", which takes the writes and any fence.");
            awaitsUpstream = true;
        } catch (ToolException unreachable) {
            String limit = "the source is a replica, and its master cannot be queried or fenced ("
                    + unreachable.getMessage() + "). Writes that have not reached the replica are not copied.";
            findings.omission(limit);
            omissions.add(" Warning: " + limit);
        }
    }

    /** Returns the server that counts each shard's writes, as of now. Prefers a replica's master, because a replica also counts expired keys. */
    public List<MasterWatch.Master> countingNodes() throws ToolException {
        List<MasterWatch.Master> nodes = new ArrayList<>();
        for (MasterWatch.Master server : watch.refresh().masters()) {
            nodes.add(awaitsUpstream ? upstream.of(server) : server);
        }
        return nodes;
    }

    /** Returns the servers that take the source's writes. */
    public List<Endpoint> writableMasters() throws ToolException {
        List<Endpoint> masters = new ArrayList<>();
        for (MasterWatch.Master master : watch.view().masters()) {
            masters.add(upstream.of(master).address());
        }
        awaitsUpstream |=
                !MasterWatch.isMaster(watch.view().masters().getFirst().info());
        return masters;
    }

    /** Returns the source's current search indexes. */
    public SearchIndexes indexes() throws ToolException {
        List<MasterWatch.Master> masters = watch.view().masters();
        SearchIndexes replicated = new SearchIndexes();
        // Only Vedette's FT.INFO is complete.
        if (masters.getFirst().info().text("vedette_version").isEmpty()) {
            feeds(ReplicationFeed.class).forEach(feed -> replicated.add(feed.indexes.definitions()));
        }
        return source.addIndexes(shards(), replicated);
    }

    /** Like {@link #indexes}, for the Check step, in which no snapshot has arrived yet. */
    public SearchIndexes expectedIndexes() throws ToolException {
        SearchIndexes listed = indexes();
        if (!scans) {
            listed.assumeExact();
        }
        return listed;
    }

    /** Returns the sentences for the closing report about data that is not copied, or an empty string. */
    public String caveat() {
        return String.join("", omissions);
    }

    /** Returns the current feeds of one kind. */
    public <T> List<T> feeds(Class<T> kind) {
        return feeds.keySet().stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    public List<Member> shards() {
        return watch.members();
    }

    /** Returns how often a snapshot has started to replace a shard's copy, which outdates any earlier comparison. */
    public long reloads() {
        return reloads.get();
    }

    /** Returns a value that changes with {@link #reloads}, and with any master of either side. Thread-safe. */
    public List<Number> epoch() {
        return List.of(
                reloads(), watch.view().generation(), target.watch().view().generation());
    }

    public ChangedKeys changes() {
        return changes;
    }

    /** Holds all writes until every shard's snapshot is verified and the action has run, on the command's thread. */
    public void deferWrites(Findings.Check action) {
        beforeWrites = action;
    }

    /** Returns when the snapshots are loaded and the streams have caught up. */
    public void start(Staging spool) throws ToolException {
        boolean targetHadKeys = merge
                && target.watch().refresh().masters().stream()
                        .anyMatch(master ->
                                !ServerConnections.keysByDatabase(master.info()).isEmpty());
        context = new CopyContext(
                source,
                watch,
                target,
                merge,
                targetHadKeys,
                new CopiedLibraries(),
                this::awaitBackup,
                this::awaitTarget,
                reloads,
                waiters,
                changes,
                omissions,
                out);
        spoolPrefix = spool.file("shard");
        bar = new ProgressBar(out);
        // The view from the Check step also reveals a restart before the first snapshot.
        watch.view().masters().forEach(master -> startFeed(master, false));
        catchUp();
        // The first goal was set before the snapshots were loaded.
        catchUp();
    }

    private void startFeed(MasterWatch.Master master, boolean replaces) {
        feedsStarted++;
        CopyContext shared = Objects.requireNonNull(context);
        Path file = Path.of(spoolPrefix + "-" + feedsStarted + ".rdb");
        SourceFeed feed = scans
                ? new ScanFeed(shared, master, replaces, file)
                : new ReplicationFeed(shared, master, replaces, file);
        feeds.put(feed, new Background<>(() -> {
            feed.run();
            return true;
        }));
    }

    /** Waits until the target has every write that the source has accepted so far. */
    public void catchUp() throws ToolException {
        waiters.incrementAndGet();
        try {
            superviseUntilCaughtUp();
        } finally {
            waiters.decrementAndGet();
        }
    }

    private void superviseUntilCaughtUp() throws ToolException {
        if (awaitsUpstream) {
            upstream.awaitReplica();
        }
        target.watch().refresh();
        MasterWatch.View goal = watch.refresh();
        Retries settling = new Retries(source, out);
        Patience reports = source.nodes().patience();
        int changes = 0;
        while (true) {
            poll();
            MasterWatch.View now = watch.view();
            // An offset is valid for one master only.
            if (now.generation() != goal.generation() || goal.unsettled() != null) {
                goal = now;
            }
            MasterWatch.View ofTarget = target.watch().view();
            String unsettled = now.unsettled() != null ? now.unsettled() : ofTarget.unsettled();
            if (unsettled == null || changes != now.generation() + ofTarget.generation()) {
                changes = now.generation() + ofTarget.generation();
                settling.progressed();
            }
            long behind = bytesBehind(goal);
            if (unsettled != null) {
                goal = now;
                settling.failed(unsettled);
            } else if (behind == 0) {
                break;
            } else if (behind > 0 && reports.shouldReport()) {
                out.println(ServerConnections.WAITING + "the target is " + behind + " bytes behind the source");
            }
        }
        showProgress();
        for (MasterWatch.Master master : goal.masters()) {
            if (!target.takesAllDatabases()) {
                SourceChecks.requireOneDatabase(source.nodes(), master, target.exclusions());
            }
        }
    }

    /** Like {@link #catchUp}, for another thread while the command's thread polls. It has no timeout. */
    public void awaitWrites() throws ToolException {
        waiters.incrementAndGet();
        try {
            for (MasterWatch.View goal = watch.refresh(); bytesBehind(goal) != 0; ) {
                source.nodes().pause(POLL_MILLIS);
                goal = goal.generation() == watch.view().generation() ? goal : watch.view();
            }
        } finally {
            waiters.decrementAndGet();
        }
    }

    /** Copies the key again. {@link #catchUp} waits for that. Thread-safe, and blocks while too many keys are pending. */
    public void repair(Key key) {
        feeds.keySet().forEach(feed -> feed.repair(key));
    }

    /** Returns true if a repair is postponed or in progress. Waiting for the copy would hasten it. */
    public boolean hasStaleKeys() {
        return feeds(ReplicationFeed.class).stream().anyMatch(ReplicationFeed::hasStaleKeys);
    }

    /** Returns false during a full sync, a failover or resharding. */
    public boolean isStreaming() {
        return bytesBehind(watch.view()) >= 0;
    }

    /** Returns -1 if that is not known for every feed. */
    private long bytesBehind(MasterWatch.View goal) {
        return feeds.keySet().stream()
                .mapToLong(feed -> feed.bytesBehind(goal))
                .reduce(0, (sum, bytes) -> sum < 0 || bytes < 0 ? -1 : sum + bytes);
    }

    /** Runs the task on another thread, and supervises the feeds meanwhile. */
    public <T> T whilePolling(Background.Task<T> task) throws ToolException {
        Background<T> running = new Background<>(task);
        try {
            while (!running.isDone()) {
                poll();
            }
            return running.result();
        } finally {
            running.cancel();
        }
    }

    /** Pauses briefly, follows failovers and resharding, and throws if a feed has failed. Uses connections of its own. */
    public void poll() throws ToolException {
        source.nodes().pause(POLL_MILLIS);
        for (Background<Boolean> thread : feeds.values()) {
            thread.isDone();
        }
        target.watch().poll();
        followResharding(watch.poll());
        feeds.keySet().forEach(SourceFeed::supervise);
        List<Thread> waiting = List.copyOf(awaitingBackup);
        if (!waiting.isEmpty()) {
            keepCopy.run();
            awaitingBackup.removeAll(waiting);
        }
        Findings.Check deferred = beforeWrites;
        if (deferred != null && feeds.keySet().stream().allMatch(feed -> feed.keysTotal() >= 0)) {
            deferred.run();
            beforeWrites = null;
        }
        showProgress();
    }

    private void awaitTarget() {
        while (beforeWrites != null) {
            source.nodes().pause(POLL_MILLIS);
        }
    }

    private void awaitBackup() {
        awaitingBackup.add(Thread.currentThread());
        while (awaitingBackup.contains(Thread.currentThread())) {
            source.nodes().pause(POLL_MILLIS);
        }
    }

    /** The streams of two shards have no common order, so the shards that have exchanged slots are copied again. */
    private void followResharding(MasterWatch.View view) throws ToolException {
        List<SourceFeed> outdated = feeds.keySet().stream()
                .filter(feed -> view.ownerOf(feed.slots) == null)
                .toList();
        if (outdated.isEmpty()) {
            resharding = null;
            return;
        }
        CopyContext shared = Objects.requireNonNull(context);
        shared.requireOnlyCopiedKeys("the source was resharded");
        if (resharding == null) {
            shared.report("The source is being resharded. Its changed shards will be copied again afterwards.");
            resharding = new Patience(RESHARDING_PAUSE, System::nanoTime);
        }
        resharding.observe(Integer.toString(view.generation()));
        if (view.unsettled() != null || !resharding.isExhausted()) {
            return;
        }
        stop(outdated);
        if (!outdated.stream().allMatch(feed -> feed.isContinuedBy(view))) {
            shared.report(
                    "Warning: a master has left the source. Any keys that it has not handed over will be removed from the target.");
            keepCopy.run();
        }
        for (MasterWatch.Master master : view.masters()) {
            if (feeds.keySet().stream().noneMatch(feed -> feed.slots.equals(master.slots()))) {
                startFeed(master, true);
            }
        }
    }

    private void showProgress() {
        boolean loaded = feeds.keySet().stream().allMatch(SourceFeed::isStreaming);
        if ((loaded && bar == null) || feeds.keySet().stream().anyMatch(feed -> feed.keysTotal() < 0)) {
            return;
        }
        if (bar == null) {
            bar = new ProgressBar(out);
        }
        long total = feeds.keySet().stream().mapToLong(SourceFeed::keysTotal).sum();
        long copied = feeds.keySet().stream().mapToLong(SourceFeed::keysCopied).sum();
        bar.show(copied, total, copied + "/" + total + " keys");
        if (loaded) {
            endProgress();
        }
    }

    private void endProgress() {
        if (bar != null) {
            bar.end();
            bar = null;
        }
    }

    private void stop(List<SourceFeed> stopped) {
        stopped.forEach(SourceFeed::stop);
        long deadline = System.nanoTime() + STOP_WAIT.toNanos();
        for (SourceFeed feed : stopped) {
            Background<Boolean> thread = Objects.requireNonNull(feeds.remove(feed));
            if (feed.isStreaming()) {
                thread.join(Duration.ofNanos(deadline - System.nanoTime()));
            }
            thread.cancel();
        }
    }

    /** Catches up, then lets each feed end at a point where its copy is complete. */
    public void finish() throws ToolException {
        catchUp();
        for (boolean done = false; !done; ) {
            feeds.keySet().forEach(SourceFeed::stop);
            poll();
            done = true;
            for (Background<Boolean> thread : feeds.values()) {
                done &= thread.isDone();
            }
        }
        // A master deletes the keys that it hands over, and those deletions have been copied.
        MasterWatch.View last = watch.refresh();
        for (SourceFeed feed : feeds.keySet()) {
            MasterWatch.Master owner = last.ownerOf(feed.slots);
            if (owner == null || !owner.member().openSlots().isEmpty()) {
                throw ToolException.failed("the source was resharded just as the copy ended");
            }
        }
    }

    /** Stops the feeds, even if that leaves the copy incomplete. Idempotent. */
    @Override
    public void close() {
        stop(List.copyOf(feeds.keySet()));
        endProgress();
    }
}
