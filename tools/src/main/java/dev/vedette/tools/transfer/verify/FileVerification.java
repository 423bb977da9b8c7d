package dev.vedette.tools.transfer.verify;

import dev.vedette.info.InfoFields;
import dev.vedette.tools.backup.Connector;
import dev.vedette.tools.backup.DataComparison;
import dev.vedette.tools.backup.Differences;
import dev.vedette.tools.backup.Scope;
import dev.vedette.tools.backup.ToolException;
import dev.vedette.tools.nodes.BackupManifest;
import dev.vedette.tools.nodes.Member;
import dev.vedette.tools.nodes.NodeAddress;
import dev.vedette.tools.nodes.NodeConnections;
import dev.vedette.tools.nodes.Table;
import dev.vedette.tools.transfer.destination.TransferTarget;
import dev.vedette.tools.transfer.report.Findings;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.resp.Reply;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntUnaryOperator;
import java.util.regex.Pattern;

/**
 * The Verify step of a restore, which reads every key back. Clients may keep writing to the target, so differences are
 * accepted, and reported, as far as the target's command statistics show enough writes by others to explain them.
 */
public final class FileVerification {

    /** Numbers of write commands that take a key, and of those among them that can remove it. */
    private record Writes(long all, long removing) {
        static final Writes NONE = new Writes(0, 0);

        Writes plus(Writes other) {
            return new Writes(all + other.all, removing + other.removing);
        }
    }

    private static final String STATISTIC = "cmdstat_";
    private static final Pattern REMOVING = Pattern.compile("del|unlink|pop|rem|trim|move|rename|expire|[gs]etex");
    private static final Pattern FLUSHING =
            Pattern.compile(STATISTIC + "(flushall|flushdb|sflush|swapdb|function\\|flush|cluster\\|flushslot)");

    private final TransferTarget target;
    private final PrintWriter out;
    private Map<String, Writes> writesBefore = Map.of();
    private long ownWritesBefore;
    private long expectedFlushes;
    private long flushesBeforeComparison;
    private TargetComparison targetComparison = TargetComparison.KEYS;
    private String caveat = "";

    public FileVerification(TransferTarget target, PrintWriter out) {
        this.target = target;
        this.out = out;
    }

    public void check(Findings findings) throws ToolException {
        targetComparison = ReadAccess.check(target, true, findings);
    }

    /** Call this just before a copy in place, with the number of flush commands that it sends to each master. */
    public void begin(long ownFlushes) throws ToolException {
        expectedFlushes = flushes() + ownFlushes * target.masters().size();
        writesBefore = writesByRunId();
        ownWritesBefore = target.keyedWrites();
    }

    /**
     * Throws if the target differs from the files.
     *
     * @param staged true if the keys are in spare databases, which no client uses
     */
    public void run(List<BackupManifest.Part> parts, IntUnaryOperator databases, boolean staged, boolean merge)
            throws ToolException {
        Map<Path, SlotSet> files = new LinkedHashMap<>();
        parts.forEach(part -> files.merge(part.file(), part.slots(), SlotSet::plus));
        Scope scope = staged ? Scope.DATABASES : merge ? Scope.MERGED : Scope.EVERYTHING;
        flushesBeforeComparison = flushes();
        Differences found;
        try (Connector connector = new Connector(target.side().access())) {
            DataComparison.Masters masters = ReadAccess.masters(target, connector);
            found = targetComparison.run(files, databases, masters, scope, out);
        }
        if (found.total() == 0) {
            out.println(targetComparison.describeSuccess(found));
            return;
        }
        Writes byOthers = staged || flushes() > expectedFlushes ? Writes.NONE : writesByOthers();
        long others = byOthers.all();
        if (!found.couldResultFrom(others)
                || found.missing() > byOthers.removing()
                || found.missing() + found.different() > others) {
            throw ToolException.damaged("the target differs from the backup as listed above: " + found
                    + (others > 0 ? ". Clients have written to it meanwhile; stop them and try again" : ""));
        }
        caveat = " Clients have sent " + Table.count(others, "write") + " meanwhile, so it differs from the backup in "
                + Table.count(found.total(), "key") + ".";
        out.println("Warning: the target is in use." + caveat);
    }

    /** Throws if the target was flushed after {@link #run} had started, which removes keys that were already compared. */
    public void requireNoLaterFlush() throws ToolException {
        if (flushes() > flushesBeforeComparison) {
            throw ToolException.damaged("a client has flushed or swapped the target's data during the restore");
        }
    }

    /** Returns how often the masters have run commands that remove data without naming keys. */
    private long flushes() throws ToolException {
        AtomicLong calls = new AtomicLong();
        for (Member master : target.masters()) {
            InfoFields.scan(target.side().nodes().text(master.address(), "INFO", "commandstats"), (name, value) -> {
                if (FLUSHING.matcher(name).matches()) {
                    calls.addAndGet(InfoFields.whole(InfoFields.parts(value).getOrDefault("calls", ""), 0));
                }
            });
        }
        return calls.get();
    }

    /** Returns sentences with a leading space on what the comparison has not proved, or an empty string. */
    public String caveat() {
        return caveat + targetComparison.caveat();
    }

    /** Returns none if a master was replaced, because its statistics are gone. */
    private Writes writesByOthers() throws ToolException {
        Map<String, Writes> writesNow = writesByRunId();
        if (!writesNow.keySet().equals(writesBefore.keySet())) {
            return Writes.NONE;
        }
        Writes before = writesBefore.values().stream().reduce(Writes.NONE, Writes::plus);
        Writes now = writesNow.values().stream().reduce(Writes.NONE, Writes::plus);
        long own = target.keyedWrites() - ownWritesBefore;
        return new Writes(now.all() - before.all() - own, now.removing() - before.removing());
    }

    private Map<String, Writes> writesByRunId() throws ToolException {
        Map<String, Writes> writes = new HashMap<>();
        for (Member master : target.masters()) {
            writes.put(target.side().nodes().info(master.address()).text("run_id"), keyedWrites(master.address()));
        }
        return writes;
    }

    /** Returns how often the node has run write commands that take a key. */
    private Writes keyedWrites(NodeAddress node) throws ToolException {
        NodeConnections nodes = target.side().nodes();
        Map<String, Long> calls = new HashMap<>();
        InfoFields.scan(nodes.text(node, "INFO", "commandstats"), (name, value) -> {
            if (name.startsWith(STATISTIC)) {
                calls.put(
                        name.substring(STATISTIC.length()),
                        InfoFields.whole(InfoFields.parts(value).getOrDefault("calls", ""), 0));
            }
        });
        Writes writes = Writes.NONE;
        for (Map.Entry<String, Long> command : calls.entrySet()) {
            if (nodes.send(node, "COMMAND", "INFO", command.getKey()).elements().stream()
                    .anyMatch(FileVerification::isKeyedWrite)) {
                long count = command.getValue();
                writes = writes.plus(
                        new Writes(count, REMOVING.matcher(command.getKey()).find() ? count : 0));
            }
        }
        return writes;
    }

    /** A command's description starts with its name, arity, flags and the position of its first key. */
    private static boolean isKeyedWrite(Reply description) {
        List<Reply> fields = description.elements();
        return fields.size() > 3
                && fields.get(2).elements().stream().anyMatch(flag -> "write".equals(flag.text()))
                && !"0".equals(fields.get(3).text());
    }
}
