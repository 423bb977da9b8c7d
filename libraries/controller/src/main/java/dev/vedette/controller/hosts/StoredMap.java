package dev.vedette.controller.hosts;

import dev.vedette.controller.FileSaver;
import dev.vedette.controller.Platform;
import dev.vedette.controller.group.GroupFile;
import dev.vedette.controller.group.KnownMaps;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Founding;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A host's newest map, and the founding that it supports until there is one. Both are saved in the background. */
final class StoredMap {
    final FileSaver file;
    private KnownMaps known;
    private KnownMaps saved;

    StoredMap(Platform platform, Path path, String address) {
        known = GroupFile.read(platform, path).maps();
        saved = known;
        file = new FileSaver(platform, path::toString, () -> {
            GroupFile contents = new GroupFile(address, known);
            return () -> contents.write(platform.disk(), path);
        });
    }

    @Nullable
    ClusterMap map() {
        return known.live();
    }

    /** Takes a map if it is newer. A founding's own map lists no voters, and counts only once a majority has committed them. */
    void learn(ClusterMap map, String groupId) {
        ClusterMap own = known.live();
        boolean newer = own == null || (own.clusterId().equals(map.clusterId()) && own.version() < map.version());
        if (newer
                && map.isShardedGroup()
                && map.mayBelongTo(groupId)
                && !map.voters().isEmpty()) {
            known = new KnownMaps(map, null, List.of());
            file.save();
        }
    }

    boolean hasAccepted() {
        return known.accepted() != null;
    }

    /** Returns the accepted founding once it is on disk, or null. */
    @Nullable
    Founding promised() {
        return hasAccepted() ? saved.accepted() : null;
    }

    void accept(Founding founding, Runnable done) {
        known = new KnownMaps(null, founding, List.of());
        save(known, done);
    }

    private void save(KnownMaps contents, Runnable done) {
        file.save(error -> {
            saved = error == null ? contents : saved;
            known = error != null && known.equals(contents) ? saved : known;
            done.run();
        });
    }
}
