package dev.vedette.store.type.sortedset;

import static dev.vedette.store.type.sortedset.ScoreTree.PREFETCHED;

import dev.vedette.keyspace.Database;
import dev.vedette.keyspace.ValueMemory;
import dev.vedette.store.type.table.Slice;

/** A large sorted set. Keeps its two indexes consistent: the {@link MemberTable} and the {@link ScoreTree}. */
final class IndexedScores {

    /** The heap objects that every instance has. */
    private static final int FIXED_BYTES = 480;

    private final MemberTable table;
    private final MemberPages members;
    private final ScoreTree tree;
    private int removalsByRank;

    @SuppressWarnings("UnusedVariable") // Stops the JIT from eliminating the prefetches.
    private int unusedSum;

    private IndexedScores(MemberTable table, ScoreTree tree) {
        this.table = table;
        this.members = table.members();
        this.tree = tree;
    }

    /** Takes over a table and sorts its members. */
    static IndexedScores of(MemberTable table, ValueMemory memory) {
        MemberPages members = table.members();
        ScoreTree tree = new ScoreTree(memory, members);
        Slice member = new Slice();
        for (int id = members.nextId(0); id >= 0; id = members.nextId(id + 1)) {
            int hash = members.hash(id);
            members.locate(id, member);
            tree.insert(table.score(hash, table.find(hash, id)), id, member.toScratch(), 0, member.length());
        }
        IndexedScores scores = new IndexedScores(table, tree);
        scores.vacateSparsePages();
        return scores;
    }

    IndexedScores successor() {
        MemberTable next = table.successor();
        return new IndexedScores(next, tree.successor(next.members()));
    }

    IndexedScores copy(ValueMemory to) {
        MemberTable copy = table.copy(to);
        return new IndexedScores(copy, tree.copy(to, copy.members()));
    }

    /** Returns the table, for lookups only. */
    MemberTable table() {
        return table;
    }

    int size() {
        return members.size();
    }

    /** Returns the memory outside blobs. */
    long heapBytes() {
        return FIXED_BYTES + table.directoryBytes() + tree.branchBytes();
    }

    MemberCursor cursor(int rank, boolean down) {
        return tree.new Cursor(rank, down);
    }

    /** Returns the member's rank, or -1. */
    int rank(byte[] array, int offset, int length) {
        int hash = MemberTable.hash(array, offset, length);
        int at = table.find(hash, array, offset, length);
        return at < 0 ? -1 : tree.rank(table.score(hash, at), table.id(hash, at), array, offset, length);
    }

    int countBelow(double score, boolean orEqual) {
        return tree.countBefore((other, _) -> other < score || orEqual && other == score);
    }

    int countBelow(byte[] bound, boolean orEqual) {
        return tree.countBefore((_, id) -> members.compare(id, bound, 0, bound.length) < (orEqual ? 1 : 0));
    }

    /** Adds a member, which must not be present. */
    void add(int hash, byte[] array, int offset, int length, double score) {
        tree.insert(score, table.add(hash, array, offset, length, score), array, offset, length);
    }

    /** Changes the score of the member at a position of the table. */
    void update(int hash, int position, byte[] array, int offset, int length, double score) {
        int id = table.id(hash, position);
        tree.remove(table.score(hash, position), id, array, offset, length);
        tree.insert(score, id, array, offset, length);
        table.setScore(hash, position, score);
    }

    /** Removes the member. Returns false if it was not present. */
    boolean remove(byte[] array, int offset, int length) {
        int hash = MemberTable.hash(array, offset, length);
        int position = table.find(hash, array, offset, length);
        if (position >= 0) {
            remove(hash, position, array, offset, length);
            vacateSparsePages();
        }
        return position >= 0;
    }

    private void remove(int hash, int position, byte[] array, int offset, int length) {
        tree.remove(table.score(hash, position), table.id(hash, position), array, offset, length);
        table.remove(hash, position);
    }

    /** Removes the ranks from {@code from} (inclusive) to {@code to} (exclusive). */
    void removeRange(int from, int to) {
        boolean down = to == size();
        ScoreTree.Cursor cursor = tree.new Cursor(down ? to - 1 : from, down);
        for (int i = 0; i < to - from; i++) {
            if (++removalsByRank % PREFETCHED == 0 && size() >= Database.PREFETCH_SIZE_MIN) {
                prefetchRemovals(down ? to - 1 - i : from + i, down);
            }
            int id = cursor.nextId();
            int hash = members.hash(id);
            table.remove(hash, table.find(hash, id));
        }
        tree.removeRange(from, to - from);
        vacateSparsePages();
    }

    /** Prefetches the members that this command or the next pops will remove. Separate loops keep more loads in flight. */
    private void prefetchRemovals(int rank, boolean down) {
        ScoreTree.Cursor cursor = tree.new Cursor(rank, down);
        int[] batch = new int[PREFETCHED];
        int count = 0;
        for (int id = cursor.nextId(); id >= 0 && count < PREFETCHED; id = cursor.nextId()) {
            batch[count++] = id;
        }
        int sum = 0;
        for (int i = 0; i < count; i++) {
            sum += members.prefetchSlot(batch[i]) + members.prefetchHeader(batch[i]);
        }
        for (int i = 0; i < count; i++) {
            batch[i] = members.hash(batch[i]);
        }
        for (int i = 0; i < count; i++) {
            sum += table.prefetch(batch[i]);
        }
        unusedSum = sum;
    }

    /** Stops a few remaining members from keeping many pages allocated. */
    private void vacateSparsePages() {
        for (int id = members.idToMove(); id >= 0; id = members.idToMove()) {
            Slice view = new Slice();
            members.locate(id, view);
            byte[] member = view.toArray();
            int hash = members.hash(id);
            int position = table.find(hash, id);
            double score = table.score(hash, position);
            remove(hash, position, member, 0, member.length);
            add(hash, member, 0, member.length, score);
        }
    }
}
