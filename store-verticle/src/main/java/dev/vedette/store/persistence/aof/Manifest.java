package dev.vedette.store.persistence.aof;

import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Quoting;
import dev.vedette.syntax.Words;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The list of files that make up an AOF, in Redis 7's format:
 *
 * <pre>
 *   file appendonly.aof.2.base.rdb seq 2 type b          a snapshot of the dataset
 *   file appendonly.aof.1.incr.aof seq 1 type h          replaced by a rewrite, not yet deleted
 *   file appendonly.aof.2.incr.aof seq 2 type i          the changes since the snapshot
 * </pre>
 *
 * <p>On a server that takes part in replication, the last line also carries a {@link Position}. Redis ignores those fields.
 *
 * @param lastBase the highest sequence number that any base file has had
 * @param lastIncrement the highest sequence number that any incremental file has had
 */
public record Manifest(
        @Nullable Part base, List<Part> history, List<Part> increments, long lastBase, long lastIncrement) {

    public static final Manifest EMPTY = new Manifest(null, List.of(), List.of(), 0, 0);

    private static final int LINE_CHARS_MAX = 1024;

    private static final String SUFFIX = ".manifest";

    /** @param position set only on the last incremental file */
    public record Part(String file, long number, @Nullable Position position) {}

    /** A manifest that cannot be understood. */
    public static final class DamagedException extends IOException {

        private static final long serialVersionUID = 1L;

        public final int lineNumber;
        final String line;

        DamagedException(String reason, int lineNumber, String line) {
            super(reason);
            this.lineNumber = lineNumber;
            this.line = line;
        }
    }

    public boolean isEmpty() {
        return base == null && increments.isEmpty();
    }

    /** The files that hold the data, in the order in which they are to be loaded. */
    public List<Part> parts() {
        List<Part> parts = new ArrayList<>();
        if (base != null) {
            parts.add(base);
        }
        parts.addAll(increments);
        return parts;
    }

    // ------------------------------------------------------------------ changes

    /** Returns the replication position that the manifest claims, or null. */
    @Nullable
    Position position() {
        return increments.isEmpty() ? null : increments.getLast().position();
    }

    /** Appends an incremental file. The result has no position. */
    public Manifest withIncrement(String file) {
        List<Part> more = new ArrayList<>(withPosition(null).increments);
        more.add(new Part(file, lastIncrement + 1, null));
        return new Manifest(base, history, List.copyOf(more), lastBase, lastIncrement + 1);
    }

    Manifest withPosition(@Nullable Position position) {
        if (increments.isEmpty()) {
            return this;
        }
        List<Part> same = new ArrayList<>(increments);
        Part last = same.removeLast();
        same.add(new Part(last.file(), last.number(), position));
        return new Manifest(base, history, List.copyOf(same), lastBase, lastIncrement);
    }

    /** With a new base, which holds all that was in the old one and in the increments, but for the last {@code kept}. */
    public Manifest rebased(String file, int kept) {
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
    public String text() {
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
        if (part.position() != null && type == 'i') {
            text.append(part.position().text());
        }
        text.append('\n');
    }

    /** Reads the manifest for the given {@code appendfilename}. Returns {@link #EMPTY} if there is none. */
    static Manifest read(AofDisk disk, String name) throws IOException {
        return disk.has(name + SUFFIX) ? parse(ByteText.of(disk.read(name + SUFFIX))) : EMPTY;
    }

    /** Replaces the manifest on disk atomically and durably. */
    void write(AofDisk disk, String name) throws IOException {
        String temporary = "temp-" + name + SUFFIX;
        try (AofDisk.File file = disk.open(temporary, true)) {
            file.append(ByteBuffer.wrap(ByteText.bytes(text())));
            file.force();
        }
        disk.rename(temporary, name + SUFFIX);
        disk.forceDirectory();
    }

    public static Manifest parse(String text) throws DamagedException {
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
                                ? "The AOF manifest file ends in the middle of a line"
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
                more.add(new Part(file, number, Position.parse(pairs)));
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

    /** A decimal number, 0 for anything else. */
    private static long number(@Nullable String text) {
        try {
            return text == null ? 0 : Long.parseLong(text);
        } catch (NumberFormatException none) {
            return 0;
        }
    }
}
