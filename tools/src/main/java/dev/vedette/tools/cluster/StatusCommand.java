package dev.vedette.tools.cluster;

import dev.vedette.client.topology.Member;
import dev.vedette.info.InfoFields;
import dev.vedette.tools.command.Table;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.servers.Layout;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.tools.servers.StableCluster;
import dev.vedette.topology.SlotSet;
import dev.vedette.topology.ZoneRisks;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** {@code vedette cluster status}. */
@Command(
        name = "status",
        description = "Shows shards, nodes, migrations and problems. Exits with 1 if there are problems.")
final class StatusCommand extends SeededTool {

    private final Table table = new Table("NODE", "ID", "ROLE", "STATE", "KEYS", "MEMORY", "OPS/S", "SLOTS");
    private final Map<String, String> zones = new TreeMap<>();
    private final List<String> migrations = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    @Override
    int run(ServerConnections nodes, PrintWriter out) throws ToolException {
        Layout layout = nodes.layout(seed());
        for (Member master : layout.masters()) {
            add(nodes, layout, master);
            for (Member replica : layout.replicasOf(master)) {
                add(nodes, layout, replica);
            }
        }
        if (!layout.unassigned().isEmpty()) {
            problems.add("no node owns the slots " + Table.slots(layout.unassigned()));
        }
        String zoneWarning = Formation.voters(nodes, layout.self().address()).text("zone_warning");
        if (!zoneWarning.isEmpty()) {
            Stream.of(zoneWarning.split(Pattern.quote(ZoneRisks.SEPARATOR), -1))
                    .forEach(warning -> warnings.add(warning + "."));
        }
        table.print(out);
        zones.forEach((zone, members) -> out.println("Zone " + zone + ": " + members));
        migrations.forEach(migration -> out.println("Migration: " + migration));
        warnings.forEach(warning -> out.println("Warning: " + warning));
        problems.forEach(problem -> out.println("Problem: " + problem));
        out.println(Table.count(layout.masters().size(), "shard") + ", "
                + Table.count(layout.members().size(), "node") + ", "
                + (problems.isEmpty() ? "no problems" : Table.count(problems.size(), "problem")) + ".");
        return problems.isEmpty() ? 0 : ToolException.DAMAGED;
    }

    private void add(ServerConnections nodes, Layout layout, Member node) {
        String role = node.isMaster() ? "master" : "replica";
        String slots = node.isMaster() ? (node.slots().size() + " " + parenthesized(node.slots())) : "";
        try {
            InfoFields info = nodes.info(node.address());
            String state = state(nodes, layout, node, info);
            String zone = info.text("availability_zone");
            if (!zone.isEmpty()) {
                zones.merge(zone, node.toString(), (others, added) -> others + " " + added);
            }
            if (node.isMaster()) {
                addMigrations(nodes, layout, node);
                checkQuorum(layout, node, info);
            }
            table.add(
                    node,
                    node.shortId(),
                    role,
                    state,
                    InfoFields.parts(info.text("db0")).getOrDefault("keys", "0"),
                    info.text("used_memory_human"),
                    info.text("instantaneous_ops_per_sec"),
                    slots);
        } catch (ToolException failure) {
            table.add(node, node.shortId(), role, "unreachable", "-", "-", "-", slots);
            problems.add(failure.getMessage());
        }
    }

    private void checkQuorum(Layout layout, Member master, InfoFields info) {
        QuorumMargin margin =
                QuorumMargin.of(master.address(), 1 + layout.replicasOf(master).size(), info.text("write_quorum"));
        if (margin.lacksSpareCopy()) {
            (margin.isUnattainable() && !master.slots().isEmpty() ? problems : warnings).add(margin.describe());
        }
        String advice = info.text("quorum_advice");
        if (!advice.isEmpty() && !margin.isUnattainable()) {
            (info.text("quorum_status").equals("degraded") ? problems : warnings).add(master.address() + ": " + advice);
        }
    }

    private static String parenthesized(SlotSet slots) {
        return slots.isEmpty() ? "" : "(" + Table.slots(slots) + ")";
    }

    private String state(ServerConnections nodes, Layout layout, Member node, InfoFields info) throws ToolException {
        Layout seen = nodes.layout(node.address());
        if (!seen.self().id().equals(node.id())) {
            return problem("replaced", node + " is node " + seen.self().shortId() + ", not " + node.shortId());
        }
        if (node.isFailed()) {
            return problem("failed", "the cluster considers " + node + " down");
        }
        if (!nodes.isClusterUp(node.address())) {
            return problem("down", node + " reports that the cluster is down");
        }
        // A migration may have ended since the first node was queried.
        if (!seen.ownership().equals(layout.ownership())
                && !seen.ownership().equals(nodes.refresh(layout).ownership())) {
            return problem("outdated", node + " disagrees about the owners of slots");
        }
        if (!seen.self().openSlots().isEmpty()) {
            return problem(
                    "open slots", node + " is moving slots " + seen.self().openSlots() + " key by key");
        }
        if (!node.isMaster() && !info.text("master_link_status").equals("up")) {
            return problem("not in sync", node + " is not synchronized with its master");
        }
        if (info.number("loading_indexes", 0) == 1) {
            return problem("indexing", node + " is building its search indexes");
        }
        if (!info.text("quorum_blocked_reason").isEmpty()) {
            return problem("no quorum", node + " refuses writes. " + info.text("quorum_blocked_advice"));
        }
        return "ok";
    }

    private String problem(String state, String description) {
        problems.add(description);
        return state;
    }

    private void addMigrations(ServerConnections nodes, Layout layout, Member source) throws ToolException {
        for (Map<String, String> task : StableCluster.migrations(nodes, source.address())) {
            if (source.id().equals(task.get("source"))) {
                migrations.add("slots " + task.get("slots") + " from " + source + " to "
                        + layout.byId(task.getOrDefault("dest", "")) + ", " + task.get("state") + ", "
                        + task.getOrDefault("keys_copied", "?") + " of " + task.getOrDefault("keys_total", "?")
                        + " keys");
            }
        }
    }
}
