package dev.vedette.tools.transfer.destination;

import dev.vedette.tools.command.Table;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.disk.Staging;
import dev.vedette.tools.host.ServerEngine;
import dev.vedette.tools.servers.BackupManifest;
import dev.vedette.wire.rdb.RdbReader;
import dev.vedette.wire.rdb.RdbSource;
import dev.vedette.wire.rdb.RdbVersion;
import dev.vedette.wire.rdb.ServerVersion;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Rewrites RDB files in the format of an older or different server.  */
public final class Conversion {

    private static final int NAMED_MAX = 20;

    private Conversion() {}

    /** Returns the demands of converted copies in the staging directory. */
    public static Demands adapt(Demands demands, ServerVersion server, Staging staging) throws ToolException {
        List<BackupManifest.Part> converted = new ArrayList<>();
        for (BackupManifest.Part part : demands.parts()) {
            Path file = staging.file("converted-" + converted.size() + ".rdb");
            rewrite(part.file(), file, server);
            converted.add(new BackupManifest.Part(file, part.slots(), -1));
        }
        return Demands.of(converted);
    }

    /** Returns whether the server accepts DUMP payloads of this RDB version. */
    public static boolean reads(ServerVersion server, int version) {
        RdbVersion newest = RdbVersion.of(server);
        return switch (newest) {
            // Vedette's files of this version have a newer stream encoding.
            case REDIS_5 -> version < newest.number();
            case VALKEY_9 -> version == newest.number() || version <= RdbVersion.REDIS_7_2.number();
            default -> version <= newest.number() || server.equals(ServerVersion.VEDETTE);
        };
    }

    /** Converts a file, possibly in place, and keeps its index definitions. Throws with the names of the first keys that the server cannot hold. */
    public static void rewrite(Path from, Path to, ServerVersion server) throws ToolException {
        List<String> named = new ArrayList<>();
        AtomicLong unsupported = new AtomicLong();
        Consumer<String> omitted = description -> {
            if (unsupported.incrementAndGet() <= NAMED_MAX) {
                named.add("UNSUPPORTED: " + description);
            }
        };
        Path partial = to.resolveSibling(to.getFileName() + ".partial");
        try {
            try (FileChannel input = FileChannel.open(from);
                    OutputStream output = Files.newOutputStream(partial)) {
                ServerEngine.get()
                        .convert(new RdbReader(RdbSource.of(input)), server, true, output::write, omitted, note -> {});
            }
            if (!named.isEmpty()) {
                throw ToolException.refused("cannot convert the data for " + server + ", which cannot hold "
                        + Table.count(unsupported.get(), "item") + "; upgrade it, or remove these from the source:\n"
                        + String.join("\n", named));
            }
            Files.move(partial, to, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException failure) {
            throw ToolException.failed("cannot convert the data for " + server, failure);
        }
    }
}
