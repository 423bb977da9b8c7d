package dev.vedette.tools.archive;

import dev.vedette.archive.Archive;
import dev.vedette.archive.GroupHistory;
import dev.vedette.archive.Part;
import dev.vedette.tools.command.Table;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.disk.Staging;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/** {@code vedette check} for a continuous backup. It downloads every file, a few at a time. */
public final class ArchiveCheck {
    private ArchiveCheck() {}

    /** Prints the restorable times and each defect, and returns the exit status. */
    public static int run(OpenArchive open, PrintWriter out) throws IOException {
        open.list(out);
        Queue<String> defects = new ConcurrentLinkedQueue<>();
        int files = 0;
        try (Staging staging = Staging.temporary("check")) {
            for (Map.Entry<String, GroupHistory> group : open.groups().entrySet()) {
                Archive archive = new Archive(open.store(), group.getKey());
                Map<String, List<Part>> parts = new TreeMap<>(
                        Map.of(Archive.SETTINGS, List.copyOf(group.getValue().settings())));
                group.getValue().shards().forEach((id, shard) -> parts.put(id, shard.parts()));
                for (Map.Entry<String, List<Part>> shard : parts.entrySet()) {
                    OpenArchive.inParallel(
                            shard.getValue(), part -> verify(archive, shard.getKey(), part, staging, defects));
                    files += shard.getValue().size();
                }
                defects.addAll(open.missingParts(group.getKey(), 0));
                if (group.getValue().settings().isEmpty()) {
                    defects.add("the group " + group.getKey() + " lacks its users and directives");
                }
                if (group.getValue().restorable().isEmpty()) {
                    defects.add("the group " + group.getKey() + " lacks a snapshot, or the files of a shard");
                }
            }
        }
        defects.forEach(defect -> out.println("DAMAGED: " + defect));
        if (defects.isEmpty()) {
            out.println("OK: " + open.address() + ", " + Table.count(files, "file"));
        }
        return defects.isEmpty() ? 0 : ToolException.DAMAGED;
    }

    private static void verify(Archive archive, String shardId, Part part, Staging staging, Queue<String> defects)
            throws IOException {
        Path file = staging.file(part.name());
        try {
            archive.fetch(shardId, part, file);
            Files.delete(file);
        } catch (Archive.DamagedException damaged) {
            // The retention may have deleted a file since the listing.
            if (Files.deleteIfExists(file)) {
                defects.add(String.valueOf(damaged.getMessage()));
            }
        }
    }
}
