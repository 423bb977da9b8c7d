package dev.vedette.store.keyspace;

import static dev.vedette.store.keyspace.Cells.BLOCK_PAGES;

/**
 * Moves the entries of one database's {@link Cells} together, so that whole blocks go back to the system.
 *
 * <p>It empties the block with the fewest bytes in use into the free cells of the others. With many sizes that often cannot be
 * done, since one of the block's sizes has no room elsewhere. Then single pages of sizes with much room are emptied first: a
 * free page serves any size. It ends at the latest with less than a page free of each size, and less than a block of pages.
 *
 * <p>Thread: the owner of the database.
 */
final class Defragmentation {

    /** Less free memory than this is left alone, while the data changes and when it does not. */
    private static final long SLACK_BYTES_MIN = 8 << 20;

    static final long RESTING_SLACK_BYTES_MIN = 4 << 20;

    /** So is that share of all blocks. */
    private static final int SLACK_SHARE = 32;

    private static final int RESTING_SLACK_SHARE = 64;

    private static final int CELLS_BETWEEN_CLOCK_READS = 64;

    /** Moves an entry to another cell, and frees its old one. */
    @FunctionalInterface
    interface Mover {
        void move(int place);
    }

    private final Cells cells;
    private long bytesAtLastLook;

    Defragmentation(Cells cells) {
        this.cells = cells;
    }

    /**
     * Works until not much is free or the deadline ({@link System#nanoTime}) is over.
     *
     * @return true when there is more to do
     */
    boolean run(Mover mover, long deadlineNanos) {
        boolean resting = cells.bytes() == bytesAtLastLook;
        bytesAtLastLook = cells.bytes();
        while (cells.isEvacuating() || isSparse(resting) && beginEvacuation()) {
            for (int i = 0; i < CELLS_BETWEEN_CLOCK_READS && cells.isEvacuating(); i++) {
                mover.move(cells.nextToEvacuate());
            }
            if (System.nanoTime() - deadlineNanos >= 0) {
                return true;
            }
        }
        return false;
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

    /** The class whose free cells would fill the most pages; 0 when none has a page of them. */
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

    /** Whether no new block would be needed for the cells of that one; or there would be no end to it. */
    private boolean hasRoomElsewhere(int block) {
        int[] pagesByClass = new int[CellSizes.CLASSES];
        for (int i = 0; i < BLOCK_PAGES; i++) {
            pagesByClass[cells.classOfPage(block * BLOCK_PAGES + i)]++;
        }
        long spare = (long) cells.freePages() - pagesByClass[0];
        for (int sizeClass = 1; sizeClass < CellSizes.CLASSES; sizeClass++) {
            // Each page that the free cells of a class would fill, wherever they are, spares it a new one.
            spare -= Math.max(0, pagesByClass[sizeClass] - cells.freeCells(sizeClass) / CellSizes.capacity(sizeClass));
        }
        return spare >= 0;
    }
}
