package dev.vedette.store.keyspace;

import static dev.vedette.store.keyspace.CellSizes.CLASSES;
import static dev.vedette.store.keyspace.CellSizes.PAGE_BYTES;
import static dev.vedette.store.keyspace.CellSizes.UNIT_BYTES;
import static dev.vedette.store.keyspace.CellSizes.capacity;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The memory of a database's packed entries: cells of fixed sizes outside of the heap, so that the collector has nothing to
 * look through, nothing to copy and no references to follow, however many strings there are.
 *
 * <pre>
 *   block (2 MB)                     a cell's place (32 bits, in units of 8 bytes)
 *   +--------+--------+-- - -+       bbbbbbbbbbbbbb ppppp uuuuuuuuuuuuu
 *   | page 0 | page 1 | ...  |       |              |     +-- unit in the page
 *   +--------+--------+-- - -+       |              +-- page in the block
 *   a page (64 KB) has cells of      +-- block, from 1 on: place 0 is none
 *   one size, or is free
 * </pre>
 *
 * <p>{@link CellSizes} has the sizes. A free cell is marked in its first byte and chained to the next one of its page. Pages
 * with room are chained by size; a page that is empty serves any size, and the memory of a block without cells goes back to
 * the system. {@link Defragmentation} sees to data that has shrunk unevenly.
 *
 * <p>All blocks are in one range of addresses, which takes no memory before it is used: a place is an address but for an
 * addition. 32 GB of strings have places; beyond that, as for entries that are too large, there is no cell.
 *
 * <p>Thread: the owner of the database.
 */
final class Cells {

    private static final int PAGE_UNIT_BITS = 13;
    private static final int PAGE_BITS = 5;
    static final int BLOCK_PAGES = 1 << PAGE_BITS;
    private static final int BLOCK_BYTES = BLOCK_PAGES * PAGE_BYTES;
    private static final int BLOCKS_MAX = 1 << 32 - PAGE_UNIT_BITS - PAGE_BITS;

    /** So many free pages are kept when a block is given back. */
    private static final int SPARE_PAGES = 8;

    /** Of so many pages with room, the one with the fewest cells is evacuated. */
    private static final int PAGES_COMPARED = 16;

    /** How many entries a caller may look at, one after the other, before the first of them is shown another one. */
    private static final int VIEWS = 8;

    private final OpenCollections open;
    private final PackedString[] views = new PackedString[VIEWS];
    private int nextView;

    /** Asked for with the first cell. */
    private @Nullable NativeMemory memory;

    private long base;
    private int blocksMax = BLOCKS_MAX;
    /** What a key is copied to when its hash is asked for. */
    private byte[] key = new byte[64];

    private int blockCount = 1;
    private int[] vacant = new int[4];
    private int vacantCount;
    /** Of each block: bytes in cells in use, pages that are free, whether it has memory. */
    private int[] blockLive = new int[2];

    private byte[] blockFreePages = new byte[2];
    private boolean[] blockThere = new boolean[2];

    /** Of each page, see the constants above: size class (0: free), cells in use, first free unit + 1, unit never used. */
    private byte[] pageClass = new byte[2 * BLOCK_PAGES];

    private char[] pageLive = new char[2 * BLOCK_PAGES];
    private char[] pageFree = new char[2 * BLOCK_PAGES];
    private char[] pageFresh = new char[2 * BLOCK_PAGES];
    /** Chains of pages: those with room of each size class, and the free ones as class 0. 0 is the end. */
    private int[] next = new int[2 * BLOCK_PAGES];

    private int[] previous = new int[2 * BLOCK_PAGES];
    private final int[] first = new int[CLASSES];
    /** Of each size class: its pages, its cells in use. */
    private final int[] classPages = new int[CLASSES];

    private final long[] classLive = new long[CLASSES];

    private int freePages;
    /** Of those, the ones beyond the first block that {@link #trim} has left without memory. */
    private int returnedPages;

    private boolean hugePages;
    private long bytes;
    private long count;
    private long blockBytes;
    /** Of the cells in use, those that nobody but snapshots needs. */
    private long leftBytes;

    private long leftCount;
    private boolean closed;

    /** The pages that are being evacuated, one or a block of them: they are in no chain. */
    private int leavingFrom;

    private int leavingPages;
    /** The page and unit at which {@link #nextToEvacuate} goes on. */
    private int leavingPage;

    private int leavingUnit;

    /** Cells for strings only. */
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

    /** How many bytes that cell has. */
    int cellBytes(int place) {
        return CellSizes.bytes(pageClass[place >>> PAGE_UNIT_BITS]);
    }

