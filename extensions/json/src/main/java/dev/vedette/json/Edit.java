package dev.vedette.json;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Applies an operation to the matches of a path, and returns the new document. The matches are merged into a tree,
 * so that each container is rewritten once, and descendants change before their ancestors.
 */
final class Edit {

    interface Operation {
        /**
         * Returns the new value, the same object to leave it unchanged, or null to remove it.
         *
         * @param number the index of the match in the path's result
         */
        @Nullable
        Node apply(int number, Node value);
    }

    /** A value that is a match or contains one. */
    static final class Target {
        private final Node node;
        private @Nullable TreeMap<Integer, Target> children;
        /** The first and last match of this value, or -1. {@link Edit#nextNumber} links them. */
        private int firstNumber = -1;

        private int lastNumber = -1;

        private Target(Node node) {
            this.node = node;
        }
    }

    /** The approximate heap size of the tree per match. */
    private static final int RESERVED_BYTES_PER_MATCH = 180;

    /** New values move into their container at this total, so that an edit of every entry does not fill the heap. */
    private static final int PENDING_BYTES_MAX = 1 << 20;

    private final Target root;
    private final int[] nextNumber;
    private final boolean replaces;
    private final Operation operation;
    private final Draft draft;
    private long growthBytes;

    private Edit(Node document, List<Match> matches, boolean replaces, Operation operation, Draft draft) {
        draft.budget.reserveHeap((long) RESERVED_BYTES_PER_MATCH * matches.size());
        this.root = new Target(document);
        this.nextNumber = new int[matches.size()];
        this.replaces = replaces;
        this.operation = operation;
        this.draft = draft;
        for (int number = 0; number < matches.size(); number++) {
            Target target = target(matches.get(number));
            nextNumber[number] = -1;
            if (target.firstNumber < 0) {
                target.firstNumber = number;
            } else if (!replaces) {
                nextNumber[target.lastNumber] = number;
            }
            target.lastNumber = number;
        }
    }

    /** Applies the operation once per match, including duplicates and matches inside other matches. */
    static Node each(Node document, List<Match> matches, Operation operation, Draft draft) {
        return Objects.requireNonNull(new Edit(document, matches, false, operation, draft).run());
    }

    /** Applies an operation that discards the old content, so it skips duplicates and matches inside other matches. */
    static Node outermost(Node document, List<Match> matches, Operation operation, Draft draft) {
        return Objects.requireNonNull(new Edit(document, matches, true, operation, draft).run());
    }

    private Target target(Match match) {
        if (match.parent == null) {
            return root;
        }
        if (match.target == null) {
            Target parent = target(match.parent);
            if (parent.children == null) {
                parent.children = new TreeMap<>();
            }
            match.target = parent.children.computeIfAbsent(match.position, position -> new Target(match.node));
        }
        return match.target;
    }

    private @Nullable Node run() {
        return rewrite(root);
    }

    private @Nullable Node rewrite(Target target) {
        Node value = target.node;
        if (target.children != null && !(replaces && target.firstNumber >= 0)) {
            value = rewriteChildren(value, target.children);
        }
        for (int number = target.firstNumber; number >= 0 && value != null; number = nextNumber[number]) {
            draft.budget.spendAccess(value);
            Node result = operation.apply(number, value);
            growthBytes += (result == null ? 0 : result.textLength()) - value.textLength();
            draft.budget.checkGrowth(root.node.textLength(), growthBytes);
            value = result;
        }
        return value;
    }

    @SuppressWarnings("ReferenceEquality")
    private Node rewriteChildren(Node container, NavigableMap<Integer, Target> children) {
        Node result = container;
        List<Containers.Change> changes = new ArrayList<>();
        long pendingBytes = 0;
        // Last child first, so that the positions of the remaining ones stay valid.
        for (Map.Entry<Integer, Target> child : children.descendingMap().entrySet()) {
            Node rewritten = rewrite(child.getValue());
            if (rewritten != child.getValue().node) {
                changes.add(new Containers.Change(child.getKey(), rewritten));
                pendingBytes += rewritten instanceof Packed text ? text.length() : 0;
            }
            if (pendingBytes > PENDING_BYTES_MAX) {
                result = Containers.update(result, changes.reversed(), draft);
                changes.clear();
                pendingBytes = 0;
            }
        }
        return Containers.update(result, changes.reversed(), draft);
    }
}
