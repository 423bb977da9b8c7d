package dev.vedette.tools.transfer.offline;

import static dev.vedette.tools.disk.DurableFiles.name;
import static dev.vedette.tools.disk.DurableFiles.parent;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.vedette.file.Directories;
import dev.vedette.file.Fsync;
import dev.vedette.syntax.BytePath;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.datafile.DataFiles;
import dev.vedette.tools.datafile.ServerSettings;
import dev.vedette.tools.disk.DurableFiles;
import dev.vedette.tools.disk.Staging;
import dev.vedette.tools.host.ServerDirectives;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The data directory that a restore writes to. Afterwards it holds the new RDB file and no AOF. A server with {@code
 * appendonly yes} then loads the RDB file and writes its own AOF; one with {@code appendonly no} leaves no outdated AOF
 * behind for a later start.
 */
final class DataDirectory {

    private final Path directory;
    private final Path dump;
    private final Path singleFileAof;
    private final Path aofDirectory;
    private final Path manifest;

    DataDirectory(Path directory, ServerDirectives config) {
        String aofName = config.getString("appendfilename");
        this.directory = directory;
        this.dump = BytePath.resolve(directory, config.getString("dbfilename"));
        this.singleFileAof = BytePath.resolve(directory, aofName);
        this.aofDirectory = BytePath.resolve(directory, config.getString("appenddirname"));
        this.manifest = BytePath.resolve(aofDirectory, aofName + DataFiles.MANIFEST_SUFFIX);
    }

    Path dump() {
        return dump;
    }

    /** Throws if the server appears to use other file names than the assumed defaults: it would load its old data. */
    void requireExpectedNames(Path source, ServerSettings settings) throws IOException, ToolException {
        boolean dumpInDoubt = !settings.namesDump() && !Files.exists(dump);
        boolean aofInDoubt = !settings.namesAof() && !Files.exists(manifest);
        for (Path entry : DurableFiles.list(directory)) {
            if (dumpInDoubt && isRdb(entry) && !name(entry).startsWith("temp-") && !Files.isSameFile(entry, source)) {
                throw unexpected(entry, dump, "--dbfilename");
            }
            if (aofInDoubt && Files.isReadable(entry)) {
                for (Path other : DataFiles.manifests(entry)) {
                    if (parent(other).equals(parent(manifest)) || !Files.isSameFile(other, source)) {
                        throw unexpected(other, manifest, "--appenddirname and --appendfilename");
                    }
                }
            }
        }
    }

    private static ToolException unexpected(Path found, Path expected, String options) {
        return ToolException.refused("found " + found + " but no " + expected
                + ", so the server may use other file names; specify them with --config, or with " + options);
    }

    private boolean isRdb(Path file) throws IOException {
        if (!Files.isRegularFile(file) || !Files.isReadable(file) || file.equals(singleFileAof)) {
            return false;
        }
        try (InputStream in = Files.newInputStream(file)) {
            return ByteText.of(in.readNBytes("REDIS0000".length())).matches("REDIS\\d{4}|VALKEY\\d{3}");
        }
    }

    /** The existing AOF files, those that a server looks for first. Another server's AOF in the same directory stays. */
    List<Path> aofFiles() throws IOException {
        List<Path> files = new ArrayList<>();
        for (Path entryPoint : List.of(singleFileAof, manifest)) {
            if (Files.exists(entryPoint, NOFOLLOW_LINKS)) {
                files.add(entryPoint);
            }
        }
        boolean shared = DataFiles.manifests(aofDirectory).stream().anyMatch(other -> !other.equals(manifest));
        for (Path file : DurableFiles.list(aofDirectory)) {
            boolean ours = !shared
                    || name(file).equals(name(singleFileAof))
                    || (name(file).startsWith(name(singleFileAof))
                            && name(file)
                                    .substring(name(singleFileAof).length())
                                    .matches("\\.\\d+\\.(base|incr)\\..*"));
            if (ours && !file.equals(manifest) && !Files.isDirectory(file)) {
                files.add(file);
            }
        }
        return files;
    }

