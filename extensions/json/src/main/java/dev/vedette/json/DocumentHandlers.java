package dev.vedette.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vedette.commands.Args;
import dev.vedette.commands.Errors;
import dev.vedette.json.CanonicalWriter.Parsed;
import dev.vedette.json.Selector.Segment;
import dev.vedette.keyspace.NotifyClass;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The commands that create, replace and remove values of any kind. */
final class DocumentHandlers {

    private static final byte[] DEL = "DEL".getBytes(UTF_8);

    private enum Condition {
        NONE,
        ABSENT,
        PRESENT
    }

    private DocumentHandlers() {}

    static void set(JsonCall json) {
        Args args = json.args;
        Condition condition = Condition.NONE;
        FloatType floatType = null;
        int arg = 4;
        while (arg < args.count()) {
            if (condition == Condition.NONE && (args.is(arg, "nx") || args.is(arg, "xx"))) {
                condition = args.is(arg, "nx") ? Condition.ABSENT : Condition.PRESENT;
                arg++;
            } else if (floatType == null && args.is(arg, "fpha") && arg + 1 < args.count()) {
                floatType = floatType(args, arg + 1);
                arg += 2;
            } else {
                throw new Refusal(Errors.SYNTAX);
            }
        }
        Draft draft = json.draft();
        Path path = json.path(2);
        Parsed value = json.json(3, draft);
        if (floatType != null) {
            value = new Parsed(floatType.roundArrays(value.node(), draft), value.depth());
            json.budget.checkGrowth(0, value.node().textLength());
            json.budget.reserveHeap(2 * value.node().textLength());
        }
        // The master has already checked the condition.
        Condition checked = json.call.fromMaster() ? Condition.NONE : condition;
        Node updated = put(json, draft, draft.root(), path, value, checked, false);
        commit(json, updated);
        if (updated != null && floatType != null) {
            // Servers differ in the digits that they keep, and some lack the option.
            json.propagateSet(args.bytes(2), value.node());
        }
    }

    private static FloatType floatType(Args args, int arg) {
        for (FloatType type : FloatType.values()) {
            if (args.is(arg, type.name().toLowerCase(Locale.ROOT))) {
                return type;
            }
        }
        throw new Refusal("ERR invalid FPHA type; use FP16, BF16, FP32 or FP64");
    }

    static void merge(JsonCall json) {
        Draft draft = json.draft();
        commit(json, put(json, draft, draft.root(), json.path(2), json.json(3, draft), Condition.NONE, true));
    }

    private static void commit(JsonCall json, @Nullable Node updated) {
        if (updated == null) {
            json.out.nil();
        } else {
            json.commit(1, json.draft(), updated);
            json.out.ok();
        }
    }

    /** Applies the triplets in order to private versions of the documents, and commits them if all succeed. */
    static void setMany(JsonCall json) {
        Args args = json.args;
        if ((args.count() - 1) % 3 != 0) {
            throw new Refusal(Errors.arity("json.mset"));
        }
        record Staged(int arg, Draft draft, Node root) {}
        Map<String, Staged> staged = new LinkedHashMap<>();
        for (int arg = 1; arg < args.count(); arg += 3) {

            Staged earlier = staged.get(args.latin(arg));
            Draft draft = earlier != null ? earlier.draft() : json.openDraft(arg);
            Node root = earlier != null ? earlier.root() : draft.root();
            Path path = json.path(arg + 1);
            Node updated = put(json, draft, root, path, json.json(arg + 2, draft), Condition.NONE, false);
            if (updated != null) {
                staged.put(args.latin(arg), new Staged(arg, draft, updated));
            } else if (!json.call.fromMaster()) {
                throw path.missing("");
            }
        }
        for (Staged change : staged.values()) {
            json.commit(change.arg(), change.draft(), change.root());
        }
        json.out.ok();
    }

