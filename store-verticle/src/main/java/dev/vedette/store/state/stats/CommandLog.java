package dev.vedette.store.state.stats;

import dev.vedette.commands.Args;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.state.session.Session;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;

/** A bounded list of the commands that exceeded a threshold, newest first. The slow log is one. */
public final class CommandLog {

    private static final byte[] REDACTED = "(redacted)".getBytes(StandardCharsets.US_ASCII);
    private static final long ENTRY_BYTES = 200;
    private static final long ARGUMENT_BYTES = 24;

    /**
     * One logged command.
     *
     * @param value the duration in microseconds or the size in bytes
     * @param arguments the command's arguments, truncated
     */
    public record Entry(
            long id, long timeSeconds, long value, List<byte[]> arguments, String clientAddress, String clientName) {

        public Entry {
            arguments = List.copyOf(arguments);
        }

        private long heapBytes() {
            long bytes = ENTRY_BYTES + clientName.length();
            for (byte[] argument : arguments) {
                bytes += ARGUMENT_BYTES + argument.length;
            }
            return bytes;
        }
    }

    private final ServerConfig config;
    private final String thresholdDirective;
    private final String lengthDirective;
    private final ArrayDeque<Entry> entries = new ArrayDeque<>();
    private final LongSupplier bytesMax;
    private long heapBytes;
    private long threshold;
    private long nextId;

    CommandLog(ServerConfig config, String thresholdDirective, String lengthDirective, LongSupplier bytesMax) {
        this.bytesMax = bytesMax;
        this.config = config;
        this.thresholdDirective = thresholdDirective;
        this.lengthDirective = lengthDirective;
        readThreshold();
        config.afterChange(this::readThreshold, thresholdDirective, lengthDirective);
    }

    private void readThreshold() {
        long configured = config.getLong(thresholdDirective);
        threshold = configured < 0 || config.getLong(lengthDirective) == 0 ? Long.MAX_VALUE : configured;
    }

    /** Returns whether a command with this duration or size belongs in the log. */
    public boolean accepts(long value) {
        return value >= threshold;
    }

    /** Adds an entry, then trims the log to its configured length and its memory limit. */
    public void add(Session session, Args args, IntPredicate isSecret, long value, long nowMillis) {
        entries.addFirst(new Entry(
                nextId++,
                nowMillis / 1000,
                value,
                shortened(args, isSecret),
                session.connection().remoteAddress(),
                session.options.name()));
        long lengthMax = config.getLong(lengthDirective);
        heapBytes += entries.getFirst().heapBytes();
        while (entries.size() > lengthMax || heapBytes > bytesMax.getAsLong()) {
            heapBytes -= entries.removeLast().heapBytes();
        }
    }

    private List<byte[]> shortened(Args args, IntPredicate isSecret) {
        int countMax = config.getInt("slowlog-entry-max-argc");
        long lengthMax = config.getLong("slowlog-entry-max-string-len");
        int shown = Math.min(args.count(), countMax);
        List<byte[]> arguments = new ArrayList<>(shown);
        for (int i = 0; i < shown; i++) {
            if (i == countMax - 1 && args.count() > countMax) {
                arguments.add(more(args.count() - countMax + 1, "arguments"));
            } else if (isSecret.test(i)) {
                arguments.add(REDACTED);
            } else {
                arguments.add(args.length(i) <= lengthMax ? args.bytes(i) : truncated(args, i, (int) lengthMax));
            }
        }
        return arguments;
    }

    private static byte[] truncated(Args args, int arg, int length) {
        byte[] end = more(args.length(arg) - length, "bytes");
        byte[] truncated = new byte[length + end.length];
        args.read(arg, 0, truncated, 0, length);
        System.arraycopy(end, 0, truncated, length, end.length);
        return truncated;
    }

    private static byte[] more(int count, String unit) {
        return ("... (" + count + " more " + unit + ")").getBytes(StandardCharsets.US_ASCII);
    }

    /** Returns up to {@code count} entries, newest first. */
    public List<Entry> newest(long count) {
        return entries.stream().limit(count).toList();
    }

    long heapBytes() {
        return heapBytes;
    }

    public int size() {
        return entries.size();
    }

    /** Removes all entries. Entry IDs keep increasing. */
    public void clear() {
        entries.clear();
        heapBytes = 0;
    }
}
