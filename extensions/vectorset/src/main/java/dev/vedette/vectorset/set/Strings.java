package dev.vedette.vectorset.set;

import dev.vedette.keyspace.Blob;
import dev.vedette.keyspace.BlobStrings;
import dev.vedette.keyspace.ValueMemory;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.UnaryOperator;

/** A list of byte strings of any length, in blocks. */
final class Strings {

    private static final int BLOCK_SIZE = BlobStrings.SIZE_MAX;

    private final ValueMemory memory;
    private final List<BlobStrings> blocks = new ArrayList<>(1);
    /** The blocks that a predecessor also reads. Each background search can cause a successor, so they are duplicated only for a write. */
    private final BitSet shared = new BitSet(0);

    Strings(ValueMemory memory) {
        this.memory = memory;
    }

    Strings duplicate(ValueMemory owner, UnaryOperator<Blob> blobs) {
        Strings other = new Strings(owner);
        if (owner.equals(memory)) {
            other.blocks.addAll(blocks);
            other.shared.set(0, blocks.size());
        } else {
            blocks.forEach(block -> other.blocks.add(block.duplicate(owner, blobs)));
        }
        return other;
    }

    private BlobStrings block(int index) {
        return blocks.get(index / BLOCK_SIZE);
    }

    private BlobStrings ownBlock(int number) {
        if (shared.get(number)) {
            shared.clear(number);
            blocks.set(number, blocks.get(number).duplicate(memory, UnaryOperator.identity()));
        }
        return blocks.get(number);
    }

    Blob blob(int index) {
        return block(index).blob(index % BLOCK_SIZE);
    }

    Blob writable(int index) {
        return ownBlock(index / BLOCK_SIZE).writable(index % BLOCK_SIZE);
    }

    int offset(int index) {
        return block(index).offset(index % BLOCK_SIZE);
    }

    int length(int index) {
        return block(index).length(index % BLOCK_SIZE);
    }

    byte[] get(int index) {
        return block(index).get(index % BLOCK_SIZE);
    }

    void set(int index, byte[] string) {
        ownBlock(index / BLOCK_SIZE).set(index % BLOCK_SIZE, string);
    }

    void add(byte[] string) {
        if (blocks.isEmpty() || blocks.getLast().size() == BLOCK_SIZE) {
            blocks.add(new BlobStrings(memory));
        }
        ownBlock(blocks.size() - 1).insert(blocks.getLast().size(), string);
    }

    /** Removes a string, and moves the last one into its place. */
    void remove(int index) {
        BlobStrings last = ownBlock(blocks.size() - 1);
        set(index, last.get(last.size() - 1));
        last.remove(last.size() - 1, last.size());
        if (last.size() == 0) {
            blocks.removeLast().free();
        }
    }
}
