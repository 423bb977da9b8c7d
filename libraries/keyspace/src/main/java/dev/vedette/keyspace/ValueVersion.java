package dev.vedette.keyspace;

import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import org.jspecify.annotations.Nullable;

/**
 * The blobs that a value had at some time, and the number of readers that have pinned them. A value's versions form a
 * list, newest first. A blob that the value drops waits in the newest version that includes it.
 */
final class ValueVersion {

    private static final AtomicIntegerFieldUpdater<ValueVersion> PINS =
            AtomicIntegerFieldUpdater.newUpdater(ValueVersion.class, "pins");

    private final ValueMemory owner;
    private final long generation;
    private volatile int pins;
    private @Nullable Blob retired;
    /** The newest snapshot capture that has pinned this version. */
    private HeldEntries.@Nullable HeldValue capture;

    @Nullable
    ValueVersion older;

    /** The size of the blobs that the value still shares with this version, or more. */
    long sharedBytes;

    ValueVersion(ValueMemory owner, long generation, @Nullable ValueVersion older) {
        this.owner = owner;
        this.generation = generation;
        this.older = older;
    }

    /** Returns the first pinned version in the list that starts at {@code first}, or null. */
    static @Nullable ValueVersion firstPinned(@Nullable ValueVersion first) {
        ValueVersion version = first;
        while (version != null && !version.isPinned()) {
            version = version.older;
        }
        return version;
    }

    /** Returns whether a blob of a later version was already in this one. */
    boolean includes(Blob blob) {
        return blob.generation <= generation;
    }

    boolean isPinned() {
        return pins != 0;
    }

    void pin() {
        PINS.incrementAndGet(this);
    }

    /** Thread-safe. */
    void unpin() {
        if (PINS.decrementAndGet(this) == 0) {
            owner.scheduleSweep();
        }
    }

    void capturedBy(HeldEntries.HeldValue held) {
        capture = held;
    }

    /** Notifies the snapshots of the versions from {@code first} on that the value has lost its key. */
    static void orphaned(@Nullable ValueVersion first) {
        for (ValueVersion version = first; version != null; version = version.older) {
            if (version.capture != null) {
                version.capture.orphaned();
            }
        }
    }

    void retire(Blob blob) {
        blob.next = retired;
        retired = blob;
    }

    @Nullable
    Blob takeRetired() {
        Blob blob = retired;
        if (blob != null) {
            retired = blob.next;
            blob.next = null;
        }
        return blob;
    }
}
