package dev.vedette.store.persistence.snapshot;

import dev.vedette.file.PrivateFiles;
import dev.vedette.keyspace.Keyspace;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.state.disk.PersistenceState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.zip.Checksum;
import org.jspecify.annotations.Nullable;

/** Writes a snapshot in the background as the base file of an AOF. */
public final class BaseFile implements SnapshotSink {

    private final TemporaryFile file;

    private final Checksum checksum;

    private BaseFile(TemporaryFile file, Checksum checksum) {
        this.checksum = checksum;
        this.file = file;
    }

    /**
     * Starts a snapshot of the current dataset. Call on the event loop, between commands.
     *
     * @param checksum is updated with the file's content, on the writing thread
     * @param ended called on the event loop with null once the file is fsynced, or with the failure; an {@link
     *     InterruptedException} means that it was cancelled
     * @return an action that cancels the snapshot
     */
    public static Runnable write(
            Keyspace keyspace,
            ServerConfig config,
            PersistenceState state,
            SnapshotEnvironment environment,
            Path file,
            Checksum checksum,
            Consumer<@Nullable Throwable> ended) {
        Snapshot snapshot = Snapshot.of(
                keyspace,
                DumpStyle.now(config, state, keyspace, environment, null, true),
                new BaseFile(
                        new TemporaryFile(file, config.getBool("aof-rewrite-incremental-fsync"), environment.log()),
                        checksum),
                environment,
                keys -> {},
                ended);
        snapshot.start();
        return snapshot::cancel;
    }

    @Override
    public boolean canWait() {
        return true;
    }

    @Override
    public void open() throws IOException {
        Path folder = file.path().getParent();
        if (folder != null) {
            PrivateFiles.createDirectories(folder);
        }
        file.open();
    }

    @Override
    public void write(byte[] array, int offset, int length) throws IOException {
        file.write(array, offset, length);
        checksum.update(array, offset, length);
    }

    @Override
    public void complete() throws IOException {
        file.sync();
        file.keep();
    }

    @Override
    public void discard() {
        file.discard();
    }
}
