package dev.vedette.json;

import dev.vedette.keyspace.Blob;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * An immutable hash index from a large object's member names to their <em>groups</em>, at four bytes per member. A group is
 * a chunk together with the chunks that were later split off it. Groups are never removed, so their numbers are stable.
 *
 * @param buckets chunks of sorted slots. A slot is a fingerprint of the name, followed by the number of the group.
 * @param groupBits the width of that number
 */
record MemberIndex(Rope buckets, int groupBits) {

    /** The average number of slots per bucket after a build. */
    private static final int LOAD = 768;
    /** The index is rebuilt when the object has grown by this factor. */
    private static final int GROWTH_MAX = 3;

    private static final int SLOT_BYTES = Integer.BYTES;

    /** Collects members to insert or to remove, so that each bucket is copied once. */
    static final class Batch {
        private final MemberIndex index;
        private final Map<Integer, IntStream.Builder> slotsByBucket = new TreeMap<>();

        Batch(MemberIndex index) {
            this.index = index;
        }

        void add(Packed name, int group) {
            long hash = name.hash();
            slotsByBucket
                    .computeIfAbsent(bucketNumber(hash, index.buckets.chunks), _ -> IntStream.builder())
                    .add(index.slot(hash, group));
        }

        MemberIndex insert(Draft draft) {
            return apply(true, draft);
        }

        MemberIndex remove(Draft draft) {
            return apply(false, draft);
        }

        private MemberIndex apply(boolean inserts, Draft draft) {
            Rope updated = index.buckets;
            for (var change : slotsByBucket.entrySet()) {
                int[] slots = change.getValue().build().toArray();
                Arrays.sort(slots);
                Chunk bucket = edit(updated.chunk(change.getKey()).blob, slots, inserts, draft);
                updated = updated.replace(change.getKey(), List.of(bucket));
            }
            return slotsByBucket.isEmpty() ? index : new MemberIndex(updated, index.groupBits);
        }

        private static Chunk edit(Blob old, int[] slots, boolean inserts, Draft draft) {
            Chunk bucket = draft.allocate(old.length() + (inserts ? SLOT_BYTES : -SLOT_BYTES) * slots.length);
            int read = 0;
            int written = 0;
            for (int slot : slots) {
                int unchanged = Math.max(0, lowerBound(old, slot) - read);
                bucket.blob.write(written, old, read, unchanged);
                read += unchanged;
                written += unchanged;
                if (inserts) {
                    bucket.blob.setInt(written, slot);
                    written += SLOT_BYTES;
                } else {
                    read += SLOT_BYTES;
                }
            }
            bucket.blob.write(written, old, read, old.length() - read);
            return bucket;
        }
    }

    /** Reads the names twice, to size the buckets and to fill them, so that the slots never pass through the heap. */
    static MemberIndex of(Rope members, Draft draft) {
        int[] freeBytes = new int[members.entries / LOAD + 1];
        forEachName(members, (name, _) -> freeBytes[bucketNumber(name.hash(), freeBytes.length)] += SLOT_BYTES);
        List<Chunk> buckets = Arrays.stream(freeBytes).mapToObj(draft::allocate).toList();
        MemberIndex index = new MemberIndex(
                Rope.of(buckets), Integer.SIZE - Integer.numberOfLeadingZeros(GROWTH_MAX * members.groups));
        forEachName(members, (name, group) -> {
            long hash = name.hash();
            int number = bucketNumber(hash, freeBytes.length);
            freeBytes[number] -= SLOT_BYTES;
            buckets.get(number).blob.setInt(freeBytes[number], index.slot(hash, group));
        });
        buckets.forEach(bucket -> sort(bucket.blob));
        return index;
    }

    private static void forEachName(Rope members, ObjIntConsumer<Packed> nameAndGroup) {
        for (int ordinal = 0; ordinal < members.chunks; ordinal++) {
            Rope.Found found = members.byOrdinal(ordinal);
            for (Cursor member = new ChunkCursor(found.chunk(), true, 0); member.next(); ) {
                nameAndGroup.accept(member.name(), found.group());
            }
        }
    }

    private static void sort(Blob bucket) {
        int[] slots = new int[bucket.length() / SLOT_BYTES];
        Arrays.setAll(slots, i -> bucket.getInt(i * SLOT_BYTES));
        Arrays.sort(slots);
        for (int i = 0; i < slots.length; i++) {
            bucket.setInt(i * SLOT_BYTES, slots[i]);
        }
    }

    /** Returns the offset of the first slot that is not less than the given one. */
    private static int lowerBound(Blob bucket, int slot) {
        int low = 0;
        int high = bucket.length() / SLOT_BYTES;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (bucket.getInt(middle * SLOT_BYTES) < slot) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low * SLOT_BYTES;
    }

    private int slot(long hash, int group) {
        return ((int) hash << groupBits) | group;
    }

    private static int bucketNumber(long hash, int count) {
        return (int) (((hash >>> 32) * count) >>> 32);
    }

    private Blob bucket(long hash) {
        return buckets.chunk(bucketNumber(hash, buckets.chunks)).blob;
    }

    private boolean hasFingerprint(Blob bucket, int at, long hash) {
        return at < bucket.length() && (bucket.getInt(at) ^ slot(hash, 0)) >>> groupBits == 0;
    }

    /** Returns false if the object has outgrown this index. */
    boolean canServe(Rope members) {
        return members.groups <= 1 << groupBits && members.entries <= (long) GROWTH_MAX * LOAD * buckets.chunks;
    }

    /** Returns whether several members have this name's fingerprint. */
    boolean mayRepeat(Packed name) {
        long hash = name.hash();
        Blob bucket = bucket(hash);
        return hasFingerprint(bucket, lowerBound(bucket, slot(hash, 0)) + SLOT_BYTES, hash);
    }

    /** Returns a cursor at the first member with this name, or null. */
    @Nullable
    Cursor find(Rope members, Packed name) {
        long hash = name.hash();
        Blob bucket = bucket(hash);
        for (int at = lowerBound(bucket, slot(hash, 0)); hasFingerprint(bucket, at, hash); at += SLOT_BYTES) {
            Cursor member = findInGroup(members, bucket.getInt(at) ^ slot(hash, 0), name);
            if (member != null) {
                return member;
            }
        }
        return null;
    }

    private static @Nullable Cursor findInGroup(Rope members, int group, Packed name) {
        Rope.Found found = members.byGroup(group);
        while (found != null && found.group() == group) {
            Cursor member = new ChunkCursor(found.chunk(), true, found.firstPosition());
            if (member.advanceTo(name)) {
                return member;
            }
            found = found.ordinal() + 1 < members.chunks ? members.byOrdinal(found.ordinal() + 1) : null;
        }
        return null;
    }

    MemberIndex copy(Draft target) {
        return new MemberIndex(buckets.copy(target), groupBits);
    }
}
