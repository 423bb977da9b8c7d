package dev.vedette.launcher.toolhost;

import dev.vedette.store.config.ConfigLine;
import dev.vedette.store.config.MissingFeatures;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.persistence.snapshot.DumpVerifier;
import dev.vedette.tools.host.ServerDirectives;
import dev.vedette.tools.host.TemporaryServer;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A {@link ServerConfig} as the tools see it. */
record ParsedDirectives(ServerConfig config) implements ServerDirectives {

    @Override
    public String getString(String directive) {
        return config.getString(directive);
    }

    @Override
    public int getInt(String directive) {
        return config.getInt(directive);
    }

    @Override
    public boolean getBool(String directive) {
        return config.getBool(directive);
    }

    @Override
    public Path getPath(String directive) {
        return config.getPath(directive);
    }

    @Override
    public boolean isGiven(String directive) {
        return config.isGiven(directive);
    }

    @Override
    public @Nullable Path file() {
        return config.file();
    }

    @Override
    public Path directory() {
        return config.directory();
    }

    @Override
    public boolean hasMaster() {
        return config.master() != null;
    }

    @Override
    public List<List<String>> renameLines() {
        return config.renameLines().stream().map(ConfigLine::words).toList();
    }

    @Override
    public List<String> missingFeatures() {
        return MissingFeatures.in(config);
    }

    @Override
    public @Nullable DumpProblem verifyDump(FileChannel file, long keys) throws IOException {
        DumpVerifier.Problem problem = DumpVerifier.verify(file, keys, config);
        return problem == null ? null : new DumpProblem(problem.offset(), problem.reason(), problem.isDamage());
    }

    @Override
    public TemporaryServer newServer(Path logFile) throws IOException {
        return new InProcessServer(config, logFile);
    }
}
