package dev.vedette.health;

import dev.vedette.health.Condition.Severity;
import dev.vedette.health.view.NodeView;
import dev.vedette.health.view.Probed;
import dev.vedette.health.view.QuorumFields;
import dev.vedette.info.InfoFields;
import dev.vedette.messages.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Determines from each master's current state and settings whether it would accept a write. */
final class WriteRules {
    private final NodeView master;
    private final InfoFields info;
    private final List<Condition> found = new ArrayList<>();

    private WriteRules(NodeView master) {
        this.master = master;
        this.info = master.info();
    }

    static List<Condition> of(Members members) {
        return members.view().nodes().stream()
                .filter(node -> node.role().equals("master")
                        && node.replacedBy().isEmpty()
                        && !node.silent()
                        && node.isKnownAlive()
                        && members.holdsData(node))
                .flatMap(node -> new WriteRules(node).evaluate().stream())
                .toList();
    }

    private List<Condition> evaluate() {
        if (master.via() == NodeView.Via.MENTION) {
            add(Severity.UNKNOWN, "master-unknown");
            return found;
        }
        if (info.number("loading", 0) == 1) {
            add(Severity.ALERT, "master-loading");
        }
        writeQuorum();
        replicas();
        disk();
        if (CountedMemory.of(master).isExceeded()) {
            refused(
                    "OOM",
                    "used",
                    TextFormats.bytes(master.memoryBytes()),
                    "limit",
                    TextFormats.bytes(info.number("maxmemory", 0)),
                    "policy",
                    info.text("maxmemory_policy"));
        }
        if (master.paused() && found.isEmpty()
                || info.text("paused_actions").matches("write|all")
                || !info.text("master_failover_state").matches("(no-failover)?")) {
            add(Severity.WARN, "writes-paused");
        }
        long clientsMax = info.number("maxclients", Long.MAX_VALUE);
        if (master.clients() + info.number("connected_slaves", 0) + info.number("cluster_connections", 0)
                >= clientsMax) {
            add(Severity.ALERT, "clients-full", "limit", clientsMax);
        }
        return found;
    }

    private void add(Severity severity, String code, Object... parameters) {
        found.add(Condition.of(severity, code, List.of(master.id()), parameters));
    }

    private void refused(String error, Object... parameters) {
        found.add(Condition.worded(
                Severity.ALERT,
                "writes-refused",
                "writes-refused." + error.toLowerCase(Locale.ROOT),
                List.of(master.id()),
                parameters));
    }

    private void writeQuorum() {
        QuorumFields quorum = QuorumFields.of(info);
        if (quorum.isBlocked()) {
            add(
                    Severity.ALERT,
                    "quorum-blocked",
                    "reason",
                    quorum.reason(),
                    "members",
                    quorum.inSync().size(),
                    "needed",
                    quorum.minimum(),
                    "advice",
                    quorum.advice(master.isClusterNode()));
        } else if (quorum.status().equals("activating")) {
            add(Severity.WARN, "quorum-activating");
        } else if (!info.text("quorum_advice").isEmpty()) {
            add(Severity.WARN, "quorum-degraded", "advice", Message.verbatim(info.text("quorum_advice")));
        }
    }

    /** INFO has the number of good replicas only while min-replicas-to-write applies, and never has the minimum itself. */
    private void replicas() {
        long good = info.number("min_slaves_good_slaves", -1);
        long needed = InfoFields.whole(master.probed().setting("min-replicas-to-write"), -1);
        if (good == 0 || good > 0 && (needed < 0 ? master.recentRefusal().equals("NOREPLICAS") : good < needed)) {
            refused("NOREPLICAS", "good", good, "needed", needed > good ? needed : Message.of("text.more"));
        } else if (good > 0 && needed < 0) {
            add(Severity.UNKNOWN, "writes-unknown", "setting", "min-replicas-to-write");
        }
    }

    /** If the settings are unreadable, a failed save is still reported by {@link ServerRules}. */
    private void disk() {
        Probed probed = master.probed();
        String stops = probed.setting("stop-writes-on-bgsave-error");
        boolean snapshotBlocks = info.text("rdb_last_bgsave_status").equals("err")
                && (stops.isEmpty()
                        ? master.recentRefusal().equals("MISCONF")
                        : stops.equals("yes") && !probed.setting("save").isEmpty());
        if (snapshotBlocks || info.text("aof_last_write_status").equals("err") && info.number("aof_enabled", 1) == 1) {
            refused("MISCONF");
        }
    }
}
