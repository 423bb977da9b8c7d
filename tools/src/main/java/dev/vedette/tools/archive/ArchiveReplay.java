package dev.vedette.tools.archive;

import dev.vedette.archive.Archive;
import dev.vedette.archive.GroupHistory;
import dev.vedette.archive.Part;
import dev.vedette.archive.ShardHistory;
import dev.vedette.file.Directories;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.StatusLine;
import dev.vedette.tools.command.Table;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.CredentialOptions;
import dev.vedette.tools.datafile.DataFiles;
import dev.vedette.tools.datafile.RdbMerge;
import dev.vedette.tools.datafile.Timeline;
import dev.vedette.tools.disk.Staging;
import dev.vedette.tools.host.AofCommands;
import dev.vedette.tools.host.ServerEngine;
import dev.vedette.tools.servers.FunctionLibraries;
import dev.vedette.topology.Group;
import dev.vedette.topology.MapJson;
import dev.vedette.topology.SlotSet;
import dev.vedette.topology.TimeMark;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the data of one group at one second from its archive, as an RDB file. Each shard's files become an AOF, which a temporary server loads. */
public record ArchiveReplay(OpenArchive open, Archive archive, GroupHistory history, long second) {

    /** Verifies an AOF, and returns an RDB file with its data up to the timeline's target. */
    @FunctionalInterface
    public interface Replayer {
        Path replay(Path manifest, Timeline timeline, Path directory) throws IOException, ToolException;
    }

    /**
     * Selects the group that can be restored to this second.
     *
     * @param second {@link Timeline#END} for the latest
     * @param groupPrefix the start of the group's ID, which may be empty
     */
    public static ArchiveReplay of(OpenArchive open, long second, String groupPrefix) throws ToolException {
        Map<String, List<GroupHistory.Range>> ranges = new TreeMap<>();
        open.groups().forEach((id, history) -> ranges.put(id, history.restorable()));
        ranges.keySet().removeIf(id -> !id.startsWith(groupPrefix));
        CredentialOptions.require(!ranges.isEmpty(), open.address() + " has no group " + groupPrefix);
        List<String> able = ranges.entrySet().stream()
                .filter(group ->
                        group.getValue().stream().anyMatch(range -> second == Timeline.END || range.contains(second)))
                .map(Map.Entry::getKey)
                .toList();
        if (able.size() > 1) {
            throw ToolException.refused(open.address() + " has the backups of several groups. Choose one with --group: "
                    + String.join(", ", able));
        } else if (able.isEmpty()) {
            throw unavailable(open, ranges, second);
        }
        String id = able.getFirst();
        long latest = Objects.requireNonNull(ranges.get(id)).getLast().last();
        List<String> missing = open.missingParts(id, latest);
        if (second == Timeline.END && !missing.isEmpty()) {
            throw ToolException.damaged(String.join("; ", missing)
                    + ". Nothing was changed. To accept the loss of the later writes, pass --until "
                    + Timeline.format(latest));
        }
        return new ArchiveReplay(
                open,
                new Archive(open.store(), id),
                Objects.requireNonNull(open.groups().get(id)),
                second == Timeline.END ? latest : second);
    }

    private static ToolException unavailable(
            OpenArchive open, Map<String, List<GroupHistory.Range>> ranges, long second) {
        String times = ranges.values().stream()
                .flatMap(List::stream)
                .map(OpenArchive::describe)
                .collect(Collectors.joining(", and "));
        List<String> missing = ranges.keySet().stream()
                .flatMap(id -> open.missingParts(id, 0).stream())
                .toList();
        return ToolException.refused(
                "cannot restore" + (second == Timeline.END ? "" : " to " + Timeline.format(second)) + ". "
                        + (times.isEmpty()
                                ? "The archive has no restorable time; see 'vedette check'"
                                : "The archive reaches " + times)
                        + missing.stream().map("; "::concat).collect(Collectors.joining()) + ". Nothing was changed.");
    }

    /** @param beforeFlush true to stop before each shard's first flush in the second */
    public Path toRdb(boolean beforeFlush, Replayer replayer, Staging staging, PrintWriter out)
            throws IOException, ToolException {
        if (beforeFlush && !history.flushes().contains(second)) {
            throw ToolException.refused("there is no flush in the second " + Timeline.format(second) + "; see --list");
        }
        Map<String, TimeMark> marks = new TreeMap<>();
        for (Map.Entry<String, ShardHistory> shard : history.shards().entrySet()) {
            Optional<ShardHistory.Plan> plan = shard.getValue().plan(second);
            if (plan.isPresent()) {
                marks.put(
                        shard.getKey(),
                        download(shard.getKey(), plan.get(), Files.createDirectory(staging.file(shard.getKey()))));
            }
        }
        Map<String, SlotSet> owners = GroupHistory.owners(marks);
        SlotSet missing = owners.values().stream().reduce(SlotSet.ALL, SlotSet::minus);
        if (!missing.isEmpty()) {
            throw lacks(missing);
        }
        SequencedMap<Path, SlotSet> dumps = new LinkedHashMap<>();
        for (Map.Entry<String, SlotSet> owner : owners.entrySet()) {
            Path directory = staging.file(owner.getKey());
            SlotSet arriving = owner.getValue()
                    .minus(Objects.requireNonNull(marks.get(owner.getKey())).slots());
            dumps.put(
                    replay(directory, new Timeline(second, beforeFlush), replayer),
                    owner.getValue().minus(arriving));
            if (!arriving.isEmpty()) {
                Path arrival = Files.createDirectory(staging.file("arrival-" + owner.getKey()));
                ShardHistory.Plan plan = planUntilOwned(owner.getKey(), arriving, arrival);
                download(owner.getKey(), plan, arrival);
                dumps.put(replay(arrival, new Timeline(plan.segments().getLast().second()), replayer), arriving);
            }
        }
        Path merged = staging.file(Part.TIME.format(Instant.ofEpochSecond(second)) + ".rdb");
        RdbMerge.write(dumps, FunctionLibraries::nameOf, merged);
        out.println("Replayed the group " + archive.groupId()
                + (beforeFlush ? " up to its flush at " : " up to the end of ") + Timeline.format(second) + ".");
        return merged;
    }

