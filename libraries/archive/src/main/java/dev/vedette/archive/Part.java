package dev.vedette.archive;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A file of an archive. Its name starts with its time, and has the CRC-32C of its content. */
public sealed interface Part {
    DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    /** The time by which names sort and retention decides. */
    long second();

    long crc();

    String name();

    /**
     * A piece of a shard's committed stream. It starts with a time mark, and has all writes of the seconds from {@code since} to before
     * {@code second}.
     *
     * @param parent the {@code replid} of the segment that ends at {@code from}, or {@link #FIRST} if the stream before it was not available
     * @param slots the number of slots that the shard owns or imports meanwhile
     * @param flushes the seconds with a FLUSHALL or FLUSHDB
     */
    record Segment(
            long second,
            long since,
            String parent,
            long from,
            String replid,
            long to,
            int slots,
            long crc,
            List<Long> flushes)
            implements Part {
        public static final String FIRST = "first";

        public Segment {
            flushes = List.copyOf(flushes);
        }

        @Override
        public String name() {
            Stream<Object> fields = Stream.of(since, parent, from, replid, to, slots, Long.toHexString(crc));
            return nameOf(second, Stream.concat(fields, flushes.stream()), ".aof");
        }

        boolean covers(long time) {
            return since <= time && time < second;
        }

        /** Only committed changes are archived, so this also proves that the snapshot has no others. */
        boolean contains(Snapshot snapshot) {
            return snapshot.replid.equals(replid) && from <= snapshot.offset && snapshot.offset <= to;
        }
    }

    /** An RDB file of a shard, taken at this position of its stream and no later than in this second. */
    record Snapshot(long second, String replid, long offset, long crc) implements Part {
        @Override
        public String name() {
            return nameOf(second, Stream.of(replid, offset, Long.toHexString(crc)), ".rdb");
        }
    }

    /** The group's users and directives from this second on, as JSON. */
    record Settings(long second, long revision, long crc) implements Part {
        @Override
        public String name() {
            return nameOf(second, Stream.of(revision, Long.toHexString(crc)), ".json");
        }
    }

    private static String nameOf(long second, Stream<Object> fields, String suffix) {
        return fields.map(Object::toString)
                .collect(Collectors.joining("_", TIME.format(Instant.ofEpochSecond(second)) + "_", suffix));
    }

    /** Returns null for the name of any other file. */
    static @Nullable Part parse(String name) {
        int dot = name.lastIndexOf('.');
        List<String> fields = List.of(name.substring(0, Math.max(0, dot)).split("_", -1));
        try {
            long second = TIME.parse(fields.getFirst(), Instant::from).getEpochSecond();
            IntToLongFunction number = index -> Long.parseLong(fields.get(index));
            IntToLongFunction hex = index -> Long.parseLong(fields.get(index), 16);
            Part part = switch (name.substring(dot)) {
                case ".aof" ->
                    new Segment(
                            second,
                            number.applyAsLong(1),
                            fields.get(2),
                            number.applyAsLong(3),
                            fields.get(4),
                            number.applyAsLong(5),
                            Integer.parseInt(fields.get(6)),
                            hex.applyAsLong(7),
                            fields.stream().skip(8).map(Long::valueOf).toList());
                case ".rdb" -> new Snapshot(second, fields.get(1), number.applyAsLong(2), hex.applyAsLong(3));
                default -> new Settings(second, number.applyAsLong(1), hex.applyAsLong(2));
            };
            return part.name().equals(name) ? part : null;
        } catch (DateTimeException | NumberFormatException | IndexOutOfBoundsException other) {
            return null;
        }
    }
}
