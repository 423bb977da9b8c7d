package dev.vedette.testkit.filesystem;

import static dev.vedette.testkit.filesystem.WrappedPath.unwrap;

import java.io.IOException;
import java.net.URI;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.Channel;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.CopyOption;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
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
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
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
public final class WindowsRules extends ForwardingProvider {
    /** Applies the rules to a JVM's default file system. Ratis and Vert.x can use no other. */
    public static final String JVM_OPTION =
            "-Djava.nio.file.spi.DefaultFileSystemProvider=dev.vedette.testkit.filesystem.WindowsRules";

    private final Map<Channel, Path> openFiles = new HashMap<>();

    /** Called by the JVM for {@link #JVM_OPTION}. */
    public WindowsRules(FileSystemProvider builtIn) {
        this(builtIn.getFileSystem(URI.create("file:///")));
    }

    private WindowsRules(FileSystem wrapped) {
        super(wrapped);
    }

    /** Returns a view of the file system that follows the rules. */
    public static FileSystem applyTo(FileSystem wrapped) {
        return new WindowsRules(wrapped).system;
    }

    @Override
    Set<String> views(Set<String> wrapped) {
        return Set.of("basic");
    }

    @Override
    void checkPath(Path path) {
        for (Path name : path) {
            if (name.toString().matches(".*[<>:\"|?*].*")) {
                throw new InvalidPathException(path.toString(), "Illegal character");
            }
        }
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
}
