package dev.vedette.store.control;

import dev.vedette.file.Fsync;
import dev.vedette.topology.MapJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The file that lets a copy id survive a restart. It is separate from the state file, so that revoking it needs no disk
 * space. It records its own inode number, so that it is void in a backup or a clone of the directory. All methods block.
 */
record CopyFile(Path path) {

    private static final Pattern INODE = Pattern.compile("ino=(\\d+)");

    /**
     * A claim that the node's files hold everything that the copy has acknowledged.
     *
     * @param fsynced true if the AOF does so at all times, and ends at or after {@code offset}; false if the data was
     *     saved at shutdown, at exactly {@code replid} and {@code offset}
     * @param aofDirectory the inode number of the AOF's directory
     * @param bootId the {@link #bootId} at the time of the claim
     */
    record Claim(String copyId, boolean fsynced, String replid, long offset, String aofDirectory, String bootId) {}

    record Contents(Claim claim, String inode) {}

    static CopyFile beside(Path stateFile) {
        return new CopyFile(stateFile.resolveSibling(stateFile.getFileName() + ".copy"));
    }

    /** Returns the claim, or null if the file is missing, incomplete or not the original. */
    @Nullable
    Claim read() {
        try {
            Contents contents = MapJson.read(Files.readString(path, StandardCharsets.UTF_8), Contents.class);
            return contents.inode().equals(inode(path)) ? contents.claim() : null;
        } catch (IOException | IllegalArgumentException invalid) {
            return null;
        }
    }

    void write(Claim claim) throws IOException {
        Files.write(path, new byte[0]);
        Files.writeString(path, MapJson.write(new Contents(claim, inode(path))) + "\n", StandardCharsets.UTF_8);
        Fsync.path(path);
        Fsync.parentOf(path);
    }

    void delete() throws IOException {
        if (Files.deleteIfExists(path)) {
            Fsync.parentOf(path);
        }
    }

    /** Returns the id of this boot of the machine, or an empty string if the OS has none. */
    static String bootId() {
        try {
            return Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip();
        } catch (IOException notLinux) {
            return "";
        }
    }

    /** Returns a file's inode number, or an empty string. The device number is left out, because a reboot can change it. */
    static String inode(Path file) {
        try {
            Matcher inode = INODE.matcher(String.valueOf(
                    Files.readAttributes(file, BasicFileAttributes.class).fileKey()));
            return inode.find() ? inode.group(1) : "";
        } catch (IOException missing) {
            return "";
        }
    }
}
