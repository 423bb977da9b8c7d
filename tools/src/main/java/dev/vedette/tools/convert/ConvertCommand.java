package dev.vedette.tools.convert;

import dev.vedette.tools.command.StatusLine;
import dev.vedette.tools.command.Tool;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.datafile.Verification;
import dev.vedette.tools.disk.DurableFiles;
import dev.vedette.tools.disk.Staging;
import dev.vedette.tools.host.ServerDirectives;
import dev.vedette.tools.host.ServerEngine;
import dev.vedette.wire.rdb.RdbFormatException;
import dev.vedette.wire.rdb.RdbReader;
import dev.vedette.wire.rdb.RdbSink;
import dev.vedette.wire.rdb.RdbSource;
import dev.vedette.wire.rdb.RdbVersion;
import dev.vedette.wire.rdb.ServerVersion;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vedette convert}: rewrites an RDB file in the format of another server. */
@Command(
        name = "convert",
        mixinStandardHelpOptions = true,
        description = "Rewrites an RDB file for another server or version, and names each key that it cannot hold.")
public final class ConvertCommand extends Tool {

    @Parameters(index = "0", paramLabel = "INPUT", description = "An RDB file from Vedette, Redis or Valkey.")
    private Path input = Path.of("");

    @Parameters(index = "1", paramLabel = "OUTPUT", description = "The file to write.")
    private Path output = Path.of("");

    @Option(
            names = "--to",
            required = true,
            paramLabel = "SERVER",
            description = "The server that will load OUTPUT: redis-5.0 or later, valkey-7.2 or later, or vedette.")
    private String server = "";

    @Option(
            names = "--skip-unsupported",
            description = "Leave out the keys, libraries and module data that the server cannot hold. Without this"
                    + " option, they prevent the conversion.")
    private boolean skipUnsupported;

    @Option(names = "--force", description = "Replace OUTPUT if it exists, once the new file is complete.")
    private boolean force;

    private long omitted;

    @Override
    protected int run(PrintWriter out) throws ToolException {
        ServerVersion target = ServerVersion.parse(server);
        if (target == null) {
            throw ToolException.usage(
                    "unknown server '" + server + "'; use for example redis-7.0, redis-8.8, valkey-9.1 or vedette");
        }
        if (!Files.isRegularFile(input)) {
            throw ToolException.failed(
                    "cannot read " + input + ": " + (Files.exists(input) ? "not a regular file" : "no such file"));
        }
        DurableFiles.requireReplaceable(output, force);
        try (Staging staging = Staging.in(DurableFiles.parent(output), "convert")) {
            Path partial = staging.file("partial");
            long keys = convert(target, partial, out);
            if (omitted > 0 && !skipUnsupported) {
                throw ToolException.refused(target + " cannot hold the data listed above, so " + output
                        + " was not written; use --skip-unsupported to leave that data out");
            }
            DurableFiles.matchAccess(partial, input);
            DurableFiles.requireReplaceable(output, force);
            DurableFiles.publish(partial, output);
            out.println("Wrote " + keys + (keys == 1 ? " key to " : " keys to ") + output + " for " + target
                    + " (RDB version " + RdbVersion.of(target).number() + ")"
                    + (omitted > 0 ? "; skipped: " + omitted : ""));
            return 0;
        } catch (RdbFormatException invalid) {
            throw ToolException.damaged("cannot read " + input
                    + (invalid.offset() < 0 ? "" : " at offset " + invalid.offset()) + ": "
                    + Verification.reason(invalid));
        } catch (IOException failure) {
            throw ToolException.failed("cannot convert " + input + " to " + output, failure);
        }
    }

    /** Returns the number of keys written. */
    private long convert(ServerVersion target, Path partial, PrintWriter out) throws IOException, ToolException {
        Consumer<String> omissions = description -> {
            omitted++;
            StatusLine.println(out, (skipUnsupported ? "SKIPPED: " : "UNSUPPORTED: ") + description);
        };
        Consumer<String> notes = description -> StatusLine.println(out, "NOTE: " + description);
        try (FileChannel from = FileChannel.open(input);
                FileChannel to = FileChannel.open(partial, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
                StatusLine _ = StatusLine.ofFile("Converting", input, from)) {
            ServerDirectives config = ServerEngine.get().defaults(DurableFiles.parent(partial));
            RdbReader reader = new RdbReader(RdbSource.of(from));
            RdbSink sink = (array, offset, length) -> DurableFiles.write(to, ByteBuffer.wrap(array, offset, length));
            long keys = ServerEngine.get().convert(reader, target, false, sink, omissions, notes);
            if (Verification.isPreamble(input, reader.position(), config)) {
                throw ToolException.refused(input + " continues after the RDB data, at offset " + reader.position()
                        + "; if it is an AOF, make a dump of it with 'vedette restore' first");
            }
            if (reader.position() < from.size()) {
                notes.accept((from.size() - reader.position()) + " bytes after the RDB data are ignored");
            }
            return keys;
        }
    }
}
