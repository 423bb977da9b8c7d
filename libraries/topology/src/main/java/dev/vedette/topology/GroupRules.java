package dev.vedette.topology;

import static dev.vedette.topology.Draft.require;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Changes of the map's {@link Group}. */
final class GroupRules {
    private static final int KEPT_EDITS = 20;

    /** The whole map must fit into one message. */
    private static final int SETTINGS_BYTES_MAX = 2_000_000;

    private GroupRules() {}

    static void adopt(Draft draft, MapChange.AdoptGroup change) {
        draft.requireLevel(FeatureLevel.GROUP);
        require(draft.group == null, "The map already has a group");
        require(draft.definitions.entries().equals(change.replaced()), Definitions.CONFLICT);
        Group given = change.group();
        String id = given.id().isEmpty() ? draft.base.clusterId() : given.id();
        draft.definitions = Definitions.NONE;
        draft.group = new Group(
                id,
                given.revision(),
                given.members(),
                given.removed(),
                given.durability(),
                given.settings(),
                given.history());
    }

    /** A host that has lost its directory returns with a new ID, and replaces the member at its address. */
    static void admit(Draft draft, MapChange.AdmitMember change) {
        Group group = group(draft);
        require(!group.removed().containsKey(change.id()), "The host has been removed");
        Map<String, Group.Member> members = new TreeMap<>(group.members());
        members.values().removeIf(other -> other.hasAddress(change.member().address()));
        members.put(change.id(), change.member());
        draft.group = group.withMembers(members);
    }

    static void remove(Draft draft, MapChange.RemoveMember change) {
        Group old = group(draft, change.revision());
        Map<String, Group.Member> members = new TreeMap<>(old.members());
        Map<String, Group.Member> removed = new TreeMap<>(old.removed());
        require(members.containsKey(change.id()), "The host is not a member");
        removed.put(change.id(), Objects.requireNonNull(members.remove(change.id())));
        String host = Objects.requireNonNull(removed.get(change.id())).host();
        Sharding sharding = old.sharding();
        require(sharding == null || draft.base.nodesOn(host).isEmpty(), "The host still runs servers");
        draft.group = old.withMembers(members)
                .withRemoved(removed)
                .revised(sharding == null ? null : sharding.withDraining(host, false));
    }

    static void setSite(Draft draft, MapChange.SetSite change) {
        Group old = group(draft, change.revision());
        require(change.site().term() >= old.site().term(), "The group is in a later term");
        draft.group = old.withSite(change.site()).revised(old.sharding());
    }

    static void drain(Draft draft, MapChange.SetDraining change) {
        Group old = group(draft, change.revision());
        require(old.hosts().contains(change.host()), "The host is not a member");
        draft.group = old.revised(sharding(draft).withDraining(change.host(), change.draining()));
    }

    static Sharding sharding(Draft draft) {
        Sharding sharding = group(draft).sharding();
        if (sharding == null) {
            throw new Draft.Refused("The group is not sharded");
        }
        return sharding;
    }

    static void edit(Draft draft, MapChange.EditSettings change) {
        Group.Edit edit = change.edit();
        Group old = group(draft, edit.revision());
        Group.Settings settings = old.settings();
        Sharding sharding = old.sharding();
        if (!edit.ofUser() && edit.name().equals(Group.WRITE_QUORUM)) {
            ShardRules.setWriteQuorum(draft, parse(edit.after(), WriteQuorum::parse));
        } else if (!edit.ofUser() && edit.name().equals(Sharding.SHARDS)) {
            sharding = new Sharding(
                    parse(edit.after(), Sharding::parseCount), sharding(draft).draining());
        } else {
            settings = settings.with(edit);
        }
        if (settings.sentinelsUser() == null) {
            settings = new Group.Settings(settings.users(), settings.directives(), change.sentinelsUser());
        }
        long bytes = bytes(settings.users()) + bytes(settings.directives());
        require(
                bytes <= SETTINGS_BYTES_MAX
                        || bytes
                                < bytes(old.settings().users())
                                        + bytes(old.settings().directives()),
                "A group's users and directives are limited to " + SETTINGS_BYTES_MAX + " bytes");
        List<Group.Edit> history = new ArrayList<>(old.history());
        history.add(edit);
        while (history.size() > KEPT_EDITS || (history.size() > 1 && bytes(history) > SETTINGS_BYTES_MAX)) {
            history.removeFirst();
        }
        draft.group = old.withSettings(settings, history).revised(sharding);
    }

    private static <T> T parse(@Nullable String text, Function<String, T> parser) {
        try {
            return parser.apply(String.valueOf(text));
        } catch (IllegalArgumentException invalid) {
            throw new Draft.Refused(String.valueOf(invalid.getMessage()));
        }
    }

    private static long bytes(Map<String, String> values) {
        return values.entrySet().stream()
                .mapToLong(entry -> entry.getKey().length() + entry.getValue().length())
                .sum();
    }

    private static long bytes(List<Group.Edit> edits) {
        return edits.stream()
                .mapToLong(edit -> (edit.before() + edit.after()).length())
                .sum();
    }

    private static Group group(Draft draft) {
        if (draft.group == null) {
            throw new Draft.Refused("The map has no group");
        }
        return draft.group;
    }

    private static Group group(Draft draft, long nextRevision) {
        Group group = group(draft);
        require(nextRevision == group.revision() + 1, "The group has changed in the meantime");
        return group;
    }
}
