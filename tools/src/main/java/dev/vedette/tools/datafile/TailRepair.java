package dev.vedette.tools.datafile;

import static dev.vedette.tools.disk.DurableFiles.name;
import static dev.vedette.tools.disk.DurableFiles.parent;

import dev.vedette.tools.datafile.FileReport.Damage;
import dev.vedette.tools.datafile.FileReport.Kind;
import dev.vedette.tools.disk.DurableFiles;
import dev.vedette.tools.disk.Staging;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Cuts an AOF back to the last complete command or transaction before its damage. */
public final class TailRepair {

    private TailRepair() {}

    /** Returns the reason why cutting the damaged file would not leave a past state of the data, or null if it would. */
    public static @Nullable String obstacle(DataFiles files, FileReport damaged, Damage damage) throws IOException {
        if (damage.kind() == Kind.UNREPAIRABLE || damage.kind() == Kind.UNLOADABLE) {
            return "only a damaged tail of AOF commands can be cut";
        }
        if (damaged.part().isBase() && name(damaged.file()).contains(".base.")) {
            return "cutting a base file would leave an arbitrary subset of the keys";
        }
        List<DataFiles.Part> parts = files.parts();
        for (DataFiles.Part later : parts.subList(parts.indexOf(damaged.part()) + 1, parts.size())) {
            if (Files.notExists(later.file()) || Files.size(later.file()) > 0) {
                return "the damage is not in the last file, and " + name(later.file())
                        + " depends on the lost commands";
            }
        }
        return null;
    }

    /**
     * Cuts the file and returns the side file that holds the removed bytes. The order is safe against a crash: the bytes are
     * saved first, and the manifest loses its replication position before the data changes.
     */
    public static Path cut(DataFiles files, FileReport damaged) throws IOException {
        Path file = damaged.file();
        Path removed = DurableFiles.timestamped(file.resolveSibling(""), name(file) + ".removed-", "");
        try (Staging staging = Staging.in(parent(file), "check");
                FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            Path tail = staging.file("tail");
            DurableFiles.copy(file, damaged.usableBytes(), channel.size(), tail);
            DurableFiles.matchAccess(tail, file);
            DurableFiles.publish(tail, removed);
            if (files.hasManifest()) {
                Path manifest = Files.write(staging.file("manifest"), DataFiles.plainManifest(files.parts()));
                DurableFiles.matchAccess(manifest, files.path());
                DurableFiles.publish(manifest, files.path());
            }
            channel.truncate(damaged.usableBytes());
            channel.force(true);
        }
        return removed;
    }
}
