package dev.vedette.node;

import dev.vedette.controller.node.DataSummary;
import dev.vedette.info.InfoFields;
import dev.vedette.process.ProcessVertx;
import dev.vedette.process.log.ServerLog;
import dev.vedette.server.HostedServer;
import dev.vedette.store.StoreVerticle;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.syntax.BytePath;
import dev.vedette.syntax.RandomId;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/** Summarizes a directory's data by loading it into a temporary server, which has no port and saves nothing. */
final class DataProbe {

    private static final List<String> LOADING_DIRECTIVES = List.of(
            "dbfilename",
            "appenddirname",
            "appendfilename",
            "databases",
            "maxmemory",
            "proto-max-bulk-len",
            "aof-load-truncated",
            "rdbchecksum");

    private DataProbe() {}

    static boolean hasFiles(ServerConfig config) {
        return Files.exists(config.getPath("dbfilename")) || hasAof(config);
    }

    private static boolean hasAof(ServerConfig config) {
        Path manifest =
                BytePath.resolve(config.getPath("appenddirname"), config.getString("appendfilename") + ".manifest");
        return config.getBool("appendonly")
                && (Files.exists(manifest) || Files.exists(config.getPath("appendfilename")));
    }

    /** Blocks for as long as a start takes. Throws if the node's default of appendonly would hide a newer dump. */
    static DataSummary read(ServerConfig config, boolean aofIsExplicit) throws IOException, FatalConfigException {
        DataSummary data = load(config, hasAof(config));
        if (hasAof(config) && !aofIsExplicit && isDumpNewer(config) && !data.covers(load(config, false))) {
            throw new IOException(config.getPath("dbfilename")
                    + " is newer than the AOF beside it, and has other data. Move the outdated one away.");
        }
        return data;
    }

    private static boolean isDumpNewer(ServerConfig config) {
        long dumpMillis = config.getPath("dbfilename").toFile().lastModified();
        // A load can rewrite the manifest and the checkpoints, so their times do not count.
        File[] parts = config.getPath("appenddirname").toFile().listFiles((_, name) -> name.matches(".*\\.(aof|rdb)"));
        return Stream.ofNullable(parts)
                .flatMap(Stream::of)
                .allMatch(part -> part.length() == 0 || part.lastModified() <= dumpMillis);
    }

    private static DataSummary load(ServerConfig original, boolean fromAof) throws IOException, FatalConfigException {
        // A replica keeps the stored replication ID, and expires no key.
        ServerConfig config = ServerConfig.of(
                original.directory(),
                "port 0",
                "save \"\"",
                "replicaof 127.0.0.1 0",
                "enable-debug-command yes",
                "appendonly " + (fromAof ? "yes" : "no"));
        LOADING_DIRECTIVES.forEach(name -> config.assign(name, String.valueOf(original.show(name))));
        ServerLog silent = new ServerLog("probe");
        silent.setLevel("nothing");
        Vertx vertx = Vertx.vertx(ProcessVertx.options(1));
        Promise<DataSummary> summary = Promise.promise();
        HostedServer server = HostedServer.of(vertx, config, silent, _ -> summary.tryFail("the load has failed"));
        server.start()
                .compose(_ -> summarize(server.store()))
                .compose(found -> server.shutdown("").map(found))
                .onComplete(summary::tryComplete, summary::tryFail);
        summary.future().otherwiseEmpty().await();
        vertx.close().await();
        server.store().release();
        if (summary.future().failed()) {
            Throwable cause = summary.future().cause();
            throw new IOException(
                    "Cannot load the data in " + config.directory() + ": " + cause.getMessage()
                            + ". Examine it with 'vedette check'.",
                    cause);
        }
        return summary.future().result();
    }

    private static Future<DataSummary> summarize(StoreVerticle store) {
        Future<Buffer> content = Future.succeededFuture(Buffer.buffer());
        for (String command : List.of("DEBUG DIGEST", "FUNCTION DUMP", "FT._LIST")) {
            content = content.compose(earlier -> store.administer(List.of(List.of(command.split(" "))))
                    .map(reply -> {
                        // Equal errors must not pass for equal data.
                        return reply.getByte(0) == '-'
                                ? earlier.appendString(RandomId.next())
                                : earlier.appendBuffer(reply);
                    }));
        }
        return content.compose(replies -> store.info().map(info -> summary(replies, InfoFields.parse(info))));
    }

    /** Returns whether a running server has no data. */
    static Future<Boolean> isEmpty(StoreVerticle store) {
        return store.administer(List.of(List.of("FT._LIST")))
                .compose(indexes -> store.info().map(info -> showsNoData(InfoFields.parse(info), indexes)));
    }

    /** Returns whether a server has no keys, function libraries or search indexes, and is not about to load any. The replies end with that of FT._LIST. */
    private static boolean showsNoData(InfoFields info, Buffer replies) {
        return replies.toString(StandardCharsets.ISO_8859_1).endsWith("*0\r\n")
                && info.text("loading").equals("0")
                && !info.sections().containsKey("Keyspace")
                && info.number("number_of_libraries", 0) == 0
                && info.number("master_sync_in_progress", 0) == 0;
    }

    private static DataSummary summary(Buffer replies, InfoFields info) {
        String digest = UUID.nameUUIDFromBytes(replies.getBytes()).toString();
        return showsNoData(info, replies)
                ? DataSummary.EMPTY
                : new DataSummary(digest, info.text("master_replid"), info.number("master_repl_offset", 0));
    }
}
