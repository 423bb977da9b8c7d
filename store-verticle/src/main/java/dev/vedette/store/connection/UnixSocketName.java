package dev.vedette.store.connection;

import dev.vedette.file.PortableFiles;
import dev.vedette.syntax.BytePath;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.SpelledPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The path under which Netty opens a Unix socket. In two cases it is in a private directory next to the configured path,
 * and {@link #settle} moves the socket into place:
 *
 * <ul>
 *   <li>Permissions or a group are configured. Nobody must be able to connect before they apply.
 *   <li>The path is not valid UTF-8, which Netty requires.
 * </ul>
 *
 * @param file the configured path
 * @param text the path to pass to Netty
 * @param opened {@code text} as a path
 * @param mode {@code unixsocketperm}; 0 leaves the permissions to the umask
 * @param group {@code unixsocketgroup}, or empty
 */
record UnixSocketName(Path file, String text, Path opened, int mode, String group) {

    /** Chooses the path, and creates the private directory if one is needed. */
    static UnixSocketName of(Path file, int mode, String group) throws IOException {
        String bytes = BytePath.text(file);
        String decoded = ByteText.decode(bytes);
        if (mode == 0 && group.isEmpty() && ByteText.encode(decoded).equals(bytes)) {
            return new UnixSocketName(file, decoded, file, mode, group);
        }
        if (!PortableFiles.isUnix(file)) {
            throw new IOException(
                    "Windows supports neither unixsocketperm nor unixsocketgroup, and needs a UTF-8 path");
        }
        // The names are short because a socket's path is limited to about 100 bytes.
        Path directory = Path.of(SpelledPath.of(file.resolveSibling("")))
                .resolve("." + Integer.toString(ThreadLocalRandom.current().nextInt(1 << 20), Character.MAX_RADIX));
        Files.createDirectory(directory, PosixFilePermissions.asFileAttribute(permissions(0700)));
        Path staged = directory.resolve("s");
        return new UnixSocketName(file, staged.toString(), staged, mode, group);
    }

    /** Applies the group and permissions to the open socket and moves it to its configured path. */
    void settle() throws IOException {
        if (!group.isEmpty()) {
            try {
                Files.setAttribute(
                        opened,
                        "posix:group",
                        opened.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByGroupName(group));
            } catch (UserPrincipalNotFoundException e) {
                throw new IOException("unixsocketgroup '" + group + "' does not exist", e);
            }
        }
        if (mode != 0) {
            Files.setPosixFilePermissions(opened, permissions(mode));
        }
        if (!opened.equals(file)) {
            Files.move(opened, file);
        }
    }

    /** Removes the private directory, whether or not the socket was opened. */
    void cleanUp() {
        if (!opened.equals(file)) {
            try {
                Files.deleteIfExists(opened);
                Files.delete(opened.getParent());
            } catch (IOException harmless) {
                // An empty private directory remains.
            }
        }
    }

    private static Set<PosixFilePermission> permissions(int mode) {
        PosixFilePermission[] inOrder = PosixFilePermission.values(); // owner, group, others; read, write, execute
        Set<PosixFilePermission> permissions = EnumSet.noneOf(PosixFilePermission.class);
        for (int i = 0; i < inOrder.length; i++) {
            if ((mode >> (8 - i) & 1) != 0) {
                permissions.add(inOrder[i]);
            }
        }
        return permissions;
    }
}
