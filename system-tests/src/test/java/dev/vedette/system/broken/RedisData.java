package dev.vedette.system.broken;

import dev.vedette.syntax.ByteText;
import dev.vedette.wire.rdb.Crc64;
import dev.vedette.wire.resp.RespEncoder;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds data of Redis versions and modules that the tests cannot run. All strings have one byte per char. */
final class RedisData {

    private static final String ONE = "\4\0\0\0\0\0\0\360\77";

    // The types and options of a field.
    static final String PLAIN = integers(1, 0, 0, 0) + ONE;
    static final String PHONETIC = integers(1, 8, 0, 0) + ONE;
    static final String GEOSHAPE = integers(32, 0, 0, 0);

    /** The hash user:1, whose name is ada. */
    static final String USER = "\4\6user:1\1\4name\3ada";

    /** A value of the module type graphdata, without its type byte. */
    static final String GRAPH_VALUE = "\201\202\266\251\205\326\255\150\0\2\1\0";

    /** The key seats, with that value. */
    static final String GRAPH = "\7\5seats" + GRAPH_VALUE;

    private RedisData() {}

    /** Returns an index of the field name in user:*, with the alias NAME-alias. */
    static String index(String name, String fieldType) {
        String flags = "\2\100\123";
        String field = text("name") + integers(0) + fieldType;
        String keys = text("HASH") + integers(1) + text("user:") + integers(0, 0, 0, 0) + ONE + integers(0, 0);
        return text(name) + flags + integers(1) + field + keys + integers(0, 1) + text(name + "-alias");
    }

    /** Returns the record ft_index0, in encoding version 27. */
    static String indexRecord(String... indexes) {
        return "\367\201\176\337\342\235\327\261\320\33" + integers(1, indexes.length) + String.join("", indexes)
                + "\0";
    }

    static String dump(int version, String content) {
        return withChecksum("REDIS00" + version + content + "\377");
    }

    static String payload(int version, String typeAndValue) {
        return withChecksum(typeAndValue + (char) version + "\0");
    }

    static String commands(String... lines) {
        return Stream.of(lines)
                .map(line -> ByteText.of(RespEncoder.commandBytes(ByteText.bytes(List.of(line.split(" ", -1))))))
                .collect(Collectors.joining());
    }

    private static String withChecksum(String data) {
        long checksum = Crc64.update(0, ByteText.bytes(data), 0, data.length());
        return data
                + ByteText.of(ByteBuffer.allocate(8)
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .putLong(checksum)
                        .array());
    }

    private static String text(String text) {
        return "\5" + (char) (text.length() + 1) + text + "\0";
    }

    private static String integers(Integer... values) {
        return Stream.of(values).map(value -> "\2" + (char) value.intValue()).collect(Collectors.joining());
    }
}
