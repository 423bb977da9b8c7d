package dev.vedette.controller.agent;

import dev.vedette.controller.Platform;
import dev.vedette.file.ConfigurationFile;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Founding;
import dev.vedette.topology.MapJson;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The contents of a node's state file, which is one line of JSON.
 *
 * @param founding the founding that this node has accepted, if any
 * @param fence the lowest generation whose maps the node accepts
 * @param lineage null in a file from a version that did not record it
 */
public record StateFile(
        int format,
        String nodeId,
        @Nullable ClusterMap map,
        @Nullable Founding founding,
        long fence,
        LineageKeeper.@Nullable Stored lineage) {
    static final int FORMAT = 1;
    private static final Pattern REDIS_NODE_LINE = Pattern.compile("\\s*\\p{XDigit}{40} \\S*:\\d+");

    /** Returns the contents with which a server of a sharded group first starts. */
    public static String initial(String nodeId, ClusterMap map) {
        return MapJson.write(new StateFile(FORMAT, nodeId, map, null, 0, null)) + "\n";
    }

    /** Returns true if this map has removed the file's server. A map that is older than the file, or follows a recovery, proves nothing. */
    public boolean isRemovedBy(ClusterMap later) {
        return map != null
                && map.clusterId().equals(later.clusterId())
                && map.version() < later.version()
                && map.generation() == later.generation()
                && fence <= later.generation()
                && !later.nodes().containsKey(nodeId);
    }

    /** Reads the file, or returns the state of a new node. The exception's message is a complete log line. */
    public static StateFile read(Platform platform, Path path, boolean sharded) throws IOException {
        String text = null;
        String reason;
        try {
            text = platform.disk().read(path);
            // As in Redis, an empty cluster-config-file means a new node.
            if (text == null || (text.isEmpty() && sharded)) {
                return new StateFile(FORMAT, platform.newId(), null, null, 0, null);
            }
            StateFile stored = MapJson.read(text, StateFile.class);
            if (stored.format != FORMAT) {
                reason = "unknown format " + stored.format;
            } else if (stored.map != null && stored.map.sharded() != sharded) {
                reason = "it was written with another value of cluster-enabled";
            } else {
                return stored;
            }
        } catch (IOException e) {
            reason = ConfigurationFile.reason(e);
        } catch (IllegalArgumentException e) {
            reason = e.getMessage();
        }
        if (text != null && REDIS_NODE_LINE.matcher(text).lookingAt()) {
            throw new IOException(path + " was written by Redis or Valkey, whose clusters this server cannot join."
                    + " Set cluster-config-file to a new file, create a cluster and import the keys. Exiting.");
        }
        throw new IOException("Can't load the node's state from " + path + ": " + reason
                + ". Restore the file, or delete it to let this server join as a new node. Exiting.");
    }
}