    /** Whether an entry of so many bytes would get a cell of that cell's size. */
    boolean suits(int place, int bytes) {
        return bytes <= CellSizes.BYTES_MAX && CellSizes.classOf(bytes) == pageClass[place >>> PAGE_UNIT_BITS];
    }

    /** Bytes of the cells in use, but for those that have been left. */
    long bytes() {
        return bytes - leftBytes;
    }

    /** Number of cells in use, but for those that have been left. */
    long count() {
        return count - leftCount;
    }

    /** Bytes of the blocks that the cells are in. */
    long blockBytes() {
        return blockBytes;
    }

    /** Resident bytes that hold no entry. The first block does not count: it has small pages, and takes what it uses. */
    long gapBytes() {
        long absent = (long) returnedPages * PAGE_BYTES + (blockThere[1] ? BLOCK_BYTES - blockLive[1] : 0);
        return Math.max(0, blockBytes - bytes() - absent);
    }

    // ------------------------------------------------------------------ reading

    /** Where the cell is: good as long as it is in use. */
    long address(int place) {
        return base + ((place & 0xffffffffL) << 3);
    }

    /** The entry in that cell, to be read until {@value #VIEWS} others have been asked for or the entry goes. */
    PackedString view(int place) {
        PackedString view = views[nextView];
        nextView = nextView + 1 & VIEWS - 1;
        view.lookAt(address(place), place);
        return view;
    }

    /** A reader of the collections in these cells, for a snapshot's thread. */
    PackedCollection.Reader collectionReader() {
        return new PackedCollection.Reader(open.factory());
    }

    /** The hash of the key in that cell. */
    long hash(int place) {
        long address = address(place);
        long header = PackedString.header(address);
        int length = PackedString.keyLength(address, header);
        if (length > key.length) {
            key = new byte[length];
        }
        PackedString.copyOut(PackedString.keyAddress(address, header), key, 0, length);
        return KeyHash.of(key, 0, length);
    }

    // ------------------------------------------------------------------ taking and giving back

