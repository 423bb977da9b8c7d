package dev.vedette.store.persistence.aof;

import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import dev.vedette.file.AtomicFile;
import dev.vedette.file.FileErrors;
import dev.vedette.file.PortableFiles;
import dev.vedette.syntax.ByteText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The AOF as the server finds it at start-up. A single-file AOF of Redis 6 or earlier is moved into the AOF directory.
 *
 * <p>Used by one thread at a time. Methods that throw {@link IOException} block, so they must not run on the event loop.
 */
public final class StoredFiles {

    /**
     * One file of the AOF.
     *
     * @param bytes its length when it was found
     * @param isDump whether it starts with an RDB
     * @param isOldStyle whether it is the single file of Redis 6 or earlier
     */
    public record Part(String name, Path file, long bytes, boolean isBase, boolean isDump, boolean isOldStyle) {}

    private final DirectoryDisk disk;
    private final List<Part> parts = new ArrayList<>();
    private final Map<String, Checksum> checksums = new LinkedHashMap<>();
    private boolean claimsPosition;
    private @Nullable StoredPosition position;
    private boolean needsRewrite;

    private StoredFiles(DirectoryDisk disk) {
        this.disk = disk;
    }

    /**
     * Finds the files and computes their checksums.
     *
     * @param directory {@code appenddirname}
     * @param name {@code appendfilename}
     * @param old the location of a single-file AOF
     */
    public static StoredFiles in(Path directory, String name, Path old, System.Logger log) throws IOException {
        DirectoryDisk disk = new DirectoryDisk(directory);
        Manifest manifest = Files.isDirectory(directory) ? Manifest.read(disk, name) : Manifest.EMPTY;
        if (Files.isRegularFile(old) && needsMove(manifest, disk, name)) {
            manifest = move(old, disk, name);
            log.log(
                    INFO,
                    "Successfully migrated an old-style AOF file (" + ByteText.decode(name)
                            + ") into the AOF directory (" + directory.getFileName() + ").");
        }
        StoredFiles found = new StoredFiles(disk);
        List<Checksum> contents = new ArrayList<>();
        for (Manifest.Part part : manifest.parts()) {
            contents.add(found.add(part.file(), part.equals(manifest.base()), name));
        }
        if (manifest.base() != null) {
            found.unshareBase(manifest.base().file(), "temp-" + name + ".base", log);
        }
        found.claimsPosition = manifest.position() != null;
        found.position = StoredPosition.read(disk, name, manifest, contents);
        return found;
    }

    /** Returns whether the files of this manifest contradict the checksums that their server has stored. Changes nothing. */
    public static boolean areAltered(Path manifestFile) throws IOException {
        DirectoryDisk disk = new DirectoryDisk(manifestFile.toAbsolutePath().resolveSibling(""));
        Manifest manifest = Manifest.parse(ByteText.of(Files.readAllBytes(manifestFile)));
        if (manifest.position() == null || !manifest.parts().stream().allMatch(part -> disk.has(part.file()))) {
            return false;
        }
        List<Checksum> contents = new ArrayList<>();
        for (Manifest.Part part : manifest.parts()) {
            contents.add(Checksum.of(disk.path(part.file()), Long.MAX_VALUE));
        }
        String name = manifest.increments().getLast().file().replaceFirst("\\.\\d+\\.incr\\.aof$", "");
        StoredPosition position = StoredPosition.read(disk, name, manifest, contents);
        return position == null || position.isAltered();
    }

    private Checksum add(String fileName, boolean isBase, String appendFileName) throws IOException {
        Path file = disk.path(fileName);
        try {
            Checksum content = Checksum.of(file, Long.MAX_VALUE);
            checksums.put(fileName, content);
            parts.add(
                    new Part(fileName, file, content.length(), isBase, isDump(file), fileName.equals(appendFileName)));
            return content;
        } catch (NoSuchFileException missing) {
            throw new IOException(
                    "Unable to obtain the AOF file " + ByteText.decode(fileName)
                            + " length. stat: No such file or directory",
                    missing);
        } catch (IOException e) {
            throw FileErrors.at(file, e);
        }
    }