    private static Path replay(Path directory, Timeline timeline, Replayer replayer) throws IOException, ToolException {
        Path rdb = replayer.replay(
                manifestIn(directory), timeline, directory.resolveSibling("replay-" + directory.getFileName()));
        Directories.delete(directory);
        return rdb;
    }

    /**
     * Returns the files up to the moment at which a shard begins to serve slots that their source has already given up. They then have all
     * their keys and no later write, whatever the shard's clock says.
     */
    private ShardHistory.Plan planUntilOwned(String shardId, SlotSet slots, Path scratch)
            throws IOException, ToolException {
        ShardHistory shard = Objects.requireNonNull(history.shards().get(shardId));
        for (Part.Segment later :
                shard.after(shard.plan(second).orElseThrow().segments().getLast())) {
            fetch(shardId, List.of(later), scratch);
            SlotSet owned = firstMark(scratch.resolve(later.name())).slots();
            Files.delete(scratch.resolve(later.name()));
            if (slots.minus(owned).isEmpty()) {
                return shard.planBefore(later, second).orElseThrow(() -> lacks(slots));
            }
        }
        throw lacks(slots);
    }

    private ToolException lacks(SlotSet slots) {
        return ToolException.refused(
                "cannot restore to " + Timeline.format(second) + ": no shard in the archive has the slots " + slots);
    }

    private static Path manifestIn(Path directory) {
        return directory.resolve("archive" + DataFiles.MANIFEST_SUFFIX);
    }

    /** Writes the plan's files as an AOF, and returns the first mark of its last segment. */
    private TimeMark download(String shardId, ShardHistory.Plan plan, Path directory)
            throws IOException, ToolException {
        List<Part> parts = Stream.<Part>concat(Stream.of(plan.snapshot()), plan.segments().stream())
                .toList();
        fetch(shardId, parts, directory);
        TimeMark mark = firstMark(directory.resolve(plan.segments().getLast().name()));
        Path stream = directory.resolve("stream.aof");
        try (OutputStream out = Files.newOutputStream(stream)) {
            out.write(ByteText.bytes(Timeline.annotation(plan.snapshot().second())));
            for (Part.Segment segment : plan.segments()) {
                Path file = directory.resolve(segment.name());
                try (InputStream in = Files.newInputStream(file)) {
                    in.skipNBytes(Math.max(0, plan.snapshot().offset() - segment.from()));
                    in.transferTo(out);
                }
                Files.delete(file);
            }
            out.write(
                    ByteText.bytes(Timeline.annotation(plan.segments().getLast().second())));
        }
        Files.write(
                manifestIn(directory),
                DataFiles.plainManifest(List.of(
                        new DataFiles.Part(directory.resolve(plan.snapshot().name()), 1, true),
                        new DataFiles.Part(stream, 1, false))));
        return mark;
    }

    private void fetch(String shardId, List<Part> parts, Path directory) throws IOException, ToolException {
        try (StatusLine _ = StatusLine.of(() -> "Downloading " + Table.count(parts.size(), "file"))) {
            OpenArchive.inParallel(parts, part -> archive.fetch(shardId, part, directory.resolve(part.name())));
        } catch (Archive.DamagedException damaged) {
            throw ToolException.damaged(damaged.getMessage() + ". Nothing was changed.");
        }
    }

    private static TimeMark firstMark(Path segment) throws IOException, ToolException {
        try (FileChannel file = FileChannel.open(segment)) {
            AofCommands commands = ServerEngine.get().readAof(file, 0);
            TimeMark mark = commands.next() == AofCommands.Item.COMMAND
                            && commands.args().count() == 2
                    ? TimeMark.parse(commands.args().latin(1))
                    : null;
            if (mark == null) {
                throw ToolException.damaged(
                        segment.getFileName() + " does not start with a time mark. Nothing was changed.");
            }
            return mark;
        }
    }

    /** Returns the group's users and directives at that second. */
    public Group.Settings settings(Staging staging) throws IOException, ToolException {
        Part.Settings part = history.settingsAt(second).orElse(null);
        try {
            if (part != null) {
                archive.fetch(Archive.SETTINGS, part, staging.file(part.name()));
            }
            return part == null
                    ? Group.Settings.NONE
                    : MapJson.read(Files.readString(staging.file(part.name())), Group.Settings.class);
        } catch (Archive.DamagedException | IllegalArgumentException damaged) {
            throw ToolException.damaged(damaged.getMessage() + ". Nothing was changed.");
        }
    }
}
