package dev.vedette.consensus;

import dev.vedette.file.AtomicFile;
import dev.vedette.file.PortableFiles;
import dev.vedette.file.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.jspecify.annotations.Nullable;

/**
 * Guards {@code raft-meta.conf}, the log entry with the group's membership. Ratis replaces it even after a failed write, and that writer
 * cannot be exchanged. A copy is therefore kept, and renamed into place after such a write, which needs no free space.
 *
 * <p>Invariant: no snapshot is taken while the copy lacks a change of the membership. The log therefore has every change that is newer
 * than the copy. Thread-safe; all methods block.
 */
final class MembershipFile {

    private final Path file;
    private final Path copy;

    MembershipFile(Path groupDirectory) {
        file = groupDirectory.resolve("current/raft-meta.conf");
        copy = groupDirectory.resolve("current/raft-meta.conf.copy");
    }

    boolean hasCopy() {
        return Files.exists(copy);
    }

    /**
     * Throws {@link DamagedFileException} if the file is invalid and cannot be restored, or if it is required and missing.
     *
     * @param firstInLog the first membership after the snapshot. If a failed write has emptied the file, this entry is committed, because
     *     Ratis was writing it or a later one.
     */
    synchronized void verify(boolean required, @Nullable LogEntryProto firstInLog) throws IOException {
        boolean exists = Files.exists(file);
        if ((exists || required) && read(file) == null) {
            if (firstInLog != null && !hasCopy()) {
                AtomicFile.write(file, firstInLog.toByteArray());
            } else if (!exists || !restore()) {
                throw new DamagedFileException(file, exists ? "it lists no voters" : "it is missing");
            }
        }
        updateCopy();
    }

    /** Call after Ratis has written the entry with this index. If that write has failed, undoes it and throws. */
    synchronized void confirm(long index) throws IOException {
        LogEntryProto stored = read(file);
        if (stored == null && !restore()) {
            Files.deleteIfExists(file); // The log still has the membership.
        }
        if (stored == null || stored.getIndex() < index) {
            throw new IOException("raft-meta.conf could not be written");
        }
        PrivateFiles.restrict(file);
        updateCopy();
    }

    /** Durably stores a membership that Ratis is about to receive with a snapshot. */
    synchronized void write(LogEntryProto entry) throws IOException {
        AtomicFile.write(file, entry.toByteArray());
        updateCopy();
    }

    /** Every new leader repeats the membership in a new entry. Skipping those keeps two fsyncs out of each election. */
    private void updateCopy() throws IOException {
        LogEntryProto stored = read(file);
        LogEntryProto copied = read(copy);
        if (stored != null
                && (copied == null || !copied.getConfigurationEntry().equals(stored.getConfigurationEntry()))) {
            AtomicFile.write(copy, stored.toByteArray());
        }
    }

    private boolean restore() throws IOException {
        if (read(copy) == null) {
            return false;
        }
        PortableFiles.replace(copy, file);
        return true;
    }

    /** Returns null if the file is missing or invalid. */
    private static @Nullable LogEntryProto read(Path path) throws IOException {
        if (!Files.exists(path)) {
            return null;
        }
        try {
            LogEntryProto entry = LogEntryProto.parseFrom(Files.readAllBytes(path));
            return entry.getConfigurationEntry().getPeersCount() == 0 ? null : entry;
        } catch (InvalidProtocolBufferException malformed) {
            return null;
        }
    }
}
