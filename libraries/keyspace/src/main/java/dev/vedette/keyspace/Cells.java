package dev.vedette.keyspace;

import static dev.vedette.keyspace.CellSizes.CLASSES;
import static dev.vedette.keyspace.CellSizes.PAGE_BYTES;
import static dev.vedette.keyspace.CellSizes.UNIT_BYTES;
import static dev.vedette.keyspace.CellSizes.capacity;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Off-heap slab allocator for a database's packed entries. Each entry occupies one fixed-size <em>cell</em>, so the GC
 * has nothing to scan or copy, however many keys there are.
 *
 * <pre>
 *   block (2 MB)                     cell ID (32 bits, an offset in 8-byte units)
 *   +--------+--------+-- - -+       bbbbbbbbbbbbbb ppppp uuuuuuuuuuuuu
 *   | page 0 | page 1 | ...  |       |              |     +-- unit in the page
 *   +--------+--------+-- - -+       |              +-- page in the block
 *   a page (64 KB) has cells of      +-- block, from 1: ID 0 means "no cell"
 *   one size, or is free
 * </pre>
 *
 * <p>{@link CellSizes} defines the size classes. A free cell has a marker in its first byte and is on its page's free
 * list. Pages with free cells are linked in one list per size class. An empty page can be reused for any class, and an
 * empty block is returned to the OS. {@link Defragmentation} compacts sparse blocks.
 *
 * <p>All blocks lie in one reserved address range that uses no memory until it is written, so a cell's address is a
 * base plus its scaled ID. IDs cover 32 GB. Beyond that limit, and for oversized entries, allocation fails.
 *
 * <p>Thread: the thread that owns the database.
 */
final class Cells {

    private static final int PAGE_UNIT_BITS = 13;
    private static final int PAGE_BITS = 5;
    static final int BLOCK_PAGES = 1 << PAGE_BITS;
    private static final int BLOCK_BYTES = BLOCK_PAGES * PAGE_BYTES;
    private static final int BLOCKS_MAX = 1 << 32 - PAGE_UNIT_BITS - PAGE_BITS;

    /** An empty block is returned to the OS only if at least this many other pages remain free. */
    private static final int SPARE_PAGES = 8;

    /** Number of partly filled pages that are compared to pick the sparsest one for evacuation. */
    private static final int PAGES_COMPARED = 16;

    /** Number of reusable views, and therefore of entries that a caller can hold at the same time. */
    private static final int VIEWS = 8;

    private final OpenCollections open;
    private final PackedString[] views = new PackedString[VIEWS];
    private int nextView;

    /** Reserved on the first allocation. */
    private @Nullable NativeMemory memory;

    private long base;
    private int blocksMax = BLOCKS_MAX;
    /** Scratch buffer for hashing a key. */
    private byte[] key = new byte[64];

    private int blockCount = 1;
    private int[] vacant = new int[4];
    private int vacantCount;
    /** Per block: bytes in allocated cells, number of free pages, and whether the block is in use. */
    private int[] blockLive = new int[2];

    private byte[] blockFreePages = new byte[2];
    private boolean[] blockInUse = new boolean[2];

    /**
     * Per page: size class (0 if free), allocated cells, unit of the first free cell plus 1, and first unit that was
     * never allocated.
     */
    private byte[] pageClass = new byte[2 * BLOCK_PAGES];

    private char[] pageLive = new char[2 * BLOCK_PAGES];
    private char[] pageFree = new char[2 * BLOCK_PAGES];
    private char[] pageFresh = new char[2 * BLOCK_PAGES];
    /**
     * Linked lists of pages: one per size class for pages with free cells, and list 0 for free pages. Page 0 ends a
     * list.
     */
    private int[] next = new int[2 * BLOCK_PAGES];

    private int[] previous = new int[2 * BLOCK_PAGES];
    private final int[] first = new int[CLASSES];
    /** Per size class: number of pages and number of allocated cells. */
    private final int[] classPages = new int[CLASSES];

    private final long[] classLive = new long[CLASSES];

    private int freePages;
    /** Number of free pages outside the first block whose memory {@link #trim} has returned to the OS. */
    private int returnedPages;

