package dev.vedette.tools.host;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A parsed server configuration, and the operations that depend on it. Strings have one byte per char. */
public interface ServerDirectives {

    String getString(String directive);

    int getInt(String directive);

    boolean getBool(String directive);

    /** Returns a file name directive, resolved against {@link #directory}. */
    Path getPath(String directive);

    /** Returns whether the configuration sets the directive. */
    boolean isGiven(String directive);

    /** Returns the configuration file, or null if there is none. */
    @Nullable
    Path file();

    Path directory();

    /** Returns whether the server starts as a replica. */
    boolean hasMaster();

    /** Returns the tokens of each {@code rename-command} line. */
    List<List<String>> renameLines();

    /** Describes the settings that Vedette accepts but does not implement. */
    List<String> missingFeatures();

    /**
     * The reason why a server would refuse a dump, and the offset at which it would notice.
     *
     * @param isDamage false if a server with other settings or modules could load the file
     */
    record DumpProblem(long offset, String reason, boolean isDamage) {}

    /** Applies the loader's checks, except for the checksum. Returns the first problem, or null. */
    @Nullable
    DumpProblem verifyDump(FileChannel file, long keys) throws IOException;

    /** Creates a server without starting it. Its warnings go to the log file. */
    TemporaryServer newServer(Path logFile) throws IOException;
}
