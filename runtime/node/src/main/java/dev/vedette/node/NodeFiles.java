package dev.vedette.node;

import dev.vedette.controller.Platform;
import dev.vedette.controller.group.GroupMode;
import dev.vedette.controller.node.DirectoryOwner;
import dev.vedette.controller.node.Hello;
import dev.vedette.controller.node.StartRules;
import dev.vedette.file.PrivateFiles;
import dev.vedette.net.HostNames;
import dev.vedette.net.HostPort;
import dev.vedette.process.system.StateFileLock;
import dev.vedette.sentinel.SentinelControl;
import dev.vedette.sentinel.config.SentinelSettings;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.syntax.RandomId;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Group;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The state in a node's directory: its owner, and the group as the node last knew it. The node is in a group once its sentinel.conf monitors
 * a master, or in a sharded group, once it has an owner. The methods that throw IOException block, and the others are thread-safe.
 */
final class NodeFiles {
    final SentinelFile sentinel;

    private final ServerConfig server;
    private final NodeOptions options;
    private final int serverPort;
    private final Platform platform;
    private final OwnerFile ownerFile;
    private final FormerFiles formerFiles;

    private volatile @Nullable DirectoryOwner owner;
    private volatile String memberId = "";
    private volatile FormerSettings former = FormerSettings.NONE;
    private Group stored = Group.NONE;

    /** Whether the stored map had the group when the directory was read. */
    private boolean adopted;

    NodeFiles(ServerConfig server, NodeOptions options, NodeAccess access, Platform platform) {
        this.server = server;
        this.options = options;
        this.platform = platform;
        serverPort = access.serverPort();
        sentinel = new SentinelFile(server, options, access);
        ownerFile = OwnerFile.in(server.directory(), platform);
        formerFiles = FormerFiles.in(server.directory());
    }

    Path directory() {
        return server.directory();
    }

    /** Returns null until the node has joined. */
    @Nullable
    DirectoryOwner owner() {
        return owner;
    }

    String memberId() {
        return memberId;
    }

    /** Returns the group as the directory had it when it was read. */
    Group stored() {
        return stored;
    }

    /** Locks the directory for this process, and reads it. */
    void open() throws IOException {
        if (!StateFileLock.acquire(sentinel.path)) {
            throw new IOException("Another node is using " + server.directory() + ". Give each node its own dir.");
        }
        read();
    }

    void read() throws IOException {
        if (!Files.exists(sentinel.path)) {
            PrivateFiles.createFile(sentinel.path);
        }
        SentinelSettings state = sentinel.read();
        SentinelSettings.Master master = masterOf(state);
        // A directory that has not joined may be a template for many hosts.
        memberId = master == null || state.myId() == null ? RandomId.next() : state.myId();
        owner = null;
        stored = Group.NONE;
        adopted = false;
        Path quorumState = server.resolve("quorum-" + serverPort + ".json");
        if (master != null) {
            readMember(state, master);
        } else if (!readShardedMember(state.myId()) && Files.exists(quorumState)) {
            throw new IOException(quorumState
                    + " belongs to a quorum group whose sentinel's files are missing. To keep that group, move this host's"
                    + " sentinel.conf and Raft directory beside it. To found a new group with the data, delete it.");
        }
    }

    /** Returns false if the directory is not that of a sharded group's node. */
    private boolean readShardedMember(@Nullable String id) throws IOException {
        ClusterMap map = storedMap();
        Group group = map == null || !map.sharded() ? null : map.group();
        DirectoryOwner recorded = id == null ? null : ownerFile.read();
        Group.Member member =
                group == null || id == null ? null : group.members().get(id);
        if (recorded == null && group != null && member != null) {
            recorded = new DirectoryOwner(group.id(), member.host(), group.hosts(), group.durability(), true, false);
        }
        if (id == null || recorded == null || !recorded.isSharded()) {
            if (group != null
                    || !new ServerDirectories(directory(), platform).list().isEmpty()) {
                throw new IOException(directory()
                        + " has the servers of a sharded group, but no sentinel.conf or node.json that names their host."
                        + " Restore those files, or start with an empty directory, which the group then fills.");
            }
            return false;
        }
        memberId = id;
        owner = recorded;
        adopted = group != null;
        stored = group != null ? group : provisional(null, Map.of());
        return true;
    }

    /** Returns true once the node has joined a sharded group. */
    boolean isSharded() {
        DirectoryOwner current = owner;
        return current != null && current.isSharded();
    }

