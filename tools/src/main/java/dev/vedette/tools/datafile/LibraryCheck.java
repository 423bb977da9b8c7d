package dev.vedette.tools.datafile;

import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.DataNames;
import dev.vedette.tools.disk.Staging;
import dev.vedette.tools.host.InvalidConfigException;
import dev.vedette.tools.host.TemporaryServer;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** Compiles a dump's function libraries on a temporary server, because a server refuses a dump whose libraries do not load. */
final class LibraryCheck {

    private LibraryCheck() {}

    /** Returns a description of the first library that does not load, or null. Starts no server for an empty list. */
    static @Nullable String firstError(List<String> libraries) throws IOException {
        if (libraries.isEmpty()) {
            return null;
        }
        try (Staging staging = Staging.temporary("check");
                TemporaryServer server = staging.emptyServer()) {
            server.start();
            for (String library : libraries) {
                // A dump has a longer time limit than FUNCTION LOAD.
                if (server.call(List.of("FUNCTION", "LOAD", library)) instanceof Reply.Error(String error)
                        && !error.endsWith("FUNCTION LOAD timeout")) {
                    return DataNames.describeLibrary(ByteText.bytes(library)) + " does not load: " + error;
                }
            }
            return null;
        } catch (InvalidConfigException | CompletionException failure) {
            throw new IOException("cannot run a temporary server: " + failure.getMessage(), failure);
        }
    }
}
