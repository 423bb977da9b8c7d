package dev.vedette.launcher.toolhost;

import dev.vedette.commands.CommandSyntax;
import dev.vedette.config.Directive;
import dev.vedette.config.Directives;
import dev.vedette.info.InfoFields;
import dev.vedette.launcher.config.CommandLine;
import dev.vedette.machine.MemoryBounds;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.load.TornWrite;
import dev.vedette.store.persistence.aof.Manifest;
import dev.vedette.store.persistence.aof.StoredFiles;
import dev.vedette.store.persistence.snapshot.DumpConverter;
import dev.vedette.store.type.DataTypes;
import dev.vedette.tools.host.AofCommands;
import dev.vedette.tools.host.InvalidConfigException;
import dev.vedette.tools.host.ServerDirectives;
import dev.vedette.tools.host.ServerEngine;
import dev.vedette.wire.rdb.RdbReader;
import dev.vedette.wire.rdb.RdbSink;
import dev.vedette.wire.rdb.RdbVersion;
import dev.vedette.wire.rdb.ServerVersion;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Gives the tools the store's parsers and loaders. */
public final class LocalServerEngine implements ServerEngine {

    /** Lazy holder: only a tool that reads an AOF needs the command declarations. */
    private static final class OfModules {
        static final Set<String> NAMES = DataTypes.moduleCommands();
    }

    /** Instantiated by the service loader. */
    public LocalServerEngine() {}

    @Override
    public ServerDirectives readConfig(@Nullable Path file, String overrides, Path workingDirectory)
            throws InvalidConfigException {
        try {
            return new ParsedDirectives(ServerConfig.parseForTool(file, overrides, workingDirectory));
        } catch (FatalConfigException invalid) {
            throw new InvalidConfigException(invalid.text(), invalid);
        }
    }

    @Override
    public ServerDirectives config(Path directory, String... lines) throws InvalidConfigException {
        try {
            return new ParsedDirectives(ServerConfig.of(directory, lines));
        } catch (FatalConfigException invalid) {
            throw new InvalidConfigException(invalid.text(), invalid);
        }
    }

    @Override
    public ServerDirectives defaults(Path directory) {
        return new ParsedDirectives(ServerConfig.defaults(directory));
    }

    @Override
    public @Nullable Path dataDirectory(List<String> arguments, Path workingDirectory) throws InvalidConfigException {
        CommandLine parsed = CommandLine.of(arguments.toArray(String[]::new));
        String file = parsed.file();
        return parsed.fromStandardInput()
                ? null
                : readConfig(file == null ? null : Path.of(file), parsed.options(), workingDirectory)
                        .directory();
    }

    @Override
    public @Nullable String directiveName(String name) {
        Directive directive = Directives.find(name);
        return directive == null ? null : directive.name();
    }

    @Override
    public boolean isModuleSetting(String name) {
        return Directives.isModuleSetting(name);
    }

    @Override
    public boolean hasCommand(String name) {
        return CommandSyntax.isDeclared(name) || OfModules.NAMES.contains(name);
    }

    @Override
    public UnusableData newUnusableData() {
        return new UnusableParts();
    }

    @Override
    public AofListing parseManifest(String text) {
        try {
            Manifest manifest = Manifest.parse(text);
            return new AofListing(
                    manifest.parts().stream()
                            .map(part -> new AofPart(part.file(), part.number(), part.equals(manifest.base())))
                            .toList(),
                    null);
        } catch (Manifest.DamagedException invalid) {
            return new AofListing(List.of(), "line " + Math.max(1, invalid.lineNumber) + ": " + invalid.getMessage());
        }
    }

    @Override
    public boolean isAofAltered(Path manifest) throws IOException {
        return StoredFiles.areAltered(manifest);
    }

    @Override
    public AofCommands readAof(FileChannel file, long offset) {
        return new AofReader(file, offset);
    }

    @Override
    public boolean startsWithRdb(Path aofFile) throws IOException {
        return StoredFiles.isDump(aofFile);
    }

    @Override
    public boolean endsInTornWrite(FileChannel aofFile, long offset) throws IOException {
        return TornWrite.startsAt(aofFile, offset);
    }

    @Override
    public long freeBytes(InfoFields info, long dataBytes, long largeBytes) {
        long processBytes = info.number("process_memory_limit", 0);
        MemoryBounds bounds = new MemoryBounds(
                info.number("jvm_heap_max", Long.MAX_VALUE), processBytes == 0 ? Long.MAX_VALUE : processBytes);
        // Without maxmemory, the size of the heap limits large values too.
        long ofHeap = bounds.heapLeftBytes(info.number("maxmemory", 0) == 0 ? largeBytes : 0);
        return Math.min(ofHeap, bounds.machineLeftBytes(0, dataBytes + dataBytes / 8));
    }

    @Override
    public boolean divide(
            RdbReader reader, byte[] key, RdbVersion format, long payloadBytesMax, Consumer<byte[][]> commands)
            throws IOException {
        return new ValueCommands(format, payloadBytesMax, commands).divide(reader, key);
    }

    @Override
    public long convert(
            RdbReader from,
            ServerVersion target,
            boolean keepsIndexes,
            RdbSink to,
            Consumer<String> omitted,
            Consumer<String> notes)
            throws IOException {
        DumpConverter.Findings findings = new DumpConverter.Findings() {
            @Override
            public void omitted(String description) {
                omitted.accept(description);
            }

            @Override
            public void note(String description) {
                notes.accept(description);
            }
        };
        DumpConverter converter =
                new DumpConverter(ServerConfig.defaults(Path.of("")), target, to, findings, System.currentTimeMillis());
        if (keepsIndexes) {
            converter.keepDefinitions();
        }
        from.read(converter);
        return converter.keys();
    }

    @Override
    public ModuleHasher newModuleHasher() {
        return new ModuleDigest();
    }
}
