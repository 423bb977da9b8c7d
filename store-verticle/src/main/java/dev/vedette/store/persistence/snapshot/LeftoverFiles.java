package dev.vedette.store.persistence.snapshot;

import dev.vedette.file.FileErrors;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Deletes the temporary files of killed servers. Several servers may share a directory, so a file stays while the process
 * that its name refers to can still be writing it. Blocks; must not run on the event loop.
 */
public final class LeftoverFiles {

    /** Matches the temporary names of a save, a full sync and an AOF rewrite, ours and Redis's. One group is the pid. */
    private static final Pattern NAME = Pattern.compile("temp-(?:\\d{10}\\.(\\d{1,9})(?:\\.\\d+)?\\.rdb"
            + "|(\\d{1,9})(?:\\.\\d+)?\\.rdb|rewriteaof-(?:bg-)?(\\d{1,9})\\.aof|(\\d{1,9})-lost-writes-.*\\.resp)");

    private LeftoverFiles() {}

    /** @param dump the configured dump file, which is kept whatever its name */
    public static void delete(Path directory, Path dump, System.Logger log) {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                String name = file.getFileName().toString();
                if (name.startsWith("temp-") && !file.equals(dump) && isLeftover(file) && Files.deleteIfExists(file)) {
                    log.log(System.Logger.Level.INFO, "Deleted " + file + ", a temporary file of an earlier run");
                }
            }
        } catch (NoSuchFileException nothingToDelete) {
            // The AOF directory exists only once the AOF has been on.
        } catch (IOException e) {
            log.log(System.Logger.Level.WARNING, "Could not delete old temporary files: " + FileErrors.describe(e));
        }
    }

    private static boolean isLeftover(Path file) throws IOException {
        Matcher name = NAME.matcher(file.getFileName().toString());
        if (!name.matches()) {
            return false;
        }
        int group = 1;
        while (name.group(group) == null) {
            group++;
        }
        Instant modified = Files.getLastModifiedTime(file).toInstant();
        // In a container every run has the same pid, so a live pid proves nothing about an older file.
        return ProcessHandle.of(Long.parseLong(name.group(group)))
                .map(process ->
                        process.info().startInstant().map(modified::isBefore).orElse(false))
                .orElse(true);
    }
}
