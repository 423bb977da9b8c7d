package dev.vedette.node.standby;

import dev.vedette.controller.node.PeerSite;
import dev.vedette.node.feed.CommittedFeed;
import dev.vedette.node.feed.Dialer;
import dev.vedette.node.feed.Worker;
import dev.vedette.store.StreamAccess;
import dev.vedette.store.replication.sync.StandbyFeed;
import dev.vedette.topology.SlotSet;
import dev.vedette.topology.StandbyPosition;
import dev.vedette.topology.StandbyPositions;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Copies one shard of the other group to one master of the standby, as far as their slots overlap. A change of any component needs a new link.
 *
 * @param source the shard, with only the slots that this master has too
 * @param resharding true to postpone a full sync, because more slots are about to move
 * @param origin the position that a planned switch has left for this link, or null
 */
public record StandbyLink(
        String period,
        PeerSite.Source source,
        boolean resharding,
        @Nullable StandbyPosition origin) {
    /** A command that has failed once will probably fail again, and each attempt costs the active group a snapshot. */
    private static final Duration DIVERGED_PAUSE = Duration.ofSeconds(30);

    /** Returns the links of a master with these slots. */
    public static List<StandbyLink> to(PeerSite peer, String period, SlotSet owned) {
        StandbyPositions origins = new StandbyPositions(peer.site().origin()).in(period);
        List<StandbyLink> links = new ArrayList<>();
        for (PeerSite.Source shard : peer.shards()) {
            SlotSet slots = shard.slots().intersection(owned);
            StandbyPosition origin = origins.resumable(shard.shardId(), slots);
            if (!slots.isEmpty()) {
                links.add(new StandbyLink(
                        period,
                        new PeerSite.Source(shard.shardId(), shard.master(), slots),
                        peer.resharding(),
                        origin == null ? null : origin.withSlots(slots)));
            }
        }
        return links;
    }

    /** @param directory takes the snapshot of a full sync, and the copy of the data that it replaces */
    public Worker start(StreamAccess server, Dialer dialer, Path directory, System.Logger log) {
        return new Worker(
                        "vedette-standby",
                        "follow " + source.master(),
                        log,
                        worker -> run(worker, server, dialer, directory, log))
                .start();
    }

    private void run(Worker worker, StreamAccess server, Dialer dialer, Path directory, System.Logger log)
            throws IOException, InterruptedException {
        StreamAccess.Lead lead =
                Worker.await(server.lead()).orElseThrow(() -> new IOException("this server is not the master"));
        StandbyPosition stored =
                lead.positions().resumable(source.shardId(), resharding ? SlotSet.EMPTY : source.slots());
        boolean hasOwnData = !source.slots().minus(lead.positions().slots()).isEmpty();
        StandbyPosition start =
                stored != null ? stored : origin != null && lead.positions().admit(null, origin) ? origin : null;
        if (start == null && resharding) {
            throw new IOException("a full sync waits until the other group has changed its number of shards");
        }
        Batches batches = new Batches(
                server, lead.map().sharded(), lead.map().slotsOf(lead.shard()).first(), stored);
        try (CommittedFeed feed = CommittedFeed.open(
                dialer.open(source.master()),
                CommittedFeed.Form.COMMANDS,
                start == null ? "" : start.replid(),
                start == null ? 0 : start.offset())) {
            StreamCopy copy = new StreamCopy(feed, batches, worker, lead.map().sharded());
            if (start != null && !feed.isFullSync()) {
                log.log(Level.INFO, "Following " + source.master() + " from offset " + start.offset());
                copy.follow(start, feed.take(), start.offset());
                return;
            }
            log.log(Level.INFO, "Following " + source.master() + " with a full sync");
            new FullSync(server, feed, batches, directory, log).run(loading(), lead, hasOwnData, copy);
        } catch (StandbyFeed.DivergedException diverged) {
            batches.restart();
            batches.apply(loading());
            log.log(Level.WARNING, "This standby needs a full sync, because " + diverged.getMessage());
            Worker.pause(DIVERGED_PAUSE);
            throw diverged;
        }
    }

    private StandbyPosition loading() {
        return StandbyPosition.loading(
                period,
                source.shardId(),
                source.slots(),
                ThreadLocalRandom.current().nextLong());
    }
}
