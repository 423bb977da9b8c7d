package dev.vedette.tools.datafile;

import static dev.vedette.tools.disk.DurableFiles.name;

import dev.vedette.file.FileErrors;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.StatusLine;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.datafile.FileReport.Damage;
import dev.vedette.tools.datafile.FileReport.Kind;
import dev.vedette.tools.host.ServerDirectives;
import dev.vedette.tools.host.ServerEngine;
import dev.vedette.wire.rdb.RdbFormatException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Verifies the files of a data set without changing them. */
public final class Verification {

    /** The first bytes of compressed files, in hexadecimal. */
    private static final Map<String, String> COMPRESSIONS = Map.of(
            "1f8b08", "gzip", "28b52f", "zstd", "fd377a", "xz", "425a68", "bzip2", "504b03", "zip", "04224d", "lz4");

    private static final Damage NO_DATA_FILE = new Damage(Kind.UNLOADABLE, -1, "no RDB signature and no AOF commands");

    private static final Damage ALTERED = new Damage(
            Kind.UNREPAIRABLE,
            -1,
            "this or another file of the AOF does not match the checksum that the server has stored (after a deliberate edit,"
                    + " delete the rest of the manifest's line from 'replid')");

    private Verification() {}

    /** Reports on each file in load order, and stops at the timeline's target. */
    public static List<FileReport> of(DataFiles files, ServerDirectives config, Timeline timeline)
            throws IOException, ToolException {
        List<FileReport> reports = new ArrayList<>();
        for (DataFiles.Part part : files.parts()) {
            if (!timeline.isPastTarget()) {
                timeline.beginFile();
                try {
                    reports.add(classify(files, verify(part, files.hasManifest(), config, timeline), config));
                } catch (IOException failure) {
                    throw FileErrors.at(part.file(), failure);
                }
            }
        }
        if (reports.size() == files.parts().size()
                && reports.stream().allMatch(report -> report.damage() == null)
                && isAltered(files, reports)) {
            reports.add(reports.removeLast().with(ALTERED));
        }
        return reports;
    }

    /** A single file of commands has its checksum in the manifest beside it. RDB data has its own. */
    private static boolean isAltered(DataFiles files, List<FileReport> reports) throws IOException, ToolException {
        Path manifest = files.hasManifest()
                ? files.path()
                : reports.getFirst().commands() > 0 ? DataFiles.manifestListing(files.path()) : null;
        return manifest != null && ServerEngine.get().isAofAltered(manifest);
    }

    /** Decides on invalid commands, whose meaning depends on the file's name, its position in the AOF and the settings. */
    private static FileReport classify(DataFiles files, FileReport report, ServerDirectives config)
            throws IOException, ToolException {
        Damage damage = report.damage();
        if (damage == null || (damage.kind() != Kind.TORN && damage.kind() != Kind.COMMANDS)) {
            return report;
        }
        boolean isAof = files.hasManifest()
                || report.commands() > 0
                || report.rdb() != null
                || isNamedAsAof(report.file(), config);
        if (!isAof) {
            return report.with(NO_DATA_FILE);
        }
        return damage.kind() == Kind.TORN && !(config.getBool("aof-load-truncated") && files.isLast(report.part()))
                ? report.with(new Damage(Kind.COMMANDS, damage.offset(), damage.reason()))
                : report;
    }

    private static boolean isNamedAsAof(Path file, ServerDirectives config) {
        return name(file).contains(".aof") || ByteText.encode(name(file)).equals(config.getString("appendfilename"));
    }

