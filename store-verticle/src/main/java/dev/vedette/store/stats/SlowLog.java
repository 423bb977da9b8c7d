package dev.vedette.store.stats;

import dev.vedette.store.session.Args;
import dev.vedette.store.session.Session;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/** The slow log (SLOWLOG): a bounded list of slow commands, newest first. */
public final class SlowLog {

    private static final int ARGUMENTS_MAX = 32;
    private static final int ARGUMENT_BYTES_MAX = 128;
    private static final byte[] REDACTED = "(redacted)".getBytes(StandardCharsets.US_ASCII);

    /**
     * One slow log entry.
     *
     * @param words the command's arguments, truncated
     */
    public record Slow(
            long id, long timeSeconds, long micros, List<byte[]> words, String clientAddress, String clientName) {

        public Slow {
            words = List.copyOf(words);
        }
    }

    private final ArrayDeque<Slow> entries = new ArrayDeque<>();
    private long nextId;

    /** Adds an entry, then trims the log to {@code lengthMax} entries. */
    public void add(Session session, Args args, IntPredicate isSecret, long micros, long nowMillis, int lengthMax) {
        entries.addFirst(new Slow(
                nextId++,
                nowMillis / 1000,
                micros,
                shortened(args, isSecret),
                session.connection().remoteAddress(),
                session.options.name));
        while (entries.size() > lengthMax) {
            entries.removeLast();
        }
    }

    private static List<byte[]> shortened(Args args, IntPredicate isSecret) {
        int shown = Math.min(args.count(), ARGUMENTS_MAX);
        List<byte[]> words = new ArrayList<>(shown);
        for (int i = 0; i < shown; i++) {
            if (i == ARGUMENTS_MAX - 1 && args.count() > ARGUMENTS_MAX) {
                words.add(more(args.count() - ARGUMENTS_MAX + 1, "arguments"));
            } else {
                words.add(isSecret.test(i) ? REDACTED : shortened(args.bytes(i)));
            }
        }
        return words;
    }

    private static byte[] shortened(byte[] word) {
        if (word.length <= ARGUMENT_BYTES_MAX) {
            return word;
        }
        byte[] end = more(word.length - ARGUMENT_BYTES_MAX, "bytes");
        byte[] shortened = java.util.Arrays.copyOf(word, ARGUMENT_BYTES_MAX + end.length);
        System.arraycopy(end, 0, shortened, ARGUMENT_BYTES_MAX, end.length);
        return shortened;
    }

    private static byte[] more(int count, String what) {
        return ("... (" + count + " more " + what + ")").getBytes(StandardCharsets.US_ASCII);
    }

    /** Returns up to {@code count} entries, newest first. */
    public List<Slow> newest(long count) {
        return entries.stream().limit(count).toList();
    }

    public int size() {
        return entries.size();
    }

    /** Removes all entries. Entry IDs keep increasing. */
    public void clear() {
        entries.clear();
    }
}
