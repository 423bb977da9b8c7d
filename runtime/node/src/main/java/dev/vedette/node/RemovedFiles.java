package dev.vedette.node;

import dev.vedette.file.AtomicFile;
import dev.vedette.file.ConfigurationFile;
import dev.vedette.file.Fsync;
import dev.vedette.file.PrivateFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lets a new instance of a host, such as a new pod, join with the directory of a removed node. The instance that was removed must stay
 * out, although its supervisor restarts it. All methods block.
 *
 * @param instanceId null if a removed node never joins again
 */
record RemovedFiles(NodeFiles files, @Nullable String instanceId) {

    /** The owner's file records the removal until the move has finished, and a .conf file may be the operator's. */
    private static final Pattern STAYS =
            Pattern.compile("removed-.*|lost\\+found|instance-id|node\\.json|.*\\.(conf|lock)");

    /** Records that this instance is a member. */
    void recordInstance() throws IOException {
        if (instanceId != null && !isRecorded(instanceId)) {
            new ConfigurationFile(instanceFile()).write(instanceId.getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Moves the files of an earlier, removed instance to a subdirectory, and returns that. Returns null if nothing was moved. */
    @Nullable
    Path setAside() throws IOException {
        String sentinelId = files.memberId();
        if (instanceId == null || isRecorded(instanceId) || !files.isRemoved()) {
            return null;
        }
        files.record(files.stored());
        Path target = PrivateFiles.createDirectories(files.sentinel.path.resolveSibling("removed-" + sentinelId));
        try (Stream<Path> entries = Files.list(files.directory())) {
            for (Path entry : entries.toList()) {
                if (!STAYS.matcher(entry.getFileName().toString()).matches()) {
                    Files.move(entry, target.resolve(entry.getFileName()));
                }
            }
        }
        Fsync.path(target);
        Fsync.path(files.directory());
        // Last, so that the next start finishes an interrupted move.
        AtomicFile.publish(files.sentinel.path, target.resolve(files.sentinel.path.getFileName()));
        files.read();
        return target;
    }

    /** Deletes the passwords that an earlier release has left in the files that were set aside. */
    void deletePasswords() throws IOException {
        try (DirectoryStream<Path> removed = Files.newDirectoryStream(files.directory(), "removed-*")) {
            for (Path directory : removed) {
                Path file = directory.resolve(files.sentinel.path.getFileName());
                if (Files.isWritable(file)) {
                    files.sentinel.deletePasswords(file);
                }
            }
        }
    }

    private boolean isRecorded(String id) throws IOException {
        return Files.exists(instanceFile())
                && Arrays.equals(Files.readAllBytes(instanceFile()), id.getBytes(StandardCharsets.UTF_8));
    }

    private Path instanceFile() {
        return files.directory().resolve("instance-id");
    }
}