    private static FileReport verify(DataFiles.Part part, boolean listed, ServerDirectives config, Timeline timeline)
            throws IOException {
        Path file = part.file();
        if (Files.notExists(file) || Files.isDirectory(file)) {
            return FileReport.refused(
                    part, new Damage(Kind.UNREPAIRABLE, 0, "the manifest lists this file, but it is missing"));
        }
        String compression = COMPRESSIONS.get(HexFormat.of().formatHex(bytesAt(file, 0, 3)));
        if (compression != null) {
            return FileReport.refused(
                    part,
                    new Damage(
                            Kind.UNLOADABLE,
                            -1,
                            "the file is compressed with " + compression + "; decompress it first"));
        }
        if (!startsWithRdb(part, listed, config)) {
            return new CommandScan(config, timeline).read(part, null);
        }
        VerifiedRdb rdb;
        try {
            rdb = scan(file, config);
        } catch (RdbFormatException invalid) {
            boolean isOtherFile = invalid.kind() == RdbFormatException.Kind.SIGNATURE
                    && !listed
                    && !name(file).contains(".rdb");
            return FileReport.refused(part, isOtherFile ? NO_DATA_FILE : Damage.of(invalid));
        }
        Damage refusal = loaderRefusal(rdb, config);
        if (refusal != null) {
            return FileReport.refused(part, refusal);
        }
        timeline.snapshot(rdb.createdSeconds());
        if (listed || isPreamble(file, rdb.bytes(), config)) {
            return new CommandScan(config, timeline).read(part, rdb);
        }
        long padding = Files.size(file) - rdb.bytes();
        return FileReport.ofDump(
                part, padding == 0 ? rdb : rdb.withRemark(padding + " bytes after the RDB data are ignored"));
    }

    private static VerifiedRdb scan(Path file, ServerDirectives config) throws IOException {
        try {
            return RdbScan.read(file);
        } catch (RdbFormatException invalid) {
            if (invalid.kind() != RdbFormatException.Kind.CHECKSUM || config.getBool("rdbchecksum")) {
                throw invalid;
            }
            return RdbScan.read(file, false)
                    .withRemark("WARNING: the stored checksum is wrong, which 'rdbchecksum no' ignores");
        }
    }

    /** Runs the checks that a server applies before it replaces its data with a dump. */
    private static @Nullable Damage loaderRefusal(VerifiedRdb rdb, ServerDirectives config) throws IOException {
        try (FileChannel channel = FileChannel.open(rdb.path());
                StatusLine _ = StatusLine.ofFile("Verifying", rdb.path(), channel)) {
            ServerDirectives.DumpProblem problem = config.verifyDump(channel, rdb.keys());
            if (problem != null) {
                return new Damage(
                        problem.isDamage() ? Kind.UNREPAIRABLE : Kind.UNLOADABLE, problem.offset(), problem.reason());
            }
        }
        String error = LibraryCheck.firstError(rdb.libraries());
        return error == null ? null : new Damage(Kind.UNLOADABLE, -1, error);
    }

    /**
     * Returns whether a server would replay the bytes after the file's RDB data as commands. It does so in an AOF, and ignores them
     * in a dump. The content decides only if the name does not.
     */
    public static boolean isPreamble(Path file, long rdbBytes, ServerDirectives config) throws IOException {
        String next = ByteText.of(bytesAt(file, rdbBytes, 16));
        String name = ByteText.encode(name(file));
        if (next.isEmpty() || name.endsWith(".rdb") || name.equals(config.getString("dbfilename"))) {
            return false;
        }
        return isNamedAsAof(file, config) || next.matches("(?s)(\\*\\d+\r\n|#[A-Z]).*");
    }

    private static byte[] bytesAt(Path file, long offset, int count) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(offset);
            return in.readNBytes(count);
        }
    }

    /** Also returns true for a damaged signature, so that a repair does not take the RDB data for a tail of commands. */
    private static boolean startsWithRdb(DataFiles.Part part, boolean listed, ServerDirectives config)
            throws IOException {
        String first = ByteText.of(bytesAt(part.file(), 0, 1));
        if (ServerEngine.get().startsWithRdb(part.file()) || (part.isBase() && first.matches("[RV]"))) {
            return true;
        }
        return !listed
                && (name(part.file()).endsWith(".rdb")
                        || !(first.matches("[*#]") || isNamedAsAof(part.file(), config)));
    }

    public static String reason(RdbFormatException invalid) {
        return switch (invalid.kind()) {
            case SIGNATURE -> "no RDB signature";
            case UNEXPECTED_EOF -> "the RDB data is truncated";
            case CHECKSUM -> "checksum mismatch; the damage can be anywhere before this offset";
            case VERSION -> invalid.getMessage() + " (it may be intact and from a newer server)";
            case CORRUPT ->
                String.valueOf(invalid.getMessage())
                        .replaceFirst("^Internal error in RDB.*? -> ", "invalid RDB data: ");
        };
    }
}
