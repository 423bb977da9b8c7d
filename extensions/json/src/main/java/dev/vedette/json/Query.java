package dev.vedette.json;

import dev.vedette.json.Selector.Segment;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One evaluation of a path on a document. Matches are in the order of RFC 9535 and may contain duplicates. */
final class Query {

    /** A container that a descendant segment is visiting. */
    private record Level(Match container, Cursor children) {}

    final Node root;
    final Budget budget;

    private List<Match> matches = List.of();
    /** The number of {@link Match} objects that are retained, including intermediate results and ancestors. */
    private int retained;

    private Query(Node root, Budget budget) {
        this.root = root;
        this.budget = budget;
    }

    static List<Match> select(List<Segment> segments, Node root, Budget budget) {
        return new Query(root, budget).run(segments, root);
    }

    /** Evaluates a query inside a filter. */
    List<Node> values(List<Segment> segments, Node start) {
        Query inner = new Query(root, budget);
        inner.retained = retained;
        List<Match> found = inner.run(segments, start);
        List<Node> values = new ArrayList<>(found.size());
        for (Match match : found) {
            values.add(match.node);
        }
        return values;
    }

    private List<Match> run(List<Segment> segments, Node start) {
        budget.spend(1);
        matches = List.of(new Match(null, 0, start));
        for (int i = 0; i < segments.size() && !matches.isEmpty(); i++) {
            List<Match> inputs = matches;
            matches = new ArrayList<>();
            for (Match input : inputs) {
                if (input.node.kind().isContainer()) {
                    apply(segments.get(i), input);
                }
            }
        }
        return matches;
    }

    /** Descends without recursion, because filters can nest one descent inside another. */
    private void apply(Segment segment, Match start) {
        applySelectors(segment, start);
        if (!segment.descendant()) {
            return;
        }
        Deque<Level> levels = new ArrayDeque<>();
        levels.push(new Level(start, Cursor.of(start.node)));
        while (!levels.isEmpty()) {
            Level level = levels.element();
            Cursor child = level.children();
            if (!child.next()) {
                levels.pop();
                continue;
            }
            budget.spendBytes(child.scannedBytes());
            Node value = child.value();
            if (value.kind().isContainer()) {
                Match container = new Match(level.container(), child.position(), value);
                applySelectors(segment, container);
                levels.push(new Level(container, Cursor.of(value)));
            }
        }
    }

    private void applySelectors(Segment segment, Match container) {
        for (Selector selector : segment.selectors()) {
            budget.spendAccess(container.node);
            switch (selector) {
                case Selector.Name name -> member(container, name.name());
                case Selector.Index index -> element(container, index.index());
                case Selector.Slice slice -> slice(container, slice);
                case Selector.Filter filter -> filter(container, filter.condition());
            }
        }
    }

    private void member(Match container, Packed name) {
        if (container.node.kind() == Kind.OBJECT) {
            budget.spendAccess(name);
            Cursor member = Containers.member(container.node, name);
            if (member != null) {
                add(container, member.position(), member.value());
            }
        }
    }

    private void element(Match container, long index) {
        if (container.node.kind() != Kind.ARRAY) {
            return;
        }
        long position = index < 0 ? index + Containers.size(container.node) : index;
        if (position >= 0 && position < Integer.MAX_VALUE) {
            Node element = Containers.element(container.node, (int) position);
            if (element != null) {
                add(container, (int) position, element);
            }
        }
    }

    private void slice(Match container, Selector.Slice slice) {
        if (container.node.kind() != Kind.ARRAY || slice.step() == 0) {
            return;
        }
        int size = Containers.size(container.node);
        boolean forward = slice.step() > 0;
        int start = bound(slice.start(), forward ? 0 : size - 1, size, forward);
        int end = bound(slice.end(), forward ? size : -1, size, forward);
        int to = forward ? end : start + 1;
        int firstMatch = matches.size();
        Cursor element = Cursor.before(container.node, forward ? start : end + 1);
        while (element.next() && element.position() < to) {
            budget.spendBytes(element.scannedBytes());
            if ((element.position() - start) % slice.step() == 0) {
                add(container, element.position(), element.value());
            }
        }
        if (!forward) {
            Collections.reverse(matches.subList(firstMatch, matches.size()));
        }
    }

    private static int bound(@Nullable Long given, int absent, int size, boolean forward) {
        if (given == null) {
            return absent;
        }
        long position = given < 0 ? given + size : given;
        return forward ? Math.clamp(position, 0, size) : Math.clamp(position, -1, size - 1);
    }

    private void filter(Match container, Filters.Condition condition) {
        for (Cursor child = Cursor.of(container.node); child.next(); ) {
            budget.spendBytes(child.scannedBytes());
            Node value = child.value();
            if (condition.test(this, value)) {
                add(container, child.position(), value);
            }
        }
    }

    private void add(Match container, int position, Node value) {
        Match match = new Match(container, position, value);
        for (Match at = match; at != null && !at.counted; at = at.parent) {
            at.counted = true;
            budget.checkMatches(++retained);
        }
        matches.add(match);
    }
}
