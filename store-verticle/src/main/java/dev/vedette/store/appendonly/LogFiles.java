package dev.vedette.store.appendonly;

import static java.lang.System.Logger.Level.INFO;

import dev.vedette.store.appendonly.Manifest.Place;
import dev.vedette.wire.syntax.ByteText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The files while they are written: which there are, and which grows. Belongs to one thread, which may wait for the disk.
 *
 * <p>At each instant the files that the manifest on the disk names hold a state of the data that there was, up to some
 * change. An increment that waits for its base is not among them: it comes in together with the base, by {@link #install}.
 */
final class LogFiles {

    private static final String MANIFEST = ".manifest";
    private static final String TEMPORARY = "temp-";
    /** No increment grows that everything since a cut is in. */
    static final long NO_CUT = 0;

    private final Disk disk;
    /** {@code appendfilename}. */
    private final String name;

    private final System.Logger log;
    private Manifest manifest = Manifest.EMPTY;
    /** Whether the manifest is that of the disk. One that cannot be read is not written over. */
    private boolean known;

    private Disk.@Nullable Growing out;
    /** What grows is no part of the data yet. */
    private boolean waits;

    /** Where the increment that waits will stand in the replication stream. */
    private @Nullable Place waitingPlace;

    private List<ReplicaAddress> replicas = List.of();

    /** Length of what grows, and how much of it are commands. */
    private long bytes;

    private long commandBytes;
    /** So much of what grows is on the disk for certain. */
    private long forcedBytes;

    private boolean damaged;

    /** Since which cut everything is in the increment that grows; {@link #NO_CUT} after a loss. */
    private long cut = NO_CUT;

    private long markedBytes;
    private long markedCommandBytes;

    LogFiles(Disk disk, String name, System.Logger log) {
        this.disk = disk;
        this.name = name;
        this.log = log;
    }

    /** What the disk says; nothing where there is no manifest. */
    static Manifest read(Disk disk, String name) throws IOException {
        return disk.has(name + MANIFEST) ? Manifest.parse(ByteText.of(disk.read(name + MANIFEST))) : Manifest.EMPTY;
    }

    /** Looks at what is there, once; what was begun and never became part of it goes. */
    private void look() throws IOException {
        if (!known) {
            disk.makeFolder();
            manifest = read(disk, name);
            if (disk.has(waitingName())) {
                disk.delete(waitingName());
            }
            known = true;
        }
    }

    /** Whether anything is written at present. */
    boolean isOpen() {
        return out != null;
    }

    /** Whether what is written is not yet part of the data. */
    boolean isWaiting() {
        return waits;
    }

    private String waitingName() {
        return TEMPORARY + name + ".incr";
    }

    private Disk.Growing out() throws IOException {
        if (out == null) {
            throw new IOException("no increment is open");
        }
        return out;
    }

    // ------------------------------------------------------------------ the increment that grows

    /**
     * Goes on behind the last increment, or begins the first.
     *
     * @param commands bytes of it that are commands, of those that were loaded
     * @param replid the history that the server is in, or null when it is in none
     * @param offset where its change stream stands
     */
    void goOn(long commands, @Nullable String replid, long offset) throws IOException {
        look();
        Manifest next = manifest;
        boolean isNew = next.increments().isEmpty();
        if (isNew) {
            next = next.withIncrement(incrementName(next), null);
        }
        String file = next.increments().getLast().file();
        long there = isNew ? 0 : disk.size(file);
        out = disk.open(file, isNew);
        bytes = there;
        forcedBytes = there;
        commandBytes = isNew ? 0 : commands;
        waits = false;
        persist(next.placed(placeIn(replid, offset)));
        log.log(INFO, (isNew ? "Creating" : "Opening") + " AOF incr file " + file + " on server start");
    }

    private String incrementName(Manifest of) {
        return name + "." + (of.lastIncrement() + 1) + ".incr.aof";
    }

    private @Nullable Place placeIn(@Nullable String replid, long offset) {
        return replid == null ? null : new Place(replid, offset - commandBytes, -1, replicas);
    }

    /**
     * Begins a new increment; the one before is complete.
     *
     * @param number of the cut, for {@link #install}
     * @param head commands that a reader needs first and that are not in the change stream
     * @param waitsForBase whether the files so far do not lead up to it: it becomes part of the data with the next base
     * @param offset where the change stream stands
     */
    void next(long number, byte[] head, boolean waitsForBase, @Nullable String replid, long offset) throws IOException {
        look();
        String file = waitsForBase ? waitingName() : incrementName(manifest);
        Disk.Growing fresh = disk.open(file, true);
        Place at = replid == null ? null : new Place(replid, offset - head.length, -1, replicas);
        try {
            fresh.write(ByteBuffer.wrap(head));
            if (!waitsForBase && out != null) {
                force(); // nothing may follow it that could be there without it
            }
            if (!waitsForBase) {
                persist(manifest.withIncrement(file, at));
            }
        } catch (IOException e) {
            fresh.close();
            if (!waitsForBase) {
                nameAgain();
            }
            throw e;
        }
        if (out != null) {
            out.close();
        }
        out = fresh;
        cut = number;
        waits = waitsForBase;
        waitingPlace = at;
        bytes = head.length;
        forcedBytes = 0;
        commandBytes = head.length;
        log.log(INFO, "Creating AOF incr file " + file + " on background rewrite");
    }

    /** What is being written must be the last file that the manifest on the disk names: only that may end in the midst. */
    private void nameAgain() {
        try {
            write(disk, name, manifest);
        } catch (IOException e) {
            damaged = true;
        }
    }

    /** Nothing is written until {@link #next}. */
    void leave() throws IOException {
        cut = NO_CUT;
        Disk.Growing open = out;
        out = null;
        if (open != null) {
            open.close();
        }
        if (waits) {
            waits = false;
            log.log(INFO, "Removing the temp incr aof file " + waitingName() + " in the background");
            disk.delete(waitingName());
        }
    }

    /** Writes commands. */
    void write(ByteBuffer commands) throws IOException {
        int count = commands.remaining();
        out().write(commands);
        bytes += count;
        commandBytes += count;
    }

    /** Writes a line that is no command. */
    void annotate(String line) throws IOException {
        out().write(ByteBuffer.wrap(ByteText.bytes(line)));
        bytes += line.length();
    }

    /** What is written from here on may be undone by {@link #backToMark}. */
    void mark() {
        markedBytes = bytes;
        markedCommandBytes = commandBytes;
    }

    void backToMark() throws IOException {
        bytes = markedBytes;
        commandBytes = markedCommandBytes;
        out().truncate(bytes);
    }

    /**
     * What has grown so far, for a thread that asks the disk to keep it while this one writes on.
     *
     * @param bytes its length
     */
    record Written(Disk.Growing file, long bytes) {
        /** Why that failed, or null. */
        @Nullable
        IOException force() {
            try {
                file.force();
                return null;
            } catch (IOException e) {
                return e;
            }
        }
    }

    /** What is open, as it is now. */
    Written written() {
        if (out == null) {
            throw new IllegalStateException("no increment is open");
        }
        return new Written(out, bytes);
    }

    /** The disk has answered; what grows is still the same file. */
    void forced(Written written, @Nullable IOException failure) throws IOException {
        if (failure != null) {
            damaged = true;
            throw failure;
        }
        forcedBytes = written.bytes();
    }

    void force() throws IOException {
        Written all = new Written(out(), bytes);
        forced(all, all.force());
    }

    /** Whether the disk has failed to keep something that was written, so that a later success means nothing. */
    boolean isDamaged() {
        return damaged;
    }

    /**
     * The disk has failed to keep what was written since the last {@link #force}: that goes, since nobody knows what would be
     * read there after a power cut. Nothing is written until {@link #next}.
     */
    void giveUp() throws IOException {
        damaged = false;
        try {
            out().truncate(forcedBytes);
            out().force();
        } finally {
            leave();
        }
    }

    /** The server is in another history now, or in none, or has other replicas. */
    void place(@Nullable String replid, long offset, List<ReplicaAddress> attached) throws IOException {
        replicas = attached;
        Place now = placeIn(replid, offset);
        if (waits) {
            waitingPlace = now;
        } else if (out != null) {
            persist(manifest.placed(now));
        }
    }

    /** The server ends in good order. */
    void end() throws IOException {
        if (out == null || waits) {
            leave();
            return;
        }
        force();
        out.close();
        out = null;
        Place at = manifest.increments().getLast().place();
        if (at != null) {
            persist(manifest.placed(new Place(at.replid(), at.start(), at.start() + commandBytes, List.of())));
        }
    }

    // ------------------------------------------------------------------ the base

    /** Takes a complete dump for the base, which is to be installed. */
    void take(Path dump, String temporary) throws IOException {
        look();
        disk.link(dump, temporary);
    }

    /**
     * Makes a base that is on the disk part of the data, in place of all that came before the present increment.
     *
     * @param number of the cut at which it was taken, or {@link #NO_CUT} while nothing is written
     * @param temporary its present name
     * @return bytes of all files that are needed now
     */
    long install(long number, String temporary, boolean isRdb) throws IOException {
        if (number != cut) {
            throw new IOException("changes were lost since the data was taken");
        }
        look();
        try {
            return installNow(temporary, isRdb);
        } catch (IOException e) {
            damaged |= waits; // its name may be another one by now
            throw e;
        }
    }

    private long installNow(String temporary, boolean isRdb) throws IOException {
        String base = name + "." + (manifest.lastBase() + 1) + ".base." + (isRdb ? "rdb" : "aof");
        disk.rename(temporary, base);
        log.log(INFO, "Successfully renamed the temporary AOF base file " + temporary + " into " + base);
        Manifest next = manifest;
        if (waits) {
            force();
            String increment = incrementName(next);
            disk.rename(waitingName(), increment);
            next = next.withIncrement(increment, waitingPlace);
        }
        persist(next.rebased(base, out == null ? 0 : 1));
        waits = false;
        return disk.size(base) + bytes;
    }

    /** Removes the files that are not needed any more. */
    void collect() throws IOException {
        look();
        if (!manifest.history().isEmpty()) {
            for (Manifest.Part part : manifest.history()) {
                log.log(INFO, "Removing the history file " + part.file() + " in the background");
                disk.delete(part.file());
            }
            persist(manifest.withoutHistory());
        }
    }

    /** Makes a manifest count; the one on the disk is whole at each instant. */
    private void persist(Manifest next) throws IOException {
        if (!next.equals(manifest)) {
            try {
                write(disk, name, next);
            } catch (IOException e) {
                manifest = manifest.skippingNames();
                throw e;
            }
            manifest = next;
        }
    }

    static void write(Disk disk, String name, Manifest manifest) throws IOException {
        String temporary = TEMPORARY + name + MANIFEST;
        try (Disk.Growing file = disk.open(temporary, true)) {
            file.write(ByteBuffer.wrap(ByteText.bytes(manifest.text())));
            file.force();
        }
        disk.rename(temporary, name + MANIFEST);
        disk.forceNames();
    }
}
