package dev.vedette.search.engine.storage;

import dev.vedette.search.limits.MemoryBudget;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.lucene.store.BaseDirectory;
import org.apache.lucene.store.IOContext;
import org.apache.lucene.store.IndexInput;
import org.apache.lucene.store.IndexOutput;
import org.apache.lucene.store.NoLockFactory;
import org.apache.lucene.store.OutputStreamIndexOutput;

/**
 * A directory in memory, with large files outside the Java heap. As in a POSIX file system, a deleted file stays readable until
 * its last input is closed, and its memory is freed at that moment. Thread-safe.
 */
public final class MemoryDirectory extends BaseDirectory {

    /** Freeing native memory needs a handshake with every thread, which is too slow for the many small files of a refresh. */
    private static final int HEAP_FILE_BYTES_MAX = 256 << 10;

    private static final int OUTPUT_BUFFER_BYTES = 1024;

    private final Map<String, MemoryFile> files = new TreeMap<>();
    private final MemoryBudget budget;
    private final int heapFileBytesMax;
    private long temporaryFiles;

    public MemoryDirectory(MemoryBudget budget) {
        this(budget, HEAP_FILE_BYTES_MAX);
    }

    MemoryDirectory(MemoryBudget budget, int heapFileBytesMax) {
        super(NoLockFactory.INSTANCE);
        this.budget = budget;
        this.heapFileBytesMax = heapFileBytesMax;
    }

    @Override
    public synchronized String[] listAll() {
        return files.keySet().toArray(String[]::new);
    }

    @Override
    public void deleteFile(String name) throws IOException {
        MemoryFile file;
        synchronized (this) {
            file = file(name);
            files.remove(name);
        }
        file.release();
    }

    @Override
    public synchronized long fileLength(String name) throws IOException {
        return file(name).length();
    }

    @Override
    public synchronized IndexOutput createOutput(String name, IOContext context) throws IOException {
        ensureOpen();
        MemoryFile file = new MemoryFile(budget);
        add(name, file);
        return new OutputStreamIndexOutput(name, name, new FileOutput(file, heapFileBytesMax), OUTPUT_BUFFER_BYTES);
    }

    @Override
    public synchronized IndexOutput createTempOutput(String prefix, String suffix, IOContext context)
            throws IOException {
        return createOutput(getTempFileName(prefix, suffix, temporaryFiles++), context);
    }

    @Override
    public synchronized void rename(String source, String dest) throws IOException {
        add(dest, file(source));
        files.remove(source);
    }

    @Override
    public synchronized IndexInput openInput(String name, IOContext context) throws IOException {
        return file(name).open(name);
    }

    @Override
    public void sync(Collection<String> names) {}

    @Override
    public void syncMetaData() {}

    @Override
    public Set<String> getPendingDeletions() {
        return Set.of();
    }

    /** Deletes all files. */
    @Override
    public synchronized void close() {
        isOpen = false;
        files.values().forEach(MemoryFile::release);
        files.clear();
    }

    private void add(String name, MemoryFile file) throws FileAlreadyExistsException {
        if (files.putIfAbsent(name, file) != null) {
            throw new FileAlreadyExistsException(name);
        }
    }

    private MemoryFile file(String name) throws NoSuchFileException {
        MemoryFile file = files.get(name);
        if (file == null) {
            throw new NoSuchFileException(name);
        }
        return file;
    }
}