    private SentinelSettings.@Nullable Master masterOf(SentinelSettings state) throws IOException {
        List<String> names =
                state.masters().stream().map(SentinelSettings.Master::name).toList();
        if (!names.isEmpty() && !names.contains(options.masterName())) {
            throw new IOException(
                    sentinel.path + " monitors " + String.join(", ", names) + ". Pass that as --master-name.");
        }
        return names.isEmpty() ? null : state.masters().get(names.indexOf(options.masterName()));
    }

    private void readMember(SentinelSettings state, SentinelSettings.Master master) throws IOException {
        ClusterMap map = storedMap();
        DirectoryOwner recorded = ownerFile.read();
        owner = recorded != null ? recorded : formerFiles.owner(state, options.peers());
        Group group = map == null ? null : map.group();
        adopted = group != null;
        former = adopted ? FormerSettings.NONE : formerFiles.settings();
        Map<String, String> sentinels = new HashMap<>();
        master.knownSentinels()
                .forEach(known -> sentinels.put(known.runId(), known.address().toString()));
        stored = group != null ? group : provisional(map, sentinels);
    }

    private @Nullable ClusterMap storedMap() {
        return GroupMode.storedMap(
                platform, SentinelControl.mapFile(directory(), options.sentinelPort(), options.masterName()));
    }

    /** Returns the group for as long as the map has none. Its members are the known sentinels that have the nodes' port. */
    Group provisional(@Nullable ClusterMap map, Map<String, String> sentinels) {
        Map<String, Group.Member> members = new HashMap<>();
        sentinels.forEach((id, text) -> {
            HostPort address = HostPort.parse(text);
            String host = Peers.normalize(address.host());
            boolean witness = id.equals(memberId)
                    ? options.witness()
                    : map == null || options.member(host, false, serverPort).serverIn(map) == null;
            if (address.port() == options.sentinelPort()) {
                members.put(id, options.member(host, witness, serverPort));
            }
        });
        DirectoryOwner current = Objects.requireNonNull(owner);
        Group base = current.groupId().isEmpty() ? Group.NONE : Group.founded(current.groupId(), current.durability());
        return current.isSharded()
                ? base
                : former.with(map).toGroup(base.withMembers(members), host -> options.member(host, false, serverPort));
    }

    boolean isRemoved() {
        DirectoryOwner current = owner;
        return current != null && (current.removed() || stored.removed().containsKey(memberId));
    }

    /** Throws unless the directory is this node's. Then records its owner, and deletes the files that the map has replaced. */
    void claim(Hello.Configuration node) throws IOException {
        DirectoryOwner current = owner;
        if (current == null) {
            return;
        }
        String host = current.host();
        String refusal = current.refusal(node, stored);
        if (refusal != null && options.peers().hosts().contains(host) && !HostNames.SHARED.isKnown(host)) {
            refusal = "has the files of " + host
                    + ", but that name does not resolve. Keep the directory. Check the name server, or add the"
                    + " group's names to /etc/hosts, and start again.";
        }
        if (refusal != null || isRemoved()) {
            throw new IOException(refusal == null ? DirectoryOwner.REMOVED : directory() + " " + refusal);
        }
        if (!ownerFile.exists() || needsRecord(stored)) {
            record(stored);
        }
        if (adopted) {
            formerFiles.delete();
        }
    }

    /** Joins durably. The sentinel must be stopped. */
    void join(StartRules.Join join) throws IOException {
        String groupId = join.view().group().id();
        ClusterMap map = storedMap();
        if (map != null && !map.mayBelongTo(groupId)) {
            throw new IOException(directory() + " has the voter's files of another group. Delete quorum-"
                    + options.sentinelPort() + " in it.");
        }
        formerFiles.delete();
        DirectoryOwner joined = new DirectoryOwner(
                groupId, options.peers().self(), options.peers().hosts(), join.durability(), join.founded(), false);
        if (joined.isSharded()) {
            var _ = sentinel.configure(memberId, join.view().group(), false); // stores the member's ID
            ownerFile.write(joined);
        } else {
            ownerFile.write(joined);
            sentinel.join(join.view(), memberId);
        }
        owner = joined;
    }

    boolean needsRecord(Group group) {
        DirectoryOwner current = owner;
        return current != null
                && !current.equals(current.updated(options.peers().hosts(), group, memberId));
    }

    /** Records the group's ID and this node's removal, and returns the owner. */
    synchronized DirectoryOwner record(Group group) throws IOException {
        DirectoryOwner updated =
                Objects.requireNonNull(owner).updated(options.peers().hosts(), group, memberId);
        ownerFile.write(updated);
        owner = updated;
        return updated;
    }
}
