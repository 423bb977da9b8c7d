package dev.vedette.json;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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

    /** The approximate heap size of the tree per match, in the unit of {@link Budget#reserve}. */
    private static final int RESERVED_BYTES_PER_MATCH = 48;

    private final Target root;
    private final int[] nextNumber;
    private final boolean replaces;
    private final Operation operation;
    private final Budget budget;
    private long growthBytes;

    private Edit(Node document, List<Match> matches, boolean replaces, Operation operation, Budget budget) {
        budget.reserve((long) RESERVED_BYTES_PER_MATCH * matches.size());
        this.root = new Target(document);
        this.nextNumber = new int[matches.size()];
        this.replaces = replaces;
        this.operation = operation;
        this.budget = budget;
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
    static Node each(Node document, List<Match> matches, Operation operation, Budget budget) {
        return Objects.requireNonNull(new Edit(document, matches, false, operation, budget).run());
    }

    /** Applies an operation that discards the old content, so it skips duplicates and matches inside other matches. */
    static Node outermost(Node document, List<Match> matches, Operation operation, Budget budget) {
        return Objects.requireNonNull(new Edit(document, matches, true, operation, budget).run());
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
            List<Containers.Change> changes = new ArrayList<>(target.children.size());
            for (Map.Entry<Integer, Target> child : target.children.entrySet()) {
                Node rewritten = rewrite(child.getValue());
                if (rewritten != child.getValue().node) {
                    changes.add(new Containers.Change(child.getKey(), rewritten));
                }
            }
            value = Containers.update(value, changes);
        }
        for (int number = target.firstNumber; number >= 0 && value != null; number = nextNumber[number]) {
            budget.spendAccess(value);
            Node result = operation.apply(number, value);
            growthBytes += (result == null ? 0 : result.textLength()) - value.textLength();
            budget.checkGrowth(root.node.textLength(), growthBytes);
            value = result;
        }
        return value;
    }
}
