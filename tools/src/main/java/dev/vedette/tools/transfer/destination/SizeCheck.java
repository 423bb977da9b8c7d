package dev.vedette.tools.transfer.destination;

import dev.vedette.client.topology.Member;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Quoting;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.datafile.StoredValue;
import dev.vedette.tools.transfer.deployment.CommandProbe;
import dev.vedette.tools.transfer.report.Findings;
import dev.vedette.wire.rdb.RdbVersion;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.stream.Stream;

/** Finds the values that a master cannot receive, by dividing them as {@link ClusterWriter#sendPieces} will. */
public record SizeCheck(TransferTarget target, Member master, Findings findings) {

    /** The largest sizes among a value's commands, and a shortened command of each name. */
    private static final class Requests implements StoredValue.Sink {
        private static final int PROBED_ARGUMENTS_MAX = 8;

        private final Map<String, byte[][]> probes = new HashMap<>();
        private long argumentBytes;
        private long requestBytes;

        @Override
        public void send(List<byte[][]> commands) {
            for (byte[][] command : commands) {
                LongSummaryStatistics sizes = Stream.of(command)
                        .mapToLong(argument -> argument.length)
                        .summaryStatistics();
                argumentBytes = Math.max(argumentBytes, sizes.getMax());
                requestBytes = Math.max(requestBytes, sizes.getSum());
                probes.computeIfAbsent(ByteText.of(command[0]), _ -> probe(command));
            }
        }

        private static byte[][] probe(byte[][] command) {
            byte[][] probe = Arrays.copyOf(command, Math.min(command.length, PROBED_ARGUMENTS_MAX));
            Arrays.fill(probe, 2, probe.length, command[1]);
            return probe;
        }
    }

    /** Throws unless the target's masters, if empty, can receive the data. Thread-safe. */
    public static void require(TransferTarget target, Demands demands) throws ToolException {
        Findings findings = new Findings(new PrintWriter(Writer.nullWriter()));
        for (Member master : target.masters()) {
            new SizeCheck(target, master, findings).run(demands, 0);
        }
        findings.requireNoProblems();
    }

    /** Checks the master's share of the data, which it must hold beside {@code retainedBytes} of its own. */
    public void run(Demands demands, long retainedBytes) throws ToolException {
        RequestLimits limits = RequestLimits.of(target.side().nodes(), master.address());
        List<StoredValue> values = demands.largeValuesIn(master.slots());
        long dataBytes = retainedBytes + demands.bytesIn(master.slots());
        long freeBytes = limits.freeBytes(
                dataBytes, values.stream().mapToLong(StoredValue::bytes).sum());
        if (freeBytes < 0) {
            findings.problem(master.address() + " has too little memory (jvm_heap_max, process_memory_limit) for "
                    + dataBytes + " bytes of data; raise it first");
            return;
        }
        long longest = demands.longestArgumentBytes();
        check("a key or function library", longest, longest, limits, freeBytes);
        for (StoredValue value : values) {
            Requests pieces = new Requests();
            boolean divided = value.bytes() > limits.payloadBytesMax()
                    && value.writeTo(RdbVersion.of(target.version()), limits.payloadBytesMax(), pieces);
            String forbidden = divided ? forbidden(pieces) : "";
            String subject = "the key " + Quoting.quote(value.key()) + forbidden;
            if (divided && forbidden.isEmpty()) {
                // APPEND applies the limit for an argument to the whole string.
                long argumentBytes = value.isString() ? value.bytes() : pieces.argumentBytes;
                check(subject, argumentBytes, pieces.requestBytes, limits, freeBytes);
            } else {
                check(subject, value.bytes(), value.bytes(), limits, freeBytes);
            }
        }
    }

    private String forbidden(Requests pieces) throws ToolException {
        List<byte[][]> probes = List.copyOf(pieces.probes.values());
        List<String> errors = CommandProbe.unavailable(target.side().nodes(), master.address(), probes);
        return errors.isEmpty() ? "" : " (its pieces are refused: " + errors.getFirst() + ")";
    }

    private void check(String subject, long argumentBytes, long requestBytes, RequestLimits limits, long freeBytes) {
        long bytes = Math.max(argumentBytes, requestBytes);
        String need = subject + " needs " + bytes + " bytes in one piece";
        String limit = limits.exceededBy(argumentBytes, requestBytes, freeBytes);
        if (limit != null) {
            findings.problem(master.address() + " has " + limit + ", but " + need + "; raise it first");
        } else if (limits.areHidden() && bytes > RequestLimits.BYTES_MIN) {
            findings.warning("cannot check the limits of " + master.address() + " without CONFIG GET: " + need + ".");
        }
    }
}
