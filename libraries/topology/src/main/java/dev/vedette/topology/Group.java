package dev.vedette.topology;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The part of the map that describes a group of nodes: its identity, hosts, users and directives. Texts have one byte per char.
 *
 * @param id permanent, and drawn by the first master. Empty for a group of an earlier release, until the map has adopted it
 * @param revision counts the changes of the settings and the removals. They name it to compare and set
 * @param members by member ID, which is the run ID of the host's sentinel
 * @param removed the hosts that an operator has removed, by member ID
 * @param durability the directives that the founding has fixed. Empty if each host's configuration decides, as in an earlier release
 * @param history the last changes of the settings, oldest first
 * @param sharding null unless the group is sharded
 * @param changedSite null until the {@link #site} has changed
 */
public record Group(
        String id,
        long revision,
        Map<String, Member> members,
        Map<String, Member> removed,
        Map<String, String> durability,
        Settings settings,
        List<Edit> history,
        @Nullable Sharding sharding,
        @Nullable Site changedSite) {
    public static final Group NONE = founded("", Map.of());

    /** The map stores this directive as its {@link WriteQuorum}, and not among the settings. */
    public static final String WRITE_QUORUM = "write-quorum";

    /** The settings of the continuous backup. They are stored among the directives, but apply to the node and not to its servers. */
    public static final String BACKUP_TO = "backup-to";

    public static final String BACKUP_RETENTION = "backup-retention";

    /**
     * One host. Both addresses are {@code host:port}.
     *
     * @param address that of its voter
     * @param server null for a witness. In a sharded group, the address of the host's first server
     * @param zone the host's availability zone, or null
     */
    public record Member(
            String address,
            @Nullable String server,
            @Nullable String zone) {
        public Member(String address, @Nullable String server) {
            this(address, server, null);
        }

        public String host() {
            return address.substring(0, address.lastIndexOf(':'));
        }

        public boolean hasAddress(String other) {
            return address.equalsIgnoreCase(other);
        }

        /** Returns the map's entry at this host's server address, or null. */
        public @Nullable Node serverIn(ClusterMap map) {
            return map.nodes().values().stream()
                    .filter(node -> serves(node.endpoint(), false) || serves(node.endpoint(), true))
                    .max(Comparator.comparingLong(Node::registeredAt))
                    .orElse(null);
        }

        private boolean serves(Endpoint endpoint, boolean tls) {
            return (endpoint.host() + ":" + endpoint.portFor(tls)).equalsIgnoreCase(server);
        }
    }

    /**
     * The values that an operator has set.
     *
     * @param users each user's ACL rules, with hashed passwords. They are empty for a deleted user
     * @param sentinelsUser null until the nodes log in to each other with the cluster secret. The sentinels accept this user's passwords
     */
    public record Settings(
            Map<String, String> users,
            Map<String, String> directives,
            @Nullable String sentinelsUser) {
        public static final Settings NONE = new Settings(Map.of(), Map.of(), null);

        public Settings {
            users = sorted(users);
            directives = sorted(directives);
        }

        /** Returns the settings after this edit. */
        public Settings with(Edit edit) {
            Map<String, String> changed = new TreeMap<>(edit.ofUser ? users : directives);
            changed.compute(edit.name, (_, _) -> edit.after);
            return edit.ofUser
                    ? new Settings(changed, directives, sentinelsUser)
                    : new Settings(users, changed, sentinelsUser);
        }
    }

    /**
     * A change of one user or one directive. A null value means that the group does not set it.
     *
     * @param revision the group's revision after the change
     * @param atMs the time of day at the node that has proposed it; for display only
     */
    public record Edit(
            long revision,
            long atMs,
            boolean ofUser,
            String name,
            @Nullable String before,
            @Nullable String after) {}

    public Group {
        members = sorted(members);
        removed = sorted(removed);
        durability = sorted(durability);
        history = List.copyOf(history);
    }

    /** Creates a group that is not sharded. */
    public Group(
            String id,
            long revision,
            Map<String, Member> members,
            Map<String, Member> removed,
            Map<String, String> durability,
            Settings settings,
            List<Edit> history) {
        this(id, revision, members, removed, durability, settings, history, null, null);
    }

    private static <T> Map<String, T> sorted(Map<String, T> map) {
        return Collections.unmodifiableSortedMap(new TreeMap<>(map));
    }

    /** Returns a new group, which has admitted no member yet. It is sharded if the fixed values include a number of shards. */
    public static Group founded(String id, Map<String, String> durability) {
        String shards = durability.get(Sharding.SHARDS);
        Sharding sharding = shards == null ? null : new Sharding(Sharding.parseCount(shards), Set.of());
        return new Group(id, 0, Map.of(), Map.of(), durability, Settings.NONE, List.of(), sharding, null);
    }

    /** Returns true if both groups have an ID, and the IDs differ. */
    public static boolean differ(String id, String otherId) {
        return !id.isEmpty() && !otherId.isEmpty() && !id.equals(otherId);
    }

    public Group withMembers(Map<String, Member> value) {
        return new Group(id, revision, value, removed, durability, settings, history, sharding, changedSite);
    }

    Group withRemoved(Map<String, Member> value) {
        return new Group(id, revision, members, value, durability, settings, history, sharding, changedSite);
    }

    Group withSettings(Settings value, List<Edit> edits) {
        return new Group(id, revision, members, removed, durability, value, edits, sharding, changedSite);
    }

    Group withSite(Site value) {
        return new Group(id, revision, members, removed, durability, settings, history, sharding, value);
    }

    /** Returns the next revision, with this sharding. */
    Group revised(@Nullable Sharding value) {
        return new Group(id, revision + 1, members, removed, durability, settings, history, value, changedSite);
    }

    public Site site() {
        return changedSite != null ? changedSite : Site.founded(durability);
    }

    /** Returns whether a continuous backup or a standby reads the masters' change streams. */
    public boolean hasStreamReaders() {
        return site().hasPeer() || settings.directives().containsKey(BACKUP_TO);
    }

    /** Returns the members' hosts, sorted. */
    public List<String> hosts() {
        return members.values().stream().map(Member::host).distinct().sorted().toList();
    }

    /** Returns the hosts that are or have been members. */
    public Set<String> hostsEver() {
        Set<String> hosts = new TreeSet<>(hosts());
        removed.values().forEach(member -> hosts.add(member.host()));
        return hosts;
    }

    /** Returns the removed hosts whose address no member has taken since, by member ID. */
    public Map<String, Member> departed() {
        Map<String, Member> departed = new TreeMap<>(removed);
        members.values().forEach(member -> departed.values().removeIf(gone -> gone.hasAddress(member.address)));
        return departed;
    }
}
