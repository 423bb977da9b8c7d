package dev.vedette.tools.check;

import static dev.vedette.tools.connection.ServerReader.text;

import dev.vedette.client.Endpoint;
import dev.vedette.info.InfoFields;
import dev.vedette.socket.RawConnection;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Quoting;
import dev.vedette.tools.command.StatusLine;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.Connector;
import dev.vedette.tools.connection.CredentialOptions;
import dev.vedette.tools.connection.Probe;
import dev.vedette.tools.connection.ServerReader;
import dev.vedette.tools.datafile.Verification;
import dev.vedette.tools.disk.Staging;
import dev.vedette.tools.host.InvalidConfigException;
import dev.vedette.tools.host.ServerEngine;
import dev.vedette.tools.host.TemporaryServer;
import dev.vedette.tools.snapshot.ScanBackup;
import dev.vedette.tools.snapshot.SnapshotDownload;
import dev.vedette.wire.rdb.RdbFormatException;
import dev.vedette.wire.rdb.RdbReader;
import dev.vedette.wire.rdb.RdbSource;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * {@code vedette check --source}: reads a running server's state and tries each part on a temporary Vedette server. It
 * changes nothing on the source.
 */
record SourceCheck(Endpoint source, Probe probe, TemporaryServer vedette, Path directory, MigrationReport report) {

    /** These describe the source's host or role, and parsing them would access this machine's files. */
    private static final Set<String> LOCAL_DIRECTIVES = Set.of("dir", "logfile", "replicaof");

    /** Valkey's names for built-in features, and a module that Redis always lists, whose keys are reported instead. */
    private static final Set<String> UNREPORTED_MODULES = Set.of("lua", "json", "vectorset");

    private static final Pattern COMMAND_STAT = Pattern.compile("cmdstat_(.+):calls=([1-9]\\d*),.*");

    /** Prints the report and returns the exit status. */
    static int run(Endpoint server, CredentialOptions access, PrintWriter out) throws ToolException {
        Connector.logOnlyWarnings();
        try (Connector connector = new Connector(access);
                Probe probe = new Probe(connector, server);
                Staging staging = Staging.temporary("check")) {
            connector.budget(server).sample();
            try (TemporaryServer vedette = staging.emptyServer()) {
                vedette.start();
                MigrationReport report = new MigrationReport(out);
                try {
                    new SourceCheck(server, probe, vedette, staging.file(""), report)
                            .checkAll(connector, staging.file("snapshot"), out);
                } finally {
                    connector.reportEvictions(out);
                }
                return report.finish(server.toString());
            }
        } catch (IOException failure) {
            throw ToolException.failed("cannot check the source", failure);
        } catch (InvalidConfigException | CompletionException failure) {
            throw ToolException.failed("cannot run a temporary server: " + failure.getMessage());
        }
    }

    private void checkAll(Connector connector, Path snapshot, PrintWriter out) throws IOException, ToolException {
        identify();
        modules();
        commands();
        directives();
        users();
        data(connector, snapshot, out);
    }

    /** Returns the source's reply. If it is an error, reports the part as not checked and returns an empty array. */
    private Reply query(String part, String... command) throws ToolException {
        Reply reply = probe.query(List.of(command));
        if (reply instanceof Reply.Error(String error)) {
            report.unchecked(part, error);
            return new Reply.Array(List.of());
        }
        return reply;
    }

    private void identify() throws ToolException {
        InfoFields info = InfoFields.parse(text(query("version", "INFO")));
        if (info.text("redis_mode").equals("sentinel")
                || info.text("server_mode").equals("sentinel")) {
            throw ToolException.usage(source + " is a sentinel; specify its master or a replica");
        }
        for (String product : List.of("Vedette", "Valkey", "Redis")) {
            String version = info.text(product.toLowerCase(Locale.ROOT) + "_version");
            if (!version.isEmpty()) {
                report.print("Source", source + " is " + product + " " + version);
                break;
            }
        }
        if (info.number("cluster_enabled", 0) != 0) {
            report.note(
                    "the source is a cluster node, and only this node was checked; check each master, then copy the data with"
                            + " 'vedette cluster import TARGET --from " + source + "'");
        }
        if (info.text("master_link_status").equals("down")) {
            probe.acceptOutage();
        }
        if (info.text("role").equals("slave")) {
            report.note("the source is a replica, so the commands of its master's clients were not checked");
        }
        if (info.number("number_of_cached_scripts", 0) > 0) {
            report.note("cached scripts are not replicated; clients must resend them after NOSCRIPT");
        }
    }

    private void modules() throws IOException, ToolException {
        List<String> builtIn = moduleNames(vedette.call(List.of("MODULE", "LIST")));
        // A server without the MODULE command shows its modules through their data and commands.
        for (String name : moduleNames(probe.query(List.of("MODULE", "LIST")))) {
            if (!builtIn.contains(name) && !UNREPORTED_MODULES.contains(name)) {
                report.note("the module " + name + " is loaded on the source, and Vedette lacks it");
            }
        }
    }

