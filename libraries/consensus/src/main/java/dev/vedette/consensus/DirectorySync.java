package dev.vedette.consensus;

import dev.vedette.file.Directories;
import dev.vedette.file.PrivateFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.jspecify.annotations.Nullable;

/**
 * Fsyncs the directory of the Raft log after Ratis has created or renamed a file in it. Ratis fsyncs only the files, so
 * a power loss could undo a vote or a whole segment. Thread-safe; all methods may block.
 */
final class DirectorySync {

    /** Fsyncs a directory. */
    interface Call {
        void fsync(Path directory) throws IOException;
    }

    private final RaftStorage storage;
    private final Path directory;
    private final Call call;
    private volatile @Nullable RaftStorageMetadata durableVote;
    private List<Path> durableSegments = List.of();

    DirectorySync(RaftStorage storage, Call call) {
        this.storage = storage;
        this.directory = storage.getStorageDir().getCurrentDir().toPath();
        this.call = call;
    }

    /** Makes the term and the vote durable. Takes no lock if they are unchanged. */
    void syncVote() throws IOException {
        if (!vote().equals(durableVote)) {
            syncChanges();
        }
    }

    /** Makes the term, the vote and the names of the segments durable. */
    synchronized void syncChanges() throws IOException {
        if (!vote().equals(durableVote) || !durableSegments.containsAll(segments())) {
            sync();
        }
    }

    /** Fsyncs unconditionally, which also covers a file that was replaced under the same name. */
    synchronized void sync() throws IOException {
        RaftStorageMetadata vote = vote();
        List<Path> segments = segments();
        PrivateFiles.restrict(directory);
        call.fsync(directory);
        durableVote = vote;
        durableSegments = segments;
    }

    private RaftStorageMetadata vote() throws IOException {
        return storage.getMetadataFile().getMetadata();
    }

    private List<Path> segments() throws IOException {
        return Directories.list(directory).stream()
                .filter(file -> String.valueOf(file.getFileName()).startsWith("log_"))
                .toList();
    }
}
