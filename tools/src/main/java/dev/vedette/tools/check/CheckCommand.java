package dev.vedette.tools.check;

import static dev.vedette.tools.disk.DurableFiles.name;
import static dev.vedette.tools.disk.DurableFiles.parent;

import dev.vedette.client.Endpoint;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.archive.ArchiveCheck;
import dev.vedette.tools.archive.OpenArchive;
import dev.vedette.tools.command.Tool;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.ConnectionOptions;
import dev.vedette.tools.connection.Connector;
import dev.vedette.tools.connection.CredentialOptions;
import dev.vedette.tools.datafile.ActiveServers;
import dev.vedette.tools.datafile.DataFiles;
import dev.vedette.tools.datafile.FileReport;
import dev.vedette.tools.datafile.FileReport.Damage;
import dev.vedette.tools.datafile.ServerSettings;
import dev.vedette.tools.datafile.TailRepair;
import dev.vedette.tools.datafile.Timeline;
import dev.vedette.tools.datafile.Verification;
import dev.vedette.tools.host.ServerDirectives;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vedette check}. With several paths, the exit status is the highest of them. */
@Command(
        name = "check",
        preprocessor = ConnectionOptions.ShortHelp.class,
        description = {
            "Verifies backups, RDB files and append-only files, and optionally cuts a damaged AOF tail.",
            "With --source, reports what a migration from a running Redis or Valkey would leave behind.",
            "With --replicas, compares the data of running servers and names the keys that differ."
        })
public final class CheckCommand extends Tool {

    @Parameters(
            paramLabel = "PATH",
            arity = "0..*",
            description =
                    "A backup, an RDB file, an AOF file, an AOF manifest or directory, a data directory, or the target of a continuous backup.")
    private List<Path> paths = List.of();

    @Option(
            names = "--fix",
            description = "Cut the AOF before the first damaged command or its transaction. The removed bytes are kept"
                    + " in a file next to it. The server must be stopped.")
    private boolean fix;

    @Option(names = "--force", description = "With --fix, also cut at a well-formed command that the server rejects.")
    private boolean force;

    @Mixin
    private final ServerSettings settings = new ServerSettings();

    @Option(
            names = "--source",
            arity = "0..1",
            paramLabel = "HOST:PORT",
            description = "Inspect this server instead of files: its data, the commands that its clients have used, its"
                    + " settings and its ACL users. Downloads a snapshot to the temporary directory.")
    private @Nullable String source;

    @Option(
            names = "--replicas",
            paramLabel = "HOST:PORT",
            arity = "0..2",
            description =
                    "Compare this master, or each master of this cluster, with its replicas. With a second address, compare"
                            + " two servers or clusters.")
    private @Nullable List<String> replicas;

    @Mixin
    private final ConnectionOptions connection = new ConnectionOptions();

    @Mixin
    private final SecondAccessOptions secondAccess = new SecondAccessOptions();

    @Option(names = "--help", usageHelp = true, description = "Show this help message and exit.")
    boolean help;

    @Option(
            names = {"-V", "--version"},
            versionHelp = true,
            description = "Print version information and exit.")
    boolean version;

    @Override
    protected int run(PrintWriter out) throws ToolException {
        boolean compares = arguments().hasMatchedOption("--replicas");
        List<String> compared = Stream.ofNullable(replicas)
                .flatMap(List::stream)
                .filter(text -> !text.isEmpty())
                .toList();
        int subjects = (paths.isEmpty() ? 0 : 1) + (source == null ? 0 : 1) + (compares ? 1 : 0);
        CredentialOptions.require(subjects == 1, "specify either a PATH or --source HOST:PORT or --replicas HOST:PORT");
        CredentialOptions.require(
                !paths.isEmpty() || (!fix && !force), "--fix and --force do not apply to --source and --replicas");
        CredentialOptions.require(
                compared.size() == 2 || !secondAccess.isGiven(),
                "the --second-* options need --replicas with two addresses");
        if (compares) {
            return compare(compared, out);
        }
        if (source != null) {
            return SourceCheck.run(locate(source.isEmpty() ? List.of() : List.of(source)), connection.access, out);
        }
        ServerDirectives config = settings.read();
        int status = 0;
        for (String argument : arguments().matchedPositional(0).originalStringValues()) { // a path would garble a URL
            try (OpenArchive archive = OpenArchive.of(argument)) {
                if (archive != null) {
                    CredentialOptions.require(!fix, "--fix does not apply to a continuous backup");
                    status = Math.max(status, ArchiveCheck.run(archive, out));
                    continue;
                }
                for (Path found : DataFiles.find(Path.of(argument), config)) {
                    status = Math.max(status, checkOrFix(found, config, out));
                }
            } catch (ToolException failure) {
                status = Math.max(status, report(failure));
            } catch (IOException failure) {
                status = Math.max(status, report(ToolException.failed("cannot check " + argument, failure)));
            }
        }
        return status;
    }