    private boolean hugePages;
    private long bytes;
    private long count;
    private long blockBytes;
    /** Size and count of retired cells: cells that stay allocated only for snapshots. */
    private long retiredBytes;

    private long retiredCount;
    private boolean closed;

    /** The pages being evacuated: a single page or a whole block. They are in no page list. */
    private int evacuationStart;

    private int evacuationPages;
    /** The page and unit at which {@link #nextToEvacuate} resumes. */
    private int evacuationPage;

    private int evacuationUnit;

    /** Creates an allocator that holds only strings, no collections. */
    Cells() {
        this(new OpenCollections(null));
    }

    Cells(OpenCollections open) {
        this.open = open;
        PackedString.Collections collections = open::value;
        for (int i = 0; i < VIEWS; i++) {
            views[i] = new PackedString(collections);
        }
    }

    // ------------------------------------------------------------------ sizes

    /** Returns the size of the cell. */
    int cellBytes(int cellId) {
        return CellSizes.bytes(pageClass[cellId >>> PAGE_UNIT_BITS]);
    }

    /** Returns whether an entry of the given size belongs in the same size class as this cell. */
    boolean hasSizeClassOf(int cellId, int bytes) {
        return bytes <= CellSizes.BYTES_MAX && CellSizes.classOf(bytes) == pageClass[cellId >>> PAGE_UNIT_BITS];
    }

    /** Returns the bytes in allocated cells, excluding retired ones. */
    long bytes() {
        return bytes - retiredBytes;
    }

    /** Returns the number of allocated cells, excluding retired ones. */
    long count() {
        return count - retiredCount;
    }

    /** Returns the total size of the blocks in use. */
    long blockBytes() {
        return blockBytes;
    }

    /**
     * Returns the resident bytes that hold no entry. The first block is excluded: it does not use huge pages, so its
     * untouched parts are not resident.
     */
    long gapBytes() {
        long absent = (long) returnedPages * PAGE_BYTES + (blockInUse[1] ? BLOCK_BYTES - blockLive[1] : 0);
        return Math.max(0, blockBytes - bytes() - absent);
    }

    // ------------------------------------------------------------------ reading

    /** Returns the cell's memory address, valid until the cell is freed. */
    long address(int cellId) {
        return base + ((cellId & 0xffffffffL) << 3);
    }

    /**
     * Returns a view of the cell's entry, valid until the entry is removed or {@value #VIEWS} more views are requested.
     */
    PackedString view(int cellId) {
        PackedString view = views[nextView];
        nextView = nextView + 1 & VIEWS - 1;
        view.pointAt(address(cellId), cellId);
        return view;
    }

    /** Returns a new reader of packed collections, for use on a snapshot thread. */
    PackedCollection.Reader collectionReader() {
        return new PackedCollection.Reader(open.factory());
    }

    /** Returns {@link Value#nextFieldExpiryMillis} of the cell's value, which may be open. */
    long nextFieldExpiryMillis(int cellId) {
        OpenCollections.Handle handle = open.find(cellId);
        return handle != null
                ? handle.value().nextFieldExpiryMillis()
                : PackedCollection.nextFieldExpiryMillis(address(cellId));
    }

    /** Returns the hash of the cell's key. */
    long hash(int cellId) {
        long address = address(cellId);
        long header = PackedString.header(address);
        int length = PackedString.keyLength(address, header);
        if (length > key.length) {
            key = new byte[length];
        }
        PackedString.copyOut(PackedString.keyAddress(address, header), key, 0, length);
        return KeyHash.of(key, 0, length);
    }

    // ------------------------------------------------------------------ allocating and freeing

