package dev.vedette.json;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** An immutable B-tree of {@link Chunk}s with subtree totals. Finds a chunk by ordinal or by entry position in O(log n). */
abstract sealed class Rope permits Chunk, Rope.Branch {

    private static final int FANOUT = 16;

    int entries;
    int chunks;
    /** The length of the entries' canonical text, with a comma after each entry. */
    long textLength;

    long memoryBytes;

    /** A chunk, its ordinal, and the position of its first entry in the container. */
    record Found(Chunk chunk, int ordinal, int firstPosition) {}

    static final class Branch extends Rope {
        private static final int OBJECT_BYTES = 40;

        private final Rope[] children;

        private Branch(Rope[] children) {
            this.children = children;
            memoryBytes = OBJECT_BYTES + Node.arrayBytes(4L * children.length);
            for (Rope child : children) {
                entries += child.entries;
                chunks += child.chunks;
                textLength += child.textLength;
                memoryBytes += child.memoryBytes;
            }
        }
    }

    /** Joins subtrees of equal height. */
    static Rope of(List<? extends Rope> subtrees) {
        List<? extends Rope> level = subtrees;
        while (level.size() > 1) {
            level = branches(level.toArray(new Rope[0]));
        }
        return level.isEmpty() ? Chunk.EMPTY : level.getFirst();
    }

    /** Distributes the children evenly over as few branches as possible. */
    private static List<Rope> branches(Rope[] children) {
        int count = Math.ceilDiv(children.length, FANOUT);
        if (count == 1) {
            return List.of(new Branch(children));
        }
        List<Rope> branches = new ArrayList<>(count);
        for (long i = 0; i < count; i++) {
            branches.add(new Branch(Arrays.copyOfRange(
                    children, (int) (i * children.length / count), (int) ((i + 1) * children.length / count))));
        }
        return branches;
    }

    final Found byOrdinal(int ordinal) {
        return find(ordinal, true);
    }

    /** Returns the chunk with the entry at this position, or the last chunk for a position past the end. */
    final Found byPosition(int position) {
        return find(position, false);
    }

    private Found find(int wanted, boolean byOrdinal) {
        Rope at = this;
        int ordinal = 0;
        int position = 0;
        while (at instanceof Branch branch) {
            int i = 0;
            at = branch.children[0];
            while (++i < branch.children.length
                    && wanted >= (byOrdinal ? ordinal + at.chunks : position + at.entries)) {
                ordinal += at.chunks;
                position += at.entries;
                at = branch.children[i];
            }
        }
        return new Found((Chunk) at, ordinal, position);
    }

    /** Returns a rope in which any number of chunks replace the one with this ordinal. */
    final Rope replace(int ordinal, List<Chunk> replacements) {
        return of(splice(ordinal, replacements));
    }

    private List<? extends Rope> splice(int ordinal, List<Chunk> replacements) {
        if (!(this instanceof Branch branch)) {
            return replacements;
        }
        Rope[] old = branch.children;
        int i = 0;
        int rest = ordinal;
        while (rest >= old[i].chunks) {
            rest -= old[i++].chunks;
        }
        List<? extends Rope> spliced = old[i].splice(rest, replacements);
        Rope[] children = Arrays.copyOf(old, old.length - 1 + spliced.size());
        System.arraycopy(old, i + 1, children, i + spliced.size(), old.length - i - 1);
        for (int k = 0; k < spliced.size(); k++) {
            children[i + k] = spliced.get(k);
        }
        return branches(children);
    }

    /** Appends the entries, each followed by a comma. */
    final void writeEntries(TextBuffer out, boolean object) {
        if (this instanceof Branch branch) {
            for (Rope child : branch.children) {
                child.writeEntries(out, object);
            }
        } else {
            ((Chunk) this).writeTo(out, object);
        }
    }
}
