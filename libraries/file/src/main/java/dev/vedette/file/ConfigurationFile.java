package dev.vedette.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Set;

/**
 * Reads and crash-safely rewrites a configuration file.
 *
 * <p>{@link #write} replaces the file with an atomic rename. If that fails, it falls back to {@link InPlaceWrite}: a
 * file that is bind-mounted into a container cannot be replaced (EBUSY), and the directory may not be writable. Both
 * methods preserve mode, owner, group and symbolic links.
 *
 * @param path the file; may be a symbolic link
 */
public record ConfigurationFile(Path path) {

    private static final Set<PosixFilePermission> PRIVATE = PosixFilePermissions.fromString("rw-------");
    private static final Set<PosixFilePermission> OF_NEW_FILE = PosixFilePermissions.fromString("rw-r--r--");
    private static final String OWNER = "unix:uid";
    private static final String GROUP = "unix:gid";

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
     * Replaces the contents. The file and its directory entry are fsynced when this returns.
     *
     * @throws IOException if the write fails; the old contents are preserved. {@link #reason} formats the cause
     */
    public void write(byte[] contents) throws IOException {
        if (Files.isDirectory(path)) {
            throw new FileSystemException(path.toString(), null, "Is a directory");
        }
        if (!Files.exists(path)) {
            replace(path.toAbsolutePath(), contents);
            return;
        }
        // Fail if the file is not writable. The directory may still allow a rename, but the file's permissions must be
        // respected.
        FileChannel.open(path, StandardOpenOption.WRITE).close();
        Path file = path.toRealPath();
        try {
            replace(file, contents);
        } catch (IOException notReplaceable) {
            try {
                InPlaceWrite.write(file, Files.readAllBytes(file), contents);
            } catch (IOException notWritable) {
                notWritable.addSuppressed(notReplaceable);
                throw notWritable;
            }
        }
    }

    private static void replace(Path file, byte[] contents) throws IOException {
        Path directory = file.getParent();
        if (directory == null || !Files.isReadable(directory)) {
            // An unreadable directory cannot be fsynced after the rename.
            throw new AccessDeniedException(String.valueOf(directory));
        }
        // Use time and pid for the name. A random name could block on seeding the random generator, and the first
        // rewrite is often part of a failover. The file's own name may not be encodable in the current locale.
        Path temp = directory.resolve(
                "vedette-" + System.nanoTime() + "-" + ProcessHandle.current().pid() + ".tmp");
        try {
            try (FileChannel channel = FileChannel.open(
                    temp, Set.of(StandardOpenOption.WRITE, StandardOpenOption.CREATE_NEW), mode(temp))) {
                ByteBuffer bytes = ByteBuffer.wrap(contents);
                while (bytes.hasRemaining()) {
                    channel.write(bytes);
                }
                copyPermissions(file, temp);
                channel.force(true);
            }
            PortableFiles.replace(temp, file);
        } finally {
            Files.deleteIfExists(temp);
        }
        Fsync.path(directory);
    }

    /** Makes the temporary file private until it gets the old file's permissions, because it may contain passwords. */
    private static FileAttribute<?>[] mode(Path temp) {
        return PortableFiles.isUnix(temp)
                ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(PRIVATE)}
                : new FileAttribute<?>[0];
    }

    /**
     * Copies owner, group and mode to the temporary file. Throws if chown is not permitted; the caller then writes in
     * place.
     */
    private static void copyPermissions(Path file, Path temp) throws IOException {
        if (!PortableFiles.isUnix(temp)) {
            return;
        }
        if (!Files.exists(file)) {
            Files.setPosixFilePermissions(temp, OF_NEW_FILE);
            return;
        }
        Map<String, Object> old = Files.readAttributes(file, "unix:uid,gid");
        Map<String, Object> fresh = Files.readAttributes(temp, "unix:uid,gid");
        if (!old.equals(fresh)) {
            Files.setAttribute(temp, OWNER, old.get("uid"));
            Files.setAttribute(temp, GROUP, old.get("gid"));
        }
        Files.setPosixFilePermissions(temp, Files.getPosixFilePermissions(file));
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
