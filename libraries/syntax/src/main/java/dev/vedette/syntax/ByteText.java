package dev.vedette.syntax;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Helpers for byte strings: Java strings that store one byte per char, so that any bytes round-trip unchanged. */
public final class ByteText {

    private ByteText() {}

    /** Converts bytes to a byte string. */
    public static String of(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    /** Converts a byte string to bytes. */
    public static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Converts each byte string to bytes. */
    public static byte[][] bytes(List<String> texts) {
        return texts.stream().map(ByteText::bytes).toArray(byte[][]::new);
    }

    /** Encodes ordinary text, such as a host name or an exception message, as a UTF-8 byte string. */
    public static String encode(String characters) {
        return isAscii(characters) ? characters : of(characters.getBytes(StandardCharsets.UTF_8));
    }

    /** Decodes a byte string for display: as UTF-8 if it is valid, otherwise as Latin-1. */
    public static String decode(String text) {
        if (isAscii(text) || text.chars().anyMatch(c -> c > 0xff)) {
            return text;
        }
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes(text)))
                    .toString();
        } catch (CharacterCodingException olderThanUtf8) {
            return text;
        }
    }

    /** Lowercases only ASCII letters, regardless of the locale. */
    public static String lower(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (isUpper(text.charAt(i))) {
                char[] chars = text.toCharArray();
                for (int j = i; j < chars.length; j++) {
                    chars[j] = isUpper(chars[j]) ? (char) (chars[j] + 32) : chars[j];
                }
                return new String(chars);
            }
        }
        return text;
    }

    /** Returns true if the text contains whitespace or NUL, which ACL user names and patterns may not contain. */
    public static boolean hasBlankOrZero(String text) {
        return text.chars().anyMatch(c -> c == 0 || Words.isBlank((byte) c));
    }

    static boolean isAscii(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) >= 0x80) {
                return false;
            }
        }
        return true;
    }

    private static boolean isUpper(char c) {
        return c >= 'A' && c <= 'Z';
    }

    /** Returns true if the text contains only visible ASCII characters, as client names must. */
    public static boolean isPrintable(String text) {
        return text.chars().allMatch(c -> c >= '!' && c <= '~');
    }
}
