package dev.vedette.store.appendonly;

import dev.vedette.wire.syntax.ByteText;
import dev.vedette.wire.syntax.Quoting;
import dev.vedette.wire.syntax.Words;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Which files make up an append-only file, in Redis 7's form: a line for each.
 *
 * <pre>
 *   file appendonly.aof.2.base.rdb seq 2 type b          the data set at one instant
 *   file appendonly.aof.1.incr.aof seq 1 type h          no longer needed
 *   file appendonly.aof.2.incr.aof seq 2 type i          the changes since
 * </pre>
 *
 * <p>In a server that takes part in replication, an increment's line goes on with {@code replid} and {@code startoffset}: where
 * its first byte stands in the replication stream; with {@code replicas} while it is written, and with {@code endoffset} once it
 * was ended in good order. Redis 7 skips such pairs.
 *
 * @param lastBase number of the last base that there ever was
 * @param lastIncrement number of the last increment that there ever was
 */
record Manifest(@Nullable Part base, List<Part> history, List<Part> increments, long lastBase, long lastIncrement) {

    static final Manifest EMPTY = new Manifest(null, List.of(), List.of(), 0, 0);

    private static final int LINE_CHARS_MAX = 1024;

    /**
     * A file.
     *
     * @param place of an increment's first byte, or null when nobody could go on from there
     */
    record Part(String file, long number, @Nullable Place place) {}

    /**
     * A place in a replication stream.
     *
     * @param end where the file ends, or -1 while it is written and after a crash
     * @param replicas who may have more of the stream than the file
     */
    record Place(String replid, long start, long end, List<ReplicaAddress> replicas) {}

    /** A manifest that cannot be understood. */
    static final class DamagedException extends IOException {

        private static final long serialVersionUID = 1L;

        final int lineNumber;
        final String line;

        DamagedException(String reason, int lineNumber, String line) {
            super(reason);
            this.lineNumber = lineNumber;
            this.line = line;
        }
    }

    boolean isEmpty() {
        return base == null && increments.isEmpty();
    }

    /** The files that hold the data, in the order in which they are to be loaded. */
    List<Part> parts() {
        List<Part> parts = new ArrayList<>();
        if (base != null) {
            parts.add(base);
        }
        parts.addAll(increments);
        return parts;
    }

    // ------------------------------------------------------------------ changes

    /** With one more increment at the end. */
    Manifest withIncrement(String file, @Nullable Place place) {
        List<Part> more = new ArrayList<>(increments);
        more.add(new Part(file, lastIncrement + 1, place));
        return new Manifest(base, history, List.copyOf(more), lastBase, lastIncrement + 1);
    }

    /** With the last increment at another place. */
    Manifest placed(@Nullable Place place) {
        List<Part> same = new ArrayList<>(increments);
        Part last = same.removeLast();
        same.add(new Part(last.file(), last.number(), place));
        return new Manifest(base, history, List.copyOf(same), lastBase, lastIncrement);
    }

    /** With a new base, which holds all that was in the old one and in the increments, but for the last {@code kept}. */
    Manifest rebased(String file, int kept) {
        List<Part> old = new ArrayList<>(increments.subList(0, increments.size() - kept));
        if (base != null) {
            old.add(base);
        }
        old.addAll(history);
        return new Manifest(
                new Part(file, lastBase + 1, null),
                List.copyOf(old),
                increments.subList(increments.size() - kept, increments.size()),
                lastBase + 1,
                lastIncrement);
    }

    /** The next files get other names than those of this: one with these names may be on the disk after all. */
    Manifest skippingNames() {
        return new Manifest(base, history, increments, lastBase + 1, lastIncrement + 1);
    }

    Manifest withoutHistory() {
        return new Manifest(base, List.of(), increments, lastBase, lastIncrement);
    }

    // ------------------------------------------------------------------ as text

    /** The file's content, a byte in each char. */
    String text() {
        StringBuilder text = new StringBuilder();
        if (base != null) {
            line(text, base, 'b');
        }
        history.forEach(part -> line(text, part, 'h'));
        increments.forEach(part -> line(text, part, 'i'));
        return text.toString();
    }