    /** Allocates an uninitialized cell and returns its ID, or 0 if the size is too large or no memory is available. */
    int allocate(int size) {
        if (size > CellSizes.BYTES_MAX) {
            return 0;
        }
        int sizeClass = CellSizes.classOf(size);
        int page = first[sizeClass];
        if (page == 0) {
            page = openPage(sizeClass);
            if (page == 0) {
                return 0;
            }
        }
        int cellId;
        int free = pageFree[page];
        if (free != 0) {
            cellId = page << PAGE_UNIT_BITS | free - 1;
            pageFree[page] = PackedString.link(address(cellId));
        } else {
            cellId = page << PAGE_UNIT_BITS | pageFresh[page];
            pageFresh[page] += (char) (CellSizes.bytes(sizeClass) / UNIT_BYTES);
        }
        pageLive[page]++;
        if (pageLive[page] == capacity(sizeClass)) {
            unchain(page, sizeClass);
        }
        count(page, sizeClass, 1);
        return cellId;
    }

    /** Frees a cell. Its content becomes invalid immediately. */
    void free(int cellId) {
        int page = cellId >>> PAGE_UNIT_BITS;
        int sizeClass = pageClass[page];
        PackedString.markFree(address(cellId), pageFree[page]);
        pageFree[page] = (char) ((cellId & (1 << PAGE_UNIT_BITS) - 1) + 1);
        count(page, sizeClass, -1);
        if (pageLive[page] == capacity(sizeClass) && !isBeingEvacuated(page)) {
            chain(page, sizeClass);
        }
        pageLive[page]--;
        if (pageLive[page] == 0) {
            closePage(page);
        }
    }

    /**
     * Retires a cell that only snapshots still need, which excludes it from memory accounting. Otherwise eviction would
     * free nothing during a snapshot and would keep evicting keys.
     *
     * @return the cell's size in bytes
     */
    int retire(int cellId) {
        int size = cellBytes(cellId);
        retiredBytes += size;
        retiredCount++;
        return size;
    }

    /** Frees a retired cell. Does nothing after {@link #close}. */
    void freeRetired(int cellId) {
        if (!closed) {
            retiredBytes -= cellBytes(cellId);
            retiredCount--;
            free(cellId);
        }
    }

    private void count(int page, int sizeClass, int change) {
        count += change;
        classLive[sizeClass] += change;
        int changedBytes = change * CellSizes.bytes(sizeClass);
        bytes += changedBytes;
        blockLive[page >>> PAGE_BITS] += changedBytes;
    }

    private void chain(int page, int chain) {
        int second = first[chain];
        next[page] = second;
        previous[page] = 0;
        if (second != 0) {
            previous[second] = page;
        }
        first[chain] = page;
    }

    private void unchain(int page, int chain) {
        int before = previous[page];
        int after = next[page];
        if (before == 0) {
            first[chain] = after;
        } else {
            next[before] = after;
        }
        if (after != 0) {
            previous[after] = before;
        }
    }

    private int openPage(int sizeClass) {
        if (first[0] == 0 && !addBlock()) {
            return 0;
        }
        int page = first[0];
        unchain(page, 0);
        freePages--;
        returnedPages = Math.min(returnedPages, freePages);
        blockFreePages[page >>> PAGE_BITS]--;
        pageClass[page] = (byte) sizeClass;
        classPages[sizeClass]++;
        pageFree[page] = 0;
        pageFresh[page] = 0;
        chain(page, sizeClass);
        return page;
    }

    private void closePage(int page) {
        int block = page >>> PAGE_BITS;
        boolean blockLeaves = isBeingEvacuated(page) && evacuationPages == BLOCK_PAGES;
        if (!isBeingEvacuated(page)) {
            unchain(page, pageClass[page]);
        } else if (!blockLeaves) {
            evacuationPages = 0;
        }
        if (!blockLeaves) {
            chain(page, 0);
            freePages++;
        }
        classPages[pageClass[page]]--;
        pageClass[page] = 0;
        blockFreePages[block]++;
        if (blockFreePages[block] < BLOCK_PAGES) {
            return;
        }
        if (blockLeaves) {
            evacuationPages = 0;
            dropBlock(block);
        } else if (freePages >= BLOCK_PAGES + SPARE_PAGES) {
            withdraw(block);
            dropBlock(block);
        }
    }

    // ------------------------------------------------------------------ blocks

