package dev.vedette.tools.servers;

import dev.vedette.tools.command.ToolException;
import dev.vedette.topology.SlotSet;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The {@code cluster.json} of a cluster backup. It lists the RDB files, and the slots whose keys are valid in each. */
public record BackupManifest(List<Part> parts) {

    public static final String FILE_NAME = "cluster.json";
    private static final int FORMAT = 1;

    /**
     * One shard's snapshot. The file may also hold keys of other slots, which were being imported or deleted.
     *
     * @param bytes the file's size, to detect a file from another backup; -1 if unknown
     */
    public record Part(Path file, SlotSet slots, long bytes) {

        public void requireRecordedSize() throws ToolException {
            if (bytes >= 0 && file.toFile().length() != bytes) {
                throw ToolException.damaged(
                        file + " does not have the size that " + FILE_NAME + " records; it may be from another backup");
            }
        }
    }

    /** Returns the manifest of a backup directory, or one that takes all keys from a single RDB file. */
    public static BackupManifest read(Path source) throws ToolException {
        if (!Files.isDirectory(source)) {
            return new BackupManifest(List.of(new Part(source, SlotSet.of(0, SlotSet.SLOTS - 1), -1)));
        }
        Path file = source.resolve(FILE_NAME);
        try {
            JsonObject json = new JsonObject(Files.readString(file));
            if (!Integer.valueOf(FORMAT).equals(json.getInteger("format"))) {
                throw ToolException.refused(file + " has the unknown format " + json.getValue("format"));
            }
            List<Part> parts = new ArrayList<>();
            JsonArray shards = json.getJsonArray("shards", new JsonArray());
            for (int i = 0; i < shards.size(); i++) {
                parts.add(part(source, (JsonObject) Objects.requireNonNullElse(shards.getValue(i), "null")));
            }
            if (!partition(parts.stream().map(Part::slots).toList())) {
                throw ToolException.damaged(file + " does not list every slot exactly once");
            }
            return new BackupManifest(parts);
        } catch (IOException failure) {
            throw ToolException.failed("cannot read " + file, failure);
        } catch (DecodeException | ClassCastException | IllegalArgumentException invalid) {
            throw ToolException.damaged(file + " is damaged: " + invalid.getMessage());
        }
    }

    private static Part part(Path directory, JsonObject json) {
        String slots = Objects.requireNonNullElse(json.getString("slots"), "");
        if (slots.isEmpty()) {
            throw new IllegalArgumentException("a shard has no slots");
        }
        return new Part(
                directory.resolve(Objects.requireNonNullElse(json.getString("file"), "")),
                SlotSet.parse(slots),
                Objects.requireNonNullElse(json.getLong("bytes"), -1L));
    }

    /** Returns whether every slot is in exactly one of the sets. */
    public static boolean partition(List<SlotSet> sets) {
        return sets.stream().mapToInt(SlotSet::size).sum() == SlotSet.SLOTS
                && sets.stream().reduce(SlotSet.EMPTY, SlotSet::plus).size() == SlotSet.SLOTS;
    }

    public String toJson(Instant created) {
        JsonArray shards = new JsonArray();
        for (Part part : parts) {
            shards.add(new JsonObject()
                    .put("file", String.valueOf(part.file().getFileName()))
                    .put("bytes", part.bytes())
                    .put("slots", part.slots().toString()));
        }
        return new JsonObject()
                        .put("format", FORMAT)
                        .put("created", created.truncatedTo(ChronoUnit.SECONDS).toString())
                        .put("shards", shards)
                        .encodePrettily()
                + "\n";
    }
}