    /** A cell for so many bytes, its content undefined; 0 when they are too many for a cell, or all places are taken. */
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
        int place;
        int free = pageFree[page];
        if (free != 0) {
            place = page << PAGE_UNIT_BITS | free - 1;
            pageFree[page] = PackedString.link(address(place));
        } else {
            place = page << PAGE_UNIT_BITS | pageFresh[page];
            pageFresh[page] += (char) (CellSizes.bytes(sizeClass) / UNIT_BYTES);
        }
        pageLive[page]++;
        if (pageLive[page] == capacity(sizeClass)) {
            unchain(page, sizeClass);
        }
        count(page, sizeClass, 1);
        return place;
    }

    /** Gives a cell back; its content is lost at once. */
    void free(int place) {
        int page = place >>> PAGE_UNIT_BITS;
        int sizeClass = pageClass[page];
        PackedString.markFree(address(place), pageFree[page]);
        pageFree[page] = (char) ((place & (1 << PAGE_UNIT_BITS) - 1) + 1);
        count(page, sizeClass, -1);
        if (pageLive[page] == capacity(sizeClass) && !isLeaving(page)) {
            chain(page, sizeClass);
        }
        pageLive[page]--;
        if (pageLive[page] == 0) {
            closePage(page);
        }
    }

    /**
     * The cell is in use no more, but for snapshots: it counts no more, or maxmemory would have more and more keys go, whose
     * cells would all be left.
     *
     * @return its size in bytes
     */
    int leave(int place) {
        int size = cellBytes(place);
        leftBytes += size;
        leftCount++;
        return size;
    }

    /** Gives a cell back that has been left, unless all are given back already. */
    void freeLeft(int place) {
        if (!closed) {
            leftBytes -= cellBytes(place);
            leftCount--;
            free(place);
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
        boolean blockLeaves = isLeaving(page) && leavingPages == BLOCK_PAGES;
        if (!isLeaving(page)) {
            unchain(page, pageClass[page]);
        } else if (!blockLeaves) {
            leavingPages = 0;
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
            leavingPages = 0;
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
            // The first block takes what it uses: most databases are small.
            memory.preferHugePages(2L * BLOCK_BYTES);
            hugePages = true;
        }
        blockThere[block] = true;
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

    /** Gives the memory of the free pages back, if they are too few for {@link Defragmentation} to bother. */
    void trim() {
        NativeMemory reserved = memory;
        if (reserved == null || (long) freePages * PAGE_BYTES > Defragmentation.RESTING_SLACK_BYTES_MIN) {
            return;
        }
        // The huge pages that there are stay; the system would fill the gaps again to make new ones.
        reserved.avoidHugePages(0);
        hugePages = false;
        returnedPages = 0;
        for (int page = first[0]; page != 0; page = next[page]) {
            reserved.giveBack((long) page * PAGE_BYTES, PAGE_BYTES);
            returnedPages += page >>> PAGE_BITS > 1 ? 1 : 0;
        }
    }

    /** The end: no cell is looked at any more. */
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
        blockThere = Arrays.copyOf(blockThere, blockCapacity);
        pageClass = Arrays.copyOf(pageClass, pages);
        pageLive = Arrays.copyOf(pageLive, pages);
        pageFree = Arrays.copyOf(pageFree, pages);
        pageFresh = Arrays.copyOf(pageFresh, pages);
        next = Arrays.copyOf(next, pages);
        previous = Arrays.copyOf(previous, pages);
    }

    /** Nothing is taken from that block any more. */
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
        blockThere[block] = false;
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

    /** Free cells in the pages of that class. */
    long freeCells(int sizeClass) {
        return (long) classPages[sizeClass] * capacity(sizeClass) - classLive[sizeClass];
    }

    /** The size class of a page; 0 when it is free. */
    int classOfPage(int page) {
        return pageClass[page];
    }

    /** The block with the fewest bytes in use; there must be one. */
    int emptiestBlock() {
        int emptiest = 0;
        for (int block = 1; block < blockCount; block++) {
            if (blockThere[block] && (emptiest == 0 || blockLive[block] < blockLive[emptiest])) {
                emptiest = block;
            }
        }
        return emptiest;
    }

    /** A page of that class with few cells in use; the class must have free cells. */
    int sparsePage(int sizeClass) {
        int sparsest = first[sizeClass];
        int page = next[sparsest];
        for (int i = 1; i < PAGES_COMPARED && page != 0; i++, page = next[page]) {
            sparsest = pageLive[page] < pageLive[sparsest] ? page : sparsest;
        }
        return sparsest;
    }

    /** Takes no more cells from that block, which goes back to the system with its last one. */
    void evacuateBlock(int block) {
        withdraw(block);
        if (blockFreePages[block] == BLOCK_PAGES) {
            dropBlock(block);
        } else {
            beginEvacuation(block << PAGE_BITS, BLOCK_PAGES);
        }
    }

    /** Takes no more cells from that page, which has room, until it is free. */
    void evacuatePage(int page) {
        unchain(page, pageClass[page]);
        beginEvacuation(page, 1);
    }

    private void beginEvacuation(int fromPage, int pages) {
        leavingFrom = fromPage;
        leavingPages = pages;
        leavingPage = fromPage;
        leavingUnit = 0;
    }

    boolean isEvacuating() {
        return leavingPages != 0;
    }

    private boolean isLeaving(int page) {
        return page >= leavingFrom && page < leavingFrom + leavingPages;
    }

    /** The next cell in use of what is being evacuated. The caller frees it. */
    int nextToEvacuate() {
        for (; isLeaving(leavingPage); leavingPage++, leavingUnit = 0) {
            int sizeClass = pageClass[leavingPage];
            while (sizeClass != 0 && leavingUnit < pageFresh[leavingPage]) {
                int place = leavingPage << PAGE_UNIT_BITS | leavingUnit;
                leavingUnit += CellSizes.bytes(sizeClass) / UNIT_BYTES;
                if (!PackedString.isFree(address(place))) {
                    return place;
                }
            }
        }
        throw new IllegalStateException("cells were left behind from page " + leavingFrom + " on");
    }

    /** For tests: checks every chain and count against the cells themselves; null when all is well. */
    @Nullable
    String contradiction() {
        long live = 0;
        long[] cellsOf = new long[CLASSES];
        for (int block = 1; block < blockCount; block++) {
            long inBlock = 0;
            for (int i = 0; blockThere[block] && i < BLOCK_PAGES; i++) {
                int page = block << PAGE_BITS | i;
                int cells = 0;
                int sizeClass = pageClass[page];
                int step = sizeClass == 0 ? 1 << PAGE_UNIT_BITS : CellSizes.bytes(sizeClass) / UNIT_BYTES;
                for (int unit = 0; sizeClass != 0 && unit < pageFresh[page]; unit += step) {
                    int place = page << PAGE_UNIT_BITS | unit;
                    cells += PackedString.isFree(address(place)) ? 0 : 1;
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
