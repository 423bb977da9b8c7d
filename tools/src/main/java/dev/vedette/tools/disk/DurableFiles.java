package dev.vedette.tools.disk;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.vedette.file.AtomicFile;
import dev.vedette.file.Directories;
import dev.vedette.file.Fsync;
import dev.vedette.file.PrivateFiles;
import dev.vedette.tools.command.ToolException;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;

/** File operations whose results survive a power loss. */
public final class DurableFiles {

    private static final DateTimeFormatter NAME_TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private DurableFiles() {}

    public static Path parent(Path file) {
        return Objects.requireNonNullElse(file.toAbsolutePath().getParent(), file);
    }

    public static String name(Path file) {
        return String.valueOf(file.getFileName());
    }

    /** The entries of a directory, sorted; none if it does not exist. */
    public static List<Path> list(Path directory) throws IOException {
        return Directories.list(directory);
    }

    /** Returns whether the directory is writable, or could be created. */
    public static boolean canCreateFilesIn(Path directory) {
        Path existing = nearestExisting(directory);
        return Files.isDirectory(existing)
                && Files.isWritable(existing)
                && existing.toFile().getTotalSpace() > 0;
    }

    /** Returns the usable space in a directory, which need not exist yet. */
    public static long freeBytes(Path directory) {
        return nearestExisting(directory).toFile().getUsableSpace();
    }

    private static Path nearestExisting(Path path) {
        return Files.exists(path) ? path.toAbsolutePath() : nearestExisting(parent(path));
    }

    /** An unused path in the directory whose name contains the current UTC time. */
    public static Path timestamped(Path directory, String prefix, String suffix) {
        String stem = prefix + NAME_TIME.format(Instant.now());
        Path path = directory.resolve(stem + suffix);
        for (int number = 2; Files.exists(path, LinkOption.NOFOLLOW_LINKS); number++) {
            path = directory.resolve(stem + "_" + number + suffix);
        }
        return path;
    }

    /** Throws if the directory is missing, or if the file exists, unless it is a regular file and {@code force} is set. */
    public static void requireReplaceable(Path file, boolean force) throws ToolException {
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw ToolException.refused(file + " is not a regular file");
        }
        if (Files.exists(file) && !force) {
            throw ToolException.refused(file + " exists; use --force to replace it");
        }
        if (Files.notExists(parent(file))) {
            throw ToolException.failed("cannot write " + file + ": its directory does not exist");
        }
    }

    public static void write(FileChannel file, ByteBuffer bytes) throws IOException {
        AtomicFile.writeFully(file, bytes);
    }

    /** Copies a byte range to a new file, which is not fsynced. */
    public static void copy(Path source, long from, long to, Path target) throws IOException {
        try (FileChannel in = FileChannel.open(source);
                FileChannel out = FileChannel.open(target, CREATE_NEW, WRITE)) {
            for (long at = from; at < to; ) {
                long count = in.transferTo(at, to - at, out);
                if (count == 0) {
                    throw new EOFException(source + " was truncated while it was being read");
                }
                at += count;
            }
        }
    }

    /** Fsyncs a finished file and renames it atomically, replacing any file of that name. */
    public static void publish(Path finished, Path target) throws IOException {
        AtomicFile.publish(finished, target);
    }

    /** Moves a file. Across file systems, the original is deleted only after the copy is fsynced. */
    public static void move(Path file, Path target) throws IOException {
        try {
            Files.move(file, target, ATOMIC_MOVE);
            Fsync.parentOf(target);
        } catch (AtomicMoveNotSupportedException otherFileSystem) {
            Files.copy(file, target, StandardCopyOption.COPY_ATTRIBUTES);
            Fsync.path(target);
            Fsync.parentOf(target);
            Files.delete(file);
        }
        Fsync.parentOf(file);
    }

    /**
     * Gives a new file or directory the permissions of the model, as far as they are private, and without execute permission for a file. When root runs the
     * tool, also sets the model's owner and group, so that the server's user can use the result.
     */
    public static void matchAccess(Path created, Path model) throws IOException {
        PosixFileAttributes wanted = Files.readAttributes(model, PosixFileAttributes.class);
        PosixFileAttributeView view = Files.getFileAttributeView(created, PosixFileAttributeView.class);
        PosixFileAttributes present = view.readAttributes();
        Set<PosixFilePermission> permissions = new HashSet<>(wanted.permissions());
        if (!present.isDirectory()) {
            permissions.removeIf(permission -> permission.name().endsWith("_EXECUTE"));
        }
        if (!permissions.equals(present.permissions())) {
            view.setPermissions(permissions);
        }
        PrivateFiles.restrict(created);
        boolean differs =
                !wanted.owner().equals(present.owner()) || !wanted.group().equals(present.group());
        if (differs && Files.getAttribute(created, "unix:uid").equals(0)) {
            view.setGroup(wanted.group());
            view.setOwner(wanted.owner());
        }
    }
}
