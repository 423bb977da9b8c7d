package dev.vedette.json;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** An immutable B-tree of {@link Chunk}s with subtree totals. Finds a chunk by ordinal or by entry position in O(log n). */
abstract sealed class Rope permits Chunk, Rope.Branch {

    private static final int FANOUT = 16;

    int entries;
    int chunks;
    /** The number of chunks that start a group; see {@link MemberIndex}. */
    int groups;
    /** The length of the entries' canonical text, with a comma after each entry. */
    long textLength;

    long memoryBytes;
    /** The number of references from the document's current version. Only the keyspace's thread uses it. */
    private int referenceCount;

    private enum Unit {
        CHUNK,
        GROUP,
        ENTRY
    }

    /** A chunk, its ordinal, its group, and the position of its first entry in the container. */
    record Found(Chunk chunk, int ordinal, int group, int firstPosition) {}

    static final class Branch extends Rope {
        private static final int OBJECT_BYTES = 48;

        private final Rope[] children;

        private Branch(Rope[] children) {
            this.children = children;
            memoryBytes = OBJECT_BYTES + Node.arrayBytes(4L * children.length);
            for (Rope child : children) {
                entries += child.entries;
                chunks += child.chunks;
                groups += child.groups;
                textLength += child.textLength;
                memoryBytes += child.memoryBytes;
            }
        }

        @Override
        void setLive(boolean live) {
            for (Rope child : children) {
                child.countReference(live ? 1 : -1);
            }
        }

        @Override
        Rope copy(Draft target) {
            return new Branch(
                    Arrays.stream(children).map(child -> child.copy(target)).toArray(Rope[]::new));
        }
    }

    /** Joins subtrees of equal height. */
    static Rope of(List<? extends Rope> subtrees) {
        List<? extends Rope> level = subtrees;
        while (level.size() > 1) {
            level = branches(level.toArray(new Rope[0]));
        }
        return level.isEmpty() ? new Branch(new Rope[0]) : level.getFirst();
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
        return find(ordinal, Unit.CHUNK);
    }

    /** Returns the first chunk of a group. */
    final Found byGroup(int group) {
        return find(group, Unit.GROUP);
    }

    /** Returns the chunk with the entry at this position, or the last chunk for a position past the end. */
    final Found byPosition(int position) {
        return find(position, Unit.ENTRY);
    }

    private Found find(int wanted, Unit unit) {
        Rope at = this;
        int rest = wanted;
        int ordinal = 0;
        int group = 0;
        int position = 0;
        while (at instanceof Branch branch) {
            int i = 0;
            at = branch.children[0];
            while (++i < branch.children.length && rest >= at.count(unit)) {
                rest -= at.count(unit);
                ordinal += at.chunks;
                group += at.groups;
                position += at.entries;
                at = branch.children[i];
            }
        }
        return new Found((Chunk) at, ordinal, group + at.groups - 1, position);
    }

    private int count(Unit unit) {
        return unit == Unit.CHUNK ? chunks : unit == Unit.GROUP ? groups : entries;
    }

    final Chunk chunk(int ordinal) {
        return byOrdinal(ordinal).chunk();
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

    /**
     * Adds (1) or drops (-1) a reference. Only the first and the last one reach the children, so replacing a document's
     * version visits only the nodes that differ.
     */
    final void countReference(int change) {
        boolean wasLive = isLive();
        referenceCount += change;
        if (isLive() != wasLive) {
            setLive(!wasLive);
        }
    }

    final boolean isLive() {
        return referenceCount > 0;
    }

    /** Counts this node's references to its children, or drops them and frees its blob. */
    abstract void setLive(boolean live);

    /** Returns a deep copy for another document. */
    abstract Rope copy(Draft target);
}
