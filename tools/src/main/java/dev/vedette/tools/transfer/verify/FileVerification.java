package dev.vedette.tools.transfer.verify;

import dev.vedette.client.topology.Member;
import dev.vedette.tools.command.Table;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.compare.Differences;
import dev.vedette.tools.compare.FileKeys;
import dev.vedette.tools.compare.Scope;
import dev.vedette.tools.servers.BackupManifest;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.tools.transfer.destination.Continuity;
import dev.vedette.tools.transfer.destination.TransferTarget;
import dev.vedette.tools.transfer.report.Findings;
import dev.vedette.wire.resp.Reply;
import java.io.PrintWriter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import java.util.regex.Pattern;

/**
 * The Verify step of a restore, which reads every key back. Clients may keep writing to the target. Its command statistics can
 * rule them out as the cause of a difference, but cannot prove them to be. Such keys are reported as not compared.
 */
public final class FileVerification {

    private static final Pattern REMOVING = Pattern.compile("del|unlink|pop|rem|trim|move|rename|expire|[gs]etex");

    private final TransferTarget target;
    private final ServerConnections nodes;
    private final PrintWriter out;
    private final Continuity continuity;
    private final ReadAccess access;
    private CommandCounts beforeCopy = new CommandCounts(Map.of());
    private CommandCounts beforeComparison = beforeCopy;
    private long ownFlushes;
    private String caveat = "";

    public FileVerification(TransferTarget target, Continuity continuity, PrintWriter out) {
        this.target = target;
        this.continuity = continuity;
        this.nodes = target.side().nodes();
        this.out = out;
        access = new ReadAccess(target, out);
    }

    public void check(Findings findings) throws ToolException {
        access.check(true, findings);
    }

    /** Call this just before a copy in place, with the commands that it first sends to each master. */
    public void begin(List<byte[][]> deletions) throws ToolException {
        long flushesPerMaster =
                deletions.stream().filter(CommandCounts::isFlush).count();
        ownFlushes = flushesPerMaster * target.masters().size();
        target.keyedWrites().clear();
        beforeCopy = commandCounts();
    }

    /**
     * Throws if the target differs from the files.
     *
     * @param staged true if the keys are in spare databases, which no client uses
     */
    public void run(List<BackupManifest.Part> parts, IntUnaryOperator databases, boolean staged, boolean merge)
            throws ToolException {
        List<FileKeys.Part> files = parts.stream()
                .map(part -> new FileKeys.Part(part.file(), part.slots(), "the backup"))
                .toList();
        Scope scope = staged ? Scope.DATABASES : merge ? Scope.MERGED : Scope.EVERYTHING;
        beforeComparison = commandCounts();
        Differences found = access.compare(new FileKeys(files, databases), scope);
        if (found.total() == 0) {
            out.println(access.describeSuccess(found));
            return;
        }
        boolean unexplained = staged || !continuity.isUnbroken() || flushesSince(beforeCopy) > ownFlushes;
        if (unexplained || !mayBeCausedByClients(found)) {
            throw ToolException.damaged("the target differs from the backup as listed above: " + found);
        }
        caveat = " It differs from the backup in " + Table.count(found.total(), "key")
                + ". Clients have written meanwhile, so the restored state of those keys was NOT COMPARED.";
        out.println("Warning: the target is in use." + caveat);
    }

    /** Throws if the target was flushed after {@link #run} had started, which removes keys that were already compared. */
    public void requireNoLaterFlush() throws ToolException {
        if (flushesSince(beforeComparison) > 0) {
            throw ToolException.damaged("a client has flushed or swapped the target's data during the restore");
        }
    }

    /** Returns sentences with a leading space on what the comparison has not proved, or an empty string. */
    public String caveat() {
        return caveat + access.caveat();
    }

    /**
     * Returns whether the clients' writes can have caused the differences. A write command changes one key, or any number if it takes
     * several.
     */
    private boolean mayBeCausedByClients(Differences found) throws ToolException {
        Map<String, Long> ownLeft = new HashMap<>(target.keyedWrites());
        long writes = 0;
        long removable = 0;
        boolean anyNumber = false;
        for (Map.Entry<String, Long> command : commandCounts().since(beforeCopy).entrySet()) {
            // The restore's own commands explain nothing. Their counts do not distinguish subcommands.
            String name = command.getKey().replaceFirst("\\|.*", "");
            long calls = command.getValue() - ownLeft.getOrDefault(name, 0L);
            ownLeft.put(name, Math.max(0, -calls));
            // The fields are the name, the arity, the flags, and the positions of the first and the last key.
            List<Reply> fields = nodes
                    .send(target.masters().getFirst().address(), "COMMAND", "INFO", command.getKey())
                    .elements()
                    .stream()
                    .flatMap(description -> description.elements().stream())
                    .toList();
            if (calls > 0
                    && hasFlag(fields, "write")
                    && (hasFlag(fields, "movablekeys")
                            || !"0".equals(fields.get(3).text()))) {
                boolean several =
                        hasFlag(fields, "movablekeys") || !fields.get(3).equals(fields.get(4));
                anyNumber |= several;
                writes += calls;
                if (REMOVING.matcher(command.getKey()).find()) {
                    removable += several ? found.missing() : calls;
                }
            }
        }
        boolean enough = writes >= (anyNumber ? 1 : found.total()) && removable >= found.missing();
        return enough && !found.lacksLibrary();
    }

    /** {@code fields} describe one command, as COMMAND INFO returns them. */
    static boolean hasFlag(List<Reply> fields, String name) {
        return !fields.isEmpty() && fields.get(2).elements().stream().anyMatch(flag -> name.equals(flag.text()));
    }

    private long flushesSince(CommandCounts earlier) throws ToolException {
        Map<String, Long> calls = commandCounts().since(earlier);
        return CommandCounts.FLUSHES.stream()
                .mapToLong(name -> calls.getOrDefault(name, 0L))
                .sum();
    }

    private CommandCounts commandCounts() throws ToolException {
        StringBuilder sections = new StringBuilder();
        for (Member master : target.masters()) {
            sections.append(nodes.text(master.address(), "INFO", "commandstats"));
        }
        return CommandCounts.parse(sections.toString());
    }
}
