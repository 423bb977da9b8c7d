package dev.vedette.archive;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/**
 * The files of one group in an object store: {@code group-ID/shard-ID/} has a shard's segments and snapshots, and {@code group-ID/settings/} the
 * settings. Nothing else in the store is read or changed.
 */
public record Archive(ObjectStore store, String groupId) {
    /** The shard ID that stands for the directory of the settings. */
    public static final String SETTINGS = "";

    private static final String GROUP = "group-";
    private static final String SHARD = "shard-";

    /** The content of a file does not match its name. */
    public static final class DamagedException extends IOException {
        private static final long serialVersionUID = 1L;

        DamagedException(String message) {
            super(message);
        }
    }

    /** Returns the IDs of the groups that have files in a store. */
    public static List<String> groupsIn(ObjectStore store) throws IOException {
        return idsIn(store.directories(""), GROUP);
    }

    private static List<String> idsIn(List<String> directories, String prefix) {
        return directories.stream()
                .filter(name -> name.matches(prefix + "[0-9a-f]{40}"))
                .map(name -> name.substring(prefix.length()))
                .toList();
    }

    /** Writes, lists and deletes an object that no reader takes for a part. */
    public void probe(Path file) throws IOException {
        String name = directory(SETTINGS) + "probe-" + UUID.randomUUID();
        store.put(name, file);
        store.list(directory(SETTINGS), "probe-");
        store.delete(name);
    }

    public List<String> shardIds() throws IOException {
        return idsIn(store.directories(GROUP + groupId + "/"), SHARD);
    }

    private String directory(String shardId) {
        return GROUP + groupId + "/" + (shardId.equals(SETTINGS) ? "settings" : SHARD + shardId) + "/";
    }

    public String nameOf(String shardId, Part part) {
        return directory(shardId) + part.name();
    }

    /** Returns a shard's files with their sizes, oldest first. */
    public SequencedMap<Part, Long> list(String shardId) throws IOException {
        return list(shardId, "");
    }

    private SequencedMap<Part, Long> list(String shardId, String prefix) throws IOException {
        SequencedMap<Part, Long> parts = new LinkedHashMap<>();
        for (ObjectStore.Entry entry : store.list(directory(shardId), prefix)) {
            Part part = Part.parse(entry.name());
            if (part != null) {
                parts.put(part, entry.bytes());
            }
        }
        return parts;
    }

    public boolean has(String shardId, Part part) throws IOException {
        return list(shardId, part.name()).containsKey(part);
    }

    /** Returns a shard's latest segment. It usually lists only the files of this hour. */
    public Optional<Part.Segment> head(String shardId, Instant now) throws IOException {
        String hour = Part.TIME.format(now).substring(0, "uuuuMMddTHH".length());
        Optional<Part.Segment> recent = new ShardHistory(list(shardId, hour).keySet()).head();
        return recent.isPresent() ? recent : new ShardHistory(list(shardId).keySet()).head();
    }

    public GroupHistory history() throws IOException {
        Map<String, ShardHistory> shards = new TreeMap<>();
        for (String shardId : shardIds()) {
            shards.put(shardId, new ShardHistory(list(shardId).keySet()));
        }
        return new GroupHistory(shards, settings());
    }

    private List<Part.Settings> settings() throws IOException {
        return list(SETTINGS).keySet().stream()
                .filter(Part.Settings.class::isInstance)
                .map(Part.Settings.class::cast)
                .toList();
    }

    /** Downloads a file and verifies it. Throws a {@link DamagedException} if it is missing or has another content. */
    public void fetch(String shardId, Part part, Path file) throws IOException {
        try {
            store.get(nameOf(shardId, part), file);
        } catch (NoSuchFileException deleted) {
            throw new DamagedException(nameOf(shardId, part) + " is missing");
        }
        if (crcOf(file) != part.crc()) {
            throw new DamagedException(nameOf(shardId, part) + " does not match its checksum");
        }
    }

    public static long crcOf(Path file) throws IOException {
        try (CheckedInputStream in = new CheckedInputStream(Files.newInputStream(file), new CRC32C())) {
            in.transferTo(OutputStream.nullOutputStream());
            return in.getChecksum().getValue();
        }
    }

    /** Deletes a shard's files that no restore to this second or a later one needs. */
    public void prune(String shardId, ShardHistory history, long oldestSecond) throws IOException {
        for (Part part : history.expired(oldestSecond)) {
            store.delete(nameOf(shardId, part));
        }
    }

    /** Does the same for the settings, and for the shards that the group no longer has. */
    public void pruneOthers(Set<String> currentShardIds, long oldestSecond) throws IOException {
        for (String shardId : shardIds()) {
            if (!currentShardIds.contains(shardId)) {
                prune(shardId, new ShardHistory(list(shardId).keySet()), oldestSecond);
            }
        }
        List<Part.Settings> all = settings();
        long inForce = new GroupHistory(Map.of(), all)
                .settingsAt(oldestSecond)
                .map(Part::second)
                .orElse(0L);
        for (Part.Settings replaced : all) {
            if (replaced.second() < Math.min(inForce, oldestSecond)) {
                store.delete(nameOf(SETTINGS, replaced));
            }
        }
    }
}
