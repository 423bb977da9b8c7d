package dev.vedette.store.appendonly;

import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import dev.vedette.store.config.ConfigRewriter;
import dev.vedette.wire.syntax.BytePath;
import dev.vedette.wire.syntax.ByteText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The files of an append-only file as a server finds them at its start: in Redis 7's folder, or the single file of earlier
 * versions, which moves there. On a thread that may wait for the disk.
 */
public final class StoredFiles {

    /**
     * One of them.
     *
     * @param isDump whether it begins with a dump
     * @param isOldStyle whether it is the single file of a Redis before 7
     * @param wasEnded whether a server of ours has closed it in good order, and nobody has written to it since
     */
    public record Part(
            String name, Path file, long bytes, boolean isBase, boolean isDump, boolean isOldStyle, boolean wasEnded) {}

    /** A place in a replication stream. */
    public record Point(String replid, long offset) {}

    private final List<Part> parts;
    private final Manifest.@Nullable Place place;

    private StoredFiles(List<Part> parts, Manifest.@Nullable Place place) {
        this.parts = parts;
        this.place = place;
    }

    /**
     * Looks for them.
     *
     * @param folder {@code appenddirname}
     * @param name {@code appendfilename}
     * @param old where a Redis before 7 has its file
     */
    public static StoredFiles in(Path folder, String name, Path old, System.Logger log) throws IOException {
        Disk disk = new FolderDisk(folder);
        Manifest manifest = Files.isDirectory(folder) ? LogFiles.read(disk, name) : Manifest.EMPTY;
        if (Files.isRegularFile(old) && isToMove(manifest, disk, name)) {
            manifest = move(old, folder, name, log);
        }
        List<Part> parts = new ArrayList<>();
        for (Manifest.Part part : manifest.parts()) {
            Path file = BytePath.resolve(folder, part.file());
            long bytes;
            try {
                bytes = Files.size(file);
            } catch (NoSuchFileException missing) {
                throw new IOException(
                        "Unable to obtain the AOF file " + ByteText.decode(part.file())
                                + " length. stat: No such file or directory",
                        missing);
            }
            Manifest.Place at = part.place();
            parts.add(new Part(
                    part.file(),
                    file,
                    bytes,
                    part.equals(manifest.base()),
                    isDump(file),
                    part.file().equals(name),
                    at != null && at.end() >= 0 && at.end() - at.start() == bytes));
        }
        List<Manifest.Part> increments = manifest.increments();
        return new StoredFiles(
                parts, increments.isEmpty() ? null : increments.getLast().place());
    }

    /** Logs why they cannot be used, in Redis's words. */
    public static void explain(IOException failure, System.Logger log) {
        if (failure instanceof Manifest.DamagedException damaged) {
            log.log(WARNING, "*** FATAL AOF MANIFEST FILE ERROR ***");
            if (damaged.lineNumber > 0) {
                log.log(WARNING, "Reading the manifest file, at line " + damaged.lineNumber);
                log.log(WARNING, ">>> '" + ByteText.decode(damaged.line) + "'");
            }
        }
        log.log(WARNING, ConfigRewriter.reason(failure));
    }

    /** An upgrade that was interrupted goes on; a file that was left behind by a complete one stays where it is. */
    private static boolean isToMove(Manifest manifest, Disk disk, String name) {
        Manifest.Part base = manifest.base();
        return manifest.isEmpty()
                || base != null
                        && manifest.increments().isEmpty()
                        && base.file().equals(name)
                        && !disk.has(name);
    }

    private static Manifest move(Path old, Path folder, String name, System.Logger log) throws IOException {
        Manifest manifest = Manifest.EMPTY.rebased(name, 0);
        Files.createDirectories(folder);
        LogFiles.write(new FolderDisk(folder), name, manifest);
        Files.move(old, BytePath.resolve(folder, name), StandardCopyOption.ATOMIC_MOVE);
        new FolderDisk(folder).forceNames();
        log.log(
                INFO,
                "Successfully migrated an old-style AOF file (" + ByteText.decode(name) + ") into the AOF directory ("
                        + folder.getFileName() + ").");
        return manifest;
    }

    private static boolean isDump(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            String magic = ByteText.of(in.readNBytes("VALKEY".length()));
            return magic.startsWith("REDIS") || magic.equals("VALKEY");
        }
    }

    /** In the order in which they are to be loaded. */
    public List<Part> parts() {
        return parts;
    }

    /** Length of all together. */
    public long allBytes() {
        return parts.stream().mapToLong(Part::bytes).sum();
    }

    /** Length of the base. */
    public long baseBytes() {
        return parts.stream().filter(Part::isBase).mapToLong(Part::bytes).sum();
    }

    /** The replicas of a server that crashed; none after an orderly end, when the files had everything. */
    public List<ReplicaAddress> replicas() {
        return place == null ? List.of() : place.replicas();
    }

    /** Adds commands to the last file, all or none, and syncs it; returns its length before. */
    public long append(byte[] commands) throws IOException {
        Part last = parts.getLast();
        Disk disk = new FolderDisk(Objects.requireNonNull(last.file().getParent()));
        long before = disk.size(last.name());
        try (Disk.Growing file = disk.open(last.name(), false)) {
            try {
                file.write(ByteBuffer.wrap(commands));
                file.force();
            } catch (IOException e) {
                file.truncate(before);
                throw e;
            }
        }
        return before;
    }

    /** Where the data stands in a replication stream, or null when the files do not say. */
    public @Nullable Point point(long lastCommandBytes) {
        return place == null ? null : new Point(place.replid(), place.start() + lastCommandBytes);
    }
}
