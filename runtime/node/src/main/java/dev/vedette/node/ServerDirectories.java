package dev.vedette.node;

import dev.vedette.controller.Platform;
import dev.vedette.controller.agent.StateFile;
import dev.vedette.file.Directories;
import dev.vedette.file.Fsync;
import dev.vedette.file.PrivateFiles;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The directories of a sharded node's servers, each named {@code server-PORT-ID}. All methods block. */
record ServerDirectories(Path root, Platform platform) {
    private static final String STATE_FILE = "nodes.conf";
    private static final String DELETED = "deleted-";
    private static final int ID_DIGITS = 8;

    Path of(Node server) {
        return root.resolve(
                "server-" + server.endpoint().clusterPort() + "-" + server.id().substring(0, ID_DIGITS));
    }

    List<Path> list() throws IOException {
        return matching("server-[0-9]+-[0-9a-f]{" + ID_DIGITS + "}");
    }

    private List<Path> matching(String name) throws IOException {
        return Directories.list(root).stream()
                .filter(entry -> entry.getFileName().toString().matches(name))
                .toList();
    }

    /** Gives a new server its id and its first map. Returns false if the server has its files already. */
    boolean create(Node server, ClusterMap map) throws IOException {
        Path state = of(server).resolve(STATE_FILE);
        if (Files.exists(state) && Files.size(state) > 0) {
            return false;
        }
        PrivateFiles.createDirectories(of(server));
        platform.disk().replace(state, StateFile.initial(server.id(), map));
        Fsync.path(root);
        return true;
    }

    /** Deletes the directories whose servers this map has removed, and reports those that it cannot account for. */
    void deleteRemoved(ClusterMap map) throws IOException {
        Set<Path> listed = map.nodes().values().stream().map(this::of).collect(Collectors.toSet());
        for (Path directory :
                list().stream().filter(found -> !listed.contains(found)).toList()) {
            StateFile state = StateFile.read(platform, directory.resolve(STATE_FILE), true);
            ClusterMap own = state.map();
            if (state.isRemovedBy(map)) {
                // The state file is the proof, so it must not be the first to go.
                Files.move(directory, root.resolve(DELETED + directory.getFileName()));
            } else if (own != null
                    && (!own.clusterId().equals(map.clusterId()) || own.generation() < map.generation())) {
                platform.warn(
                        directory
                                + " belongs to no server of the group. It may have data from before a recovery, so it stays until you delete it.");
            }
        }
        for (Path directory : matching(DELETED + "server-.*")) {
            Directories.delete(directory);
        }
    }
}
