package dev.vedette.tools.transfer.offline;

import dev.vedette.syntax.BytePath;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.disk.DurableFiles;
import dev.vedette.tools.host.ServerDirectives;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapJson;
import dev.vedette.topology.Shard;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Detects the directory of a node whose voters would not let restored files replace the other nodes' data. */
final class StoredMembership {

    private static final int PREFIX_BYTES = 256;

    private boolean keepsIndexes;

    /** Returns whether {@link #requireNone} has found a shard that takes its search indexes from its cluster. */
    boolean keepsIndexes() {
        return keepsIndexes;
    }

    void requireNone(Path directory, ServerDirectives config) throws IOException, ToolException {
        // Without --config the name of a cluster node's state file is unknown, so every file is a candidate.
        Set<Path> files = new TreeSet<>(DurableFiles.list(directory));
        files.add(BytePath.resolve(directory, config.getString("cluster-config-file")));
        for (Path file : files) {
            String membership = isStateFile(file) ? membership(file) : null;
            if (membership != null) {
                throw ToolException.refused(file + " shows that this server belongs to " + membership
                        + ", which would discard the restored data. Nothing was changed. Start the server, and restore into the"
                        + " running deployment with --host and --port, or with --sentinel and --master-name.");
            }
        }
    }

    private static boolean isStateFile(Path file) throws IOException {
        String name = DurableFiles.name(file);
        if (name.matches("quorum-\\d+\\.json")) {
            return true;
        }
        if (name.endsWith(".copy") || !Files.isRegularFile(file) || !Files.isReadable(file)) {
            return false;
        }
        try (InputStream in = Files.newInputStream(file)) {
            String start = ByteText.of(in.readNBytes(PREFIX_BYTES));
            return start.startsWith("{") && start.contains("\"nodeId\"");
        }
    }

    private @Nullable String membership(Path file) throws IOException, ToolException {
        try {
            JsonObject state = new JsonObject(Files.readString(file));
            JsonObject stored = state.getJsonObject("map");
            if (stored == null) {
                return null;
            }
            ClusterMap map = MapJson.read(stored.encode(), ClusterMap.class);
            if (map.writeQuorum().enabled()) {
                return map.sharded() ? "a cluster in quorum mode" : "a group in quorum mode";
            }
            if (map.group() != null) {
                return "a group of nodes";
            }
            keepsIndexes |= !map.definitions().followers().isEmpty();
            Shard shard = map.shardOf(state.getString("nodeId", ""));
            return map.sharded() && shard != null && !map.replicasOf(shard).isEmpty()
                    ? "a cluster shard with replicas"
                    : null;
        } catch (DecodeException | ClassCastException | IllegalArgumentException damaged) {
            throw ToolException.refused(
                    file
                            + " is damaged, so this server may belong to a cluster or a quorum group. Delete the file if it does not.");
        }
    }
}
