package dev.vedette.tools.shards;

import dev.vedette.syntax.ByteText;
import dev.vedette.tools.backup.ToolException;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.resp.HashSlot;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Sends each command of a master's replication stream to the shard that owns its keys. One thread. */
final class StreamRouter {

    /** Finds a command's keys. */
    @FunctionalInterface
    interface KeyFinder {
        /** Returns the keys, or none for a command that has none. */
        List<byte[]> keysOf(byte[][] command) throws ToolException;
    }

    /** Commands that change no data. A transaction is applied command by command. */
    private static final Set<String> SKIPPED = Set.of("ping", "replconf", "multi", "exec", "publish", "spublish");

    private final NodeAddress source;
    private final SlotSet sourceSlots;
    private final boolean onlySource;
    private final ClusterWriter writer;
    private final KeyFinder finder;
    private String database = "0";

    StreamRouter(NodeAddress source, SlotSet sourceSlots, ClusterWriter writer, KeyFinder finder) {
        this.source = source;
        this.sourceSlots = sourceSlots;
        this.onlySource = sourceSlots.size() == SlotSet.SLOTS;
        this.writer = writer;
        this.finder = finder;
    }

    /** Returns false for a command that changes no data. */
    boolean route(byte[][] command) throws ToolException {
        String name = ByteText.of(command[0]).toLowerCase(Locale.ROOT);
        if (SKIPPED.contains(name)) {
            return false;
        }
        switch (name) {
            case "select" -> database = ByteText.of(command[command.length - 1]);
            case "function" -> function(command);
            case "script" -> writer.sendToAll(command);
            case "flushall", "flushdb" -> {
                require(onlySource, command, "it flushed one shard");
                if (name.equals("flushall") || database.equals("0")) {
                    writer.sendToAll(command);
                }
            }
            default -> {
                require(database.equals("0"), command, "a cluster has only database 0, not " + database);
                write(name, command);
            }
        }
        return !name.equals("select");
    }

    /** Every master of a source cluster repeats a change of the libraries, so it must be harmless to apply again. */
    private void function(byte[][] command) throws ToolException {
        String action = command.length < 2 ? "" : ByteText.of(command[1]).toLowerCase(Locale.ROOT);
        if (action.equals("load")) {
            writer.loadLibrary(command[command.length - 1]);
        } else {
            require(onlySource, command, "each shard has its own libraries");
            writer.sendToAll(command);
        }
    }

    private void write(String name, byte[][] command) throws ToolException {
        switch (name) {
            case "del", "unlink" -> {
                for (int i = 1; i < command.length; i++) {
                    // A master also deletes its leftover keys of slots that another shard now owns.
                    if (sourceSlots.contains(HashSlot.of(command[i]))) {
                        writer.send(HashSlot.of(command[i]), command[0], command[i]);
                    }
                }
            }
            // MSETNX is in the stream only if it has set all its keys.
            case "mset", "msetnx" -> {
                for (int i = 1; i + 1 < command.length; i += 2) {
                    writer.send(HashSlot.of(command[i]), ByteText.bytes("SET"), command[i], command[i + 1]);
                }
            }
            default -> {
                int[] slots = finder.keysOf(command).stream()
                        .mapToInt(HashSlot::of)
                        .distinct()
                        .toArray();
                require(slots.length > 0, command, "the target does not know this command or its keys");
                require(slots.length == 1, command, "its keys are in different slots; give them a common hash tag");
                writer.send(slots[0], command);
            }
        }
    }

    private void require(boolean condition, byte[][] command, String reason) throws ToolException {
        if (!condition) {
            throw ToolException.failed(
                    "cannot copy " + ClusterWriter.describe(command) + " from " + source + ": " + reason);
        }
    }
}
