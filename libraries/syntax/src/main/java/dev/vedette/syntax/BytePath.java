package dev.vedette.syntax;

import dev.vedette.file.PortableFiles;
import java.io.IOException;
import java.net.URI;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Locale;

/**
 * Converts between {@link Path} and the raw bytes of a file name, stored as one byte per char.
 *
 * <p>The JVM encodes file names with the process locale, and no option overrides this. Under {@code LC_ALL=C} it
 * rejects non-ASCII names, and in a UTF-8 locale it cannot open a file with a Latin-1 name. File URIs can express any
 * byte, so this class converts through them. {@code java.io.File} and {@code Path.toString()} lose such bytes.
 *
 * <p>The gain is that a server opens the files that Redis stored under such a name. With {@code Path.of}, it would use
 * another name, find no dump and start empty.
 *
 * <p>On Windows, names are Unicode, and their bytes are UTF-8.
 */
public final class BytePath {

    private static final Path ROOT = Path.of("/");

    private BytePath() {}

    /** Returns the absolute path for a name. A relative name is resolved against {@link #workingDirectory}. */
    public static Path of(String text) {
        return resolve(text.startsWith("/") ? ROOT : workingDirectory(), text);
    }

    /** Returns the path for a name. A relative name is resolved against {@code base}. */
    public static Path resolve(Path base, String text) {
        int zero = text.indexOf('\0');
        String name = zero < 0 ? text : text.substring(0, zero); // the kernel also stops at NUL
        if (ByteText.isAscii(name) || !PortableFiles.isUnix(base)) {
            return base.resolve(ByteText.decode(name));
        }
        Path absolute = Path.of(uri(name));
        return name.startsWith("/") ? absolute : base.resolve(absolute.subpath(0, absolute.getNameCount()));
    }

    /** Returns whether the OS allows the name's characters. Windows forbids some, such as {@code ?} and {@code :}. */
    public static boolean isValid(String text) {
        try {
            var _ = resolve(ROOT, text);
            return true;
        } catch (InvalidPathException e) {
            return false;
        }
    }

    private static URI uri(String name) {
        StringBuilder uri = new StringBuilder("file:///");
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (c == '/' || (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z')) {
                uri.append(c);
            } else {
                uri.append(String.format(Locale.ROOT, "%%%02x", (int) c));
            }
        }
        return URI.create(uri.toString());
    }

    /** Returns the path's raw bytes, one per char. */
    public static String text(Path path) {
        String plain = path.toString();
        if (ByteText.isAscii(plain) || !PortableFiles.isUnix(path)) {
            return ByteText.encode(plain);
        }
        if (!path.isAbsolute()) {
            return text(ROOT.resolve(path)).substring(1);
        }
        String escaped = path.toUri().getRawPath();
        StringBuilder text = new StringBuilder(escaped.length());
        for (int i = 0; i < escaped.length(); i++) {
            if (escaped.charAt(i) == '%') {
                text.append((char) Integer.parseInt(escaped, i + 1, i + 3, 16));
                i += 2;
            } else {
                text.append(escaped.charAt(i));
            }
        }
        if (text.charAt(text.length() - 1) == '/') {
            text.setLength(text.length() - 1); // a directory's URI ends with a slash
        }
        return text.toString();
    }

    /** Returns the absolute working directory of the process. */
    public static Path workingDirectory() {
        try {
            return Path.of(PortableFiles.isUnix(ROOT) ? "/proc/self/cwd" : "").toRealPath();
        } catch (IOException notOnLinux) {
            return Path.of("").toAbsolutePath();
        }
    }
}
