package dev.vedette.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.io.JsonEOFException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Parses JSON text (RFC 8259, UTF-8) with Jackson's streaming parser. Syntax errors have the form of Redis's. Thread-safe. */
final class TextParser {

    /** Longer input is decoded incrementally. */
    private static final int DECODED_AT_ONCE_MAX = 32 << 10;

    private static final int NUMBER_LENGTH_MAX = 1000;

    /** {@link Budget} limits the whole document instead. */
    static final StreamReadConstraints UNLIMITED_LENGTHS = StreamReadConstraints.builder()
            .maxStringLength(Integer.MAX_VALUE)
            .maxNameLength(Integer.MAX_VALUE)
            .maxNumberLength(Integer.MAX_VALUE)
            .build();

    /** Clients choose the member names, so a table of names that is shared between parsers would be copied constantly. */
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .streamReadConstraints(UNLIMITED_LENGTHS)
            .build();

    private TextParser() {}

    /** Parses a value of any length for a document. The result may refer to the array. */
    static CanonicalWriter.Parsed parse(byte[] bytes, int offset, int length, Draft draft) {
        draft.budget.checkGrowth(0, length);
        if (length <= PieceParser.UNSPLIT_BYTES_MAX) {
            return canonical(bytes, offset, length, draft.budget).indexed(draft);
        }
        CanonicalWriter.Parsed unchanged = ifCanonical(bytes, offset, length);
        if (unchanged != null) {
            return unchanged.indexed(draft);
        }
        try {
            return PieceParser.parse(new ByteArrayInputStream(bytes, offset, length), draft);
        } catch (Refusal refusal) {
            // The error's line and column refer to a piece. Find them in the whole text.
            read(bytes, offset, length, null, draft.budget);
            throw refusal;
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    /** Converts a value into one canonical text on the heap. The result may refer to the array. */
    static CanonicalWriter.Parsed canonical(byte[] bytes, int offset, int length, Budget budget) {
        CanonicalWriter.Parsed unchanged = ifCanonical(bytes, offset, length);
        if (unchanged != null) {
            return unchanged;
        }
        CanonicalWriter out = new CanonicalWriter(length, budget);
        read(bytes, offset, length, out, budget);
        return out.finish();
    }

    private static CanonicalWriter.@Nullable Parsed ifCanonical(byte[] bytes, int offset, int length) {
        int depth = CanonicalCheck.depth(bytes, offset, offset + length);
        return depth == CanonicalCheck.FAILED
                ? null
                : new CanonicalWriter.Parsed(new Packed(bytes, offset, offset + length), depth);
    }

    /** Without a writer, only checks the syntax. */
    private static void read(byte[] bytes, int offset, int length, @Nullable CanonicalWriter out, Budget budget) {
        try (JsonParser parser = open(bytes, offset, length)) {
            copy(parser, out, budget);
        } catch (CharacterCodingException invalid) {
            throw Refusal.unsupported("ERR JSON text is not valid UTF-8");
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    private static JsonParser open(byte[] bytes, int offset, int length) throws IOException {
        // Jackson's byte parser would guess the encoding and accept overlong UTF-8 sequences.
        if (length > DECODED_AT_ONCE_MAX) {
            return FACTORY.createParser(
                    new InputStreamReader(new ByteArrayInputStream(bytes, offset, length), UTF_8.newDecoder()));
        }
        CharBuffer chars = UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes, offset, length));
        return FACTORY.createParser(chars.array(), 0, chars.limit());
    }

    private static void copy(JsonParser parser, @Nullable CanonicalWriter out, Budget budget) throws IOException {
        boolean complete = false;
        try {
            do {
                JsonToken token = nextToken(parser, budget);
                if (out != null) {
                    copyToken(token, parser, out);
                } else if (token.isNumeric()) {
                    normalize(parser);
                }
            } while (!parser.getParsingContext().inRoot());
            // A string that was not copied is checked only on the way to the next token.
            complete = out != null || !parser.hasToken(JsonToken.VALUE_STRING);
            if (parser.nextToken() != null) {
                throw error("trailing characters", parser.currentTokenLocation());
            }
        } catch (JsonProcessingException invalid) {
            JsonLocation location = Objects.requireNonNullElse(invalid.getLocation(), parser.currentLocation());
            throw error(complete ? "trailing characters" : reason(invalid), location);
        }
    }

    private static JsonToken nextToken(JsonParser parser, Budget budget) throws IOException {
        JsonToken token = parser.nextToken();
        if (token == null) {
            throw error("EOF while parsing a value", parser.currentLocation());
        }
        if (parser.getParsingContext().getNestingDepth() > budget.depthMax()) {
            throw Refusal.unsupported(located("recursion limit exceeded", parser.currentTokenLocation()));
        }
        return token;
    }

    private static void copyToken(JsonToken token, JsonParser parser, CanonicalWriter out) throws IOException {
        switch (token) {
            case START_OBJECT, START_ARRAY -> out.open(token == JsonToken.START_OBJECT);
            case END_OBJECT, END_ARRAY -> out.close(token == JsonToken.END_OBJECT);
            case VALUE_TRUE -> out.scalar(Packed.TRUE);
            case VALUE_FALSE -> out.scalar(Packed.FALSE);
            case VALUE_NULL -> out.scalar(Packed.NULL);
            default -> {
                char[] chars = parser.getTextCharacters();
                int from = parser.getTextOffset();
                int to = from + parser.getTextLength();
                if (token == JsonToken.FIELD_NAME) {
                    out.name(chars, from, to);
                } else if (token == JsonToken.VALUE_STRING) {
                    out.string(chars, from, to);
                } else if (!out.numberIfCanonical(chars, from, to)) {
                    out.scalar(normalize(parser));
                }
            }
        }
    }

    /** Returns the canonical text of the current number. */
    static Packed normalize(JsonParser parser) throws IOException {
        if (parser.getTextLength() <= NUMBER_LENGTH_MAX) {
            String text = parser.getText();
            if (parser.currentToken() == JsonToken.VALUE_NUMBER_INT
                    && !text.equals("-0")
                    && Numbers.isInRange(new BigInteger(text))) {
                return Packed.ascii(text);
            }
            double value = Double.parseDouble(text);
            if (Double.isFinite(value)) {
                return Numbers.of(value);
            }
        }
        throw Refusal.unsupported(located("number out of range", parser.currentTokenLocation()));
    }

    private static String reason(JsonProcessingException invalid) {
        String message = String.valueOf(invalid.getOriginalMessage());
        if (invalid instanceof JsonEOFException || message.startsWith("Unexpected end-of-input")) {
            return "EOF while parsing a value";
        } else if (message.contains("to start field name")) {
            return "key must be a string";
        } else if (message.contains("expecting a colon")) {
            return "expected `:`";
        } else if (message.contains("expecting comma")) {
            return message.contains("Object") ? "expected `,` or `}`" : "expected `,` or `]`";
        } else if (message.contains("CTRL-CHAR") && message.contains("escaped")) {
            return "control character (\\u0000-\\u001F) found while parsing a string";
        } else if (message.contains("escape")) {
            return "invalid escape";
        }
        return message.contains("numeric value") ? "invalid number" : "expected value";
    }

    private static Refusal error(String reason, JsonLocation location) {
        return new Refusal(located(reason, location));
    }

    private static String located(String reason, JsonLocation location) {
        return reason + " at line " + location.getLineNr() + " column " + location.getColumnNr();
    }
}
