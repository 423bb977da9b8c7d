package dev.vedette.tools.transfer.verify;

import dev.vedette.client.Endpoint;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.servers.ServerConnections;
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
public final class SourceActivity {

    /** In ascending order of evidence for a write. */
    public enum Writes {
        NONE,
        POSSIBLE,
        CERTAIN
    }

    /** These commands have the flag "write", but their usual forms only read. */
    private static final Set<String> MOSTLY_READS =
            Set.of("sort", "georadius", "georadiusbymember", "bitfield", "getex");

    private record Start(WriteCount changes, CommandCounts commands) {}

    private final ServerConnections nodes;
    private final LiveCopy copy;
    private final Map<Endpoint, Start> starts = new HashMap<>();

    public SourceActivity(ServerConnections nodes, LiveCopy copy) throws ToolException {
        this.nodes = nodes;
        this.copy = copy;
        for (MasterWatch.Master server : copy.countingNodes()) {
            // In this order, the statistics cover every write that the count does.
            CommandCounts commands = commandCounts(server.address());
            starts.put(server.address(), new Start(WriteCount.of(nodes.info(server.address())), commands));
        }
    }

    boolean isCountHidden() {
        return starts.values().stream().anyMatch(start -> start.changes().changes() < 0);
    }

    public Writes writes() throws ToolException {
        List<MasterWatch.Master> now = copy.countingNodes();
        Writes most = now.size() == starts.size() ? Writes.NONE : Writes.POSSIBLE;
        for (MasterWatch.Master server : now) {
            Start start = starts.get(server.address());
            most = max(most, start == null ? Writes.POSSIBLE : writes(server, start));
        }
        return most;
    }

    private Writes writes(MasterWatch.Master server, Start start) throws ToolException {
        WriteCount changes = WriteCount.of(server.info());
        if (changes.equals(start.changes()) && changes.changes() >= 0) {
            return Writes.NONE;
        }
        Map<String, Long> ran = commandCounts(server.address()).since(start.commands());
        // Statistics that lack this tool's own INFO are hidden, and those that have fallen were reset.
        if (!ran.containsKey("info") || ran.values().stream().anyMatch(calls -> calls < 0)) {
            return Writes.POSSIBLE;
        }
        Writes most = Writes.NONE;
        for (String command : ran.keySet()) {
            most = max(most, classify(server.address(), command));
        }
        // A write command can also fail or find nothing to change.
        return most == Writes.CERTAIN && !changes.exceeds(start.changes()) ? Writes.POSSIBLE : most;
    }

    private Writes classify(Endpoint server, String command) throws ToolException {
        List<Reply> fields = nodes.send(server, "COMMAND", "INFO", command).elements().stream()
                .flatMap(description -> description.elements().stream())
                .toList();
        if (fields.size() < 3 || MOSTLY_READS.contains(command)) {
            return Writes.POSSIBLE;
        }
        return FileVerification.hasFlag(fields, "write") ? Writes.CERTAIN : Writes.NONE;
    }

    private CommandCounts commandCounts(Endpoint server) throws ToolException {
        return CommandCounts.parse(
                String.valueOf(nodes.send(server, "INFO", "commandstats").text()));
    }

    private static Writes max(Writes first, Writes second) {
        return first.compareTo(second) >= 0 ? first : second;
    }
}
