package dev.vedette.tools.transfer.verify;

import dev.vedette.info.InfoFields;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.servers.ServerAddress;
import dev.vedette.tools.servers.ServerConnections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Infers from INFO that a server persists to an RDB file, if it hides its save points. Nodes are identified by run ID. */
final class SaveHistory {

    /** The time of a save has whole seconds, and comes from a coarser clock than {@code server_time_usec}. */
    private static final long DISTINCT_SAVE_MILLIS = 1100;

    private final ServerConnections nodes;
    private final Set<String> persisting = new HashSet<>();
    private final Map<String, Long> lastSaveSeconds = new HashMap<>();

    SaveHistory(ServerConnections nodes) {
        this.nodes = nodes;
    }

    /** Detects an earlier save or load. Full syncs also use RDB files, so this must precede the backup of the target. */
    void inspect(ServerAddress server) throws ToolException {
        InfoFields info = nodes.info(server);
        long startSeconds = nowMillis(info) / 1000 - info.number("uptime_in_seconds", 0);
        // Until the first save, the field has the start time.
        boolean saved = startSeconds > 0 && lastSave(info) > startSeconds + 1 && info.number("sync_full", 0) == 0;
        boolean loaded = info.number("rdb_last_load_keys_loaded", 0) > 0;
        boolean mayHaveBeenReplica = info.number("second_repl_offset", -1) >= 0;
        if ((saved || loaded) && !mayHaveBeenReplica) {
            persisting.add(info.text("run_id"));
        }
    }

    /** Starts detecting saves, such as the one that FLUSHALL makes if there are save points. May wait for a second. */
    void beginWrites(ServerAddress server) throws ToolException {
        InfoFields info = nodes.info(server);
        lastSaveSeconds.put(info.text("run_id"), lastSave(info));
        long ageMillis = nowMillis(info) - lastSave(info) * 1000;
        if (ageMillis >= 0 && ageMillis < DISTINCT_SAVE_MILLIS) {
            nodes.pause(DISTINCT_SAVE_MILLIS - ageMillis);
        }
    }

    /** Returns false if there is no evidence. */
    boolean persists(ServerAddress server) throws ToolException {
        InfoFields info = nodes.info(server);
        String runId = info.text("run_id");
        return persisting.contains(runId) || lastSave(info) > lastSaveSeconds.getOrDefault(runId, Long.MAX_VALUE);
    }

    private static long lastSave(InfoFields info) {
        return info.number("rdb_last_save_time", 0);
    }

    /** Returns 0 before Redis 6.2. */
    private static long nowMillis(InfoFields info) {
        return info.number("server_time_usec", 0) / 1000;
    }
}
