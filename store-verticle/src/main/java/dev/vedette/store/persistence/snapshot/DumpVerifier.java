package dev.vedette.store.persistence.snapshot;

import dev.vedette.machine.MemoryBounds;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.wire.rdb.RdbFormatException;
import dev.vedette.wire.rdb.RdbReader;
import dev.vedette.wire.rdb.RdbSource;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.ResourceBundle;
import org.jspecify.annotations.Nullable;

/** Applies the loader's checks to an RDB file outside a server: duplicate keys and members, inconsistent streams. Blocks. */
public final class DumpVerifier {

    /**
     * The reason why a server would refuse the file, and the offset at which it would notice.
     *
     * @param isDamage false if a server with other settings or modules could load the file
     */
    public record Problem(long offset, String reason, boolean isDamage) {}

    /** The file may be meant for a larger machine than this one. */
    private static final MemoryBounds UNBOUNDED = new MemoryBounds(Long.MAX_VALUE, Long.MAX_VALUE);

    private static final long KEYS_PER_PASS = 2_000_000;

    /** Keeps the time linear in the file's size. Beyond this, each pass takes more keys. */
    private static final int PASSES_MAX = 8;

    private DumpVerifier() {}

    /**
     * Returns a problem, or null if there is none. Does not verify the checksum.
     *
     * @param keys the number of keys in the file. A file with many is read several times, to save memory.
     */
    public static @Nullable Problem verify(FileChannel file, long keys, ServerConfig config) throws IOException {
        System.Logger log = new SilentLog();
        int passes = Math.clamp(Math.ceilDiv(keys, KEYS_PER_PASS), 1, PASSES_MAX);
        Problem problem = null;
        for (int pass = 0; pass < passes && problem == null; pass++) {
            DumpCheck check =
                    new DumpCheck(config, UNBOUNDED, new DumpReading(DumpLoader.Purpose.FULL_SYNC, false, log), log);
            check.selectPartition(pass, passes);
            problem = read(file, check);
            if (problem == null && check.isUnsure()) {
                problem = read(file, check.again());
            }
        }
        return problem;
    }

    private static @Nullable Problem read(FileChannel file, DumpCheck check) throws IOException {
        RdbReader reader = new RdbReader(RdbSource.of(file.position(0)), false);
        try {
            reader.read(check);
            return null;
        } catch (RdbFormatException invalid) {
            return new Problem(reader.position(), invalid.getMessage(), !invalid.isUnsupported());
        } catch (FatalDumpException refused) {
            return new Problem(
                    reader.position(),
                    refused.getMessage().replaceAll("^FATAL: |\\. Exiting$", ""),
                    refused.isDamage());
        } finally {
            check.release();
        }
    }

    /** The result carries the reason, so the loader's log lines are not needed. */
    private static final class SilentLog implements System.Logger {
        @Override
        public String getName() {
            return "verifier";
        }

        @Override
        public boolean isLoggable(Level level) {
            return false;
        }

        @Override
        public void log(
                Level level, @Nullable ResourceBundle bundle, @Nullable String message, @Nullable Throwable thrown) {}

        @Override
        public void log(
                Level level,
                @Nullable ResourceBundle bundle,
                @Nullable String format,
                @Nullable Object @Nullable ... arguments) {}
    }
}
