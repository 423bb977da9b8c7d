package dev.vedette.array;

import dev.vedette.keyspace.Value;
import dev.vedette.store.extension.CommandWriter;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Decimals;
import dev.vedette.syntax.Doubles;
import dev.vedette.wire.rdb.ModuleReader;
import dev.vedette.wire.rdb.ModuleWriter;
import java.io.IOException;
import java.util.Arrays;
import java.util.function.Consumer;

/** The stored forms of an array. Each element gets the tag that Redis gives it, so equal arrays have equal dumps. */
final class ArrayFormat {

    private static final int STRING = 0;
    private static final int INTEGER = 1;
    private static final int DOUBLE = 2;
    private static final int SHORT_STRING = 3;
    private static final int SHORT_BYTES_MAX = 7;
    private static final int NUMBER_BYTES_MAX = 32;
    /** Redis keeps a number in a word, beside a tag of this many bits. */
    private static final int TAG_BITS = 2;

    private static final int ATTACHED_BYTES = 4096;
    private static final int RESTORED_BYTES_MAX = 1 << 20;

    private ArrayFormat() {}

    static void write(ArrayValue array, ModuleWriter out) throws IOException {
        out.unsigned(array.size());
        out.unsigned(array.position == 0 ? 0 : 1);
        if (array.position != 0) {
            out.unsigned(array.position - 1);
        }
        for (Cursor cursor = array.between(0, ArrayValue.INDEX_MAX); cursor.next(); ) {
            out.unsigned(cursor.index());
            if (cursor.length() > NUMBER_BYTES_MAX) {
                out.unsigned(STRING);
                out.string(cursor.blob().view(cursor.offset(), cursor.length()));
            } else {
                writeShort(cursor.bytes(), out);
            }
        }
    }

    private static void writeShort(byte[] value, ModuleWriter out) throws IOException {
        if (Decimals.isInteger(value, 0, value.length)) {
            long number = Decimals.parse(value, 0, value.length);
            if (number << TAG_BITS >> TAG_BITS == number) {
                out.unsigned(INTEGER);
                out.signed(number);
                return;
            }
        } else if (Numbers.mayBeNumber(value) && ByteText.of(value).indexOf('e') < 0) {
            double number = Doubles.parse(value, 0, value.length);
            if (Double.isFinite(number)
                    && Long.numberOfTrailingZeros(Double.doubleToLongBits(number)) >= TAG_BITS
                    && Arrays.equals(text(number), value)) {
                out.unsigned(DOUBLE);
                out.doubleValue(number);
                return;
            }
        }
        out.unsigned(value.length <= SHORT_BYTES_MAX ? SHORT_STRING : STRING);
        out.string(value);
    }

    private static byte[] text(double number) {
        String text = Doubles.text(number);
        return ByteText.bytes(
                Double.isFinite(number) && text.indexOf('.') < 0 && text.indexOf('e') < 0 ? text + ".0" : text);
    }

    static ArrayValue read(ModuleReader in, Consumer<Value> attach) throws IOException {
        in.commit();
        long count = in.unsigned();
        ArrayValue array = new ArrayValue();
        long hasPosition = in.unsigned();
        if (hasPosition != 0 && hasPosition != 1) {
            throw in.corrupt("invalid insert position flag " + hasPosition);
        }
        array.position = hasPosition == 0 ? 0 : in.unsigned() + 1;
        boolean attached = false;
        for (long i = 0; i < count; i++) {
            long index = in.unsigned();
            if (index == ArrayValue.INDEX_MAX + 1 || array.at(index) != null) {
                throw in.corrupt("the index " + Long.toUnsignedString(index) + " is repeated or too high");
            }
            byte[] value = readValue(in);
            if (!attached && array.blobBytes() + value.length > ATTACHED_BYTES) {
                attach.accept(array);
                attached = true;
            }
            array.set(index, value);
        }
        return array;
    }

    private static byte[] readValue(ModuleReader in) throws IOException {
        long tag = in.unsigned();
        return switch (Math.clamp(tag, -1, Integer.MAX_VALUE)) {
            case STRING, SHORT_STRING -> in.string();
            case INTEGER -> Decimals.bytes(in.signed());
            case DOUBLE -> text(in.doubleValue());
            default -> throw in.corrupt("unknown element type " + tag);
        };
    }

    /** Leaves a small array to RESTORE, which also works on the releases without the array commands. */
    static boolean rewrite(byte[] key, ArrayValue array, CommandWriter out) throws IOException {
        if (array.blobBytes() + array.size() * NUMBER_BYTES_MAX
                <= Math.min(RESTORED_BYTES_MAX, out.payloadBytesMax() / 2)) {
            return false;
        }
        out.beginElements("ARMSET", key, array.size(), 2);
        for (Cursor cursor = array.between(0, ArrayValue.INDEX_MAX); cursor.next(); ) {
            byte[] index = ByteText.bytes(Long.toUnsignedString(cursor.index()));
            out.element(index, 0, index.length);
            out.argument(cursor.blob().view(cursor.offset(), cursor.length()));
        }
        if (array.position != 0) {
            out.command(ByteText.bytes("ARSEEK"), key, ByteText.bytes(Long.toUnsignedString(array.position)));
        }
        return true;
    }
}
