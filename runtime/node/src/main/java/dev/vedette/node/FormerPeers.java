package dev.vedette.node;

import dev.vedette.commands.ReplyValues;
import dev.vedette.controller.group.GroupMap;
import dev.vedette.controller.group.GroupView;
import dev.vedette.controller.node.DataSummary;
import dev.vedette.controller.node.Hello;
import dev.vedette.controller.node.Refusal;
import dev.vedette.info.InfoFields;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Group;
import dev.vedette.topology.MapJson;
import dev.vedette.topology.WriteQuorum;
import dev.vedette.wire.resp.Reply;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The messages of release 7b429bc5, for a rolling upgrade from it. A plain sentinel's replies are read in the same way. */
record FormerPeers(NodeOptions options, int serverPort) {
    List<List<String>> query() {
        return List.of(
                List.of("INFO", "sentinel"),
                List.of("SENTINEL", "MASTER", options.masterName()),
                List.of("SENTINEL", "QUORUM", "STATUS", options.masterName()),
                List.of("SENTINEL", "NODE", "EXPORT"));
    }

    /** Reads the replies to {@link #query}. Such a host founds no group with this one. */
    Hello read(String host, List<Reply> replies) {
        InfoFields info = InfoFields.parse(String.valueOf(replies.getFirst().text()));
        Map<String, String> master = replies.get(1).fields();
        if (master.isEmpty()) {
            throw new IllegalStateException("is in no group, and runs an earlier release or no node");
        }
        boolean witness = info.number("node_witness", 1) == 1;
        Group.Member member = options.member(host, witness, serverPort);
        FormerSettings settings = replies.getLast().isError()
                ? FormerSettings.NONE
                : FormerSettings.parse(String.valueOf(replies.getLast().text()));
        Map<String, String> map = replies.get(2).fields();
        String clusterId = map.getOrDefault("cluster-id", "");
        GroupView view = new GroupView(
                settings.toGroup(Group.NONE, gone -> options.member(gone, false, serverPort)),
                false,
                clusterId,
                InfoFields.whole(map.getOrDefault("map-version", ""), 0),
                clusterId.isEmpty() ? null : WriteQuorum.parse(map.getOrDefault("write-quorum", "majority")),
                master.get("ip") + ":" + master.get("port"),
                InfoFields.whole(master.getOrDefault("config-epoch", ""), 0),
                (int) InfoFields.whole(master.getOrDefault("quorum", ""), 2),
                Stream.ofNullable(member.server()).toList());
        // "--peers HOSTS --master-name NAME --port PORT"
        String[] line = (info.text("node_settings") + "  ").split(" ", 3);
        Hello.Configuration configuration = new Hello.Configuration(
                member,
                List.of(line[1].split(",")),
                line[2].strip(),
                Stream.of(info.text("node_secrets").split(" "))
                        .filter(id -> !id.isEmpty())
                        .toList(),
                info.number("node_write_quorum", 1) == 0 ? Map.of(Group.WRITE_QUORUM, "off") : Map.of());
        return new Hello(
                configuration,
                "",
                "",
                "",
                witness ? DataSummary.EMPTY : DataSummary.UNREAD,
                witness,
                view,
                view.hasMap());
    }

    /** Returns the lines of INFO by which such a node recognizes a member, while the map has not adopted the group. */
    static String info(Hello.Configuration node, GroupView view) {
        if (!view.group().id().isEmpty()) {
            return "";
        }
        boolean quorum = view.hasMap() || !"off".equals(node.durability().get(Group.WRITE_QUORUM));
        return "node_settings:--peers " + String.join(",", node.peers()) + " " + node.options()
                + "\r\nnode_witness:" + (node.member().server() == null ? 1 : 0)
                + "\r\nnode_write_quorum:" + (quorum ? 1 : 0)
                + "\r\nnode_secrets:" + String.join(" ", node.secretIds()) + "\r\n";
    }

    /**
     * Replies to EXPORT and MERGE. Such a node commits a change to the map's definitions, which this one follows. Without them, the error
     * makes it refuse the change.
     */
    static Reply reply(String action, GroupMap.Image image) {
        ClusterMap map = image.map();
        if (map == null || map.group() != null) {
            throw new Refusal("Upgrade all nodes first.");
        }
        return action.equals("export")
                ? ReplyValues.text(MapJson.write(FormerSettings.NONE.with(map)))
                : ReplyValues.OK;
    }
}
