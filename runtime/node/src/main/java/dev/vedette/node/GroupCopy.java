package dev.vedette.node;

import dev.vedette.file.ConfigurationFile;
import dev.vedette.syntax.ByteText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads a file whose contents the group can supply again. */
final class GroupCopy {

    private GroupCopy() {}

    /**
     * Returns null if the file is missing or empty. Blocks.
     *
     * @param parse throws an IllegalArgumentException for a damaged text
     */
    static <T> @Nullable T read(Path file, Function<String, T> parse) throws IOException {
        String json = Files.exists(file) ? ByteText.of(new ConfigurationFile(file).read()) : "";
        try {
            return json.isEmpty() ? null : parse.apply(json);
        } catch (IllegalArgumentException damaged) {
            throw new IOException(
                    file + " is damaged (" + damaged.getMessage()
                            + "). Delete it, and the node gets its contents from the group.",
                    damaged);
        }
    }
}
