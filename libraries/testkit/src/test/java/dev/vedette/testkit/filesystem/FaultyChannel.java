package dev.vedette.testkit.filesystem;

import dev.vedette.testkit.filesystem.FaultyDisk.Operation;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;

/** An open file on a {@link FaultyDisk}. A failed write stores only a part of its bytes. */
final class FaultyChannel extends FileChannel {
    private final FaultyDisk disk;
    private final Path path;
    private final FileChannel delegate;

    FaultyChannel(FaultyDisk disk, Path path, FileChannel delegate) {
        this.disk = disk;
        this.path = path;
        this.delegate = delegate;
    }

    @Override
    public int write(ByteBuffer bytes, long position) throws IOException {
        try {
            disk.attempt(Operation.WRITE, path);
        } catch (IOException failure) {
            delegate.write(bytes.slice(bytes.position(), disk.tornLength(path, bytes.remaining())), position);
            throw failure;
        }
        return delegate.write(bytes, position);
    }

    @Override
    public int write(ByteBuffer bytes) throws IOException {
        long position = position();
        int written = write(bytes, position);
        delegate.position(position + written);
        return written;
    }

    @Override
    public long write(ByteBuffer[] buffers, int offset, int length) throws IOException {
        long written = 0;
        for (int i = offset; i < offset + length; i++) {
            written += write(buffers[i]);
        }
        return written;
    }

    @Override
    public long transferFrom(ReadableByteChannel source, long position, long count) throws IOException {
        disk.attempt(Operation.WRITE, path);
        return delegate.transferFrom(source, position, count);
    }

    /** The disk only records the call, which keeps thousands of them fast. */
    @Override
    public void force(boolean metadata) throws IOException {
        disk.attempt(Operation.FSYNC, path);
    }

    @Override
    public FileChannel truncate(long size) throws IOException {
        if (size < size()) {
            disk.attempt(Operation.TRUNCATE, path);
        }
        delegate.truncate(size);
        return this;
    }

    @Override
    public int read(ByteBuffer bytes) throws IOException {
        return delegate.read(bytes);
    }

    @Override
    public int read(ByteBuffer bytes, long position) throws IOException {
        return delegate.read(bytes, position);
    }

    @Override
    public long read(ByteBuffer[] buffers, int offset, int length) throws IOException {
        return delegate.read(buffers, offset, length);
    }

    @Override
    public long position() throws IOException {
        return delegate.position();
    }

    @Override
    public FileChannel position(long position) throws IOException {
        delegate.position(position);
        return this;
    }

    @Override
    public long size() throws IOException {
        return delegate.size();
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
        return delegate.transferTo(position, count, target);
    }

    @Override
    public MappedByteBuffer map(MapMode mode, long position, long size) throws IOException {
        return delegate.map(mode, position, size);
    }

    @Override
    public FileLock lock(long position, long size, boolean shared) throws IOException {
        return delegate.lock(position, size, shared);
    }

    @Override
    public FileLock tryLock(long position, long size, boolean shared) throws IOException {
        return delegate.tryLock(position, size, shared);
    }

    @Override
    protected void implCloseChannel() throws IOException {
        delegate.close();
    }
}
