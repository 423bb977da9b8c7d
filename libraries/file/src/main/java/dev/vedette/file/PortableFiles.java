package dev.vedette.file;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;

/**
 * The file operations that differ between Unix and Windows. Each method follows the rules of its path's file system, so
 * tests can apply Windows's rules on any OS. Only the Unix variants are crash-safe.
 */
public final class PortableFiles {
    private PortableFiles() {}

    /** Returns whether the path's file system has inodes, POSIX permissions, and names that are arbitrary bytes. */
    public static boolean isUnix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("unix");
    }

    /** Windows cannot open a directory, and flushes a file only through a writable handle. */
    static void fsync(Path path) throws IOException {
        boolean unix = isUnix(path);
        if (unix || !Files.isDirectory(path)) {
            try (FileChannel channel =
                    FileChannel.open(path, unix ? StandardOpenOption.READ : StandardOpenOption.WRITE)) {
                channel.force(true);
            }
        }
    }

    /**
     * Renames a file, replacing the target if it exists. Readers that have the target open keep its old contents. The
     * operation is atomic, except on Windows while the target is open.
     */
    public static void replace(Path source, Path target) throws IOException {
        try {
            rename(source, target);
        } catch (AccessDeniedException denied) {
            if (isUnix(target) || !Files.isRegularFile(target) || !Files.isWritable(target)) {
                throw denied;
            }
            replaceOpenFile(source, target);
        }
    }

    /** Windows does not overwrite a file that a channel has open, but renames and deletes it. */
    private static void replaceOpenFile(Path source, Path target) throws IOException {
        Path old = target.resolveSibling(target.getFileName() + ".replaced-" + System.nanoTime());
        rename(target, old);
        try {
            rename(source, target);
        } catch (IOException e) {
            rename(old, target);
            throw e;
        }
        Files.delete(old);
    }

    private static void rename(Path source, Path target) throws IOException {
        Files.move(source, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    /**
     * Deletes a file, if it exists, without waiting for its blocks to be freed. Unix frees them at the last close, so
     * {@code closer} receives an open channel to close on another thread. Windows may reserve the name until that close, so
     * there the file is deleted directly.
     */
    public static void deleteLazily(Path file, Consumer<FileChannel> closer) throws IOException {
        FileChannel held;
        try {
            held = isUnix(file) ? FileChannel.open(file) : null;
        } catch (IOException missingOrUnreadable) {
            held = null;
        }
        try {
            Files.deleteIfExists(file);
        } finally {
            if (held != null) {
                closer.accept(held);
            }
        }
    }

    /** Returns the inode number, or an empty string on Windows. */
    public static String inode(Path file) throws IOException {
        return isUnix(file) ? String.valueOf(Files.getAttribute(file, "unix:ino")) : "";
    }

    /** Returns whether the file is known to have a second name. Java cannot count links on Windows. */
    public static boolean isHardLinked(Path file) throws IOException {
        return isUnix(file) && (Integer) Files.getAttribute(file, "unix:nlink") != 1;
    }
}
