package dev.vedette.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.regex.Pattern;

/**
 * Reads and crash-safely rewrites a configuration file.
 *
 * <p>{@link #write} uses {@link AtomicFile}, and falls back to {@link InPlaceWrite}: a file that is bind-mounted into a container
 * cannot be replaced (EBUSY), the directory may not be writable, and a full disk may have no room for a second file. Both
 * methods preserve owner, group and symbolic links.
 *
 * @param path the file; may be a symbolic link
 */
public record ConfigurationFile(Path path) {

    /** Matches a directive with a password, such as requirepass or auth-pass, and a user with a password or its hash. */
    private static final Pattern PASSWORD = Pattern.compile(
            "(?im)^\\h*(?:(?:sentinel\\h+)?[\\w-]*(?:pass|auth|password|secret)\\h+(?!\"\")\\S|user\\h.*\\h[\"']?[>#]\\S)");

    /**
     * Returns the contents. After an interrupted write, these are either the complete old or the complete new contents.
     */
    public byte[] read() throws IOException {
        return recover(Files.readAllBytes(path));
    }

    /**
     * Returns the effective contents, given the file's raw bytes. If they show an interrupted in-place write, also
     * tries to repair the file.
     */
    public byte[] recover(byte[] bytes) {
        byte[] contents = InPlaceWrite.contents(bytes);
        if (contents.length != bytes.length && Files.isWritable(path)) {
            try {
                InPlaceWrite.write(path, bytes, contents);
            } catch (IOException notNow) {
                // The effective contents are unchanged. The next write will report the error.
                return contents;
            }
        }
        return contents;
    }

    /**
     * Replaces the contents, and makes the file {@linkplain PrivateFiles private}. The file and its directory entry are fsynced when this
     * returns.
     *
     * @throws IOException if the write fails; {@link #read} then returns the complete old or new contents. {@link #reason} formats the cause
     */
    public void write(byte[] contents) throws IOException {
        write(contents, true);
    }

    /** Like {@link #write}, for an operator's file of directives. It keeps its permissions unless it holds a password. */
    public void rewrite(byte[] directives) throws IOException {
        write(directives, PASSWORD.matcher(new String(directives, ISO_8859_1)).find());
    }

    private void write(byte[] contents, boolean secret) throws IOException {
        if (Files.isDirectory(path)) {
            throw new FileSystemException(path.toString(), null, "Is a directory");
        }
        if (!Files.exists(path)) {
            AtomicFile.write(path, contents);
            return;
        }
        // Fail if the file is not writable. The directory may still allow a rename, but the file's permissions must be
        // respected.
        FileChannel.open(path, StandardOpenOption.WRITE).close();
        Path file = path.toRealPath();
        Path directory = Fsync.parent(file);
        if (!Files.isReadable(directory) || !Files.isWritable(directory)) {
            overwrite(file, contents, secret); // An unreadable directory could not be fsynced after a rename.
            return;
        }
        try {
            AtomicFile.replace(file, contents, secret);
        } catch (IOException notReplaceable) {
            overwrite(file, contents, secret);
        }
        // Also after a write in place, because the fsync after an earlier rename may have failed.
        Fsync.path(directory);
    }

    private static void overwrite(Path file, byte[] contents, boolean secret) throws IOException {
        if (secret) {
            PrivateFiles.restrict(file);
        }
        InPlaceWrite.write(file, Files.readAllBytes(file), contents);
    }

    /** Returns the cause as C's {@code strerror} would, if it is a known one, so that messages match Redis's. */
    public static String reason(IOException failure) {
        return switch (failure) {
            case NoSuchFileException missing -> "No such file or directory";
            case AccessDeniedException denied -> "Permission denied";
            case NotDirectoryException notDirectory -> "Not a directory";
            case FileSystemException other when other.getReason() != null -> other.getReason();
            default -> {
                String message = failure.getMessage();
                yield message == null ? failure.getClass().getSimpleName() : message;
            }
        };
    }
}
