package dev.vedette.process.system;

import dev.vedette.file.PrivateFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * Keeps two processes from using one {@code cluster-config-file}, and so one node id. The lock is on a file beside it,
 * because each save replaces the state file.
 */
public final class StateFileLock {

    /** Keeps the channel reachable; closing it would release the lock. */
    @SuppressWarnings("UnusedVariable")
    private static @Nullable FileChannel held;

    private StateFileLock() {}

    /** Takes the lock until the process ends. Returns false if another process holds it. */
    public static boolean acquire(Path stateFile) throws IOException {
        FileChannel channel = PrivateFiles.open(
                stateFile.resolveSibling(stateFile.getFileName() + ".lock"),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE);
        held = channel;
        return channel.tryLock() != null;
    }
}
