package dev.vedette.store.persistence.aof;

import dev.vedette.net.HostPort;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Verifies the manifest's replication position against the files. The position is used only if the files are in a state that
 * the server itself wrote. Any edit, truncation or append by another program costs a full sync instead.
 *
 * <p>Used by one thread at a time. Methods that throw {@link IOException} block.
 */
public final class StoredPosition {

    /**
     * The replication position at the end of the files.
     *
     * @param localWrites whether the data includes writes that clients made on a replica
     * @param verbatimBytes how many bytes at the end of the last file equal the replication stream
     */
    public record Point(String replid, long offset, boolean localWrites, long verbatimBytes) {}

    /**
     * A request for the end of the stream, which a power loss may have removed from the file.
     *
     * @param offset where the requested bytes start
     * @param overlapBytes how many of the requested bytes the file already has
     */
    public record TailRequest(List<HostPort> replicas, String replid, long offset, int overlapBytes) {}

    /** Bounds the unverified part of the file that tail recovery compares with a replica. */
    private static final int OVERLAP_BYTES_MAX = 256 << 20;

    private final Path lastFile;
    private final Position position;
    /** The states that the last file may be in, oldest first. */
    private final List<Checkpoint> candidates;
    /** The newest state that is known to have been written completely. */
    private final Checkpoint anchor;

    private final boolean isOriginalFile;
    private Checksum content = Checksum.EMPTY;
    private @Nullable Checkpoint match;
    private boolean altered;

    private StoredPosition(Path lastFile, Position position, List<Checkpoint> later, boolean isOriginalFile) {
        this.lastFile = lastFile;
        this.position = position;
        this.candidates = new ArrayList<>(later);
        this.candidates.addFirst(position.checkpoint());
        this.anchor = later.isEmpty() ? position.checkpoint() : later.getFirst();
        this.isOriginalFile = isOriginalFile;
    }

    /**
     * Returns null if the manifest has no position, or if a file before the last one has changed.
     *
     * @param contents the checksums of the manifest's files, in load order
     */
    static @Nullable StoredPosition read(DirectoryDisk disk, String name, Manifest manifest, List<Checksum> contents)
            throws IOException {
        Position position = manifest.position();
        if (position == null
                || !position.follows(
                        contents.subList(0, contents.size() - 1).stream().reduce(Checksum.EMPTY, Checksum::plus))) {
            return null;
        }
        String last = manifest.increments().getLast().file();
        StoredPosition stored = new StoredPosition(
                disk.path(last),
                position,
                CheckpointFile.read(disk, name, position.signature()),
                !position.fileId().isEmpty() && position.fileId().equals(disk.fileId(last)));
        stored.update(contents.getLast());
        return stored;
    }

    /** Sets the content of the last file: as found, or after the loader has removed an incomplete command. */
    void update(Checksum newContent) throws IOException {
        content = newContent;
        if (match == null) {
            match = candidates.stream()
                    .filter(candidate -> candidate.content().equals(newContent))
                    .findFirst()
                    .orElse(null);
        }
        Checkpoint covered = candidates.stream()
                .filter(candidate -> candidate.length() <= newContent.length())
                .max(Comparator.comparingLong(Checkpoint::length))
                .orElse(null);
        altered = match == null
                && covered != null
                && !Checksum.of(lastFile, covered.length()).equals(covered.content());
    }

    /** Returns whether bytes that a checkpoint covers have changed. Truncating or extending the file changes none. */
    public boolean isAltered() {
        return altered;
    }

    /** Returns null if the position cannot be verified. */
    public @Nullable Point point() {
        Checkpoint verified = match;
        if (verified == null || content.length() < verified.verbatimFrom()) {
            return null;
        }
        return new Point(
                position.history().replid(),
                verified.startOffset() + content.length(),
                position.history().localWrites(),
                content.length() - verified.verbatimFrom());
    }

    /** Returns the position at the end of the files, assuming that they continue the last checkpoint. Never use it for a resync. */
    public Point estimate() {
        AofHistory history = position.history();
        return new Point(
                history.replid(), Math.max(0, anchor.startOffset() + content.length()), history.localWrites(), 0);
    }

    /** Returns null unless these are the original files of a server that had replicas and did not shut down cleanly. */
    public @Nullable TailRequest tailRequest() {
        AofHistory history = position.history();
        Checkpoint known = match == null ? anchor : match;
        long overlapBytes = content.length() - tailStart();
        if (!isOriginalFile
                || history.replicas().isEmpty()
                || history.localWrites()
                || tailStart() < known.verbatimFrom()
                || overlapBytes > OVERLAP_BYTES_MAX) {
            return null;
        }
        return new TailRequest(
                history.replicas(), history.replid(), known.startOffset() + tailStart(), (int) overlapBytes);
    }

    /** Returns the file position at which the requested tail starts. */
    private long tailStart() {
        return match == null ? Math.min(content.length(), anchor.length()) : content.length();
    }

    /**
     * Checks a replica's reply to the {@link #tailRequest}. The file and the reply together must reproduce a checkpoint, and
     * must agree where they overlap. On success the position counts as verified.
     *
     * @return the bytes that the file lacks, or null if the reply does not prove that the file is unmodified
     */
    public byte @Nullable [] verifyTail(byte[] tail) throws IOException {
        if (match != null) {
            return tail;
        }
        long from = tailStart();
        Checksum before = Checksum.of(lastFile, from);
        if (!reproduces(before, tail, anchor.content()) || !reproduces(before, tail, content)) {
            return null;
        }
        match = anchor;
        return Arrays.copyOfRange(tail, (int) (content.length() - from), tail.length);
    }

    private static boolean reproduces(Checksum before, byte[] tail, Checksum expected) {
        long count = expected.length() - before.length();
        return count <= tail.length
                && before.plus(Checksum.of(ByteBuffer.wrap(tail, 0, (int) count)))
                        .equals(expected);
    }
}
