package dev.vedette.search.query;

import dev.vedette.search.schema.Attribute;
import java.util.ArrayList;
import java.util.List;

/**
 * A limit on the distance and order of the words in an intersection.
 *
 * @param slop -1 for any distance
 */
record Proximity(int slop, boolean inOrder) {

    private boolean isUnlimited() {
        return slop < 0 && !inOrder;
    }

    /** Applies the limit to every intersection in the tree. */
    Node applyToAll(Node node) {
        return isUnlimited() ? node : apply(node.mapOperands(this::applyToAll));
    }

    /** Groups the consecutive words of an intersection that search the same fields. Returns other nodes unchanged. */
    Node apply(Node node) {
        if (isUnlimited() || !(node instanceof Node.And and)) {
            return node;
        }
        List<Node> children = new ArrayList<>();
        List<Node> run = new ArrayList<>();
        List<Attribute> runFields = List.of();
        for (Node child : and.children()) {
            List<Attribute> fields = wordFields(child);
            if (fields.isEmpty()) {
                children.add(child);
                continue;
            }
            if (!fields.equals(runFields)) {
                endRun(run, children);
                runFields = fields;
            }
            run.add(child);
        }
        endRun(run, children);
        return children.size() == 1 ? children.getFirst() : new Node.And(children);
    }

    private void endRun(List<Node> run, List<Node> children) {
        if (!run.isEmpty()) {
            children.add(run.size() == 1 ? run.getFirst() : new Node.Near(List.copyOf(run), slop, inOrder));
            run.clear();
        }
    }

    /** Returns the fields of a word, or of a union of words in the same fields. Returns none for other nodes. */
    private static List<Attribute> wordFields(Node node) {
        List<Attribute> fields = List.of();
        for (Node word : node instanceof Node.Or or ? or.children() : List.of(node)) {
            if (!(word instanceof Node.Text text) || !(fields.isEmpty() || fields.equals(text.fields()))) {
                return List.of();
            }
            fields = text.fields();
        }
        return fields;
    }
}
