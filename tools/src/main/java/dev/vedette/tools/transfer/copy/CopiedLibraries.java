package dev.vedette.tools.transfer.copy;

import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.servers.FunctionLibraries;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.tools.transfer.destination.ClusterWriter;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.rdb.DumpPayload;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Keeps on every master of the target each function library that at least one shard of the source has. Thread-safe. */
final class CopiedLibraries {

    /** The slots of the source's shards that have each library. */
    private final Map<String, SlotSet> holders = new HashMap<>();

    /** Applies a FUNCTION command from the stream of the shard with these slots. */
    void apply(SlotSet shard, StreamCommand function, ClusterWriter writer) throws ToolException {
        byte[][] arguments = function.arguments;
        switch (function.option(1)) {
            case "load" -> load(shard, arguments[arguments.length - 1], writer);
            case "delete" -> delete(shard, ByteText.of(arguments[2]), writer);
            case "flush" -> deleteAll(shard, writer);
            case "restore" -> restore(shard, arguments[2], function.option(3).equals("flush"), writer);
            default -> throw ToolException.failed("cannot copy " + function + ": unknown subcommand");
        }
    }

    synchronized void load(SlotSet shard, byte[] code, ClusterWriter writer) throws ToolException {
        holders.merge(FunctionLibraries.nameOf(ByteText.of(code)), shard, SlotSet::plus);
        writer.loadLibrary(code);
    }

    synchronized void deleteAll(SlotSet shard, ClusterWriter writer) throws ToolException {
        for (String name : holders.keySet()) {
            delete(shard, name, writer);
        }
    }

    /** The name stays in the map, so that a full sync repeats a deletion that the target has lost. */
    private synchronized void delete(SlotSet shard, String name, ClusterWriter writer) throws ToolException {
        SlotSet others = holders.getOrDefault(name, SlotSet.EMPTY).minus(shard);
        holders.put(name, others);
        if (others.isEmpty()) {
            writer.sendToAll(ServerConnections.utf8("FUNCTION", "DELETE", name), error -> error.contains("not found"));
        }
    }

    private void restore(SlotSet shard, byte[] payload, boolean flush, ClusterWriter writer) throws ToolException {
        List<byte[]> sources = new ArrayList<>();
        try {
            DumpPayload.readFunctions(payload, false, sources::add);
        } catch (IOException invalid) {
            throw ToolException.failed("cannot copy FUNCTION RESTORE: " + invalid.getMessage());
        }
        if (flush) {
            deleteAll(shard, writer);
        }
        for (byte[] code : sources) {
            load(shard, code, writer);
        }
    }
}
