package dev.vedette.json;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** JSON Merge Patch (RFC 7396). */
final class MergePatch {

    private MergePatch() {}

    static Node apply(Node target, Node patch, Draft draft) {
        if (patch.kind() != Kind.OBJECT) {
            return patch;
        }
        Node object = target.kind() == Kind.OBJECT ? target : Packed.EMPTY_OBJECT;
        List<Containers.Change> changes = new ArrayList<>();
        List<Containers.Member> added = new ArrayList<>();
        for (Cursor member = Cursor.of(patch); member.next(); ) {
            draft.budget.spendBytes(member.scannedBytes());
            draft.budget.spendAccess(object);
            Cursor old = Containers.member(object, member.name());
            boolean removes = member.value().kind() == Kind.NULL;
            if (old != null) {
                changes.add(new Containers.Change(
                        old.position(), removes ? null : apply(old.value(), member.value(), draft)));
            } else if (!removes) {
                added.add(new Containers.Member(member.name(), apply(Packed.NULL, member.value(), draft)));
            }
        }
        changes.sort(Comparator.comparingInt(Containers.Change::position));
        return Containers.append(Containers.update(object, changes, draft), added, draft);
    }
}