    private boolean addBlock() {
        int block;
        if (vacantCount > 0) {
            block = vacant[--vacantCount];
        } else {
            if (memory == null) {
                reserve();
            }
            NativeMemory reserved = memory;
            if (blockCount >= blocksMax
                    || reserved == null
                    || !reserved.makeWritable((long) (blockCount + 1) * BLOCK_BYTES)) {
                return false;
            }
            block = blockCount++;
            if (block == blockLive.length) {
                enlarge(block * 2);
            }
        }
        if (!hugePages && memory != null) {
            // No huge pages for the first block, because most databases are small.
            memory.preferHugePages(2L * BLOCK_BYTES);
            hugePages = true;
        }
        blockInUse[block] = true;
        blockBytes += BLOCK_BYTES;
        blockFreePages[block] = BLOCK_PAGES;
        freePages += BLOCK_PAGES;
        for (int page = BLOCK_PAGES - 1; page >= 0; page--) {
            chain(block << PAGE_BITS | page, 0);
        }
        return true;
    }

    private void reserve() {
        NativeMemory reserved = NativeMemory.reserve((long) BLOCKS_MAX * BLOCK_BYTES);
        memory = reserved;
        base = reserved.address();
        blocksMax = (int) Math.min(BLOCKS_MAX, reserved.bytes() / BLOCK_BYTES);
    }

    /** Returns the memory of free pages to the OS, if they are too few to trigger {@link Defragmentation}. */
    void trim() {
        NativeMemory reserved = memory;
        if (reserved == null || (long) freePages * PAGE_BYTES > Defragmentation.RESTING_SLACK_BYTES_MIN) {
            return;
        }
        // Existing huge pages are unaffected. Without this call, the kernel would refill the holes to form new ones.
        reserved.avoidHugePages(0);
        hugePages = false;
        returnedPages = 0;
        for (int page = first[0]; page != 0; page = next[page]) {
            reserved.giveBack((long) page * PAGE_BYTES, PAGE_BYTES);
            returnedPages += page >>> PAGE_BITS > 1 ? 1 : 0;
        }
    }

    /** Releases all memory. No cell may be accessed afterwards. */
    void close() {
        closed = true;
        NativeMemory reserved = memory;
        if (reserved != null) {
            reserved.close((long) blockCount * BLOCK_BYTES);
            blocksMax = 0;
        }
    }

    private void enlarge(int blockCapacity) {
        int pages = blockCapacity * BLOCK_PAGES;
        blockLive = Arrays.copyOf(blockLive, blockCapacity);
        blockFreePages = Arrays.copyOf(blockFreePages, blockCapacity);
        blockInUse = Arrays.copyOf(blockInUse, blockCapacity);
        pageClass = Arrays.copyOf(pageClass, pages);
        pageLive = Arrays.copyOf(pageLive, pages);
        pageFree = Arrays.copyOf(pageFree, pages);
        pageFresh = Arrays.copyOf(pageFresh, pages);
        next = Arrays.copyOf(next, pages);
        previous = Arrays.copyOf(previous, pages);
    }

    /** Unlinks the block's pages so that no more cells are allocated from them. */
    private void withdraw(int block) {
        for (int i = 0; i < BLOCK_PAGES; i++) {
            int page = block << PAGE_BITS | i;
            int sizeClass = pageClass[page];
            if (sizeClass == 0) {
                unchain(page, 0);
                freePages--;
            } else if (pageLive[page] < capacity(sizeClass)) {
                unchain(page, sizeClass);
            }
        }
    }

    private void dropBlock(int block) {
        blockBytes -= BLOCK_BYTES;
        blockInUse[block] = false;
        returnedPages = 0;
        NativeMemory reserved = memory;
        if (reserved != null) {
            reserved.giveBack((long) block * BLOCK_BYTES, BLOCK_BYTES);
        }
        if (vacantCount == vacant.length) {
            vacant = Arrays.copyOf(vacant, vacantCount * 2);
        }
        vacant[vacantCount++] = block;
    }

    // ------------------------------------------------------------------ for defragmentation

    int freePages() {
        return freePages;
    }

    /** Returns the number of free cells in the pages of the size class. */
    long freeCells(int sizeClass) {
        return (long) classPages[sizeClass] * capacity(sizeClass) - classLive[sizeClass];
    }

