package dev.vedette.tools.connection;

import dev.vedette.syntax.ByteText;
import dev.vedette.wire.rdb.DumpPayload;
import dev.vedette.wire.rdb.RdbVersion;
import dev.vedette.wire.rdb.RdbWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Builds a DUMP payload from the pages of a string, list, set, hash or sorted set. It holds the whole value. */
final class AssembledValue implements PagedValue.Receiver {

    static final Set<String> TYPES = Set.of("string", "list", "set", "hash", "zset");

    private final ByteArrayOutputStream string = new ByteArrayOutputStream();
    private final List<byte[]> list = new ArrayList<>();

    // A scan may return an element twice, which would make the payload invalid.
    private final Set<String> members = new LinkedHashSet<>();
    private final Map<String, Double> scores = new LinkedHashMap<>();
    private final Map<String, byte[]> fields = new LinkedHashMap<>();
    private final Map<String, Long> fieldExpiries = new HashMap<>();

    @Override
    public void stringPiece(byte[] piece) {
        string.writeBytes(piece);
    }

    @Override
    public void element(byte[] element) {
        list.add(element);
    }

    @Override
    public void member(byte[] member) {
        members.add(ByteText.of(member));
    }

    @Override
    public void member(byte[] member, double score) {
        scores.put(ByteText.of(member), score);
    }

    @Override
    public void field(byte[] field, byte[] value, long expireAtMillis) {
        // -2 means that the field has expired or was deleted since its page was read.
        if (expireAtMillis >= -1) {
            fields.put(ByteText.of(field), value);
        }
        if (expireAtMillis >= 0) {
            fieldExpiries.put(ByteText.of(field), expireAtMillis);
        }
    }

    @Override
    public void streamEntry(String id, List<byte[]> fieldsAndValues) {
        throw new IllegalStateException("a stream cannot be assembled");
    }

    @Override
    public void streamMetadata(String... parts) {
        throw new IllegalStateException("a stream cannot be assembled");
    }

    /** Returns the number of bytes of a string, or else of elements. */
    long length() {
        return (long) string.size() + list.size() + members.size() + scores.size() + fields.size();
    }

    /** Returns the payload of a value that is not empty. Field expiry takes the source's format, as in its own payloads. */
    byte[] payload(boolean fromValkey) {
        RdbVersion withFieldExpiry = fromValkey ? RdbVersion.VALKEY_9 : RdbVersion.REDIS_7_4;
        return DumpPayload.write(true, fieldExpiries.isEmpty() ? RdbVersion.BASELINE : withFieldExpiry, this::write);
    }

    private void write(RdbWriter rdb) throws IOException {
        if (!list.isEmpty()) {
            rdb.beginList(list.size());
            for (byte[] element : list) {
                write(rdb, element);
            }
        } else if (!members.isEmpty()) {
            rdb.beginSet(members.size());
            for (String member : members) {
                write(rdb, ByteText.bytes(member));
            }
        } else if (!scores.isEmpty()) {
            rdb.beginZset(scores.size());
            for (Map.Entry<String, Double> member : scores.entrySet()) {
                write(rdb, ByteText.bytes(member.getKey()));
                rdb.score(member.getValue());
            }
        } else if (!fields.isEmpty()) {
            writeHash(rdb);
        } else {
            rdb.string(string.toByteArray(), 0, string.size());
        }
    }

    private void writeHash(RdbWriter rdb) throws IOException {
        if (fieldExpiries.isEmpty()) {
            rdb.beginHash(fields.size());
        } else {
            rdb.beginExpiringHash(fields.size(), Collections.min(fieldExpiries.values()));
        }
        for (Map.Entry<String, byte[]> field : fields.entrySet()) {
            if (!fieldExpiries.isEmpty()) {
                rdb.fieldExpireAt(fieldExpiries.getOrDefault(field.getKey(), -1L));
            }
            write(rdb, ByteText.bytes(field.getKey()));
            write(rdb, field.getValue());
        }
    }

    private static void write(RdbWriter rdb, byte[] element) throws IOException {
        rdb.element(element, 0, element.length);
    }
}
