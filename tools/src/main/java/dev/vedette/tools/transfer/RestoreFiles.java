package dev.vedette.tools.transfer;

import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.disk.Staging;
import dev.vedette.tools.servers.BackupManifest;
import dev.vedette.tools.transfer.keep.SafetyBackup;
import dev.vedette.tools.transfer.offline.RestoreSource;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Verifies the source of {@code restore} and {@code cluster restore}, and provides it as RDB files until it is closed. */
final class RestoreFiles implements AutoCloseable {

    private final RestoreSource source;
    private final PrintWriter out;
    private @Nullable Staging staging;

    RestoreFiles(RestoreSource source, PrintWriter out) {
        this.source = source;
        this.out = out;
    }

    List<BackupManifest.Part> load() throws ToolException {
        Path path = source.path();
        try {
            if (!Files.exists(path.resolve(BackupManifest.FILE_NAME))) {
                return BackupManifest.read(source.verifiedRdb(path, this::staging, out))
                        .parts();
            }
            BackupManifest manifest = BackupManifest.read(path);
            // Vedette need not be able to load a target's own data, in which SCAN may also have repeated a key.
            if (!Files.exists(path.resolve(SafetyBackup.NOTE_FILE))) {
                for (BackupManifest.Part part : manifest.parts()) {
                    verifyShard(part.file());
                }
            }
            return manifest.parts();
        } catch (IOException failure) {
            throw ToolException.failed("cannot read " + path, failure);
        }
    }

    private void verifyShard(Path file) throws IOException, ToolException {
        RestoreSource.ReplaySpace none = () -> {
            throw ToolException.damaged(
                    file + " is an AOF, but " + BackupManifest.FILE_NAME + " may list only RDB files");
        };
        source.verifiedRdb(file, none, out);
    }

    /** Returns the directory for files that are derived from the source. It is created on first use. */
    Staging staging() throws ToolException {
        try {
            if (staging == null) {
                staging = Staging.temporary("restore");
            }
            return staging;
        } catch (IOException failure) {
            throw ToolException.failed("cannot create a temporary directory in TMPDIR", failure);
        }
    }

    @Override
    public void close() {
        if (staging != null) {
            staging.close();
        }
    }
}
