package dev.vedette.file;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;

/** Builds messages for I/O errors that name both the path and the OS error. */
public final class FileErrors {

    private FileErrors() {}

    /** Attaches a path to a failure that has none. Failed reads, writes and fsyncs report only the OS error. */
    public static IOException at(Path path, IOException failure) {
        if (failure instanceof FileSystemException) {
            return failure;
        }
        IOException located = new FileSystemException(path.toString(), null, ConfigurationFile.reason(failure));
        located.initCause(failure);
        return located;
    }

    /** Returns {@code path: OS error}, or only the error if the failure has no path. */
    public static String describe(IOException failure) {
        String reason = ConfigurationFile.reason(failure);
        return failure instanceof FileSystemException located && located.getFile() != null
                ? located.getFile() + ": " + reason
                : reason;
    }
}
