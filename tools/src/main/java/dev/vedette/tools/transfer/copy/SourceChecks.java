package dev.vedette.tools.transfer.copy;

import dev.vedette.info.InfoFields;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.compare.ServerKeys;
import dev.vedette.tools.host.ServerEngine;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.tools.transfer.deployment.MasterWatch;
import dev.vedette.tools.transfer.destination.Exclusions;
import dev.vedette.tools.transfer.destination.TransferTarget;
import dev.vedette.tools.transfer.report.Findings;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/** Checks that a master of the source can be copied. Changes nothing. */
record SourceChecks(ServerConnections nodes, MasterWatch.Master master, TransferTarget target, Findings findings) {

    void run(boolean scans) {
        if (!target.takesAllDatabases()) {
            findings.attempt(() -> requireOneDatabase(nodes, master, target.exclusions()));
        }
        if (!scans) {
            checkMinReplicas();
        }
        findings.attempt(this::checkCommands);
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

    private void checkMinReplicas() {
        if (!master.info().text("min_slaves_good_slaves").isEmpty()) {
            findings.warning(master.address()
                    + " counts this tool as a replica for min-replicas-to-write. To keep its guarantee,"
                    + " raise that setting by one while the copy is in sync.");
        }
    }

    /** Finds commands that the source has run, and that the copy would weaken or fail on. */
    private void checkCommands() throws ToolException {
        InfoFields statistics = InfoFields.parse(nodes.text(master.address(), "INFO", "commandstats"));
        if (!statistics.text("cmdstat_wait").isEmpty() && SourceLink.awaitsAllReplicas(master.info())) {
            findings.warning(
                    "the source's clients use WAIT, which counts this tool as a replica. To keep their guarantee,"
                            + " they must wait for one more replica during the copy.");
        }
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
