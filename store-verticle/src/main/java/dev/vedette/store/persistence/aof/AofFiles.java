package dev.vedette.store.persistence.aof;

import static java.lang.System.Logger.Level.INFO;

import dev.vedette.file.FlushCopy;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The AOF directory while the server writes to it. Owned by the {@link AofWriter} thread; every method may block.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>The files in the on-disk manifest always replay to a past state of the dataset. An incremental file that needs a new
 *       base is <em>detached</em>: it joins the manifest together with that base, in {@link #install}.
 *   <li>Nothing is appended while the on-disk manifest may be out of date. Writes therefore never land under an old
 *       replication ID, or in a file that is not the last one.
 * </ul>
 */
final class AofFiles {

    /** The rewrite ID in effect when no open incremental file holds all changes since a snapshot. */
    static final long NO_REWRITE = 0;

    private final AofDisk disk;
    /** {@code appendfilename}. */
    private final String name;

    private final System.Logger log;

    private Manifest manifest = Manifest.EMPTY;
    /** True once the manifest has been read from disk. An unreadable manifest is never overwritten. */
    private boolean manifestRead;
    /** True while the on-disk manifest may differ from {@link #manifest} and {@link #history}. */
    private boolean manifestStale;

    /** Checksums of the files that no longer grow, by name. */
    private final Map<String, Checksum> checksums = new HashMap<>();

    private @Nullable AofHistory history;
    private @Nullable CheckpointFile checkpoints;

    private AofDisk.@Nullable File out;
    private boolean detached;
    /** The rewrite for which the open file was started. */
    private long rewriteId = NO_REWRITE;

    private Checkpoint written = Checkpoint.empty(0);
    private Checkpoint marked = written;
    private long forcedBytes;
    private boolean damaged;

    AofFiles(AofDisk disk, String name, System.Logger log) {
        this.disk = disk;
        this.name = name;
        this.log = log;
    }

    /** Reads the manifest on first use, and deletes a detached file that an earlier process left behind. */
    private void readManifest() throws IOException {
        if (!manifestRead) {
            disk.createDirectory();
            manifest = Manifest.read(disk, name);
            disk.delete(detachedName());
            manifestRead = true;
        }
    }

    boolean isOpen() {
        return out != null;
    }

    boolean isDetached() {
        return detached;
    }

    private String detachedName() {
        return "temp-" + name + ".incr";
    }

    private String nextIncrementName(Manifest of) {
        return name + "." + (of.lastIncrement() + 1) + ".incr.aof";
    }

    private AofDisk.File out() throws IOException {
        if (out == null) {
            throw new IOException("no incremental file is open");
        }
        return out;
    }

    // ------------------------------------------------------------------ opening and closing

    /**
     * Opens the last incremental file of a loaded AOF, or creates the first one. {@link #updateManifest} is due next.
     *
     * @param loaded checksums of the loaded files, by name
     * @param offset the replication offset at the end of the files
     * @param verbatimBytes how many bytes at the end of the last file are known to equal the replication stream
     */
    void resume(Map<String, Checksum> loaded, @Nullable AofHistory current, long offset, long verbatimBytes)
            throws IOException {
        readManifest();
        boolean isNew = manifest.increments().isEmpty();
        Manifest next = isNew ? manifest.withIncrement(nextIncrementName(manifest)) : manifest;
        String file = next.increments().getLast().file();
        out = disk.open(file, isNew);
        manifestStale = isNew || current != null || next.position() != null;
        manifest = next;
        history = current;
        checksums.putAll(loaded);
        Checksum content = loaded.getOrDefault(file, Checksum.EMPTY);
        written = new Checkpoint(content, offset - content.length(), content.length() - verbatimBytes);
        forcedBytes = content.length();
        log.log(INFO, (isNew ? "Creating" : "Opening") + " AOF incr file " + file + " on server start");
    }

    /**
     * Switches to a new incremental file at the snapshot point of a rewrite. On failure the previous file stays open.
     *
     * @param id identifies the rewrite, for {@link #install}
     * @param head commands that the loader needs first and that are not part of the stream
     * @param detach true if the existing files do not replay up to the snapshot point
     * @param offset the replication offset at the snapshot point
     */
    void rotate(long id, byte[] head, boolean detach, @Nullable AofHistory current, long offset) throws IOException {
        readManifest();
        String file = detach ? detachedName() : nextIncrementName(manifest);
        Checkpoint start = Checkpoint.empty(offset).plus(Checksum.of(ByteBuffer.wrap(head)), 0);
        AofDisk.File created = disk.open(file, true);
        try {
            created.append(ByteBuffer.wrap(head));
            if (!detach) {
                force(); // the new file must never survive a power loss without the end of the previous one
                checksums.put(manifest.increments().getLast().file(), written.content());
                persist(positioned(manifest.withIncrement(file), current, start));
            }
        } catch (IOException e) {
            created.close();
            throw e;
        }
        AofDisk.File previous = out;
        out = created;
        rewriteId = id;
        detached = detach;
        history = current;
        written = start;
        forcedBytes = 0;
        log.log(INFO, "Creating AOF incr file " + file + " on background rewrite");
        if (previous != null) {
            previous.close();
        }
    }

    /** Closes the open file without an fsync. Nothing is written until the next {@link #rotate}. */
    void suspend() throws IOException {
        rewriteId = NO_REWRITE;
        boolean wasDetached = detached;
        detached = false;
        try (AofDisk.File _ = out;
                CheckpointFile _ = checkpoints) {
            out = null;
            checkpoints = null;
        }
        if (wasDetached) {
            log.log(INFO, "Removing the temp incr aof file " + detachedName() + " in the background");
            disk.delete(detachedName());
        }
    }

    /** Closes the files cleanly: fsyncs them and moves the final checkpoint into the manifest. */
    void close() throws IOException {
        try {
            if (out != null && !detached) {
                force();
                persist(positioned(manifest, history == null ? null : history.withoutReplicas(), written));
                disk.delete(CheckpointFile.name(name));
            }
        } finally {
            suspend();
        }
    }

    // ------------------------------------------------------------------ appending

    /** Sets the history of the data that is appended from now on. */
    void setHistory(@Nullable AofHistory current) {
        manifestStale |= !Objects.equals(history, current);
        history = current;
    }

    /** Returns whether {@link #updateManifest} has work to do. */
    boolean isManifestStale() {
        return manifestStale && out != null && !detached;
    }

    /** Brings the on-disk manifest up to date. */
    void updateManifest() throws IOException {
        if (isManifestStale()) {
            persist(positioned(manifest, history, written));
        }
    }

    /** Appends at most {@link CheckpointFile#APPEND_BYTES_MAX} bytes of the replication stream. */
    void append(ByteBuffer stream) throws IOException {
        List<Checkpoint> states = new ArrayList<>();
        states.add(written);
        for (int at = stream.position(); at < stream.limit(); ) {
            Checkpoint last = states.getLast();
            int toBoundary = CheckpointFile.PAGE_BYTES - (int) (last.length() % CheckpointFile.PAGE_BYTES);
            int count = history == null ? stream.remaining() : Math.min(toBoundary, stream.limit() - at);
            states.add(last.plus(Checksum.of(stream.slice(at, count)), count));
            at += count;
        }
        append(List.of(stream), states);
    }

    /** Appends bytes of which only {@code streamBytes} belong to the replication stream. */
    void appendMixed(List<ByteBuffer> parts, long streamBytes) throws IOException {
        Checksum checksum = parts.stream().map(Checksum::of).reduce(Checksum.EMPTY, Checksum::plus);
        append(parts, List.of(written, written.plus(checksum, streamBytes)));
    }

    private void append(List<ByteBuffer> parts, List<Checkpoint> states) throws IOException {
        updateManifest();
        record(states);
        for (ByteBuffer part : parts) {
            out().append(part);
        }
        written = states.getLast();
    }

    private void record(List<Checkpoint> states) throws IOException {
        Position position = detached ? null : manifest.position();
        if (position != null) {
            if (checkpoints == null) {
                checkpoints = CheckpointFile.open(disk, name);
            }
            checkpoints.write(position.signature(), states);
        }
    }

    /** Remembers the end of the file for {@link #rollBack}. */
    void mark() {
        marked = written;
    }

    /** Truncates the file to its length at the last {@link #mark}. */
    void rollBack() throws IOException {
        out().truncate(marked.length());
        if (written.length() != marked.length()) {
            written = marked;
            record(List.of(marked));
        }
    }

    // ------------------------------------------------------------------ fsync

    /**
     * An fsync that another thread can run while this one keeps appending.
     *
     * @param length the length of the incremental file that it covers
     */
    record Fsync(List<AofDisk.File> files, long length) {
        /** Returns the failure, or null on success. */
        @Nullable
        IOException run() {
            try {
                for (AofDisk.File file : files) {
                    file.force();
                }
                return null;
            } catch (IOException e) {
                return e;
            }
        }
    }

    /** Prepares an fsync of everything appended so far. Only tail recovery needs checkpoints after a power loss. */
    Fsync prepareFsync() {
        AofDisk.File open = Objects.requireNonNull(out, "no incremental file is open");
        boolean recoversTail = history != null && !history.replicas().isEmpty();
        return new Fsync(
                recoversTail && checkpoints != null ? List.of(open, checkpoints.file()) : List.of(open),
                written.length());
    }

    /** Records the result of an fsync of the file that is still open, and rethrows its failure. */
    void fsyncEnded(Fsync fsync, @Nullable IOException failure) throws IOException {
        if (failure != null) {
            damaged = true;
            throw failure;
        }
        forcedBytes = fsync.length();
    }

    void force() throws IOException {
        Fsync fsync = new Fsync(List.of(out()), written.length());
        fsyncEnded(fsync, fsync.run());
    }

    /** Returns whether written data may have been lost. A later successful fsync would not bring it back. */
    boolean isDamaged() {
        return damaged;
    }

    /** Truncates the file to its fsynced length and suspends it: after a failed fsync the rest may read back as garbage. */
    void discardUnsynced() throws IOException {
        damaged = false;
        try {
            out().truncate(forcedBytes);
            out().force();
        } finally {
            suspend();
        }
    }

    // ------------------------------------------------------------------ the base and the manifest

    /**
     * Makes a finished base file part of the AOF, in place of everything before the open incremental file.
     *
     * @param id as passed to {@link #rotate}, or {@link #NO_REWRITE} if the AOF is off
     * @param temporary the current name of the base file, which must be fsynced
     * @param crc the CRC-32C of the base file
     * @return the total size of the AOF in bytes
     */
    long install(long id, String temporary, int crc, boolean isRdb) throws IOException {
        if (id != rewriteId) {
            throw new IOException("changes made during the rewrite could not be written");
        }
        readManifest();
        try {
            String base = name + "." + (manifest.lastBase() + 1) + ".base." + (isRdb ? "rdb" : "aof");
            Checksum content = new Checksum(disk.size(temporary), crc);
            disk.rename(temporary, base);
            log.log(INFO, "Successfully renamed the temporary AOF base file " + temporary + " into " + base);
            checksums.put(base, content);
            Manifest next = (detached ? attach() : manifest).rebased(base, out == null ? 0 : 1);
            persist(out == null ? next : positioned(next, history, written));
            detached = false;
            checksums.keySet().retainAll(List.of(base));
            return content.length() + (out == null ? 0 : written.length());
        } catch (IOException e) {
            damaged |= detached; // the detached file may have been renamed already
            throw e;
        }
    }

    private Manifest attach() throws IOException {
        force();
        String increment = nextIncrementName(manifest);
        disk.rename(detachedName(), increment);
        try (AofDisk.File _ = out()) {
            out = disk.open(increment, false); // so that errors name the new path
        }
        return manifest.withIncrement(increment);
    }

    /** Deletes the files that a rewrite has replaced. */
    void deleteReplaced() throws IOException {
        readManifest();
        if (!manifest.history().isEmpty()) {
            for (Manifest.Part part : manifest.history()) {
                log.log(INFO, "Removing the history file " + part.file() + " in the background");
                disk.delete(part.file());
            }
            Manifest next = manifest.withoutHistory();
            persist(out == null || detached ? next : positioned(next, history, written));
        }
    }

    /** Keeps the files as they are now, because a flush follows. */
    void keepBeforeFlush(FlushCopy copy, Path directory) throws IOException {
        if (out == null || detached) {
            throw new IOException("the AOF is incomplete");
        }
        FlushCopies.keep(copy, directory, name, manifest, written.length());
    }

    /** Deletes a base file that will not be installed. */
    void deleteBase(String temporary) throws IOException {
        disk.delete(temporary);
    }

    private Manifest positioned(Manifest next, @Nullable AofHistory current, Checkpoint last) throws IOException {
        if (current == null) {
            return next.withPosition(null);
        }
        List<Manifest.Part> parts = next.parts();
        Checksum earlier = Checksum.EMPTY;
        for (Manifest.Part part : parts.subList(0, parts.size() - 1)) {
            earlier = earlier.plus(Objects.requireNonNull(checksums.get(part.file()), part.file()));
        }
        String fileId =
                current.replicas().isEmpty() ? "" : disk.fileId(parts.getLast().file());
        return next.withPosition(Position.signed(current, last, earlier, fileId));
    }

    private void persist(Manifest next) throws IOException {
        if (manifestStale || !next.equals(manifest)) {
            try {
                next.write(disk, name);
            } catch (IOException e) {
                // The new manifest may be on disk all the same, so its file names must not be reused.
                manifest = next.parts().size() == manifest.parts().size() && next.lastBase() == manifest.lastBase()
                        ? manifest
                        : manifest.skippingNames();
                manifestStale = true;
                throw e;
            }
            manifest = next;
            manifestStale = false;
        }
    }
}
