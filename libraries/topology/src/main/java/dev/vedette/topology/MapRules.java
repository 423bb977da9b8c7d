package dev.vedette.topology;

import static dev.vedette.topology.Draft.require;

/** The only way in which a map changes. Every voter applies the same changes in the same order. */
public final class MapRules {

    private MapRules() {}

    /** Applies a change. The version increases by one if anything changed. */
    public static Outcome apply(ClusterMap map, MapChange change) {
        try {
            require(!map.released(), "Quorum mode has been turned off");
            return new Outcome(draft(map, change).build(), null);
        } catch (Draft.Refused refused) {
            return new Outcome(map, refused.getMessage());
        }
    }

    private static Draft draft(ClusterMap map, MapChange change) {
        Draft draft = new Draft(map, map.version() + 1);
        if (change instanceof MapChange.Submit submit) {
            return submit(draft, submit);
        }
        edit(draft, change);
        return draft;
    }

    static void edit(Draft draft, MapChange change) {
        switch (change) {
            case MapChange.Submit _ -> throw new Draft.Refused("A node's request cannot be part of a plan");
            case MapChange.Planned plan -> {
                require(plan.mapVersion() == draft.base.version(), "The map has changed in the meantime");
                plan.changes().forEach(step -> edit(draft, step));
            }
            case MapChange.AddServer add -> NodeRules.addServer(draft, add);
            case MapChange.SetDraining drain -> GroupRules.drain(draft, drain);
            case MapChange.SetSite site -> GroupRules.setSite(draft, site);
            case MapChange.Register register -> NodeRules.register(draft, register);
            case MapChange.Forget forget -> NodeRules.forget(draft, forget.nodeId());
            case MapChange.Join join -> NodeRules.join(draft, join);
            case MapChange.Replicate replicate -> NodeRules.replicate(draft, replicate);
            case MapChange.SetFailed failed ->
                draft.put(draft.node(failed.nodeId()).withFailed(failed.failed()));
            case MapChange.SetVoters voters -> draft.voters = voters.voters();
            case MapChange.SetInSync inSync -> ShardRules.setInSync(draft, inSync);
            case MapChange.Promote promote -> {
                ShardRules.promote(draft, promote);
                NodeRules.removeReplaced(draft);
            }
            case MapChange.ReplaceCopy replace -> ShardRules.replaceCopy(draft, replace);
            case MapChange.RaiseFeatureLevel raise -> draft.featureLevel = Math.max(draft.featureLevel, raise.level());
            case MapChange.SetWriteQuorum quorum -> ShardRules.setWriteQuorum(draft, quorum.quorum());
            case MapChange.AddSlots add -> SlotRules.add(draft, add);
            case MapChange.DeleteSlots delete -> SlotRules.delete(draft, delete.slots());
            case MapChange.MarkSlot mark -> SlotRules.mark(draft, mark.mark());
            case MapChange.UnmarkSlot unmark -> SlotRules.unmark(draft, unmark.slot(), unmark.shardId());
            case MapChange.AssignSlot assign -> SlotRules.assign(draft, assign);
            case MapChange.TransferSlots transfer -> SlotRules.transfer(draft, transfer);
            case MapChange.BeginMigration begin -> SlotRules.begin(draft, begin);
            case MapChange.CommitMigration commit -> SlotRules.commit(draft, commit);
            case MapChange.AbortMigration abort -> SlotRules.end(draft, abort.id());
            case MapChange.Define define -> Definitions.define(draft, define);
            case MapChange.ClearDefinitions clear -> Definitions.clear(draft, clear);
            case MapChange.AdoptGroup adopt -> GroupRules.adopt(draft, adopt);
            case MapChange.AdmitMember admit -> GroupRules.admit(draft, admit);
            case MapChange.RemoveMember remove -> GroupRules.remove(draft, remove);
            case MapChange.EditSettings edit -> GroupRules.edit(draft, edit);
        }
    }

    private static Draft submit(Draft unchanged, MapChange.Submit submit) {
        Node sender = unchanged.node(submit.nodeId());
        require(sender.startId().equals(submit.startId()), "The node has restarted since it sent this request");
        require(submit.sequence() > sender.lastSequence(), "This request has already been applied");
        Draft draft = unchanged;
        String refusal = "";
        try {
            draft = draft(unchanged.base, submit.change());
        } catch (Draft.Refused refused) {
            refusal = String.valueOf(refused.getMessage());
        }
        Node after = draft.nodes.get(sender.id());
        if (after != null) {
            draft.put(after.withOutcome(submit.sequence(), refusal));
        }
        return draft;
    }
}
