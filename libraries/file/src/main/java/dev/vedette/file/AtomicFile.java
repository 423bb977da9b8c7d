package dev.vedette.file;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Map;
import java.util.Set;

/**
 * Replaces a stored file: write a temporary file, fsync it, rename it, and fsync the directory. Each step runs only if the one before it
 * has succeeded, so the file always has its complete old or new contents. After an exception it can have either, and the caller must
 * not acknowledge the new contents. All methods block.
 */
public final class AtomicFile {

    private AtomicFile() {}

    /** Durably replaces or creates a {@linkplain PrivateFiles private} file. */
    public static void write(Path file, byte[] contents) throws IOException {
        replace(file, contents);
        Fsync.parentOf(file);
    }

    /** Like {@link #write}, but leaves the fsync of the directory to the caller. After an exception, the file is unchanged. */
    public static void replace(Path file, byte[] contents) throws IOException {
        replace(file, contents, true);
    }

    /** @param secret false to keep the old file's permissions even if they admit everyone */
    static void replace(Path file, byte[] contents, boolean secret) throws IOException {
        // Use time and pid for the name. A random name could block on seeding the random generator, and the first
        // rewrite is often part of a failover. The file's own name may not be encodable in the current locale.
        Path temporary = file.resolveSibling(
                "vedette-" + System.nanoTime() + "-" + ProcessHandle.current().pid() + ".tmp");
        boolean inherits = PortableFiles.isUnix(file) && Files.exists(file);
        String mode = inherits ? "rw-------" : PrivateFiles.newFileMode();
        try {
            try (FileChannel channel =
                    FileChannel.open(temporary, Set.of(CREATE_NEW, WRITE), PrivateFiles.attributes(file, mode))) {
                writeFully(channel, ByteBuffer.wrap(contents));
                if (inherits) {
                    copyAccess(file, temporary, secret);
                }
                channel.force(true);
            }
            PortableFiles.replace(temporary, file);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    /** Copies owner, group and mode. Throws if chown is not permitted. */
    private static void copyAccess(Path file, Path temporary, boolean secret) throws IOException {
        Map<String, Object> old = Files.readAttributes(file, "unix:uid,gid");
        if (!old.equals(Files.readAttributes(temporary, "unix:uid,gid"))) {
            Files.setAttribute(temporary, "unix:uid", old.get("uid"));
            Files.setAttribute(temporary, "unix:gid", old.get("gid"));
        }
        Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(file);
        Files.setPosixFilePermissions(temporary, secret ? PrivateFiles.restricted(permissions) : permissions);
    }

    /** Takes the remaining steps for a file or directory that the caller has written, and makes it private. */
    public static void publish(Path finished, Path target) throws IOException {
        PrivateFiles.restrict(finished);
        Fsync.path(finished);
        PortableFiles.replace(finished, target);
        Fsync.parentOf(target);
    }

    /** Writes all remaining bytes at the channel's position. One call of the OS may write fewer. */
    public static void writeFully(FileChannel channel, ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
    }
}
