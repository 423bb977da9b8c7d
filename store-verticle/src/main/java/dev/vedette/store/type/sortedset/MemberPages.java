package dev.vedette.store.type.sortedset;

import static java.util.Objects.requireNonNull;

import dev.vedette.keyspace.Blob;
import dev.vedette.keyspace.ValueMemory;
import dev.vedette.store.type.table.Slice;
import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Stores each member of a large sorted set once, under an ID that both indexes refer to. An ID is a page number and a slot
 * number. Each page is a blob:
 *
 * <pre>
 *   page:    header | slot slot ... | record record ... | spare
 *   slot:    in use (1 bit) | offset of the record (20) | length of the member (11)
 *   record:  hash (4 bytes) | member
 * </pre>
 *
 * <p>Compacting a page moves its records and keeps their IDs. A free slot keeps its record's space for the next member
 * that fits. A member of {@link #LARGE} bytes or more has a blob of its own, and its record holds only the hash.
 */
final class MemberPages {

    private static final int SLOT_BITS = 8;
    private static final int SLOTS_MIN = 4;
    private static final int SLOTS_MAX = 1 << SLOT_BITS;
    private static final int LENGTH_BITS = 11;
    private static final int LARGE = (1 << LENGTH_BITS) - 1;
    private static final int IN_USE = Integer.MIN_VALUE;

    // Offsets of the header's fields.
    private static final int SLOTS = 0;
    private static final int LIVE = 4;
    private static final int LIVE_BYTES = 8;
    private static final int END = 12;
    private static final int HEADER_BYTES = 16;

    /** Less unused space in a page is not worth a compaction. */
    private static final int SLACK_BYTES = 1024;

    private final ValueMemory memory;
    private @Nullable Blob[] pages = new Blob[1];
    /** The large members, by page and slot. A page's array is copied whenever its blob is. */
    private @Nullable Blob[] @Nullable [] large = new Blob[1][];
    /** The pages that have too few free slots to receive new members. */
    private final BitSet full = new BitSet();

    private int pageCount;
    private int size;
    private long recordBytes;
    /** The page that receives new members. */
    private int current;

    private int nextSlot;

    MemberPages(ValueMemory memory) {
        this.memory = memory;
    }

    private MemberPages(MemberPages other, ValueMemory memory) {
        this.memory = memory;
        pages = other.pages.clone();
        large = other.large.clone();
        full.or(other.full);
        pageCount = other.pageCount;
        size = other.size;
        recordBytes = other.recordBytes;
        current = other.current;
    }

    /** Returns a copy that shares the pages until it modifies them. */
    MemberPages successor() {
        return new MemberPages(this, memory);
    }

    MemberPages copy(ValueMemory to) {
        MemberPages copy = new MemberPages(this, to);
        copyBlobs(copy.pages, to);
        for (int number = 0; number < pageCount; number++) {
            copy.unshareLarge(number);
            @Nullable Blob[] members = copy.large[number];
            if (members != null) {
                copyBlobs(members, to);
            }
        }
        return copy;
    }

    private static void copyBlobs(@Nullable Blob[] blobs, ValueMemory to) {
        for (int i = 0; i < blobs.length; i++) {
            Blob blob = blobs[i];
            blobs[i] = blob == null ? null : to.copyOf(blob, blob.length());
        }
    }

    int size() {
        return size;
    }

    long directoryBytes() {
        return 8L * pages.length;
    }

    // ------------------------------------------------------------------ reading

    /** Points the view at a member. */
    void locate(int id, Slice view) {
        Blob page = pageOf(id);
        int slot = page.getInt(slotAt(id));
        Blob blob = blobOf(id, page, slot);
        view.pointAt(blob, memberAt(slot), memberLength(blob, slot));
    }

    int hash(int id) {
        Blob page = pageOf(id);
        return page.getInt(recordAt(page.getInt(slotAt(id))));
    }

    /** Compares a member with the given bytes, as unsigned bytes. */
    int compare(int id, byte[] array, int offset, int length) {
        Blob page = pageOf(id);
        int slot = page.getInt(slotAt(id));
        Blob blob = blobOf(id, page, slot);
        return blob.compare(memberAt(slot), memberLength(blob, slot), array, offset, length);
    }

    /** Loads the member's slot into the CPU cache. */
    int prefetchSlot(int id) {
        return pageOf(id).getInt(slotAt(id));
    }

    /** Loads the header of the member's page, which a removal updates, into the CPU cache. */
    int prefetchHeader(int id) {
        return pageOf(id).getInt(LIVE);
    }

    /** Returns the lowest ID in use that is at least {@code from}, or -1. */
    int nextId(int from) {
        for (int id = from; id >>> SLOT_BITS < pageCount; id++) {
            Blob page = pages[id >>> SLOT_BITS];
            if (page == null || id % SLOTS_MAX >= page.getInt(SLOTS)) {
                id |= SLOTS_MAX - 1;
            } else if (isInUse(page.getInt(slotAt(id)))) {
                return id;
            }
        }
        return -1;
    }

    private Blob pageOf(int id) {
        return requireNonNull(pages[id >>> SLOT_BITS]);
    }

    private Blob blobOf(int id, Blob page, int slot) {
        return isLarge(slot) ? requireNonNull(largeOf(id)[id % SLOTS_MAX]) : page;
    }

    private @Nullable Blob[] largeOf(int id) {
        return requireNonNull(large[id >>> SLOT_BITS]);
    }

    private static int slotAt(int id) {
        return HEADER_BYTES + Integer.BYTES * (id & SLOTS_MAX - 1);
    }

    private static boolean isInUse(int slot) {
        return (slot & IN_USE) != 0;
    }

    private static boolean isLarge(int slot) {
        return (slot & LARGE) == LARGE;
    }

    private static int recordAt(int slot) {
        return (slot & ~IN_USE) >>> LENGTH_BITS;
    }

    private static int recordLength(int slot) {
        return Integer.BYTES + (isLarge(slot) ? 0 : slot & LARGE);
    }

    private static int memberAt(int slot) {
        return isLarge(slot) ? 0 : recordAt(slot) + Integer.BYTES;
    }

    private static int memberLength(Blob blob, int slot) {
        return isLarge(slot) ? blob.length() : slot & LARGE;
    }

    // ------------------------------------------------------------------ writing

    /** Stores a member and returns its ID. */
    int add(int hash, byte[] array, int offset, int length) {
        int slot = IN_USE | Math.min(length, LARGE);
        int need = recordLength(slot);
        int id = freeId(need);
        Blob page = writable(current);
        int vacated = page.getInt(slotAt(id));
        int at = recordAt(vacated);
        if (vacated == 0 || recordLength(vacated) < need) {
            if (page.length() - page.getInt(END) < need) {
                page = grow(page, page.getInt(SLOTS), need);
            }
            at = page.getInt(END);
            page.setInt(END, at + need);
        }
        if (isLarge(slot)) {
            addLarge(id, page.getInt(SLOTS), memory.copyOf(array, offset, length));
        } else {
            page.write(at + Integer.BYTES, array, offset, length);
        }
        page.setInt(at, hash);
        page.setInt(slotAt(id), slot | at << LENGTH_BITS);
        count(page, 1, need);
        return id;
    }

    private void addLarge(int id, int slots, Blob member) {
        @Nullable Blob[] members = large[current];
        if (members == null || members.length < slots) {
            large[current] = members == null ? new Blob[slots] : Arrays.copyOf(members, slots);
        }
        largeOf(id)[id % SLOTS_MAX] = member;
    }

    void remove(int id) {
        int number = id >>> SLOT_BITS;
        Blob page = writable(number);
        int slot = page.getInt(slotAt(id));
        if (isLarge(slot)) {
            blobOf(id, page, slot).free();
            largeOf(id)[id % SLOTS_MAX] = null;
        }
        page.setInt(slotAt(id), slot & ~IN_USE);
        count(page, -1, -recordLength(slot));
        if (!isFull(page) && full.get(number)) {
            full.clear(number);
        }
        if (page.getInt(LIVE) == 0) {
            drop(number, page);
        } else {
            trim(number, page, page.getInt(LIVE_BYTES) / 2 + (number == current ? recordBytes : 0));
        }
    }

    /**
     * If less than an eighth of the IDs is in use, returns a member of the last page, and otherwise -1. The caller removes
     * that member and adds it again, which moves it to an earlier page.
     */
    int idToMove() {
        int lastPage = pageCount - 1 << SLOT_BITS;
        if (size >= lastPage / 8) {
            return -1;
        }
        if (current >= pageCount - 1) {
            chooseCurrent();
        }
        return nextId(lastPage);
    }

    private void count(Blob page, int members, int bytes) {
        page.setInt(LIVE, page.getInt(LIVE) + members);
        page.setInt(LIVE_BYTES, page.getInt(LIVE_BYTES) + bytes);
        size += members;
        recordBytes += bytes;
    }

    /** Returns an unused ID, whose page is then the current one. */
    private int freeId(int need) {
        while (true) {
            Blob page = current < pageCount ? pages[current] : null;
            if (page == null) {
                page = chooseCurrent();
            }
            int slots = page.getInt(SLOTS);
            while (nextSlot < slots) {
                int id = current << SLOT_BITS | nextSlot++;
                if (!isInUse(page.getInt(slotAt(id)))) {
                    return id;
                }
            }
            if (!isFull(page)) {
                nextSlot = 0;
            } else if (slots < SLOTS_MAX) {
                grow(page, Math.min(SLOTS_MAX, slots + Math.max(SLOTS_MIN, size / 3)), need);
            } else {
                full.set(current);
                trim(current, page, page.getInt(LIVE_BYTES) / 8);
                chooseCurrent();
            }
        }
    }

    private static boolean isFull(Blob page) {
        return 8 * page.getInt(LIVE) >= 7 * page.getInt(SLOTS);
    }

    /** Makes the first page that is not full the current one, and creates it if necessary. */
    private Blob chooseCurrent() {
        current = full.nextClearBit(0);
        nextSlot = 0;
        if (current == pages.length) {
            resizeDirectory(2 * current);
        }
        pageCount = Math.max(pageCount, current + 1);
        Blob page = pages[current];
        if (page == null) {
            int slots = Math.clamp(size / 4, SLOTS_MIN, SLOTS_MAX);
            page = newPage(slots, expectedBytes(slots));
            pages[current] = page;
        }
        return page;
    }

    private void drop(int number, Blob page) {
        page.free();
        pages[number] = null;
        large[number] = null;
        while (pageCount > 0 && pages[pageCount - 1] == null) {
            pageCount--;
        }
        if (pageCount < pages.length / 4) {
            resizeDirectory(2 * pageCount + 1);
        }
    }

    private void resizeDirectory(int length) {
        pages = Arrays.copyOf(pages, length);
        large = Arrays.copyOf(large, length);
    }

    /** Returns the space to reserve for this many more records: at most a third of the set's present size. */
    private int expectedBytes(int records) {
        return (int) Math.min(recordBytes / 3, records * Math.ceilDiv(recordBytes, Math.max(1, size)));
    }

    private Blob grow(Blob page, int slots, int need) {
        return rebuild(current, page, slots, need + expectedBytes(slots - page.getInt(LIVE) - 1));
    }

    private void trim(int number, Blob page, long toleratedBytes) {
        int slots = page.getInt(SLOTS);
        if (page.length() - Integer.BYTES * slots - page.getInt(LIVE_BYTES) > toleratedBytes + SLACK_BYTES) {
            rebuild(number, page, slots, 0);
        }
    }

    private Blob newPage(int slots, int capacityBytes) {
        int start = HEADER_BYTES + Integer.BYTES * slots;
        Blob page = memory.allocate(start + capacityBytes);
        page.setInt(SLOTS, slots);
        page.setInt(END, start);
        return page;
    }

    /** Replaces a page with one that has no gaps between its records. */
    private Blob rebuild(int number, Blob old, int slots, int spareBytes) {
        Blob page = newPage(slots, old.getInt(LIVE_BYTES) + spareBytes);
        int end = page.getInt(END);
        // Adjacent records are copied as one run.
        int runAt = 0;
        int runBytes = 0;
        for (int i = 0, oldSlots = old.getInt(SLOTS); i < oldSlots; i++) {
            int slot = old.getInt(slotAt(i));
            if (isInUse(slot)) {
                if (recordAt(slot) != runAt + runBytes) {
                    page.write(end - runBytes, old, runAt, runBytes);
                    runAt = recordAt(slot);
                    runBytes = 0;
                }
                page.setInt(slotAt(i), IN_USE | end << LENGTH_BITS | slot & LARGE);
                runBytes += recordLength(slot);
                end += recordLength(slot);
            }
        }
        page.write(end - runBytes, old, runAt, runBytes);
        page.setInt(LIVE, old.getInt(LIVE));
        page.setInt(LIVE_BYTES, old.getInt(LIVE_BYTES));
        page.setInt(END, end);
        old.free();
        pages[number] = page;
        unshareLarge(number);
        return page;
    }

    private Blob writable(int number) {
        Blob page = requireNonNull(pages[number]);
        if (page.isFrozen()) {
            page = page.writable();
            pages[number] = page;
            unshareLarge(number);
        }
        return page;
    }

    private void unshareLarge(int number) {
        @Nullable Blob[] members = large[number];
        if (members != null) {
            large[number] = members.clone();
        }
    }
}