    private static List<String> moduleNames(Reply moduleList) {
        return moduleList.elements().stream()
                .map(module -> ServerReader.field(module, "name"))
                .toList();
    }

    private void commands() throws IOException, ToolException {
        Set<String> known = vedette.call(List.of("COMMAND", "LIST")).elements().stream()
                .map(ServerReader::text)
                .collect(Collectors.toSet());
        text(query("commands in use", "INFO", "commandstats"))
                .lines()
                .sorted()
                .map(COMMAND_STAT::matcher)
                .filter(stat -> stat.matches() && !known.contains(ByteText.lower(stat.group(1))))
                .filter(stat ->
                        !stat.group(1).matches("(?i)_ft\\..*|ft\\._.*ifn?x")) // internal to Redis's search module
                .forEach(stat -> report.problem("Vedette lacks the command "
                        + stat.group(1).replace('|', ' ').toUpperCase(Locale.ROOT) + " (calls on the source: "
                        + stat.group(2) + ")"));
    }

    private void directives() throws ToolException {
        Map<String, String> values = new TreeMap<>();
        ServerReader.pairs(query("settings", "CONFIG", "GET", "*"))
                .forEach((name, value) -> values.put(ByteText.lower(name), text(value)));
        Set<String> seen = new HashSet<>();
        Set<String> moduleSettings = new TreeSet<>();
        values.forEach((name, value) -> {
            String directive = ServerEngine.get().directiveName(name);
            if (directive == null && ServerEngine.get().isModuleSetting(name)) {
                moduleSettings.add(name.replaceFirst("([.-]).*", "$1*"));
            } else if (directive == null) {
                report.note("Vedette does not know the directive " + name + "; remove it from the configuration file");
            } else if (!value.isEmpty() && !LOCAL_DIRECTIVES.contains(directive) && seen.add(directive)) {
                directive(name, value);
            }
        });
        if (!moduleSettings.isEmpty()) {
            report.note("Vedette ignores the module settings " + String.join(", ", moduleSettings));
        }
    }

    private void directive(String name, String value) {
        try {
            ServerEngine.get()
                    .config(directory, name + " " + Quoting.quote(value))
                    .missingFeatures()
                    .forEach(report::note);
        } catch (InvalidConfigException refused) {
            // The earlier lines quote the value, which may be a password.
            report.problem("Vedette refuses the source's value of " + name + ": "
                    + refused.text().strip().lines().toList().getLast());
        }
    }

    private void users() throws IOException, ToolException {
        List<Reply> lines = query("ACL users", "ACL", "LIST").elements();
        for (Reply line : lines) {
            List<String> words = List.of(text(line).split(" "));
            List<String> command = new ArrayList<>(List.of("ACL", "SETUSER", "checked", "reset"));
            words.stream().skip(2).forEach(command::add);
            if (words.size() > 1 && vedette.call(command) instanceof Reply.Error(String error)) {
                report.problem("Vedette refuses the rules of ACL user " + words.get(1) + ": " + error);
            }
        }
        if (lines.size() > 1) {
            report.note("ACL users are not replicated; copy the source's ACL file or 'user' lines");
        }
    }

    private void download(Connector connector, Path snapshot, PrintWriter out) throws IOException, ToolException {
        try (RawConnection stream = connector.openForSync(source)) {
            SnapshotDownload.unverified(snapshot, stream, connector.saveWatch(source, out), false);
        } catch (ToolException failure) {
            if (!SnapshotDownload.isForbidden(failure, connector, source)) {
                throw failure;
            }
            report.note("the source forbids replication, so its keys are read with SCAN. Move it with 'vedette import',"
                    + " which copies neither settings nor ACL users");
            report.waive("settings", "ACL users");
            ScanBackup scan = new ScanBackup(connector, connector.open(source), snapshot);
            scan.writeAll();
            scan.omissions().forEach(omission -> report.unchecked("function libraries", omission));
            if (scan.indexes().isDenied()) {
                report.unchecked("search indexes", "the source refuses FT._LIST");
            }
            scan.indexes().unreadable().forEach((name, reason) -> report.unchecked("search index " + name, reason));
        }
    }

    private void data(Connector connector, Path snapshot, PrintWriter out) throws IOException {
        try {
            download(connector, snapshot, out);
        } catch (ToolException refused) {
            report.unchecked("data", String.valueOf(refused.getMessage()));
            return;
        }
        try (FileChannel channel = FileChannel.open(snapshot);
                StatusLine _ = StatusLine.ofFile("Reading", snapshot, channel)) {
            vedette.survey(new RdbReader(RdbSource.of(channel)), report);
        } catch (RdbFormatException invalid) {
            report.problem("Vedette cannot load the snapshot: " + Verification.reason(invalid));
        }
    }
}
