package dev.vedette.file;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps stored files from other accounts. Permissions that admit everyone are nobody's choice, so they are reduced to the owner's.
 * Permissions that admit only the group are the operator's choice, and stay. A umask such as 027 makes that choice for new files.
 *
 * <p>All methods block. On Windows, a file inherits the access list of its directory instead.
 */
public final class PrivateFiles {

    private static final Set<PosixFilePermission> OWNER = PosixFilePermissions.fromString("rwx------");
    private static final Set<PosixFilePermission> OTHERS = PosixFilePermissions.fromString("------rwx");
    private static final boolean UMASK_DECIDES = umaskExcludesOthers();

    private PrivateFiles() {}

    private static boolean umaskExcludesOthers() {
        try (Stream<String> status = Files.lines(Path.of("/proc/self/status"))) {
            return status.anyMatch(line -> line.startsWith("Umask:") && line.endsWith("7"));
        } catch (IOException | UncheckedIOException notLinux) {
            return false;
        }
    }

    /** Returns the mode with which a file is created. The umask is still to be applied. */
    public static String newFileMode() {
        return UMASK_DECIDES ? "rw-rw----" : "rw-------";
    }

    /** Opens a file. If it is created, it is private from the start. */
    public static FileChannel open(Path file, OpenOption... options) throws IOException {
        return FileChannel.open(file, Set.of(options), attributes(file, newFileMode()));
    }

    /** Durably creates an empty file and its directories, unless the file exists. */
    public static void createFile(Path file) throws IOException {
        if (!Files.exists(file) || mayLackFsync(file)) {
            createDirectories(Fsync.parent(file));
            open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE).close();
            Fsync.parentOf(file);
        }
    }

    /** Durably creates a directory and its parents, unless it exists, and returns it. */
    public static Path createDirectories(Path directory) throws IOException {
        Path parent = directory.toAbsolutePath().getParent();
        if (parent != null && (!Files.isDirectory(directory) || mayLackFsync(directory))) {
            createDirectories(parent);
            Files.createDirectories(directory, attributes(directory, UMASK_DECIDES ? "rwxrwx---" : "rwx------"));
            Fsync.parentOf(directory);
        }
        return directory;
    }

    /**
     * Returns whether an earlier call may have created this entry, and then failed or crashed before its fsync. Such an entry is
     * still empty, because callers fill it only after a success.
     */
    private static boolean mayLackFsync(Path entry) throws IOException {
        if (!Stream.of(entry, Fsync.parent(entry)).allMatch(path -> Files.isReadable(path) && Files.isWritable(path))) {
            return false;
        }
        if (!Files.isDirectory(entry, NOFOLLOW_LINKS)) {
            return Files.isRegularFile(entry, NOFOLLOW_LINKS) && Files.size(entry) == 0;
        }
        try (Stream<Path> entries = Files.list(entry)) {
            return entries.findAny().isEmpty();
        }
    }

    static FileAttribute<?>[] attributes(Path path, String mode) {
        return PortableFiles.isUnix(path)
                ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode))}
                : new FileAttribute<?>[0];
    }

    /** Returns the permissions that a private file keeps of these. */
    static Set<PosixFilePermission> restricted(Set<PosixFilePermission> permissions) {
        return Collections.disjoint(permissions, OTHERS)
                ? permissions
                : permissions.stream().filter(OWNER::contains).collect(Collectors.toSet());
    }

    /**
     * Makes an existing file private, or a directory with everything in it. This is for the files of libraries and of earlier releases.
     * Skips symbolic links and devices.
     *
     * @return false if something stays open to others, because this account does not own it or the file system has fixed permissions
     */
    public static boolean restrict(Path path) {
        if (!PortableFiles.isUnix(path)) {
            return true;
        }
        try {
            PosixFileAttributes found = Files.readAttributes(path, PosixFileAttributes.class, NOFOLLOW_LINKS);
            Set<PosixFilePermission> wanted = restricted(found.permissions());
            if ((found.isRegularFile() || found.isDirectory()) && !wanted.equals(found.permissions())) {
                Files.setPosixFilePermissions(path, wanted);
            }
            boolean restricted = true;
            if (found.isDirectory()) {
                for (Path entry : Directories.list(path)) {
                    restricted &= restrict(entry);
                }
            }
            return restricted;
        } catch (NoSuchFileException gone) {
            return true;
        } catch (IOException denied) {
            return false;
        }
    }
}