    /** Replaces a hard-linked base with a private copy. Otherwise overwriting the other name, such as dump.rdb, changes it. */
    private void unshareBase(String base, String temporary, System.Logger log) throws IOException {
        Files.deleteIfExists(disk.path(temporary));
        if (!PortableFiles.isHardLinked(disk.path(base))) {
            return;
        }
        try {
            Files.copy(disk.path(base), disk.path(temporary));
            AtomicFile.publish(disk.path(temporary), disk.path(base));
            log.log(INFO, "Replaced the hard-linked AOF base file " + base + " with a copy");
        } catch (IOException e) {
            log.log(
                    WARNING,
                    "Could not copy the hard-linked AOF base file (" + FileErrors.describe(e)
                            + "). Do not overwrite its other name until an AOF rewrite has succeeded.");
            needsRewrite = true;
            Files.deleteIfExists(disk.path(temporary));
        }
    }

    /** Logs why {@link #in} failed, in the words that Redis uses. */
    public static void explain(IOException failure, System.Logger log) {
        if (failure instanceof Manifest.DamagedException damaged) {
            log.log(WARNING, "*** FATAL AOF MANIFEST FILE ERROR ***");
            if (damaged.lineNumber > 0) {
                log.log(WARNING, "Reading the manifest file, at line " + damaged.lineNumber);
                log.log(WARNING, ">>> '" + ByteText.decode(damaged.line) + "'");
            }
        }
        log.log(WARNING, FileErrors.describe(failure));
    }

    /** Returns true if the move has not started or was interrupted. A single file left after a finished move is ignored. */
    private static boolean needsMove(Manifest manifest, AofDisk disk, String name) {
        Manifest.Part base = manifest.base();
        return manifest.isEmpty()
                || base != null
                        && manifest.increments().isEmpty()
                        && base.file().equals(name)
                        && !disk.has(name);
    }

    private static Manifest move(Path old, DirectoryDisk disk, String name) throws IOException {
        Manifest manifest = Manifest.EMPTY.rebased(name, 0);
        disk.createDirectory();
        manifest.write(disk, name);
        AtomicFile.publish(old, disk.path(name));
        return manifest;
    }

    /**
     * Returns whether a file of an AOF must be read as RDB data. The name matters too, so that an emptied or overwritten base file
     * is refused instead of being loaded as an empty list of commands.
     */
    public static boolean isDump(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            String magic = ByteText.of(in.readNBytes("VALKEY".length()));
            return magic.startsWith("REDIS")
                    || magic.equals("VALKEY")
                    || (file.toString().endsWith(".rdb") && !magic.startsWith("*") && !magic.startsWith("#"));
        }
    }

    /** Returns the files in load order. */
    public List<Part> parts() {
        return parts;
    }

    /** Returns whether the manifest stores a replication position, valid or not. */
    public boolean claimsPosition() {
        return claimsPosition;
    }

    /** Returns null if there is no position, or if it belongs to other files. */
    public @Nullable StoredPosition position() {
        return position;
    }

    Map<String, Checksum> checksums() {
        return checksums;
    }

    long allBytes() {
        return checksums.values().stream().mapToLong(Checksum::length).sum();
    }

    long baseBytes() {
        return parts.stream().filter(Part::isBase).mapToLong(Part::bytes).sum();
    }

    boolean needsRewrite() {
        return needsRewrite;
    }

    /** Returns the current length of the last file. */
    public long lastBytes() {
        return lastContent().length();
    }

    private Checksum lastContent() {
        return Objects.requireNonNull(checksums.get(parts.getLast().name()));
    }

    /** Truncates the last file and fsyncs it. */
    public void truncateLast(long length) throws IOException {
        try (AofDisk.File file = disk.open(parts.getLast().name(), false)) {
            file.truncate(length);
            file.force();
        }
        lastChanged(Checksum.of(parts.getLast().file(), length));
    }

    /** Appends verified stream bytes to the last file, all or none, and fsyncs it. */
    public void appendToLast(byte[] commands) throws IOException {
        try (AofDisk.File file = disk.open(parts.getLast().name(), false)) {
            try {
                file.append(ByteBuffer.wrap(commands));
                file.force();
            } catch (IOException e) {
                file.truncate(lastBytes());
                throw e;
            }
        }
        lastChanged(lastContent().plus(Checksum.of(ByteBuffer.wrap(commands))));
    }

    private void lastChanged(Checksum content) throws IOException {
        checksums.put(parts.getLast().name(), content);
        if (position != null) {
            position.update(content);
        }
    }
}
