package dev.vedette.store.connection;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.vedette.keyspace.Keyspace;
import dev.vedette.keyspace.StringValue;
import dev.vedette.store.state.reply.Replies;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;

/** Writes a random reply tree, and returns it in the form of {@link StrictResp}. */
final class RandomReply {

    static final String MESSAGE = "+message ";

    private final Replies out;
    private final Keyspace keyspace;
    private final Random random;
    private final int lengthBits;
    private final Queue<String> messages;

    /** Strings are shorter than 2 to the power of {@code lengthBits}. Messages sent in mid-reply are added to the queue. */
    RandomReply(Replies out, Keyspace keyspace, long seed, int lengthBits, Queue<String> messages) {
        this.out = out;
        this.keyspace = keyspace;
        this.random = new Random(seed);
        this.lengthBits = lengthBits;
        this.messages = messages;
    }

    Object write(int depth) {
        if (random.nextInt(20) == 0) {
            String message = MESSAGE + "m".repeat(length() % 50_000);
            messages.add(message);
            out.notice((message + "\r\n").getBytes(ISO_8859_1));
        }
        if (depth > 0 && random.nextInt(20) == 0) {
            int mark = out.open();
            write(depth - 1);
            out.discard(mark);
        }
        if (random.nextInt(6) < depth) {
            return random.nextInt(8) == 0 ? scan(depth) : aggregate(depth);
        }
        return random.nextBoolean() ? string() : scalar();
    }

    private List<Object> aggregate(int depth) {
        char type = "*%~".charAt(random.nextInt(3));
        int count = random.nextInt(4);
        int elements = type == '%' ? 2 * count : count;
        boolean deferred = random.nextBoolean();
        int mark = deferred ? out.open() : -1;
        if (!deferred) {
            header(type, count);
        }
        List<Object> tree = new ArrayList<>(List.of(out.protocol() == 3 ? type : '*'));
        for (int i = 0; i < elements; i++) {
            tree.add(write(depth - 1));
        }
        if (deferred) {
            close(mark, type, count);
        }
        return tree;
    }

    private List<Object> scan(int depth) {
        out.array(2);
        int mark = out.open();
        Object element = write(depth - 1);
        byte[] cursor = bytes();
        out.closeArray(mark, cursor, 1);
        return List.of('*', "$" + new String(cursor, ISO_8859_1), List.of('*', element));
    }

    private void header(char type, int count) {
        switch (type) {
            case '%' -> out.map(count);
            case '~' -> out.set(count);
            default -> out.array(count);
        }
    }

    private void close(int mark, char type, int count) {
        switch (type) {
            case '%' -> out.closeMap(mark, count);
            case '~' -> out.closeSet(mark, count);
            default -> out.closeArray(mark, count);
        }
    }

    private String scalar() {
        long number = random.nextLong() >> random.nextInt(64);
        boolean resp3 = out.protocol() == 3;
        String line = "x".repeat(length());
        switch (random.nextInt(8)) {
            case 0 -> {
                out.error("ERR " + line);
                return "-ERR " + line;
            }
            case 1 -> {
                out.simple(line);
                return "+" + line;
            }
            case 2 -> {
                out.nil();
                return resp3 ? "_" : "null";
            }
            case 3 -> {
                out.dbl(1.5);
                return resp3 ? ",1.5" : "$1.5";
            }
            case 4 -> {
                out.bulkInteger(number);
                return "$" + number;
            }
            case 5 -> {
                out.bulkPair(number, 7);
                return "$" + Long.toUnsignedString(number) + "-7";
            }
            case 6 -> {
                out.verbatim("txt", line.getBytes(ISO_8859_1));
                return (resp3 ? "=txt:" : "$") + line;
            }
            default -> {
                out.integer(number);
                return ":" + number;
            }
        }
    }

    private String string() {
        byte[] bytes = bytes();
        if (random.nextBoolean()) {
            out.bulk(bytes);
        } else {
            writeStored(bytes);
        }
        return "$" + new String(bytes, ISO_8859_1);
    }

    /** Writes the bytes partly from an off-heap value, which is overwritten or freed before they are sent. */
    private void writeStored(byte[] bytes) {
        StringValue stored = new StringValue(bytes);
        keyspace.attach(stored);
        out.beginBulk(bytes.length);
        for (int at = 0; at < bytes.length; ) {
            int inPage = at % StringValue.PAGE_BYTES;
            int count = 1 + random.nextInt(Math.min(bytes.length - at, StringValue.PAGE_BYTES - inPage));
            if (random.nextInt(4) == 0) {
                out.bulkPart(bytes, at, count);
            } else {
                out.bulkPart(stored.pageAt(at), inPage, count);
            }
            at += count;
        }
        out.endBulk();
        if (random.nextBoolean()) {
            stored.write(0, new byte[bytes.length + 1], 0, bytes.length + random.nextInt(2));
        }
    }

    private byte[] bytes() {
        byte[] bytes = new byte[length()];
        random.nextBytes(bytes);
        return bytes;
    }

    private int length() {
        return random.nextInt(1 << random.nextInt(lengthBits + 1));
    }
}