    /** Returns the page's size class, or 0 if the page is free. */
    int classOfPage(int page) {
        return pageClass[page];
    }

    /** Returns the block with the fewest allocated bytes. At least one block must be in use. */
    int emptiestBlock() {
        int emptiest = 0;
        for (int block = 1; block < blockCount; block++) {
            if (blockInUse[block] && (emptiest == 0 || blockLive[block] < blockLive[emptiest])) {
                emptiest = block;
            }
        }
        return emptiest;
    }

    /** Returns a sparsely filled page of the size class, which must have free cells. */
    int sparsePage(int sizeClass) {
        int sparsest = first[sizeClass];
        int page = next[sparsest];
        for (int i = 1; i < PAGES_COMPARED && page != 0; i++, page = next[page]) {
            sparsest = pageLive[page] < pageLive[sparsest] ? page : sparsest;
        }
        return sparsest;
    }

    /** Stops allocating from the block. The block is returned to the OS when its last cell is freed. */
    void evacuateBlock(int block) {
        withdraw(block);
        if (blockFreePages[block] == BLOCK_PAGES) {
            dropBlock(block);
        } else {
            beginEvacuation(block << PAGE_BITS, BLOCK_PAGES);
        }
    }

    /** Stops allocating from the page until it is empty. The page must not be full. */
    void evacuatePage(int page) {
        unchain(page, pageClass[page]);
        beginEvacuation(page, 1);
    }

    private void beginEvacuation(int fromPage, int pages) {
        evacuationStart = fromPage;
        evacuationPages = pages;
        evacuationPage = fromPage;
        evacuationUnit = 0;
    }

    boolean isEvacuating() {
        return evacuationPages != 0;
    }

    private boolean isBeingEvacuated(int page) {
        return page >= evacuationStart && page < evacuationStart + evacuationPages;
    }

    /** Returns the next allocated cell in the pages being evacuated. The caller must free it. */
    int nextToEvacuate() {
        for (; isBeingEvacuated(evacuationPage); evacuationPage++, evacuationUnit = 0) {
            int sizeClass = pageClass[evacuationPage];
            while (sizeClass != 0 && evacuationUnit < pageFresh[evacuationPage]) {
                int cellId = evacuationPage << PAGE_UNIT_BITS | evacuationUnit;
                evacuationUnit += CellSizes.bytes(sizeClass) / UNIT_BYTES;
                if (!PackedString.isFree(address(cellId))) {
                    return cellId;
                }
            }
        }
        throw new IllegalStateException("evacuation from page " + evacuationStart + " missed allocated cells");
    }

    /** For tests: checks the counters against the cells. Returns the first mismatch, or null if there is none. */
    @Nullable
    String checkInvariants() {
        long live = 0;
        long[] cellsOf = new long[CLASSES];
        for (int block = 1; block < blockCount; block++) {
            long inBlock = 0;
            for (int i = 0; blockInUse[block] && i < BLOCK_PAGES; i++) {
                int page = block << PAGE_BITS | i;
                int cells = 0;
                int sizeClass = pageClass[page];
                int step = sizeClass == 0 ? 1 << PAGE_UNIT_BITS : CellSizes.bytes(sizeClass) / UNIT_BYTES;
                for (int unit = 0; sizeClass != 0 && unit < pageFresh[page]; unit += step) {
                    int cellId = page << PAGE_UNIT_BITS | unit;
                    cells += PackedString.isFree(address(cellId)) ? 0 : 1;
                }
                if (cells != pageLive[page]) {
                    return "page " + page + " has " + cells + " cells, not " + (int) pageLive[page];
                }
                inBlock += (long) cells * CellSizes.bytes(sizeClass);
                cellsOf[sizeClass] += cells;
            }
            if (inBlock != blockLive[block]) {
                return "block " + block + " has " + inBlock + " bytes, not " + blockLive[block];
            }
            live += inBlock;
        }
        if (!Arrays.equals(cellsOf, classLive)) {
            return Arrays.toString(cellsOf) + " cells, not " + Arrays.toString(classLive);
        }
        return live == bytes ? null : live + " bytes, not " + bytes;
    }
}