    private static void line(StringBuilder text, Part part, char type) {
        text.append("file ")
                .append(Quoting.word(part.file()))
                .append(" seq ")
                .append(part.number())
                .append(" type ")
                .append(type);
        Place place = part.place();
        if (place != null && type == 'i') {
            text.append(" startoffset ").append(place.start());
            if (place.end() >= 0) {
                text.append(" endoffset ").append(place.end());
            }
            text.append(" replid ").append(place.replid());
            String replicas = ReplicaAddress.join(place.replicas());
            if (!replicas.isEmpty()) {
                text.append(" replicas ").append(replicas);
            }
        }
        text.append('\n');
    }

    static Manifest parse(String text) throws DamagedException {
        Manifest found = EMPTY;
        int at = 0;
        int number = 0;
        while (at < text.length()) {
            number++;
            int end = text.indexOf('\n', at);
            boolean comment = text.charAt(at) == '#';
            if (!comment && (end < 0 || end - at >= LINE_CHARS_MAX)) {
                throw new DamagedException(
                        end < 0 && text.length() - at < LINE_CHARS_MAX
                                ? "The AOF manifest file ends in the midst of a line"
                                : "The AOF manifest file contains too long line",
                        number,
                        text.substring(at, Math.min(text.length(), at + LINE_CHARS_MAX)));
            }
            int next = end < 0 ? text.length() : end + 1;
            if (!comment) {
                found = found.with(text.substring(at, end).strip(), number);
            }
            at = next;
        }
        if (number == 0) {
            throw new DamagedException("Found an empty AOF manifest", 0, "");
        }
        return found;
    }

    private Manifest with(String line, int lineNumber) throws DamagedException {
        Map<String, String> pairs = pairs(line);
        String file = pairs.get("file");
        long number = number(pairs.get("seq"));
        String type = pairs.getOrDefault("type", "");
        if (file == null || number == 0 || type.isEmpty()) {
            throw new DamagedException("Invalid AOF manifest file format", lineNumber, line);
        }
        if (file.indexOf('/') >= 0) {
            throw new DamagedException("File can't be a path, just a filename", lineNumber, line);
        }
        switch (type.charAt(0)) {
            case 'b' -> {
                if (base != null) {
                    throw new DamagedException("Found duplicate base file information", lineNumber, line);
                }
                return new Manifest(
                        new Part(file, number, null), history, increments, Math.max(number, lastBase), lastIncrement);
            }
            case 'h' -> {
                List<Part> more = new ArrayList<>(history);
                more.add(new Part(file, number, null));
                boolean wasIncrement = file.contains(".incr.");
                return new Manifest(
                        base,
                        List.copyOf(more),
                        increments,
                        wasIncrement ? lastBase : Math.max(number, lastBase),
                        wasIncrement ? Math.max(number, lastIncrement) : lastIncrement);
            }
            case 'i' -> {
                if (!increments.isEmpty() && number <= increments.getLast().number()) {
                    throw new DamagedException("Found a non-monotonic sequence number", lineNumber, line);
                }
                List<Part> more = new ArrayList<>(increments);
                more.add(new Part(file, number, place(pairs)));
                return new Manifest(base, history, List.copyOf(more), lastBase, Math.max(number, lastIncrement));
            }
            default -> throw new DamagedException("Unknown AOF file type", lineNumber, line);
        }
    }

    /** Names in lower case and what they say; without any when the line is not made of pairs. */
    private static Map<String, String> pairs(String line) {
        List<String> words = Words.split(line);
        Map<String, String> pairs = new HashMap<>();
        if (words != null && words.size() % 2 == 0) {
            for (int i = 0; i < words.size(); i += 2) {
                pairs.put(ByteText.lower(words.get(i)).toLowerCase(Locale.ROOT), words.get(i + 1));
            }
        }
        return pairs;
    }

    private static @Nullable Place place(Map<String, String> pairs) {
        String replid = pairs.get("replid");
        String start = pairs.get("startoffset");
        return replid == null || start == null
                ? null
                : new Place(
                        replid,
                        number(start),
                        pairs.containsKey("endoffset") ? number(pairs.get("endoffset")) : -1,
                        ReplicaAddress.split(pairs.getOrDefault("replicas", "")));
    }

    /** A decimal number, 0 for anything else. */
    private static long number(@Nullable String text) {
        try {
            return text == null ? 0 : Long.parseLong(text);
        } catch (NumberFormatException none) {
            return 0;
        }
    }
}
