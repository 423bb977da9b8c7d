package dev.vedette.store.type;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.keyspace.OpaqueValue;
import dev.vedette.keyspace.StringValue;
import dev.vedette.keyspace.Value;
import dev.vedette.store.extension.ModuleCommand;
import dev.vedette.store.extension.ModuleType;
import dev.vedette.store.type.spi.DataType;
import dev.vedette.testkit.Round;
import dev.vedette.wire.rdb.ModuleReader;
import dev.vedette.wire.rdb.ModuleWriter;
import dev.vedette.wire.rdb.RdbFormat;
import dev.vedette.wire.rdb.RdbFormatException;
import dev.vedette.wire.rdb.RdbWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The RDB form of module types. */
class ModuleTypeTest {

    /** Stores each kind of field once. Its values are strings, to do without a value class. */
    private record SampleType(String name, int version) implements ModuleType<StringValue> {
        @Override
        public List<ModuleCommand> commands() {
            return List.of();
        }

        @Override
        public void writeFields(StringValue value, ModuleWriter out) throws IOException {
            out.unsigned(300);
            out.signed(-2);
            out.doubleValue(0.5);
            out.string(value.toArray(0, value.length()), 0, value.length());
        }

        @Override
        public @Nullable Value readFields(ModuleReader in, Consumer<Value> attach) throws IOException {
            if (in.version() != version) {
                return null;
            }
            if (in.unsigned() != 300 || in.signed() != -2 || in.doubleValue() != 0.5) {
                throw in.corrupt("wrong constant");
            }
            return string(in.string());
        }
    }

    private static final SampleType TYPE = new SampleType("MBbloom--", 4);
    private static final ExtensionType<StringValue> ADAPTER = new ExtensionType<>(TYPE);

    private static Value read(byte[] payload) throws IOException {
        return ADAPTER.read(new ModuleReader(payload), value -> {});
    }

    private static StringValue string(byte[] bytes) {
        return new StringValue(bytes);
    }

    private static byte[] written(SampleType type, String text) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        RdbWriter out = new RdbWriter(bytes::write, true, false);
        new ExtensionType<>(type).write(string(text.getBytes(US_ASCII)), out);
        out.flush();
        assertEquals(RdbFormat.TYPE_MODULE_2, bytes.toByteArray()[0]);
        return Arrays.copyOfRange(bytes.toByteArray(), 1, bytes.size());
    }

    @Test
    void writesTheEncodingOfRedis() throws IOException {
        assertEquals(
                "813016e5a289bef804" + "02412c" + "0281fffffffffffffffe" + "04000000000000e03f" + "05026869" + "00",
                HexFormat.of().formatHex(written(TYPE, "hi")));
    }

    @Test
    void readsWhatItWrote() throws IOException {
        for (String text : List.of("", "12345", "compressible ".repeat(100))) {
            StringValue read = assertInstanceOf(StringValue.class, read(written(TYPE, text)));
            assertEquals(text, new String(read.toArray(0, read.length()), US_ASCII));
        }
    }

    @Test
    void anUnknownVersionStaysOpaque() throws IOException {
        byte[] payload = written(new SampleType(TYPE.name(), 5), "hi");
        OpaqueValue value = assertInstanceOf(OpaqueValue.class, read(payload));
        assertEquals(TYPE.name(), value.typeName());
        assertArrayEquals(payload, value.payload());
    }

    @Test
    void missingAndSurplusFieldsAreRefused() throws IOException {
        byte[] payload = written(TYPE, "hi");
        for (int length = 0; length < payload.length; length++) {
            byte[] truncated = Arrays.copyOf(payload, length);
            assertThrows(RdbFormatException.class, () -> read(truncated));
        }
        byte[] longer = Arrays.copyOf(payload, payload.length + 2);
        longer[payload.length - 1] = 2;
        String message = String.valueOf(
                assertThrows(RdbFormatException.class, () -> read(longer)).getMessage());
        assertTrue(message.contains("MBbloom--: expected the end of the value"), message);
    }

    @Test
    void damageCausesOnlyFormatErrors() throws IOException {
        long seed = Round.seed();
        Random random = new Random(seed);
        byte[] payload = written(TYPE, "compressible ".repeat(10));
        int refused = 0;
        for (int run = 0; run < 2000; run++) {
            byte[] damaged = payload.clone();
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            try {
                read(damaged);
            } catch (RdbFormatException expected) {
                refused++;
            } catch (RuntimeException bug) {
                throw new AssertionError("seed " + seed, bug);
            }
        }
        assertTrue(refused > 0, "seed " + seed);
    }

    @Test
    void invalidNamesAndVersionsAreRefused() {
        for (SampleType type : List.of(
                new SampleType("short", 0), new SampleType("with.dots", 0), new SampleType("MBbloom--", 1024))) {
            assertThrows(IllegalArgumentException.class, () -> written(type, ""), type.toString());
        }
    }

    @Test
    void anOpaqueValueWithARegisteredNameIsWrittenUnchanged() {
        for (DataType<?> type : DataTypes.ALL) {
            Value opaque = new OpaqueValue(type.name(), RdbFormat.TYPE_MODULE_2);
            assertSame(OpaqueType.class, DataTypes.of(opaque).getClass());
        }
    }
}
