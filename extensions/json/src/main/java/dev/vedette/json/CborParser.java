package dev.vedette.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;

/** Parses the JSON subset of CBOR (RFC 8949) with little-endian typed arrays (RFC 8746), as in the dumps of Redis 8.8. */
final class CborParser {

    private static final int UNSIGNED = 0;
    private static final int NEGATIVE = 1;
    private static final int BYTES = 2;
    private static final int TEXT = 3;
    private static final int ARRAY = 4;
    private static final int MAP = 5;
    private static final int TAG = 6;
    private static final int INDEFINITE = 31;
    private static final byte BREAK = (byte) 0xff;
    private static final int TAG_BFLOAT16 = 65536;

    private final ByteBuffer in;
    private final CanonicalWriter out;

    private CborParser(byte[] bytes, Budget budget) {
        in = ByteBuffer.wrap(bytes);
        out = new CanonicalWriter(bytes.length, budget);
    }

    static Node parse(byte[] bytes, Budget budget) {
        CborParser parser = new CborParser(bytes, budget);
        parser.value();
        if (parser.in.hasRemaining()) {
            throw parser.invalid("trailing bytes");
        }
        return parser.out.finish().node();
    }

    private void value() {
        int head = (int) bigEndian(1);
        switch (head >> 5) {
            case UNSIGNED -> out.scalar(Packed.ascii(Long.toUnsignedString(argument(head))));
            case NEGATIVE -> {
                long magnitude = argument(head);
                out.scalar(magnitude >= 0 ? Numbers.of(~magnitude) : Numbers.of(-0x1p64 - magnitude));
            }
            case TEXT -> {
                CharBuffer text = text(head);
                out.string(text.array(), 0, text.limit());
            }
            case ARRAY, MAP -> container(head);
            case TAG -> typedArray(argument(head));
            default -> out.scalar(simple(head));
        }
    }

    private Packed simple(int head) {
        return switch (head) {
            case 0xf4 -> Packed.FALSE;
            case 0xf5 -> Packed.TRUE;
            case 0xf6 -> Packed.NULL;
            // An encoder uses a narrow form for any double that it represents exactly.
            case 0xf9 -> FloatType.FP64.format(Float.float16ToFloat((short) bigEndian(2)));
            case 0xfa -> FloatType.FP64.format(Float.intBitsToFloat((int) bigEndian(4)));
            case 0xfb -> FloatType.FP64.format(Double.longBitsToDouble(bigEndian(8)));
            default -> throw invalid("an item that JSON cannot represent");
        };
    }

    private void container(int head) {
        boolean object = head >> 5 == MAP;
        boolean indefinite = (head & 0x1f) == INDEFINITE;
        int count = indefinite ? 0 : length(head);
        out.open(object);
        for (int i = 0; indefinite ? !skipBreak() : i < count; i++) {
            if (object) {
                CharBuffer name = text((int) bigEndian(1));
                out.name(name.array(), 0, name.limit());
            }
            value();
        }
        out.close(object);
    }

    private boolean skipBreak() {
        boolean found = in.hasRemaining() && in.get(in.position()) == BREAK;
        in.position(in.position() + (found ? 1 : 0));
        return found;
    }

    private void typedArray(long tag) {
        int known = tag == (int) tag ? (int) tag : -1;
        int width = switch (known) {
            case 64, 68, 72 -> 1;
            case 69, 77, 84, TAG_BFLOAT16 -> 2;
            case 70, 78, 85 -> 4;
            case 71, 79, 86 -> 8;
            default -> throw Refusal.unsupported("unknown CBOR tag " + Long.toUnsignedString(tag));
        };
        ByteBuffer elements = content((int) bigEndian(1), BYTES).order(ByteOrder.LITTLE_ENDIAN);
        if (elements.remaining() % width != 0) {
            throw invalid("a typed array with a partial element");
        }
        out.open(false);
        while (elements.hasRemaining()) {
            out.scalar(element(known, elements));
        }
        out.close(false);
    }

    private static Packed element(int tag, ByteBuffer elements) {
        return switch (tag) {
            case 64, 68 -> Numbers.of(Byte.toUnsignedLong(elements.get()));
            case 69 -> Numbers.of(Short.toUnsignedLong(elements.getShort()));
            case 70 -> Numbers.of(Integer.toUnsignedLong(elements.getInt()));
            case 71 -> Packed.ascii(Long.toUnsignedString(elements.getLong()));
            case 72 -> Numbers.of(elements.get());
            case 77 -> Numbers.of(elements.getShort());
            case 78 -> Numbers.of(elements.getInt());
            case 79 -> Numbers.of(elements.getLong());
            case 84 -> FloatType.FP16.format(Float.float16ToFloat(elements.getShort()));
            case 85 -> FloatType.FP32.format(elements.getFloat());
            case 86 -> FloatType.FP64.format(elements.getDouble());
            default -> FloatType.BF16.format(Float.intBitsToFloat(elements.getShort() << 16));
        };
    }

    private CharBuffer text(int head) {
        try {
            return UTF_8.newDecoder().decode(content(head, TEXT));
        } catch (CharacterCodingException notUtf8) {
            throw invalid("a string that is not UTF-8");
        }
    }

    private ByteBuffer content(int head, int majorType) {
        if (head >> 5 != majorType) {
            throw invalid("an item of the wrong type");
        }
        int length = length(head);
        ByteBuffer content = in.slice(in.position(), length);
        in.position(in.position() + length);
        return content;
    }

    /** Reads a number of bytes or items, each of which needs at least one byte of the remaining input. */
    private int length(int head) {
        long length = argument(head);
        if (length < 0 || length > in.remaining()) {
            throw invalid("a length beyond the end");
        }
        return (int) length;
    }

    private long argument(int head) {
        int info = head & 0x1f;
        if (info > 27) {
            throw invalid("an unsupported length");
        }
        return info < 24 ? info : bigEndian(1 << (info - 24));
    }

    private long bigEndian(int bytes) {
        if (in.remaining() < bytes) {
            throw invalid("a truncated item");
        }
        long value = 0;
        for (int i = 0; i < bytes; i++) {
            value = (value << 8) | Byte.toUnsignedLong(in.get());
        }
        return value;
    }

    private Refusal invalid(String found) {
        return new Refusal("invalid CBOR at offset " + in.position() + ": " + found);
    }
}
