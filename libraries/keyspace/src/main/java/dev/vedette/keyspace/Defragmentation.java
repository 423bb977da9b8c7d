package dev.vedette.keyspace;

import static dev.vedette.keyspace.Cells.BLOCK_PAGES;

/**
 * Compacts the {@link Cells} of one database so that whole blocks can be returned to the OS.
 *
 * <p>It moves the entries of the emptiest block into free cells of other blocks. With many size classes this is often
 * impossible, because one class has no free cells elsewhere. It then first empties single pages of the classes with the
 * most free cells, since a free page can serve any class. It always stops once each class has less than a page of free
 * cells and less than a block of pages is free.
 *
 * <p>Thread: the thread that owns the database.
 */
final class Defragmentation {

    /** Free bytes that are always tolerated while the data is changing, and (next constant) while it is idle. */
    private static final long SLACK_BYTES_MIN = 8 << 20;

    static final long RESTING_SLACK_BYTES_MIN = 4 << 20;

    /** The tolerated free memory as a divisor of the total block size. The larger of the two limits applies. */
    private static final int SLACK_SHARE = 32;

    private static final int RESTING_SLACK_SHARE = 64;

    private static final int CELLS_BETWEEN_CLOCK_READS = 64;

    private final Cells cells;
    private long bytesAtLastRun;

    Defragmentation(Cells cells) {
        this.cells = cells;
    }

    /**
     * Defragments until free memory is within the tolerance or the deadline ({@link System#nanoTime}) passes.
     *
     * @return true if work remains
     */
    boolean run(Database db, long deadlineNanos) {
        boolean resting = cells.bytes() == bytesAtLastRun;
        bytesAtLastRun = cells.bytes();
        while (cells.isEvacuating() || isSparse(resting) && beginEvacuation()) {
            for (int i = 0; i < CELLS_BETWEEN_CLOCK_READS && cells.isEvacuating(); i++) {
                move(db, cells.nextToEvacuate());
            }
            if (System.nanoTime() - deadlineNanos >= 0) {
                return true;
            }
        }
        return false;
    }

    /** Moves an entry to another cell and frees the old one. */
    private void move(Database db, int cellId) {
        long from = cells.address(cellId);
        long hash = db.hash(cells.view(cellId));
        Segment segment = db.segment(hash);
        int slot = segment.slotOf(hash, cellId);
        int size = PackedString.size(from);
        int to = cells.allocate(size);
        if (to != 0) {
            PackedString.copy(from, cells.address(to), size);
            segment.setCellId(slot, to);
            cells.free(cellId);
        } else {
            db.toObject(segment, slot);
        }
    }

    private boolean isSparse(boolean resting) {
        long all = cells.blockBytes();
        long slack = resting
                ? Math.max(RESTING_SLACK_BYTES_MIN, all / RESTING_SLACK_SHARE)
                : Math.max(SLACK_BYTES_MIN, all / SLACK_SHARE);
        return all - cells.bytes() > slack;
    }

    private boolean beginEvacuation() {
        int block = cells.emptiestBlock();
        if (hasRoomElsewhere(block)) {
            cells.evacuateBlock(block);
            return true;
        }
        int sizeClass = roomiestClass();
        if (sizeClass != 0) {
            cells.evacuatePage(cells.sparsePage(sizeClass));
        }
        return sizeClass != 0;
    }

    /** Returns the size class whose free cells add up to the most pages, or 0 if no class has a full page of them. */
    private int roomiestClass() {
        int roomiest = 0;
        long mostPages = 0;
        for (int sizeClass = 1; sizeClass < CellSizes.CLASSES; sizeClass++) {
            long pages = cells.freeCells(sizeClass) / CellSizes.capacity(sizeClass);
            if (pages > mostPages) {
                mostPages = pages;
                roomiest = sizeClass;
            }
        }
        return roomiest;
    }

    /**
     * Returns whether the block's cells fit into the other blocks. If evacuation allocated a new block, it would never
     * terminate.
     */
    private boolean hasRoomElsewhere(int block) {
        int[] pagesByClass = new int[CellSizes.CLASSES];
        for (int i = 0; i < BLOCK_PAGES; i++) {
            pagesByClass[cells.classOfPage(block * BLOCK_PAGES + i)]++;
        }
        long spare = (long) cells.freePages() - pagesByClass[0];
        for (int sizeClass = 1; sizeClass < CellSizes.CLASSES; sizeClass++) {
            // Each page's worth of free cells in a class saves that class one new page.
            spare -= Math.max(0, pagesByClass[sizeClass] - cells.freeCells(sizeClass) / CellSizes.capacity(sizeClass));
        }
        return spare >= 0;
    }
}
