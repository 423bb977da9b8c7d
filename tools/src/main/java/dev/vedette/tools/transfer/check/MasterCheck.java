package dev.vedette.tools.transfer.check;

import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.ErrorKind;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.Probe;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.tools.transfer.deployment.CommandProbe;
import dev.vedette.tools.transfer.destination.Demands;
import dev.vedette.tools.transfer.destination.MasterContents;
import dev.vedette.tools.transfer.destination.SizeCheck;
import dev.vedette.tools.transfer.destination.TransferTarget;
import dev.vedette.tools.transfer.destination.WriteMode;
import dev.vedette.tools.transfer.report.Findings;
import dev.vedette.wire.rdb.DataFeature;
import dev.vedette.wire.rdb.ServerVersion;
import dev.vedette.wire.resp.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Checks that one target master can take its share of the source's data. */
public record MasterCheck(
        TransferTarget target, MasterContents master, WriteMode mode, Demands demands, Findings findings) {

    /** A command that every server with the module type has. */
    private static final Map<String, String> COMMAND_BY_MODULE_TYPE = Map.of(
            "ReJSON-RL",
            "JSON.TYPE",
            "MBbloom--",
            "BF.SCANDUMP",
            "MBbloomCF",
            "CF.INFO",
            "CMSk-TYPE",
            "CMS.INFO",
            "TopK-TYPE",
            "TOPK.INFO",
            "TDIS-TYPE",
            "TDIGEST.INFO",
            "trietype0",
            "FT.SUGLEN",
            "TSDB-TYPE",
            "TS.INFO",
            "array",
            "ARLEN",
            "vectorset",
            "VCARD");

    /** Runs all checks. {@code deletions} are the commands that will delete the replaced data. */
    public void run(List<byte[][]> deletions) throws ToolException {
        if (mode == WriteMode.FILL && master.databases().stream().anyMatch(target::takes)) {
            problem("has keys; use --replace to delete them, or --merge to replace only keys of the same name");
        }
        if (mode.deletes() && mode != WriteMode.UNDO && master.hasSearchIndexes()) {
            findings.warning(
                    master.address() + " has search indexes. They are deleted, and only the source's are created.");
        }
        checkDatabases();
        checkMemory();
        // A merge may overwrite the keys that take the memory now.
        long retainedBytes = mode == WriteMode.FILL ? master.usedBytes() : 0;
        new SizeCheck(target, master.master(), findings).run(demands, retainedBytes);
        checkCommands(deletions);
        if (!target.version().equals(ServerVersion.VEDETTE)) {
            checkModules();
            checkLibraries();
        }
    }

    private void checkDatabases() throws ToolException {
        for (int database : demands.databases()) {
            String refusal = database == 0 ? null : CommandProbe.selectRefusal(nodes(), master.address(), database);
            if (refusal != null) {
                findings.problem("the source has keys in database " + database + ", which " + master.address()
                        + " refuses: " + refusal);
                return;
            }
        }
    }

    private void checkMemory() {
        long limit = master.info().number("maxmemory", 0);
        if (limit == 0) {
            return;
        }
        String policy = master.info().text("maxmemory_policy");
        String setting = "has maxmemory " + limit + " with the policy " + policy;
        long bytes = demands.bytesIn(master.master().slots());
        long retained = mode.deletes() ? 0 : master.usedBytes();
        // A merge may overwrite the keys that take the memory now.
        long needed = mode == WriteMode.MERGE && master.keys() > 0 ? Math.max(bytes, retained) : bytes + retained;
        if (needed > limit) {
            problem(setting + ", but needs more than " + needed + " bytes for the source's data; raise it first");
        } else if (bytes * Demands.MEMORY_FACTOR + retained > limit) {
            findings.warning(master.address() + " " + setting
                    + ", which may be too little. The transfer fails if it runs out of memory or evicts a key.");
        } else if (!policy.equals("noeviction")) {
            findings.warning(master.address() + " " + setting + ". The transfer fails if it evicts a key.");
        }
    }

    private void checkCommands(List<byte[][]> deletions) throws ToolException {
        List<byte[][]> commands = new ArrayList<>(deletions);
        if (!demands.libraries().isEmpty()) {
            commands.add(ServerConnections.utf8("FUNCTION", "LOAD", "REPLACE", ""));
        }
        List<String> refusals = new ArrayList<>(
                CommandProbe.refusals(nodes(), master.address(), commands).values());
        refusals.addAll(KeyPermissions.refusals(nodes(), master.master(), demands.parts()));
        refusals.forEach(refusal -> problem("would refuse the data: " + refusal));
    }

    private void checkModules() throws ToolException {
        for (String type : demands.moduleTypes()) {
            String command = COMMAND_BY_MODULE_TYPE.get(type);
            boolean missing = command == null
                    ? nodes().queryIfAllowed(master.address(), "MODULE", "LIST")
                                    instanceof Reply.Array(List<Reply> modules)
                            && modules.isEmpty()
                    : lacks(command);
            if (missing) {
                problem("lacks the module for the source's keys of type " + type + "; load it first");
            } else if (command == null) {
                findings.warning(
                        "cannot check that the target has the module for the source's keys of type " + type + ".");
            }
        }
    }

    /** A user need not have the permission for this command, because the copy uses RESTORE. */
    private boolean lacks(String command) throws ToolException {
        try (Probe probe = nodes().probe(master.address())) {
            // A server that has the command misses its arguments.
            return probe.query(List.of(command)) instanceof Reply.Error(String error)
                    && !ErrorKind.isAclDenial(error)
                    && !error.contains("wrong number of arguments")
                    && probe.query(List.of("COMMAND", "INFO", command)).elements().stream()
                            .allMatch(entry -> entry.elements().isEmpty());
        }
    }

    private void checkLibraries() {
        demands.libraries().stream()
                .flatMap(code -> DataFeature.ofLibrary(ByteText.bytes(code)).stream())
                .filter(feature -> !target.version().meets(feature.requirement()))
                .forEach(feature -> problem("cannot load a function library that has " + feature.requirement()));
    }

    private void problem(String text) {
        findings.problem(master.address() + " " + text);
    }

    private ServerConnections nodes() {
        return target.side().nodes();
    }
}
