package dev.vedette.tools.servers;

import dev.vedette.client.Endpoint;
import dev.vedette.client.topology.Member;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.ConnectionOptions;
import dev.vedette.tools.connection.CredentialOptions;
import dev.vedette.topology.SlotSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A cluster's nodes and slots, as one node reports them. Members are ordered by their first slot, then by address. */
public record Layout(List<Member> members) {

    private static final int ID_PREFIX_MIN = 6;

    /**
     * Parses the reply to CLUSTER NODES.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static Layout parse(String text, Endpoint asked) {
        List<Member> members = Member.allIn(text, asked).stream()
                .filter(member -> !member.flags().contains("handshake"))
                .sorted(Comparator.comparingInt(
                                (Member member) -> member.slots().isEmpty()
                                        ? SlotSet.SLOTS
                                        : member.slots().first())
                        .thenComparing(Member::toString))
                .toList();
        if (members.stream().noneMatch(member -> member.flags().contains("myself"))) {
            throw new IllegalArgumentException("no line has the flag 'myself'");
        }
        return new Layout(members);
    }

    /** Returns the server that sent the report. */
    public Member self() {
        return members.stream()
                .filter(member -> member.flags().contains("myself"))
                .findAny()
                .orElseThrow();
    }

    public List<Member> masters() {
        return members.stream().filter(Member::isMaster).toList();
    }

    /** Returns the masters that own slots. */
    public List<Member> owners() {
        return members.stream().filter(member -> !member.slots().isEmpty()).toList();
    }

    public List<Member> replicasOf(Member master) {
        return members.stream()
                .filter(member -> !member.isMaster() && member.masterId().equals(master.id()))
                .toList();
    }

    public @Nullable Member byId(String id) {
        return members.stream()
                .filter(member -> member.id().equals(id))
                .findAny()
                .orElse(null);
    }

    /** Returns the current master of the server's shard. */
    public Member masterOf(String nodeId) throws ToolException {
        Member server = byId(nodeId);
        Member master = server == null ? null : byId(server.masterId());
        if (master == null) {
            throw ToolException.failed("node " + nodeId + " or its master has left the cluster");
        }
        return master;
    }

    /** Returns the server with this address, id or unique id prefix. */
    public Member find(String name) throws ToolException {
        List<Member> found = members.stream()
                .filter(member -> name.length() >= ID_PREFIX_MIN && member.id().startsWith(name))
                .toList();
        if (found.isEmpty() && name.contains(":")) {
            Endpoint address = ConnectionOptions.parse(name);
            found = members.stream()
                    .filter(member -> member.address().port() == address.port()
                            && member.address().ip().equals(address.ip()))
                    .toList();
        }
        CredentialOptions.require(!found.isEmpty(), "the cluster has no node '" + name + "'");
        CredentialOptions.require(found.size() == 1, "'" + name + "' matches several nodes; use the full node id");
        return found.getFirst();
    }

    public SlotSet unassigned() {
        return SlotSet.of(0, SlotSet.SLOTS - 1)
                .minus(members.stream().map(Member::slots).reduce(SlotSet.EMPTY, SlotSet::plus));
    }

    /** Returns the slots of each master that has some, by node ID. */
    public Map<String, SlotSet> ownership() {
        return owners().stream().collect(Collectors.toMap(Member::id, Member::slots));
    }
}
