package dev.vedette.testkit.filesystem;

import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import org.jspecify.annotations.Nullable;

/** A path whose file operations go through a {@link ForwardingProvider}. */
record WrappedPath(WrappedFileSystem system, Path delegate) implements Path {
    static Path unwrap(Path path) {
        return path instanceof WrappedPath wrapped ? wrapped.delegate : path;
    }

    private @Nullable Path wrapNullable(@Nullable Path path) {
        return path == null ? null : system.wrap(path);
    }

    @Override
    public FileSystem getFileSystem() {
        return system;
    }

    @Override
    public boolean isAbsolute() {
        return delegate.isAbsolute();
    }

    @Override
    public @Nullable Path getRoot() {
        return wrapNullable(delegate.getRoot());
    }

    @Override
    public @Nullable Path getFileName() {
        return wrapNullable(delegate.getFileName());
    }

    @Override
    public @Nullable Path getParent() {
        return wrapNullable(delegate.getParent());
    }

    @Override
    public int getNameCount() {
        return delegate.getNameCount();
    }

    @Override
    public Path getName(int index) {
        return system.wrap(delegate.getName(index));
    }

    @Override
    public Path subpath(int begin, int end) {
        return system.wrap(delegate.subpath(begin, end));
    }

    @Override
    public boolean startsWith(Path other) {
        return delegate.startsWith(unwrap(other));
    }

    @Override
    public boolean endsWith(Path other) {
        return delegate.endsWith(unwrap(other));
    }

    @Override
    public Path normalize() {
        return system.wrap(delegate.normalize());
    }

    @Override
    public Path resolve(Path other) {
        return system.wrap(delegate.resolve(unwrap(other)));
    }

    @Override
    public Path relativize(Path other) {
        return system.wrap(delegate.relativize(unwrap(other)));
    }

    @Override
    public URI toUri() {
        return delegate.toUri();
    }

    @Override
    public Path toAbsolutePath() {
        return system.wrap(delegate.toAbsolutePath());
    }

    @Override
    public Path toRealPath(LinkOption... options) throws IOException {
        return system.wrap(delegate.toRealPath(options));
    }

    @Override
    public WatchKey register(WatchService watcher, WatchEvent.Kind<?>[] events, WatchEvent.Modifier... modifiers)
            throws IOException {
        return delegate.register(watcher, events, modifiers);
    }

    @Override
    public int compareTo(Path other) {
        return delegate.compareTo(unwrap(other));
    }

    @Override
    public String toString() {
        return delegate.toString();
    }
}