    /** Returns the server that a parameter, an option or the environment selects. */
    private Endpoint locate(List<String> parameter) throws ToolException {
        connection.resolveWithNodes(parameter);
        try (Connector connector = new Connector(connection, false)) {
            return connector.locate();
        }
    }

    private int compare(List<String> compared, PrintWriter out) throws ToolException {
        CredentialOptions.require(compared.size() <= 2, "--replicas takes one or two addresses");
        connection.requireTcp();
        Connector.logOnlyWarnings();
        CredentialOptions access = connection.access;
        if (compared.size() < 2) {
            Endpoint server = locate(compared);
            return ReplicaCheck.run(server.toString(), access, out);
        }
        CredentialOptions.require(!connection.isGiven(), "--replicas with two addresses takes no further address");
        connection.resolve(secondAccess.isGiven() ? compared.subList(0, 1) : compared);
        return ReplicaCheck.run(compared.getFirst(), access, compared.getLast(), secondAccess.orElse(access), out);
    }

    private int checkOrFix(Path path, ServerDirectives config, PrintWriter out) throws IOException, ToolException {
        if (!fix) {
            return check(DataFiles.of(path), config, out);
        }
        // A repair of one file must also update its manifest and consider the files after it.
        boolean isManifest = name(path).endsWith(DataFiles.MANIFEST_SUFFIX);
        DataFiles files =
                DataFiles.of(isManifest ? path : Objects.requireNonNullElse(DataFiles.manifestListing(path), path));
        try (Closeable _ = lockDataDirectory(files, config)) {
            ActiveServers.requireNoWriter(
                    files.parts().stream().map(DataFiles.Part::file).toList());
            return check(files, config, out);
        }
    }

    /** Locks the data directory if the files are where a server keeps its AOF. A copy elsewhere needs no lock. */
    private static @Nullable Closeable lockDataDirectory(DataFiles files, ServerDirectives config)
            throws IOException, ToolException {
        Path directory = parent(files.path()).normalize();
        boolean inPlace =
                files.hasManifest() && name(directory).equals(ByteText.decode(config.getString("appenddirname")));
        return inPlace ? ActiveServers.lockOut(parent(directory)) : null;
    }

    private int check(DataFiles files, ServerDirectives config, PrintWriter out) throws IOException, ToolException {
        List<FileReport> reports = Verification.of(files, config, new Timeline(Timeline.END));
        if (reports.isEmpty()) {
            out.println(files.path() + ": WARNING: the manifest lists no base or incremental file");
        }
        reports.forEach(report -> out.println(report.summary()));
        for (FileReport report : reports) {
            Damage damage = report.damage();
            if (damage != null
                    && (report.refusal() != null || (fix && TailRepair.obstacle(files, report, damage) == null))) {
                return handle(files, report, damage, out);
            }
        }
        out.println("OK: " + files.path());
        return 0;
    }

    private int handle(DataFiles files, FileReport report, Damage damage, PrintWriter out) throws IOException {
        String verdict = damage.verdict().toUpperCase(Locale.ROOT) + ": ";
        if (damage.kind() == FileReport.Kind.UNLOADABLE) {
            out.println(verdict + "the server would not load " + files.path());
            return ToolException.DAMAGED;
        }
        String obstacle = TailRepair.obstacle(files, report, damage);
        if (obstacle != null) {
            out.println(verdict + files.path() + " cannot be repaired: " + obstacle
                    + ". Use a backup or a replica's data.");
            return ToolException.DAMAGED;
        }
        String tail = "the last " + (Files.size(report.file()) - report.usableBytes()) + " bytes of "
                + name(report.file()) + ", from offset " + report.usableBytes();
        boolean needsForce = damage.kind() == FileReport.Kind.UNSUPPORTED;
        if (!fix || (needsForce && !force)) {
            out.println(verdict + "to remove " + tail + ", run: " + settings.repairCommand(files, needsForce));
            return ToolException.DAMAGED;
        }
        Path removed = TailRepair.cut(files, report);
        out.println("REPAIRED: removed " + tail + ". They are kept in " + removed);
        return 0;
    }
}
