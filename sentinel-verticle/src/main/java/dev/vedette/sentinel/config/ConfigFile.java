package dev.vedette.sentinel.config;

import dev.vedette.file.ConfigurationFile;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.ConfigLines;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jetbrains.annotations.ApiStatus;

/**
 * Reads and rewrites a sentinel.conf file. All methods block, and calls for the same file must not overlap.
 *
 * @param path the file's absolute path
 */
@ApiStatus.Internal
public record ConfigFile(Path path) {

    /** Returns the contents with one byte per char. If the file is not text, the exception names the offending line. */
    public String read() throws IOException {
        String text = ByteText.of(new ConfigurationFile(path).read());
        ConfigLines.of(text, 1);
        return text;
    }

    /**
     * Rewrites the file to match {@code config} and fsyncs it. A crash during the call preserves the old contents.
     *
     * @throws IOException if the write fails; the file then has the complete old or new contents
     */
    public void rewrite(SentinelConfig config) throws IOException {
        ConfigurationFile file = new ConfigurationFile(path);
        byte[] old;
        try {
            old = file.read();
        } catch (NoSuchFileException gone) {
            old = new byte[0];
        }
        file.rewrite(ByteText.bytes(ConfigRewrite.rewrite(ByteText.of(old), config)));
    }
}
