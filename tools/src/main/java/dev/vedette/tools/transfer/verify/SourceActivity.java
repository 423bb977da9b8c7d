package dev.vedette.tools.transfer.verify;

import dev.vedette.tools.backup.ToolException;
import dev.vedette.tools.nodes.NodeAddress;
import dev.vedette.tools.nodes.NodeConnections;
import dev.vedette.tools.transfer.copy.LiveCopy;
import dev.vedette.tools.transfer.deployment.MasterWatch;
import dev.vedette.tools.transfer.deployment.WriteCount;
import dev.vedette.wire.resp.Reply;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Detects writes to the source since this object was created, from its statistics. The count of changes alone proves too little: a
 * save resets it, and PFCOUNT and the expiry of a hash field can raise it.
 */
final class SourceActivity {

    /** In ascending order of evidence for a write. */
    enum Writes {
        NONE,
        POSSIBLE,
        CERTAIN
    }

    /** These commands have the flag "write", but their usual forms only read. */
    private static final Set<String> MOSTLY_READS =
            Set.of("sort", "georadius", "georadiusbymember", "bitfield", "getex");

    private record Start(WriteCount changes, CommandCounts commands) {}

    private final NodeConnections nodes;
    private final LiveCopy copy;
    private final Map<NodeAddress, Start> starts = new HashMap<>();

    SourceActivity(NodeConnections nodes, LiveCopy copy) throws ToolException {
        this.nodes = nodes;
        this.copy = copy;
        for (MasterWatch.Master node : copy.countingNodes()) {
            // In this order, the statistics cover every write that the count does.
            CommandCounts commands = commandCounts(node.address());
            starts.put(node.address(), new Start(WriteCount.of(nodes.info(node.address())), commands));
        }
    }

    boolean isCountHidden() {
        return starts.values().stream().anyMatch(start -> start.changes().changes() < 0);
    }

    Writes writes() throws ToolException {
        List<MasterWatch.Master> now = copy.countingNodes();
        Writes most = now.size() == starts.size() ? Writes.NONE : Writes.POSSIBLE;
        for (MasterWatch.Master node : now) {
            Start start = starts.get(node.address());
            most = max(most, start == null ? Writes.POSSIBLE : writes(node, start));
        }
        return most;
    }

    private Writes writes(MasterWatch.Master node, Start start) throws ToolException {
        WriteCount changes = WriteCount.of(node.info());
        if (changes.equals(start.changes()) && changes.changes() >= 0) {
            return Writes.NONE;
        }
        Map<String, Long> ran = commandCounts(node.address()).since(start.commands());
        // Statistics that lack this tool's own INFO are hidden, and those that have fallen were reset.
        if (!ran.containsKey("info") || ran.values().stream().anyMatch(calls -> calls < 0)) {
            return Writes.POSSIBLE;
        }
        Writes most = Writes.NONE;
        for (String command : ran.keySet()) {
            most = max(most, classify(node.address(), command));
        }
        // A write command can also fail or find nothing to change.
        return most == Writes.CERTAIN && !changes.exceeds(start.changes()) ? Writes.POSSIBLE : most;
    }

    private Writes classify(NodeAddress node, String command) throws ToolException {
        List<Reply> fields = nodes.send(node, "COMMAND", "INFO", command).elements().stream()
                .flatMap(description -> description.elements().stream())
                .toList();
        if (fields.size() < 3 || MOSTLY_READS.contains(command)) {
            return Writes.POSSIBLE;
        }
        return FileVerification.hasFlag(fields, "write") ? Writes.CERTAIN : Writes.NONE;
    }

    private CommandCounts commandCounts(NodeAddress node) throws ToolException {
        return CommandCounts.parse(
                String.valueOf(nodes.send(node, "INFO", "commandstats").text()));
    }

    private static Writes max(Writes first, Writes second) {
        return first.compareTo(second) >= 0 ? first : second;
    }
}