    /**
     * Returns the document with the value set or merged at the path. Returns null if the condition does not hold or the
     * path cannot be created.
     *
     * @param root null for a missing key
     */
    private static @Nullable Node put(
            JsonCall json,
            Draft draft,
            @Nullable Node root,
            Path path,
            Parsed value,
            Condition condition,
            boolean merges) {
        if (root == null) {
            if (condition != Condition.PRESENT && !path.isRoot()) {
                throw new Refusal("ERR new objects must be created at the root");
            }
            return condition == Condition.PRESENT ? null : value.node();
        }
        if (path.isRoot() && !merges) {
            return condition == Condition.ABSENT ? null : value.node();
        }
        List<Match> matches = json.select(path, root);
        if (matches.isEmpty()) {
            return condition == Condition.PRESENT ? null : addMember(json, draft, root, path, value);
        }
        if (condition == Condition.ABSENT) {
            return null;
        }
        Edit.Operation operation = (number, old) -> {
            json.budget.checkDepth(matches.get(number).depth + value.depth());
            return merges ? MergePatch.apply(old, value.node(), draft) : value.node();
        };
        return merges ? Edit.each(root, matches, operation, draft) : Edit.outermost(root, matches, operation, draft);
    }

    /** Creates the member that the path's last segment names. Returns null if its parent is not an object. */
    @SuppressWarnings("ReferenceEquality")
    private static @Nullable Node addMember(JsonCall json, Draft draft, Node root, Path path, Parsed value) {
        List<Segment> segments = path.segments();
        // Redis creates a member only under a single parent. Another master may have accepted several.
        if (!segments.getLast().isSingular()
                || (!json.call.fromMaster() && !segments.stream().allMatch(Segment::isSingular))) {
            throw new Refusal("ERR wrong static path");
        }
        List<Match> parents = Query.select(segments.subList(0, segments.size() - 1), root, json.budget);
        if (!(segments.getLast().selectors().getFirst() instanceof Selector.Name name)) {
            if (!json.call.fromMaster() || parents.stream().anyMatch(parent -> parent.node.kind() == Kind.ARRAY)) {
                throw ArrayHandlers.indexOutOfBounds();
            }
            return null;
        }
        Node updated = Edit.each(
                root,
                parents,
                (number, parent) -> {
                    if (parent.kind() != Kind.OBJECT || Containers.member(parent, name.name()) != null) {
                        return parent;
                    }
                    json.budget.checkDepth(parents.get(number).depth + 1 + value.depth());
                    return Containers.append(parent, List.of(new Containers.Member(name.name(), value.node())), draft);
                },
                draft);
        return updated == root ? null : updated;
    }

    static void delete(JsonCall json) {
        Path path = json.lastPath(2);
        Node root = json.draft().root();
        if (root == null) {
            json.out.integer(0);
            return;
        }
        if (path.isRoot()) {
            deleteKey(json);
            json.out.integer(1);
            return;
        }
        int[] count = {0};
        Edit.Operation remove = (number, value) -> {
            count[0]++;
            return null;
        };
        Node updated = Edit.outermost(root, json.select(path, root), remove, json.draft());
        // Redis deletes a document that has become empty. Another master may keep it and write to it again, so a
        // replica deletes it only on an explicit DEL.
        if (count[0] > 0 && Containers.isEmpty(updated) && !json.call.fromMaster()) {
            deleteKey(json);
            json.call.propagate(DEL, json.args.bytes(1));
        } else if (count[0] > 0) {
            json.draft().commit(updated);
            json.call.modified(1, NotifyClass.MODULE, "json.del");
        }
        json.out.integer(count[0]);
    }

    private static void deleteKey(JsonCall json) {
        json.call.remove(1);
        json.call.modified(1, NotifyClass.MODULE, "json.del");
    }

    @SuppressWarnings("ReferenceEquality")
    static void clear(JsonCall json) {
        Path path = json.lastPath(2);
        Node root = JsonCall.existing(json.draft().root());
        int[] count = {0};
        Edit.Operation clear = (number, value) -> {
            Node cleared = switch (value.kind()) {
                case OBJECT -> Containers.isEmpty(value) ? value : Packed.EMPTY_OBJECT;
                case ARRAY -> Containers.isEmpty(value) ? value : Packed.EMPTY_ARRAY;
                case NUMBER -> Numbers.toDouble(value) == 0 ? value : Packed.ZERO;
                default -> value;
            };
            count[0] += cleared == value ? 0 : 1;
            return cleared;
        };
        Node updated = Edit.outermost(root, json.select(path, root), clear, json.draft());
        if (count[0] > 0) {
            json.commit(1, json.draft(), updated);
        }
        json.out.integer(count[0]);
    }
}
