package dev.vedette.controller.agent;

import dev.vedette.controller.Platform;
import dev.vedette.file.Disk;
import dev.vedette.file.FileErrors;
import dev.vedette.topology.MapJson;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The file that lets a copy survive a restart. It is separate from the state file, so that revoking it needs no disk space. */
record ClaimFile(Platform platform, Path path, Path aofDirectory) {
    private static final String AOF_MARKER = "directory-id";

    /**
     * A claim that the node's files hold everything that a copy has acknowledged.
     *
     * @param fsynced true if the AOF does so at all times, and ends at or after {@code offset}; false if the data was saved at shutdown,
     *     at exactly {@code replid} and {@code offset}
     * @param aofDirectory the result of {@link #markAof}
     * @param starts the runs of the process that led to these files; null in a file from before feature levels
     * @param formerIds the copy's ids before crashes
     */
    record Claim(
            String copyId,
            boolean fsynced,
            String replid,
            long offset,
            String aofDirectory,
            String bootId,
            @Nullable List<String> starts,
            @Nullable List<String> formerIds) {}

    /** @param inode the file's own inode number at feature level 0, where nothing else can expose a backup of a running server */
    record Contents(Claim claim, String inode) {}

    ClaimFile(Platform platform, Store store) {
        this(platform, Path.of(store.stateFile() + ".copy"), store.aofDirectory());
    }

    /** Returns the claim if it describes the loaded data, or else null. */
    @Nullable
    Claim read(Store.Loaded loaded) {
        Disk disk = platform.disk();
        try {
            Contents contents = MapJson.read(Objects.requireNonNullElse(disk.read(path), ""), Contents.class);
            Claim claim = contents.claim;
            if (!claim.fsynced) {
                return loaded.verified() && loaded.replid().equals(claim.replid) && loaded.offset() == claim.offset
                        ? claim
                        : null;
            }
            boolean ownAof = contents.inode.isEmpty()
                    ? claim.aofDirectory.equals(disk.read(aofDirectory.resolve(AOF_MARKER)))
                    : contents.inode.equals(disk.inode(path)) && claim.aofDirectory.equals(disk.inode(aofDirectory));
            // A power loss removes only bytes that were not acknowledged. Without a reboot, someone has edited the AOF.
            boolean whole = loaded.verified() ? loaded.offset() >= claim.offset : !claim.bootId.equals(disk.bootId());
            return loaded.fromAof() && ownAof && whole ? claim : null;
        } catch (IOException | IllegalArgumentException invalid) {
            return null;
        }
    }

    /** Returns an id that distinguishes the AOF's directory from any that an operator puts in its place. */
    String markAof(boolean byInode) throws IOException {
        if (byInode) {
            return platform.disk().inode(aofDirectory);
        }
        String id = platform.newId();
        platform.disk().write(aofDirectory.resolve(AOF_MARKER), id);
        return id;
    }

    /** A failure leaves the old or the new claim. By inode, the file cannot be replaced: it is emptied first, and a part is invalid. */
    void write(Claim claim, boolean byInode) throws IOException {
        Disk disk = platform.disk();
        if (byInode) {
            disk.write(path, "");
            disk.write(path, MapJson.write(new Contents(claim, disk.inode(path))) + "\n");
        } else {
            disk.replace(path, MapJson.write(new Contents(claim, "")) + "\n");
        }
    }

    String describe(IOException failure) {
        return FileErrors.describe(FileErrors.at(path, failure));
    }
}
