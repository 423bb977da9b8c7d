package dev.vedette.tools.host;

import dev.vedette.wire.rdb.RdbReader;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.util.List;

/**
 * A server inside a tool's process. It listens on no socket if its configuration has {@code port 0}. The methods block, and
 * throw {@link java.util.concurrent.CompletionException} if the server fails.
 */
public interface TemporaryServer extends AutoCloseable {

    /** The server refused its data files. */
    final class UnloadableDataException extends Exception {
        private static final long serialVersionUID = 1L;

        public UnloadableDataException(Throwable cause) {
            super(cause.getMessage(), cause);
        }
    }

    void start();

    /** Loads the data files, then shuts down as on SIGTERM. */
    void startAndShutDown() throws UnloadableDataException;

    /** Runs a command on the started server. The arguments have one byte per char. */
    Reply call(List<String> command) throws IOException;

    /** Reads another server's snapshot one value at a time, and reports the parts that this started server cannot serve. */
    void survey(RdbReader snapshot, SourceFindings findings) throws IOException;

    @Override
    void close();
}
