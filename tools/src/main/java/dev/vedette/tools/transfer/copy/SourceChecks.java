package dev.vedette.tools.transfer.copy;

import dev.vedette.info.InfoFields;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.compare.ServerKeys;
import dev.vedette.tools.host.ServerEngine;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.tools.transfer.deployment.MasterWatch;
import dev.vedette.tools.transfer.deployment.WriteMinimum;
import dev.vedette.tools.transfer.destination.Exclusions;
import dev.vedette.tools.transfer.destination.TransferTarget;
import dev.vedette.tools.transfer.report.Findings;
import dev.vedette.wire.rdb.ReplicaProfile;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/** Checks that a master of the source can be copied. Changes nothing. */
record SourceChecks(ServerConnections nodes, MasterWatch.Master master, TransferTarget target, Findings findings) {

    /** @param mayCount whether the operator accepts that the master counts the tool as a replica */
    void run(boolean scans, boolean mayCount) {
        if (!target.takesAllDatabases()) {
            findings.attempt(() -> requireOneDatabase(nodes, master, target.exclusions()));
        }
        findings.attempt(() -> {
            InfoFields statistics = InfoFields.parse(nodes.text(master.address(), "INFO", "commandstats"));
            if (!scans && MasterWatch.isMaster(master.info())) {
                checkGuarantees(statistics, mayCount);
            }
            checkCommands(statistics);
        });
    }

    static void requireOneDatabase(ServerConnections nodes, MasterWatch.Master master, Exclusions exclusions)
            throws ToolException {
        List<String> others = new ArrayList<>();
        for (String name : ServerConnections.keysByDatabase(master.info()).keySet()) {
            if (!name.equals("db0") && (exclusions.isEmpty() || hasIncludedKey(nodes, master, name, exclusions))) {
                others.add(name);
            }
        }
        if (!others.isEmpty()) {
            throw ToolException.refused(master.address() + " has keys in " + String.join(", ", others)
                    + ", but a cluster has only database 0");
        }
    }

    private static boolean hasIncludedKey(
            ServerConnections nodes, MasterWatch.Master master, String database, Exclusions exclusions)
            throws ToolException {
        AtomicBoolean found = new AtomicBoolean();
        try (ServerKeys keys = new ServerKeys(nodes.connector(), Map.of(master.address(), master.slots()))) {
            keys.scan(number -> database.equals("db" + number), batch -> {
                if (!batch.keys().stream().allMatch(exclusions::matches)) {
                    found.set(true);
                }
            });
        }
        return found.get();
    }

    /** A master that takes the tool for a replica acknowledges writes that have one copy less than its operator demands. */
    private void checkGuarantees(InfoFields statistics, boolean mayCount) throws ToolException {
        List<String> rules = new ArrayList<>();
        if (!master.info().text("min_slaves_good_slaves").isEmpty()) {
            WriteMinimum minimum = WriteMinimum.of(nodes, master.address());
            if (minimum == null || !minimum.isFence()) {
                rules.add(WriteMinimum.REPLICAS);
            }
        }
        if (!statistics.text("cmdstat_wait").isEmpty() && SourceLink.awaitsAllReplicas(master.info())) {
            rules.add("WAIT");
        }
        if (rules.isEmpty()
                || !nodes.queryIfAllowed(master.address(), "REPLCONF", ReplicaProfile.READER_OPTION, "1")
                        .isError()) {
            return;
        }
        String text = master.address() + " counts this tool as a replica for " + String.join(" and ", rules)
                + ", so its writes can have one copy less during the transfer.";
        if (mayCount) {
            findings.warning(text);
        } else {
            findings.problem(text + " Copy from a replica or with --scan, or pass --count-as-replica.");
        }
    }

    /** Finds commands that the source has run, and that the copy would fail on. */
    private void checkCommands(InfoFields statistics) throws ToolException {
        List<String> unknown = statistics.sections().values().stream()
                .flatMap(section -> section.keySet().stream())
                .map(field -> ByteText.lower(field).replaceAll("^cmdstat_|\\|.*", ""))
                .filter(name -> !ServerEngine.get().hasCommand(name) && !StreamCommand.isSearchState(name))
                .toList();
        for (String name : unknown) {
            // The third field of an entry lists its flags.
            boolean writes = nodes.queryIfAllowed(master.address(), "COMMAND", "INFO", name).elements().stream()
                    .flatMap(entry -> entry.elements().stream().skip(2).limit(1))
                    .flatMap(flags -> flags.elements().stream())
                    .anyMatch(flag -> "write".equals(flag.text()));
            if (writes) {
                findings.warning("the source has run " + name.toUpperCase(Locale.ROOT)
                        + ", which Vedette lacks. The copy fails if it runs again.");
            }
        }
    }
}
