package dev.vedette.store.persistence.snapshot;

import static java.lang.System.Logger.Level.ERROR;
import static java.lang.System.Logger.Level.WARNING;

import dev.vedette.file.ConfigurationFile;
import dev.vedette.store.persistence.snapshot.DumpLoader.Outcome;
import dev.vedette.store.persistence.snapshot.DumpLoader.Purpose;
import dev.vedette.store.platform.thread.BackgroundPace;
import dev.vedette.wire.rdb.RdbFormatException;
import dev.vedette.wire.rdb.RdbReader;
import dev.vedette.wire.rdb.RdbSource;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/** Reads one RDB on a worker thread. On failure it logs Redis's messages and returns the reason. */
final class DumpReading {

    /** Processes the RDB's entries. */
    interface Pass {
        /** Reads a few entries. Returns false at the end of the RDB or after cancellation. */
        boolean next(RdbReader reader) throws IOException;

        /** Called after the last entry. */
        void end() throws IOException;

        /** Reports the number of bytes consumed so far, also inside a large value. */
        default void advanced(long bytes) throws IOException {}

        /** Frees temporary memory. Called last, whatever the outcome. */
        default void close() {}
    }

    private final Purpose purpose;
    private final boolean verifyChecksum;
    private final System.Logger log;
    private volatile boolean cancelled;

    DumpReading(Purpose purpose, boolean verifyChecksum, System.Logger log) {
        this.purpose = purpose;
        this.verifyChecksum = verifyChecksum;
        this.log = log;
    }

    /** Stops reading as soon as possible. Thread-safe. */
    void cancel() {
        cancelled = true;
    }

    boolean isCancelled() {
        return cancelled;
    }

    /** Reads a complete file. Returns null on success, or the failure. */
    @Nullable
    Outcome file(Path file, Pass pass) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            return read(RdbSource.of(channel), pass, true, false);
        } catch (NoSuchFileException none) {
            return new Outcome.NoFile();
        } catch (IOException unreadable) {
            return fatal(ConfigurationFile.reason(unreadable));
        }
    }

    /** Reads a file that is still being received, and closes the source. Returns null on success, or the failure. */
    @Nullable
    Outcome arriving(RdbSource file, Pass pass) {
        try (file) {
            return read(file, pass, true, true);
        } catch (IOException unclosed) {
            return fatal(ConfigurationFile.reason(unclosed));
        }
    }

    /** Reads from the master's socket, and closes the source. Returns null on success, or the failure. */
    @Nullable
    Outcome stream(RdbSource socket, Pass pass) {
        try (socket) {
            return read(socket, pass, false, false);
        } catch (IOException unclosed) {
            return fatal(ConfigurationFile.reason(unclosed));
        }
    }

    private Outcome fatal(String reason) {
        if (purpose.isStart()) {
            log.log(WARNING, "Fatal error loading the DB: " + reason + ". Exiting.");
        }
        return new Outcome.Failed(reason);
    }

    private @Nullable Outcome read(RdbSource source, Pass pass, boolean isFile, boolean grows) {
        Supervised input = new Supervised(source, pass);
        RdbReader reader = new RdbReader(input, verifyChecksum);
        try {
            boolean more = true;

            while (more) {
                more = pass.next(reader);
                input.pace();
            }
            pass.end();
            if (grows) {
                awaitEnd(source);
            }
            return cancelled ? new Outcome.Cancelled() : null;
        } catch (RdbFormatException bad) {
            return cancelled ? new Outcome.Cancelled() : malformed(bad, isFile);
        } catch (FatalDumpException fatal) {
            log.log(WARNING, fatal.getMessage());
            return new Outcome.Failed(fatal.getMessage());
        } catch (IOException broken) {
            return cancelled ? new Outcome.Cancelled() : brokeOff(reader, broken, isFile);
        } catch (OutOfMemoryError full) {
            String reason = "Not enough memory for the data set: " + full.getMessage();
            log.log(WARNING, reason);
            return new Outcome.Failed(reason);
        } catch (RuntimeException | Error bug) {
            log.log(ERROR, "Bug while loading a dump", bug);
            return new Outcome.Failed(String.valueOf(bug));
        } finally {
            pass.close();
        }
    }

    /** Applies cancellation, pacing and progress reports to each read, because one value can be gigabytes long. */
    private final class Supervised implements RdbSource {
        private final RdbSource source;
        private final Pass pass;
        private final BackgroundPace pace = new BackgroundPace();
        private long bytes;

        Supervised(RdbSource source, Pass pass) {
            this.source = source;
            this.pass = pass;
        }

        void pace() {
            if (purpose.comesFromMaster()) {
                pace.step();
            }
        }

        @Override
        public int fill(byte[] array, int offset, int length) throws IOException {
            if (cancelled) {
                throw new InterruptedIOException("cancelled");
            }
            pace();
            pass.advanced(bytes);
            int count = source.fill(array, offset, length);
            bytes += Math.max(0, count);
            return count;
        }
    }

    /** Waits for the end of the transfer, which may come after the RDB's own end marker. */
    private static void awaitEnd(RdbSource arriving) throws IOException {
        byte[] behind = new byte[1024];
        while (arriving.fill(behind, 0, behind.length) >= 0) {
            // Redis also ignores bytes after the end of an RDB.
        }
    }

    private Outcome malformed(RdbFormatException bad, boolean isFile) {
        String text = String.valueOf(bad.getMessage());
        switch (bad.kind()) {
            case SIGNATURE, VERSION -> {
                log.log(WARNING, text);
                Outcome invalid = fatal("Invalid argument");
                return purpose.isStart() ? invalid : new Outcome.Failed(text);
            }
            case UNEXPECTED_EOF -> log.log(WARNING, "Short read or OOM loading DB. Unrecoverable error, aborting now.");
            case CHECKSUM -> {
                log.log(WARNING, text);
                text = "Internal error in RDB reading offset " + bad.offset() + " -> RDB CRC error";
            }
            case CORRUPT -> {}
        }
        if (isFile) {
            log.log(WARNING, text);
            if (purpose.isStart()) {
                log.log(WARNING, "Terminating server after rdb file reading failure.");
            }
        } else if (bad.kind() == RdbFormatException.Kind.UNEXPECTED_EOF) {
            log.log(
                    WARNING,
                    text + ". Failure loading rdb format from socket, assuming connection error, resuming operation.");
        } else {
            log.log(WARNING, text + ". Failure loading rdb format");
        }
        return new Outcome.Failed(text);
    }

    private Outcome brokeOff(RdbReader reader, IOException broken, boolean isFile) {
        String reason = ConfigurationFile.reason(broken);
        log.log(WARNING, "Short read or OOM loading DB. Unrecoverable error, aborting now.");
        log.log(
                WARNING,
                "Internal error in RDB reading offset " + reader.position() + " -> " + reason
                        + (isFile
                                ? ""
                                : ". Failure loading rdb format from socket, assuming connection error,"
                                        + " resuming operation."));
        return isFile ? new Outcome.Failed(reason) : new Outcome.CutOff(reason);
    }
}
