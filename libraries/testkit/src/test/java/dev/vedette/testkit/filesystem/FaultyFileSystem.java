package dev.vedette.testkit.filesystem;

import static dev.vedette.testkit.filesystem.WrappedPath.unwrap;

import dev.vedette.testkit.filesystem.FaultyDisk.Operation;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileChannel;
import java.nio.file.CopyOption;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.spi.FileSystemProvider;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.Nullable;

/** The real file system, in which directories can be {@link FaultyDisk}s. Files opened through {@code java.io} bypass it. */
public final class FaultyFileSystem extends ForwardingProvider {
    /** Makes this the JVM's default file system. Ratis can use no other. */
    public static final String JVM_OPTION =
            "-Djava.nio.file.spi.DefaultFileSystemProvider=dev.vedette.testkit.filesystem.FaultyFileSystem";

    private final Map<Path, FaultyDisk> disks = new ConcurrentHashMap<>();

    /** Called by the JVM for {@link #JVM_OPTION}. */
    public FaultyFileSystem(FileSystemProvider builtIn) {
        super(builtIn.getFileSystem(URI.create("file:///")));
    }

    /** Creates a directory that is a disk of its own. */
    public static FaultyDisk mount(Path directory) throws IOException {
        FileSystemProvider standard = FileSystems.getDefault().provider();
        FaultyFileSystem faulty = standard instanceof FaultyFileSystem own ? own : new FaultyFileSystem(standard);
        Path root = faulty.system.wrap(unwrap(Files.createDirectories(directory).toRealPath()));
        FaultyDisk disk = new FaultyDisk(root);
        faulty.disks.put(root, disk);
        return disk;
    }

    private @Nullable FaultyDisk diskOf(@Nullable Path path) {
        return path == null ? null : disks.containsKey(path) ? disks.get(path) : diskOf(path.getParent());
    }

    private void attempt(Operation operation, Path path) throws IOException {
        FaultyDisk disk = diskOf(path);
        if (disk != null) {
            disk.attempt(operation, path);
        }
    }

    @Override
    public FileChannel newFileChannel(Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
            throws IOException {
        if ((options.contains(StandardOpenOption.CREATE) || options.contains(StandardOpenOption.CREATE_NEW))
                && !Files.exists(path)) {
            attempt(Operation.CREATE, path);
        }
        FileChannel channel = delegate.newFileChannel(unwrap(path), options, attributes);
        FaultyDisk disk = diskOf(path);
        return disk == null ? channel : new FaultyChannel(disk, path, channel);
    }

    @Override
    public AsynchronousFileChannel newAsynchronousFileChannel(
            Path path, Set<? extends OpenOption> options, ExecutorService executor, FileAttribute<?>... attributes)
            throws IOException {
        return new ExecutorChannel(newFileChannel(path, options, attributes), executor);
    }

    @Override
    public void createDirectory(Path path, FileAttribute<?>... attributes) throws IOException {
        if (!Files.exists(path)) {
            attempt(Operation.CREATE, path);
        }
        delegate.createDirectory(unwrap(path), attributes);
    }

    @Override
    public void move(Path source, Path target, CopyOption... options) throws IOException {
        attempt(Operation.RENAME, target);
        delegate.move(unwrap(source), unwrap(target), options);
        FaultyDisk disk = diskOf(target);
        if (disk != null) {
            disk.renamed(source, target);
        }
    }

    @Override
    public void copy(Path source, Path target, CopyOption... options) throws IOException {
        attempt(Operation.CREATE, target);
        attempt(Operation.WRITE, target);
        delegate.copy(unwrap(source), unwrap(target), options);
    }

    @Override
    public void delete(Path path) throws IOException {
        if (Files.exists(path)) {
            attempt(Operation.DELETE, path);
        }
        delegate.delete(unwrap(path));
    }
}
