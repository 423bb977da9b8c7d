package dev.vedette.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import com.fasterxml.jackson.dataformat.cbor.CBORParser;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.CharBuffer;

/**
 * Parses the JSON subset of CBOR (RFC 8949) with little-endian typed arrays (RFC 8746), as in the dumps of Redis 8.8, with
 * Jackson's streaming parser. Jackson converts some other items to JSON values, so their major type is checked here.
 */
final class CborParser {

    private static final int TEXT = 3;
    private static final int TAG = 6;
    private static final int INDEFINITE = 31;
    private static final int TAG_BFLOAT16 = 65536;

    private static final CBORFactory FACTORY = CBORFactory.builder()
            .enable(CBORParser.Feature.READ_UNDEFINED_AS_EMBEDDED_OBJECT)
            .enable(CBORParser.Feature.READ_SIMPLE_VALUE_AS_EMBEDDED_OBJECT)
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .streamReadConstraints(TextParser.UNLIMITED_LENGTHS)
            .build();

    private final byte[] bytes;
    private final CBORParser in;
    private final CanonicalWriter out;

    private CborParser(byte[] bytes, CBORParser in, Budget budget) {
        this.bytes = bytes;
        this.in = in;
        out = new CanonicalWriter(bytes.length, budget);
    }

    static Node parse(byte[] bytes, Draft draft) {
        try (CBORParser in = FACTORY.createParser(bytes)) {
            return new CborParser(bytes, in, draft.budget)
                    .document()
                    .indexed(draft)
                    .node();
        } catch (IOException malformed) {
            throw new Refusal(
                    "invalid CBOR: " + String.valueOf(malformed.getMessage()).replace('\n', ' '));
        }
    }

    private CanonicalWriter.Parsed document() throws IOException {
        do {
            copyToken();
        } while (out.depth() > 0);
        if (position() != bytes.length) {
            throw invalid("trailing bytes");
        }
        return out.finish();
    }

    private void copyToken() throws IOException {
        int start = position();
        JsonToken token = in.nextToken();
        if (token == null) {
            throw invalid("a truncated item");
        }
        if (token != JsonToken.FIELD_NAME && !token.isStructEnd() && majorType(start) == TAG) {
            typedArray();
            return;
        }
        switch (token) {
            case START_OBJECT, START_ARRAY -> {
                // Jackson takes a count of 2^31 or more for an indefinite length.
                if (!in.getParsingContext().hasExpectedLength() && (bytes[start] & 0x1f) != INDEFINITE) {
                    throw invalid("a length beyond the end");
                }
                out.open(token == JsonToken.START_OBJECT);
            }
            case END_OBJECT, END_ARRAY -> out.close(token == JsonToken.END_OBJECT);
            case FIELD_NAME -> {
                CharBuffer name = text(start);
                out.name(name.array(), 0, name.limit());
            }
            case VALUE_STRING -> {
                CharBuffer text = text(start);
                out.string(text.array(), 0, text.limit());
            }
            case VALUE_NUMBER_INT -> out.scalar(TextParser.normalize(in));
            // An encoder uses a narrow form for any double that it represents exactly.
            case VALUE_NUMBER_FLOAT -> out.scalar(FloatType.FP64.format(in.getDoubleValue()));
            case VALUE_TRUE -> out.scalar(Packed.TRUE);
            case VALUE_FALSE -> out.scalar(Packed.FALSE);
            case VALUE_NULL -> out.scalar(Packed.NULL);
            default -> throw invalid("an item that JSON cannot represent");
        }
    }

    private void typedArray() throws IOException {
        int tag = in.getCurrentTag();
        int width = switch (tag) {
            case 64, 68, 72 -> 1;
            case 69, 77, 84, TAG_BFLOAT16 -> 2;
            case 70, 78, 85 -> 4;
            case 71, 79, 86 -> 8;
            default -> throw Refusal.unsupported("unknown CBOR tag");
        };
        if (in.getCurrentTags().size() != 1 || !(in.getEmbeddedObject() instanceof byte[] content)) {
            throw invalid("a typed array without a byte string");
        }
        ByteBuffer elements = ByteBuffer.wrap(content).order(ByteOrder.LITTLE_ENDIAN);
        if (elements.remaining() % width != 0) {
            throw invalid("a typed array with a partial element");
        }
        out.open(false);
        while (elements.hasRemaining()) {
            out.scalar(element(tag, elements));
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

    /** Decodes the current string from its bytes, because Jackson accepts some invalid UTF-8. */
    private CharBuffer text(int start) throws IOException {
        int lengthCode = bytes[start] & 0x1f;
        if (majorType(start) != TEXT || lengthCode == INDEFINITE) {
            throw invalid("expected a string of definite length");
        }
        in.finishToken();
        int from = start + 1 + (lengthCode < 24 ? 0 : 1 << (lengthCode - 24));
        return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes, from, position() - from));
    }

    private int majorType(int offset) {
        return (bytes[offset] & 0xff) >> 5;
    }

    private int position() {
        return (int) in.currentLocation().getByteOffset();
    }

    private Refusal invalid(String found) {
        return new Refusal("invalid CBOR at offset " + position() + ": " + found);
    }
}
