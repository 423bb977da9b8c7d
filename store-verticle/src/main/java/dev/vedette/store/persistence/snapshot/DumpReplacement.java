package dev.vedette.store.persistence.snapshot;

import dev.vedette.file.PortableFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Orders replacements of the server's dump file. Each dump takes a sequence number at its snapshot point, so an older
 * dump never replaces a newer one, whichever finishes first. Thread-safe.
 */
final class DumpReplacement {

    /** Not guarded by the lock, which a rename holds while the disk may be frozen. */
    private final AtomicLong lastNumber = new AtomicLong();

    private long inPlace;

    /** Returns the sequence number for a dump whose snapshot point is now. */
    long number() {
        return lastNumber.incrementAndGet();
    }

    /**
     * Renames an fsynced temporary file to the dump.
     *
     * @return false, without renaming, if a newer dump is already in place
     */
    synchronized boolean put(Path temporary, Path dump, long number) throws IOException {
        if (number < inPlace) {
            return false;
        }
        PortableFiles.replace(temporary, dump);
        inPlace = number;
        return true;
    }
}
