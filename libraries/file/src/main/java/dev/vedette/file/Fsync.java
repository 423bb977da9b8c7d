package dev.vedette.file;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;

/** Fsyncs files and directories by path. Every call blocks. */
public final class Fsync {

    private Fsync() {}

    /** Fsyncs a file's content and metadata, or a directory's entries. Windows has no directory fsync. */
    public static void path(Path path) throws IOException {
        PortableFiles.fsync(path);
    }

    /** Fsyncs the directory that contains the file. Without this, a power loss can undo a create, rename or delete. */
    public static void parentOf(Path file) throws IOException {
        path(parent(file));
    }

    public static Path parent(Path file) {
        return Objects.requireNonNullElse(file.toAbsolutePath().getParent(), file);
    }
}
