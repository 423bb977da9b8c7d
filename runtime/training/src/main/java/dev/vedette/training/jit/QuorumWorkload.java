package dev.vedette.training.jit;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.MapJson;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.WriteQuorum;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The {@link WarmUp} of commits and confirmed reads. It puts two temporary servers into quorum mode, and acts as their only voter. */
final class QuorumWorkload implements AutoCloseable {

    private static final int KEYS = 500;
    private static final int SINGLE_COMMANDS = 60;
    private static final int CONCURRENT_COMMANDS = 8;
    private static final long POLL_MILLIS = 10;
    private static final String VALUE = "v".repeat(100);

    private final ClientPool master;
    private final List<ClientPool> servers;
    private final Duration timeout;
    private @Nullable ClusterMap map;
    private boolean fsyncing;

    QuorumWorkload(ClientPool master, ClientPool replica, Duration timeout) {
        this.master = master;
        this.servers = List.of(master, replica);
        this.timeout = timeout;
    }

    /**
     * Sends a few hundred reads and writes.
     *
     * @param fsyncs whether each write waits for both servers' fsyncs
     */
    void play(boolean fsyncs) throws IOException, InterruptedException {
        formGroup();
        if (fsyncs != fsyncing) {
            fsyncing = fsyncs;
            for (ClientPool server : servers) {
                server.ask("CONFIG SET appendfsync " + (fsyncs ? "always" : "everysec"));
            }
        }
        for (int i = 0; i < SINGLE_COMMANDS; i++) {
            master.ask(set());
            master.ask(get());
            master.ask(get());
        }
        for (int i = 0; i < CONCURRENT_COMMANDS; i++) {
            master.askAll(QuorumWorkload::set);
            master.askAll(QuorumWorkload::get);
            master.askAll(() -> ThreadLocalRandom.current().nextInt(4) == 0 ? set() : get());
        }
    }

    private static String set() {
        return "SET key:" + ThreadLocalRandom.current().nextInt(KEYS) + " " + VALUE;
    }

    private static String get() {
        return "GET key:" + ThreadLocalRandom.current().nextInt(KEYS);
    }

    /** Applies the servers' proposals until both are in sync. */
    private void formGroup() throws IOException, InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        ClusterMap current = map;
        if (current == null) {
            NodeReport first = report(master);
            current = ClusterMap.ofGroup(
                    "warm-up", WriteQuorum.MAJORITY, first.asLeader(), first.endpoint(), false, servers.size(), 1);
        }
        while (map == null || current.onlyShard().inSync().size() < servers.size()) {
            if (System.nanoTime() - deadline > 0) {
                throw new IOException("timed out waiting for the in-sync set");
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            for (ClientPool server : servers) {
                for (MapChange proposal : report(server).proposals()) {
                    current = current.after(proposal);
                }
            }
            for (ClientPool server : servers) {
                server.call(List.of("CONTROL", "PUT", MapJson.write(current)));
            }
            map = current;
        }
    }

    private static NodeReport report(ClientPool server) throws IOException {
        return MapJson.read(server.ask("CONTROL POLL -1 0").text(), NodeReport.class);
    }

    @Override
    public void close() {
        servers.forEach(ClientPool::close);
    }
}
