package dev.vedette.tools.host;

import dev.vedette.info.InfoFields;
import dev.vedette.wire.rdb.ModuleReader;
import dev.vedette.wire.rdb.RdbMeta;
import dev.vedette.wire.rdb.RdbReader;
import dev.vedette.wire.rdb.RdbSink;
import dev.vedette.wire.rdb.RdbVersion;
import dev.vedette.wire.rdb.ServerVersion;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The server's own parsers and loaders, for tools that must agree with a server. */
public interface ServerEngine {

    /** Returns the launcher's implementation. */
    static ServerEngine get() {
        final class Loaded {
            static final ServerEngine INSTANCE = ServiceLoader.load(
                            ServerEngine.class, ServerEngine.class.getClassLoader())
                    .findFirst()
                    .orElseThrow();
        }
        return Loaded.INSTANCE;
    }

    /** Parses another server's configuration file, followed by {@code overrides}, without side effects. */
    ServerDirectives readConfig(@Nullable Path file, String overrides, Path workingDirectory)
            throws InvalidConfigException;

    /** Parses configuration lines as a starting server does. */
    ServerDirectives config(Path directory, String... lines) throws InvalidConfigException;

    ServerDirectives defaults(Path directory);

    /** Returns the data directory of a server with these arguments, or null if it reads standard input. */
    @Nullable
    Path dataDirectory(List<String> arguments, Path workingDirectory) throws InvalidConfigException;

    /** Returns the main name of a directive or alias, or null if it is unknown. */
    @Nullable
    String directiveName(String name);

    /** Returns whether a lower-case name has the form of a module's setting, which a configuration file may contain. */
    boolean isModuleSetting(String name);

    /** Returns whether a server has a command with this lower-case name. */
    boolean hasCommand(String name);

    /** Collects the keys that a server would store but has no commands for, and the indexes that it would refuse. Thread-safe. */
    interface UnusableData {
        void addKey(byte[] key, String moduleType);

        /** Inspects a RESTORE or an index definition, and ignores other commands. */
        void addCommand(byte[][] command);

        /** Returns a clause for each type and index. */
        List<String> describe();
    }

    UnusableData newUnusableData();

    /** A file that an AOF manifest lists, with its sequence number. */
    record AofPart(String file, long number, boolean isBase) {}

    /** The files of a manifest in load order, or an error that starts with its line number. */
    record AofListing(List<AofPart> parts, @Nullable String error) {}

    AofListing parseManifest(String text);

    /** Returns whether the files of a manifest contradict the checksums that a replicating server has stored with them. */
    boolean isAofAltered(Path manifest) throws IOException;

    /** Reads an AOF from the given offset. The caller closes the file. */
    AofCommands readAof(FileChannel file, long offset);

    /** Returns whether the server reads this file of an AOF as RDB data, which commands may follow. */
    boolean startsWithRdb(Path aofFile) throws IOException;

    /** Returns whether the malformed command or transaction at the offset is one that a power loss has left incomplete. */
    boolean endsInTornWrite(FileChannel aofFile, long offset) throws IOException;

    /** Returns the memory that the process with this INFO has left beside the data. Only Vedette reports a limit. */
    long freeBytes(InfoFields info, long dataBytes, long largeBytes);

    /** Passes on commands that build the reader's next value at a new key. Returns false if its type has none. */
    boolean divide(RdbReader reader, byte[] key, RdbVersion format, long payloadBytesMax, Consumer<byte[][]> commands)
            throws IOException;

    /**
     * Rewrites a dump for another server, and returns the number of keys written.
     *
     * @param keepsIndexes whether to keep the index definitions for any target, because a tool will send them as commands
     * @param omitted receives a description of each part that the target cannot hold
     * @param notes receives a description of other parts that need attention
     */
    long convert(
            RdbReader from,
            ServerVersion target,
            boolean keepsIndexes,
            RdbSink to,
            Consumer<String> omitted,
            Consumer<String> notes)
            throws IOException;

    /** Hashes the content of module values, which different servers encode differently. Not thread-safe. */
    interface ModuleHasher {
        long of(byte[] key, RdbMeta meta, ModuleReader fields) throws IOException;
    }

    ModuleHasher newModuleHasher();
}
