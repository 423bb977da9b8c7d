package dev.vedette.tools.datafile;

import static dev.vedette.tools.disk.DurableFiles.name;

import dev.vedette.file.FlushCopy;
import dev.vedette.info.InfoFields;
import dev.vedette.syntax.BytePath;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Quoting;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.disk.DurableFiles;
import dev.vedette.tools.host.ServerDirectives;
import dev.vedette.tools.host.ServerEngine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The files that hold one data set, in load order: a single RDB or AOF file, or the files that a manifest lists.
 *
 * @param path the single file or the manifest
 */
public record DataFiles(Path path, boolean hasManifest, List<Part> parts) {

    public static final String MANIFEST_SUFFIX = ".manifest";
    private static final long MANIFEST_BYTES_MAX = 16 << 20;

    /**
     * One file.
     *
     * @param sequence its number in the manifest
     * @param bytesMax the length after which the file no longer belongs to this data set
     */
    public record Part(Path file, long sequence, boolean isBase, long bytesMax) {
        public Part(Path file, long sequence, boolean isBase) {
            this(file, sequence, isBase, Long.MAX_VALUE);
        }
    }

    /** Returns the manifests and single files at a path, which may be a file, an AOF directory or a data directory. */
    public static List<Path> find(Path path, ServerDirectives config) throws IOException, ToolException {
        if (Files.isRegularFile(path)) {
            return List.of(path);
        }
        if (!Files.isDirectory(path)) {
            throw Files.notExists(path)
                    ? new NoSuchFileException(path.toString())
                    : new IOException(Files.exists(path) ? "Not a regular file or directory" : "Permission denied");
        }
        List<Path> found = new ArrayList<>(manifestsOfAofDirectory(path));
        if (found.isEmpty()) {
            found.addAll(manifestsOfAofDirectory(BytePath.resolve(path, config.getString("appenddirname"))));
            for (String directive : List.of("appendfilename", "dbfilename")) {
                Path file = BytePath.resolve(path, config.getString(directive));
                if (Files.isRegularFile(file)) {
                    found.add(file);
                }
            }
        }
        if (found.isEmpty()) {
            throw ToolException.failed(path + " contains no AOF manifest and no "
                    + ByteText.decode(config.getString("dbfilename")) + "; specify a file");
        }
        return found;
    }

    private static List<Path> manifestsOfAofDirectory(Path directory) throws IOException, ToolException {
        List<Path> manifests = manifests(directory);
        if (manifests.isEmpty() && DurableFiles.list(directory).stream().anyMatch(DataFiles::isNamedAsPart)) {
            throw ToolException.damaged(directory + " contains AOF files, but their manifest is missing");
        }
        return manifests;
    }

    /** Whether the file is named like a base or incremental file of a multi-part AOF. */
    public static boolean isNamedAsPart(Path file) {
        return name(file).matches(".*\\.\\d+\\.(base\\.rdb|base\\.aof|incr\\.aof)");
    }

    public static List<Path> manifests(Path directory) throws IOException {
        return DurableFiles.list(directory).stream()
                .filter(file ->
                        name(file).endsWith(MANIFEST_SUFFIX) && !name(file).startsWith("temp-"))
                .toList();
    }

    /** Returns the manifest next to the file that lists it, or null. */
    public static @Nullable Path manifestListing(Path file) throws IOException, ToolException {
        for (Path manifest : manifests(DurableFiles.parent(file))) {
            if (name(file).startsWith(name(manifest).replace(MANIFEST_SUFFIX, ""))
                    && of(manifest).parts().stream()
                            .anyMatch(part -> name(part.file()).equals(name(file)))) {
                return manifest;
            }
        }
        return null;
    }

    /** Returns whether a server would load no file after this one. A single file may be a part of a larger AOF. */
    boolean isLast(Part part) throws IOException, ToolException {
        if (hasManifest) {
            return part.equals(parts.getLast());
        }
        Path manifest = manifestListing(path);
        return manifest == null
                ? !name(path).contains(".base.")
                : name(of(manifest).parts().getLast().file()).equals(name(path));
    }

    /** Reads a manifest, or wraps a single file. */
    public static DataFiles of(Path path) throws IOException, ToolException {
        if (!name(path).endsWith(MANIFEST_SUFFIX)) {
            return new DataFiles(path, false, List.of(new Part(path, 1, true)));
        }
        if (Files.size(path) > MANIFEST_BYTES_MAX) {
            throw ToolException.damaged(path + " is too large to be an AOF manifest");
        }
        ServerEngine.AofListing manifest = ServerEngine.get().parseManifest(ByteText.of(Files.readAllBytes(path)));
        if (manifest.error() != null) {
            throw ToolException.damaged(path + ": damaged at " + manifest.error());
        }
        Path directory = path.resolveSibling("");
        List<Part> parts = new ArrayList<>();
        for (ServerEngine.AofPart part : manifest.parts()) {
            if (part.file().indexOf('\0') >= 0) {
                throw ToolException.damaged(path + ": damaged: a file name contains a zero byte");
            }
            parts.add(new Part(BytePath.resolve(directory, part.file()), part.number(), part.isBase()));
        }
        Path length = directory.resolve(FlushCopy.LENGTH_FILE);
        if (Files.exists(length) && !parts.isEmpty()) {
            long bytes =
                    InfoFields.whole(ByteText.of(Files.readAllBytes(length)).strip(), -1);
            Part last = parts.removeLast();
            if (bytes < 0 || bytes > last.file().toFile().length()) {
                throw ToolException.damaged(length + " does not have a length within " + name(last.file()));
            }
            parts.add(new Part(last.file(), last.sequence(), last.isBase(), bytes));
        }
        return new DataFiles(path, true, parts.size() == 1 ? List.of(beforeUpgrade(path, parts.getFirst())) : parts);
    }

    /** A server that upgrades a single-file AOF writes the manifest first. If it stopped then, the file has not been moved. */
    private static Part beforeUpgrade(Path manifest, Part part) {
        Path old = DurableFiles.parent(manifest).normalize().resolveSibling(name(part.file()));
        boolean interrupted = part.isBase()
                && name(manifest).equals(name(old) + MANIFEST_SUFFIX)
                && Files.notExists(part.file())
                && Files.isRegularFile(old);
        return interrupted ? new Part(old, part.sequence(), true) : part;
    }

    /** Encodes a manifest with Redis's fields only. Without a replication position, a server starts a new history. */
    public static byte[] plainManifest(List<Part> parts) {
        StringBuilder text = new StringBuilder();
        for (Part part : parts) {
            text.append("file ")
                    .append(Quoting.word(ByteText.encode(name(part.file()))))
                    .append(" seq ")
                    .append(part.sequence())
                    .append(part.isBase() ? " type b\n" : " type i\n");
        }
        return ByteText.bytes(text.toString());
    }
}