    /** Deletes the staging directories of killed restores. The caller holds the directory's lock. */
    void deleteLeftovers() throws IOException {
        for (Path entry : DurableFiles.list(directory)) {
            if (name(entry).startsWith(Staging.prefix("restore"))) {
                Directories.delete(entry);
            }
        }
    }

    /**
     * Installs the RDB file and moves the previous data files into a new subdirectory. After a crash at any step, a server
     * loads either all of the old data or all of the new. After an error, the old files are put back.
     *
     * @return the subdirectory, or null if there were no previous files
     */
    @Nullable
    Path install(Path restored) throws IOException {
        boolean hadDump = Files.exists(dump, NOFOLLOW_LINKS);
        DurableFiles.matchAccess(restored, Files.isRegularFile(dump) ? dump : directory);
        List<Path> aofFiles = aofFiles();
        if (!hadDump && aofFiles.isEmpty()) {
            DurableFiles.publish(restored, dump);
            return null;
        }
        Path kept = DurableFiles.timestamped(directory, "replaced-", "");
        createDirectory(kept);
        if (aofFiles.stream().anyMatch(file -> file.startsWith(aofDirectory))) {
            createDirectory(keptPath(kept, aofDirectory));
        }
        if (hadDump) {
            keepDump(keptPath(kept, dump));
        }
        try {
            DurableFiles.publish(restored, dump);
            for (Path file : aofFiles) {
                DurableFiles.move(file, keptPath(kept, file));
            }
        } catch (IOException failure) {
            rollBack(kept, aofFiles, hadDump, failure);
            throw failure;
        }
        deleteIfEmpty(aofDirectory);
        return kept;
    }

    /** Returns the file among the previous ones that a server would have loaded, or null. */
    @Nullable
    Path loadedFrom(Path kept, boolean prefersAof) {
        return (prefersAof ? Stream.of(manifest, singleFileAof, dump) : Stream.of(dump, manifest, singleFileAof))
                .map(file -> keptPath(kept, file))
                .filter(Files::exists)
                .findFirst()
                .orElse(null);
    }

    private Path keptPath(Path kept, Path file) {
        return kept.resolve(directory.relativize(file));
    }

    private void createDirectory(Path created) throws IOException {
        DurableFiles.matchAccess(Files.createDirectory(created), directory);
        Fsync.parentOf(created);
    }

    /** Leaves the old file in place, so that the directory is never without an RDB file. */
    private void keepDump(Path kept) throws IOException {
        if (Files.isSymbolicLink(dump)) {
            Files.createSymbolicLink(kept, parent(dump).resolve(Files.readSymbolicLink(dump)));
        } else {
            try {
                Files.createLink(kept, dump);
            } catch (IOException | UnsupportedOperationException noHardLinks) {
                Fsync.path(Files.copy(dump, kept));
            }
        }
        Fsync.parentOf(kept);
    }

    private void rollBack(Path kept, List<Path> aofFiles, boolean hadDump, IOException cause) throws IOException {
        try {
            for (Path file : aofFiles.reversed()) {
                if (Files.exists(file, NOFOLLOW_LINKS)) {
                    Files.deleteIfExists(keptPath(kept, file));
                } else {
                    DurableFiles.move(keptPath(kept, file), file);
                }
            }
            if (hadDump) {
                DurableFiles.move(keptPath(kept, dump), dump);
                // Renaming one hard link onto another of the same file leaves both.
                Files.deleteIfExists(keptPath(kept, dump));
            } else {
                Files.deleteIfExists(dump);
            }
        } catch (IOException failure) {
            throw new IOException(
                    cause.getMessage() + "; the previous files could not all be put back and are in " + kept, failure);
        }
        deleteIfEmpty(keptPath(kept, aofDirectory));
        deleteIfEmpty(kept);
    }

    private static void deleteIfEmpty(Path directory) {
        try {
            if (Files.isDirectory(directory, NOFOLLOW_LINKS)) {
                Files.delete(directory);
            }
        } catch (IOException inUse) {
            // It is a mount point or holds other files.
        }
    }
}
