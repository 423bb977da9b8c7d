package dev.vedette.syntax;

import dev.vedette.file.FileErrors;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the files that hold passwords and other secrets. A UTF-8 byte-order mark is not part of a secret. Each method reads the file once, so
 * it may be a pipe.
 *
 * <p>No exception's message contains the secret. An {@link UnreadableTextException} names the file, the flaw and the remedy. Any other failure
 * is a {@link java.nio.file.FileSystemException}.
 */
public final class SecretFile {

    /** Stops the read of an endless file such as /dev/urandom. */
    private static final int BYTES_MAX = 1 << 20;

    private static final String BYTE_ORDER_MARK = "\u00ef\u00bb\u00bf";

    /** A run of alternating NUL bytes. A single NUL or a byte-order mark proves nothing, because a secret may be binary. */
    private static final Pattern UTF_16 = Pattern.compile("(?s)(\\xff\\xfe|\\xfe\\xff)?((.\\x00){3}|(\\x00.){3})");

    private SecretFile() {}

    /** Returns the contents with one byte per char. They may be binary. */
    public static String bytes(Path file) throws IOException {
        String content;
        try (InputStream in = Files.newInputStream(file)) {
            content = ByteText.of(in.readNBytes(BYTES_MAX + 1));
        } catch (IOException failure) {
            throw FileErrors.at(file, failure);
        }
        if (content.length() > BYTES_MAX) {
            throw refusal(file, "is longer than 1 MiB; name the file that holds the secret");
        } else if (UTF_16.matcher(content).lookingAt()) {
            throw refusal(file, "looks like UTF-16; save it as UTF-8");
        }
        return content.startsWith(BYTE_ORDER_MARK) ? content.substring(BYTE_ORDER_MARK.length()) : content;
    }

    /** Returns the contents, which must be UTF-8 text. */
    public static String text(Path file) throws IOException {
        String content = bytes(file);
        try {
            if (content.indexOf('\0') < 0) {
                return StandardCharsets.UTF_8
                        .newDecoder()
                        .decode(ByteBuffer.wrap(ByteText.bytes(content)))
                        .toString();
            }
        } catch (CharacterCodingException invalid) {
            // Refused below.
        }
        throw refusal(file, "is not UTF-8 text; save it as UTF-8");
    }

    /** Returns the first line of the {@link #text} with any spaces. It is empty only if the whole file is blank. */
    public static String password(Path file) throws IOException {
        String text = text(file);
        String first = text.lines().findFirst().orElse("");
        if (first.isEmpty() && !text.isBlank()) {
            throw refusal(file, "starts with an empty line; put the password on the first line");
        }
        return first;
    }

    /** Describes a likely mistake in the result of {@link #password}, or returns null. Such a password may still be right. */
    public static @Nullable String flaw(String password, Path file) {
        String subject = "the password file " + name(file);
        if (password.isEmpty()) {
            return subject + " is empty";
        } else if (isSpace(password.charAt(password.length() - 1))) {
            return subject + " has trailing spaces, which count as part of the password";
        } else if (isSpace(password.charAt(0))) {
            return subject + " has leading spaces, which count as part of the password";
        }
        return null;
    }

    /** Includes tabs, and the no-break space of text that was copied from a web page. */
    private static boolean isSpace(char character) {
        return Character.isWhitespace(character) || Character.isSpaceChar(character);
    }

    private static UnreadableTextException refusal(Path file, String flaw) {
        return new UnreadableTextException(name(file) + " " + flaw);
    }

    private static String name(Path file) {
        return ByteText.decode(BytePath.text(file));
    }
}
