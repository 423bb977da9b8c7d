package dev.vedette.testkit.filesystem;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.CompletionHandler;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;

/** Runs the operations of a blocking channel on an executor, so that Vert.x's files get the faults of a {@link FaultyChannel}. */
final class ExecutorChannel extends AsynchronousFileChannel {
    private final FileChannel delegate;
    private final ExecutorService executor;

    ExecutorChannel(FileChannel delegate, ExecutorService executor) {
        this.delegate = delegate;
        this.executor = executor;
    }

    private <V, A> void run(Callable<V> operation, A attachment, CompletionHandler<V, ? super A> handler) {
        executor.execute(() -> {
            V result;
            try {
                result = operation.call();
            } catch (Exception failure) {
                handler.failed(failure, attachment);
                return;
            }
            handler.completed(result, attachment);
        });
    }

    @Override
    public <A> void read(ByteBuffer bytes, long position, A attachment, CompletionHandler<Integer, ? super A> handler) {
        run(() -> delegate.read(bytes, position), attachment, handler);
    }

    @Override
    public Future<Integer> read(ByteBuffer bytes, long position) {
        return executor.submit(() -> delegate.read(bytes, position));
    }

    @Override
    public <A> void write(
            ByteBuffer bytes, long position, A attachment, CompletionHandler<Integer, ? super A> handler) {
        run(() -> delegate.write(bytes, position), attachment, handler);
    }

    @Override
    public Future<Integer> write(ByteBuffer bytes, long position) {
        return executor.submit(() -> delegate.write(bytes, position));
    }

    @Override
    public <A> void lock(
            long position, long size, boolean shared, A attachment, CompletionHandler<FileLock, ? super A> handler) {
        run(() -> delegate.lock(position, size, shared), attachment, handler);
    }

    @Override
    public Future<FileLock> lock(long position, long size, boolean shared) {
        return executor.submit(() -> delegate.lock(position, size, shared));
    }

    @Override
    public FileLock tryLock(long position, long size, boolean shared) throws IOException {
        return delegate.tryLock(position, size, shared);
    }

    @Override
    public long size() throws IOException {
        return delegate.size();
    }

    @Override
    public AsynchronousFileChannel truncate(long size) throws IOException {
        delegate.truncate(size);
        return this;
    }

    @Override
    public void force(boolean metadata) throws IOException {
        delegate.force(metadata);
    }

    @Override
    public boolean isOpen() {
        return delegate.isOpen();
    }

    @Override
    public void close() throws IOException {
        delegate.close();
    }
}
