package dev.vedette.process.system;

import dev.vedette.machine.OperatingSystem;
import dev.vedette.machine.SystemCall;
import dev.vedette.syntax.BytePath;
import dev.vedette.syntax.ByteText;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * An advisory lock on a data directory. Servers hold it shared, since several may use one directory; tools that replace
 * data files hold it exclusively. It needs no lock file, works across containers and ends with the process. If the
 * directory cannot be opened or locked, the lock is granted but protects nothing.
 *
 * <p>Calls flock(2) directly. Java's {@code FileLock} is a POSIX lock, which cannot be exclusive on a directory and is lost
 * whenever the process closes another descriptor of that directory, as each directory fsync does.
 */
public final class DirectoryLock implements AutoCloseable {

    private static final SystemCall OPEN = new SystemCall("open");
    private static final SystemCall FLOCK = new SystemCall("flock");
    private static final SystemCall CLOSE = new SystemCall("close");

    private static final int O_RDONLY_CLOEXEC = OperatingSystem.LINUX.isCurrent() ? 0x80000 : 0x1000000;
    private static final int LOCK_SH = 1;
    private static final int LOCK_EX = 2;
    private static final int LOCK_NB = 4;

    private final AtomicInteger descriptor;

    private DirectoryLock(Path directory) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment path =
                    arena.allocateFrom(ValueLayout.JAVA_BYTE, ByteText.bytes(BytePath.text(directory) + "\0"));
            descriptor = new AtomicInteger((int) OPEN.call(path.address(), O_RDONLY_CLOEXEC, 0, 0, 0, 0));
        }
    }

    /** Takes the lock for a server. Blocks while a tool holds it. */
    public static DirectoryLock shared(Path directory) {
        DirectoryLock lock = new DirectoryLock(directory);
        var _ = lock.flock(LOCK_SH);
        return lock;
    }

    /** Takes the lock for a tool, or returns null if a server holds it. Blocks while another tool holds it. */
    public static @Nullable DirectoryLock exclusive(Path directory) {
        DirectoryLock lock = new DirectoryLock(directory);
        boolean supported = lock.flock(LOCK_SH);
        if (supported && !lock.flock(LOCK_EX | LOCK_NB)) {
            lock.close();
            return null;
        }
        return lock;
    }

    private boolean flock(int operation) {
        return FLOCK.succeeds(descriptor.get(), operation, 0);
    }

    /** Releases the lock. Idempotent and thread-safe. */
    @Override
    public void close() {
        int open = descriptor.getAndSet(-1);
        if (open >= 0) {
            var _ = CLOSE.succeeds(open, 0, 0);
        }
    }
}
