package dev.vedette.store.persistence.snapshot;

import dev.vedette.wire.rdb.RdbWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/** Dumps that are not corrupt in transit, but that a server with 16 databases still cannot load. */
final class UnloadableDumps {

    private interface Content {
        void write(RdbWriter writer) throws IOException;
    }

    private UnloadableDumps() {}

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    private static void key(RdbWriter writer, String name) throws IOException {
        writer.string(bytes(name), 0, name.length(), bytes("value"), 0, 5);
    }

    private static byte[] dump(Content content) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        RdbWriter writer = new RdbWriter(out::write, true, true);
        writer.header();
        content.write(writer);
        writer.end();
        return out.toByteArray();
    }

    /** Returns the raw bytes between a valid header and a valid end, without a checksum. */
    private static byte[] raw(String version, String middle) {
        return bytes("REDIS" + version + "\u00fe\u0000" + middle + "\u00ff" + "\u0000".repeat(8));
    }

    static byte[] withFunction(String source) throws IOException {
        return dump(writer -> writer.function(bytes(source)));
    }

    /** Returns a set whose last member duplicates member number {@code repeated}, unless that is negative. */
    static byte[] largeSet(int members, int repeated) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(bytes("REDIS0009\u00fe\u0000\u0002\u0001s\u0080"));
        out.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(members).array());
        for (int i = 0; i < members; i++) {
            out.write(Integer.BYTES);
            int member = i == members - 1 && repeated >= 0 ? repeated : i;
            out.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(member).array());
        }
        out.writeBytes(bytes("\u00ff" + "\u0000".repeat(8)));
        return out.toByteArray();
    }

    /** Returns the dumps by their defect. */
    static Map<String, byte[]> all() throws IOException {
        Map<String, byte[]> dumps = new LinkedHashMap<>();
        dumps.put("a database too many", dump(writer -> {
            key(writer, "near");
            writer.selectDb(16);
            key(writer, "far");
        }));
        dumps.put("a key twice", dump(writer -> {
            key(writer, "same");
            key(writer, "other");
            key(writer, "same");
        }));
        dumps.put("a later version", raw("0099", ""));
        dumps.put("an unknown opcode", raw("0009", "\u00f0\u0001a"));
        dumps.put("data of a module", raw("0009", "\u00f7\u0081" + "\u0001".repeat(8) + "\u0000"));
        dumps.put("a member twice", raw("0009", "\u0002\u0001s\u0002\u0001a\u0001a"));
        dumps.put("a field twice", raw("0009", "\u0004\u0001h\u0002\u0001a\u00011\u0001a\u00012"));
        byte[] whole = dump(writer -> key(writer, "key"));
        dumps.put("no end", Arrays.copyOf(whole, whole.length - 9));
        return dumps;
    }
}
