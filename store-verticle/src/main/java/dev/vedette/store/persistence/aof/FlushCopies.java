package dev.vedette.store.persistence.aof;

import dev.vedette.file.AtomicFile;
import dev.vedette.file.Directories;
import dev.vedette.file.FlushCopy;
import dev.vedette.file.PrivateFiles;
import dev.vedette.syntax.BytePath;
import dev.vedette.syntax.ByteText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Keeps the AOF from before each flush for {@code flush-undo-seconds}, within a disk budget. All methods block. */
final class FlushCopies {
    static final int COPIES_MAX = 32;

    private FlushCopies() {}

    /** Links the files that replay to the data before the flush. The manifest comes last, so an incomplete copy does not pass for an AOF. */
    static void keep(FlushCopy copy, Path aofDirectory, String name, Manifest manifest, long lastFileBytes)
            throws IOException {
        Path directory = PrivateFiles.createDirectories(copy.directory());
        for (Manifest.Part part : manifest.parts()) {
            Files.createLink(BytePath.resolve(directory, part.file()), BytePath.resolve(aofDirectory, part.file()));
        }
        AtomicFile.replace(directory.resolve(FlushCopy.LENGTH_FILE), ByteText.bytes(lastFileBytes + "\n"));
        manifest.withoutHistory().withPosition(null).write(new DirectoryDisk(directory), name);
    }

    /**
     * Deletes the copies from before the given time. While there are too many, or they take more space than is left on the disk, it then
     * deletes that of the smallest flush. Returns whether any copy is left.
     */
    static boolean prune(Path dataDirectory, Instant oldest, long freeBytes, System.Logger log) throws IOException {
        List<FlushCopy> kept = new ArrayList<>();
        for (FlushCopy copy : FlushCopy.list(dataDirectory)) {
            if (copy.time().isBefore(oldest)) {
                Directories.delete(copy.directory());
            } else {
                kept.add(copy);
            }
        }
        kept.sort(Comparator.comparingLong(FlushCopy::keys));
        long budgetBytes = (freeBytes + bytesOf(kept)) / 2;
        while (kept.size() > COPIES_MAX || bytesOf(kept) > budgetBytes) {
            Path directory = kept.removeFirst().directory();
            Directories.delete(directory);
            log.log(
                    System.Logger.Level.INFO,
                    "Deleted " + directory + " early, because the copies from before flushes exceed their budget");
        }
        return !kept.isEmpty();
    }

    /** Files of the same name are links to the same file. */
    private static long bytesOf(List<FlushCopy> copies) throws IOException {
        Map<Path, Long> sizes = new HashMap<>();
        for (FlushCopy copy : copies) {
            for (Path file : Directories.list(copy.directory())) {
                sizes.put(file.getFileName(), file.toFile().length());
            }
        }
        return sizes.values().stream().mapToLong(Long::longValue).sum();
    }
}
