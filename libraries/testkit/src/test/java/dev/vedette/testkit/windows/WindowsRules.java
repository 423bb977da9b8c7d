package dev.vedette.testkit.windows;

import static dev.vedette.testkit.windows.WrappedPath.unwrap;

import java.io.IOException;
import java.net.URI;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.Channel;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.spi.FileSystemProvider;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * Adds Windows's refusals to a file system. Files opened through {@code java.io} bypass them.
 *
 * <ul>
 *   <li>A directory cannot be opened, and so cannot be fsynced.
 *   <li>There are no {@code unix} or {@code posix} attributes.
 *   <li>An open file can be renamed or deleted, but not replaced.
 *   <li>A deleted file keeps its name until it is closed.
 *   <li>A directory with an open file can be neither renamed nor deleted.
 * </ul>
 */
public final class WindowsRules extends FileSystemProvider {
    /** Applies the rules to a JVM's default file system. Ratis and Vert.x can use no other. */
    public static final String JVM_OPTION =
            "-Djava.nio.file.spi.DefaultFileSystemProvider=dev.vedette.testkit.windows.WindowsRules";

    private final FileSystemProvider delegate;
    private final WrappedFileSystem system;
    private final Map<Channel, Path> openFiles = new HashMap<>();

    /** Called by the JVM for {@link #JVM_OPTION}. */
    public WindowsRules(FileSystemProvider builtIn) {
        this(builtIn.getFileSystem(URI.create("file:///")));
    }

    private WindowsRules(FileSystem wrapped) {
        delegate = wrapped.provider();
        system = new WrappedFileSystem(this, wrapped);
    }

    /** Returns a view of the file system that follows the rules. */
    public static FileSystem applyTo(FileSystem wrapped) {
        return new WindowsRules(wrapped).system;
    }

    /** Returns whether the file, or any file under the directory, is open. */
    private boolean isInUse(Path path) {
        openFiles.keySet().removeIf(channel -> !channel.isOpen());
        return openFiles.values().stream().anyMatch(open -> open.startsWith(path.toAbsolutePath()));
    }

    private static void denyIf(boolean condition, Path path) throws AccessDeniedException {
        if (condition) {
            throw new AccessDeniedException(path.toString());
        }
    }

    private static void checkAttribute(String name) {
        if (name.startsWith("unix:") || name.startsWith("posix:")) {
            throw new UnsupportedOperationException(name + " is not available");
        }
    }

    private static void checkAttributes(FileAttribute<?>[] attributes) {
        for (FileAttribute<?> attribute : attributes) {
            checkAttribute(attribute.name());
        }
    }

    private void checkOpen(Path path, FileAttribute<?>[] attributes) throws IOException {
        checkAttributes(attributes);
        denyIf(Files.isDirectory(path) || (isInUse(path) && !Files.exists(path)), path);
    }

    private <T extends Channel> T track(Path path, T channel) {
        openFiles.put(channel, path.toAbsolutePath());
        return channel;
    }

    @Override
    public synchronized FileChannel newFileChannel(
            Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes) throws IOException {
        checkOpen(path, attributes);
        return track(path, delegate.newFileChannel(unwrap(path), options));
    }

    @Override
    public synchronized AsynchronousFileChannel newAsynchronousFileChannel(
            Path path, Set<? extends OpenOption> options, ExecutorService executor, FileAttribute<?>... attributes)
            throws IOException {
        checkOpen(path, attributes);
        return track(path, delegate.newAsynchronousFileChannel(unwrap(path), options, executor));
    }

    @Override
    public SeekableByteChannel newByteChannel(
            Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes) throws IOException {
        return newFileChannel(path, options, attributes);
    }

    @Override
    public synchronized void move(Path source, Path target, CopyOption... options) throws IOException {
        denyIf(isInUse(target) || (Files.isDirectory(source) && isInUse(source)), target);
        delegate.move(unwrap(source), unwrap(target), options);
        openFiles.replaceAll((_, open) -> open.equals(source.toAbsolutePath()) ? target.toAbsolutePath() : open);
    }

    @Override
    public synchronized void copy(Path source, Path target, CopyOption... options) throws IOException {
        denyIf(isInUse(target), target);
        delegate.copy(unwrap(source), unwrap(target), options);
    }

    @Override
    public synchronized void delete(Path path) throws IOException {
        denyIf(isInUse(path) && !Files.isRegularFile(path), path);
        delegate.delete(unwrap(path));
    }

    @Override
    public void createDirectory(Path path, FileAttribute<?>... attributes) throws IOException {
        checkAttributes(attributes);
        delegate.createDirectory(unwrap(path));
    }

    @Override
    public <V extends FileAttributeView> @Nullable V getFileAttributeView(
            Path path, Class<V> type, LinkOption... options) {
        return type == PosixFileAttributeView.class ? null : delegate.getFileAttributeView(unwrap(path), type, options);
    }

    @Override
    public <A extends BasicFileAttributes> A readAttributes(Path path, Class<A> type, LinkOption... options)
            throws IOException {
        checkAttribute(type == PosixFileAttributes.class ? "posix:*" : "basic:*");
        return delegate.readAttributes(unwrap(path), type, options);
    }

    @Override
    public Map<String, Object> readAttributes(Path path, String names, LinkOption... options) throws IOException {
        checkAttribute(names);
        return delegate.readAttributes(unwrap(path), names, options);
    }

    @Override
    public void setAttribute(Path path, String name, Object value, LinkOption... options) throws IOException {
        checkAttribute(name);
        delegate.setAttribute(unwrap(path), name, value, options);
    }

    @Override
    public DirectoryStream<Path> newDirectoryStream(Path path, DirectoryStream.Filter<? super Path> filter)
            throws IOException {
        try (DirectoryStream<Path> entries =
                delegate.newDirectoryStream(unwrap(path), entry -> filter.accept(system.wrap(entry)))) {
            return new Listing(StreamSupport.stream(entries.spliterator(), false)
                    .map(system::wrap)
                    .toList());
        }
    }

    @Override
    public void checkAccess(Path path, AccessMode... modes) throws IOException {
        delegate.checkAccess(unwrap(path), modes);
    }

    @Override
    public boolean isSameFile(Path first, Path second) throws IOException {
        return delegate.isSameFile(unwrap(first), unwrap(second));
    }

    @Override
    public boolean isHidden(Path path) throws IOException {
        return delegate.isHidden(unwrap(path));
    }

    @Override
    public FileStore getFileStore(Path path) throws IOException {
        return delegate.getFileStore(unwrap(path));
    }

    @Override
    public String getScheme() {
        return delegate.getScheme();
    }

    @Override
    public FileSystem newFileSystem(URI uri, Map<String, ?> environment) {
        throw new UnsupportedOperationException();
    }

    @Override
    public FileSystem getFileSystem(URI uri) {
        return system;
    }

    @Override
    public Path getPath(URI uri) {
        return system.wrap(delegate.getPath(uri));
    }

    private record Listing(List<Path> entries) implements DirectoryStream<Path> {
        @Override
        public Iterator<Path> iterator() {
            return entries.iterator();
        }

        @Override
        public void close() {}
    }
}
