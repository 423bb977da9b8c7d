package dev.vedette.tools.transfer.destination;

import dev.vedette.client.Endpoint;
import dev.vedette.client.topology.Member;
import dev.vedette.info.InfoFields;
import dev.vedette.tools.command.Table;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.transfer.deployment.MasterWatch;
import java.util.HashMap;
import java.util.Map;

/** Detects the events that lose acknowledged writes on the target: an eviction, a restart or a failover. */
public final class Continuity {

    private final TransferTarget target;

    /** The eviction counters before the first write, by run ID. */
    private final Map<String, Long> evictedBefore = new HashMap<>();

    private Map<Endpoint, String> runIds = Map.of();
    private boolean replaced;
    private boolean restarted;

    public Continuity(TransferTarget target) {
        this.target = target;
    }

    /** Starts counting evictions. */
    public void beginWrites() throws ToolException {
        for (MasterWatch.Master master : target.watch().refresh().masters()) {
            evictedBefore.put(master.info().text("run_id"), master.info().number("evicted_keys", 0));
        }
    }

    /** Remembers the current masters. Returns true if they differ from those of an earlier call. */
    public boolean record() throws ToolException {
        Map<Endpoint, String> current = new HashMap<>();
        for (Member master : target.masters()) {
            InfoFields info = target.side().nodes().info(master.address());
            current.put(master.address(), info.text("run_id"));
            restarted |=
                    !runIds.getOrDefault(master.address(), info.text("run_id")).equals(info.text("run_id"));
        }
        replaced |= !runIds.isEmpty() && !runIds.equals(current);
        runIds = current;
        return replaced;
    }

    /** Throws if a master has evicted a key, or was replaced since the last {@link #record}. */
    public void require() throws ToolException {
        for (Map.Entry<Endpoint, String> master : runIds.entrySet()) {
            InfoFields info = target.side().nodes().info(master.getKey());
            if (!info.text("role").equals("master") || !info.text("run_id").equals(master.getValue())) {
                throw ToolException.failed(master.getKey() + " has restarted or failed over");
            }
            requireNoEviction(master.getKey(), info);
        }
    }

    /** Returns whether a master has restarted between two calls of {@link #record}. */
    public boolean hasRestarted() {
        return restarted;
    }

    /** Returns true if no such event is possible since the first write. */
    public boolean isUnbroken() {
        try {
            require();
            return !replaced;
        } catch (ToolException broken) {
            return false;
        }
    }

    /** Throws if a master has evicted a key. Uses the copy's last observation, so an unresponsive master does not block it. */
    public void watchEviction() throws ToolException {
        for (MasterWatch.Master master : target.watch().view().masters()) {
            requireNoEviction(master.address(), master.info());
        }
    }

    private void requireNoEviction(Endpoint master, InfoFields info) throws ToolException {
        long evicted = info.number("evicted_keys", 0) - evictedBefore.getOrDefault(info.text("run_id"), 0L);
        if (evicted > 0) {
            throw ToolException.failed(
                    master + " has evicted " + Table.count(evicted, "key") + "; raise its maxmemory");
        }
    }
}
