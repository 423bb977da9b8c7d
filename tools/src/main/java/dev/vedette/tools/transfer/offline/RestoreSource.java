package dev.vedette.tools.transfer.offline;

import static dev.vedette.tools.disk.DurableFiles.name;

import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.CredentialOptions;
import dev.vedette.tools.datafile.AofReplay;
import dev.vedette.tools.datafile.DataFiles;
import dev.vedette.tools.datafile.FileReport;
import dev.vedette.tools.datafile.RdbScan;
import dev.vedette.tools.datafile.ServerSettings;
import dev.vedette.tools.datafile.TailRepair;
import dev.vedette.tools.datafile.Timeline;
import dev.vedette.tools.datafile.Verification;
import dev.vedette.tools.datafile.VerifiedRdb;
import dev.vedette.tools.disk.Staging;
import dev.vedette.tools.host.ServerDirectives;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options that select the data to restore, and its verification. */
public final class RestoreSource {

    /** Provides the directory in which an AOF is replayed. It is not requested for an RDB file. */
    @FunctionalInterface
    public interface ReplaySpace {
        Staging get() throws ToolException;
    }

    @Parameters(
            paramLabel = "SOURCE",
            description =
                    "A backup, an RDB file, an AOF directory or manifest, a single-file AOF, or the target of a continuous backup. For a"
                            + " running deployment, also a cluster backup.")
    private Path source = Path.of("");

    @Option(
            names = "--until",
            paramLabel = "TIME",
            description =
                    "Restore a continuous backup or an AOF up to and including this second: Unix seconds, or ISO 8601 such as"
                            + " 2026-03-14T09:26:53Z. Except on nodes, an AOF needs aof-timestamp-enabled.")
    private @Nullable String until;

    @Option(
            names = "--before-flush",
            paramLabel = "TIME",
            description = "Like --until, but stop before the first FLUSHALL or FLUSHDB of this second.")
    private @Nullable String beforeFlush;

    @Option(
            names = "--include-undated",
            description = "With --until, also restore commands at the start of a file that have no timestamp.")
    private boolean includeUndated;

    @Mixin
    final ServerSettings settings = new ServerSettings();

    /** Returns whether {@code --config} is given. */
    public boolean namesConfig() {
        return settings.namesConfig();
    }

    /** Selects all data at this path, with the default settings. */
    public static RestoreSource of(Path path) {
        RestoreSource whole = new RestoreSource();
        whole.source = path;
        return whole;
    }

    public Path path() {
        return source;
    }

    /** Verifies one data set and returns it as an RDB file. */
    public Path verifiedRdb(Path path, ReplaySpace space, PrintWriter out) throws IOException, ToolException {
        ServerDirectives config = settings.read();
        return toRdb(verify(files(path, config), timeline(), config, out), config, space)
                .path();
    }

    /** Selects all data of an RDB file that has been derived from the source. */
    public void replaceWith(Path rdb) {
        source = rdb;
        until = null;
        beforeFlush = null;
    }

    /** Returns the last second to restore, or {@link Timeline#END}. */
    public long second() throws ToolException {
        CredentialOptions.require(until == null || beforeFlush == null, "use only one of --until and --before-flush");
        String time = until != null ? until : beforeFlush;
        return time == null ? Timeline.END : Timeline.parse(time);
    }

    public boolean stopsAtFlush() {
        return beforeFlush != null;
    }

    Timeline timeline() throws ToolException {
        return new Timeline(second(), stopsAtFlush());
    }

    /** Verifies an AOF with timestamps, and replays it up to this second in a new directory. Returns the RDB file. */
    public Path replay(Path manifest, Timeline timeline, Path directory) throws IOException, ToolException {
        ServerDirectives config = settings.read();
        return AofReplay.toRdb(verifiedUpTo(DataFiles.of(manifest), timeline, config), config, directory);
    }

    static VerifiedRdb toRdb(List<FileReport> reports, ServerDirectives config, ReplaySpace space)
            throws IOException, ToolException {
        VerifiedRdb rdb = reports.getFirst().rdb();
        return rdb == null
                        || reports.stream()
                                .anyMatch(report -> report.commands() > 0
                                        || (report.rdb() != null
                                                && !report.part().isBase()))
                ? RdbScan.read(AofReplay.toRdb(reports, config, space.get().file("replay")))
                : rdb;
    }

    static DataFiles files(Path source, ServerDirectives config) throws ToolException {
        try {
            List<Path> found = DataFiles.find(source, config);
            if (found.size() > 1) {
                throw ToolException.refused(source + " holds several data sets; specify one of " + found);
            }
            Path path = found.getFirst();
            if (DataFiles.isNamedAsPart(path) && name(path).endsWith(".incr.aof")) {
                throw ToolException.refused(
                        path + " is only one part of an AOF; specify the directory with its manifest");
            }
            return DataFiles.of(path);
        } catch (IOException failure) {
            throw ToolException.failed("cannot read " + source, failure);
        }
    }

    private List<FileReport> verifiedUpTo(DataFiles files, Timeline timeline, ServerDirectives config)
            throws IOException, ToolException {
        List<FileReport> reports = Verification.of(files, config, timeline);
        for (FileReport report : reports) {
            FileReport.Damage damage = report.refusal();
            if (damage != null) {
                boolean repairable =
                        damage.kind() == FileReport.Kind.COMMANDS && TailRepair.obstacle(files, report, damage) == null;
                throw ToolException.damaged(report.summary() + ". Nothing was changed."
                        + (repairable ? " To cut the damaged tail, run: " + settings.repairCommand(files, false) : ""));
            }
        }
        if (timeline.hasTarget()) {
            timeline.requireTargetReached(includeUndated);
        }
        return reports;
    }

    List<FileReport> verify(DataFiles files, Timeline timeline, ServerDirectives config, PrintWriter out)
            throws IOException, ToolException {
        List<FileReport> reports = verifiedUpTo(files, timeline, config);
        if (stopsAtFlush() && !timeline.isAtFlush()) {
            throw ToolException.refused("there is no flush in the second " + Timeline.format(second()));
        }
        if (reports.isEmpty()
                || (!files.hasManifest()
                        && reports.getFirst().rdb() == null
                        && reports.getFirst().commands() == 0)) {
            throw ToolException.refused(files.path() + " contains no data");
        }
        reports.forEach(report -> out.println(report.summary()));
        return reports;
    }
}
