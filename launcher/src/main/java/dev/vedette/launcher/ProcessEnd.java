package dev.vedette.launcher;

import dev.vedette.process.log.LogWriter;
import dev.vedette.store.persistence.snapshot.UnfinishedFiles;
import dev.vedette.training.jit.WarmUpDirectory;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Exits the process and writes fatal errors to standard error. */
final class ProcessEnd {

    private ProcessEnd() {}

    /**
     * Halts the process, skipping the JVM's shutdown hooks. Never returns; the return type lets callers write {@code
     * throw exit(1)}.
     */
    static IllegalStateException exit(int status) {
        LogWriter.flush();
        WarmUpDirectory.removeAll();
        if (Boolean.getBoolean("vedette.training")) {
            System.exit(status); // The JVM writes its AOT cache only on a normal exit.
        }
        UnfinishedFiles.removeAll();
        Runtime.getRuntime().halt(status);
        return new IllegalStateException("halted");
    }

    /**
     * Writes to standard error.
     *
     * @param text one byte per char
     */
    static void standardError(String text) {
        try (FileOutputStream out = new FileOutputStream(FileDescriptor.err)) {
            out.write(text.getBytes(StandardCharsets.ISO_8859_1));
        } catch (IOException lost) {
            // Standard error is closed. The exit status still reports the failure.
        }
    }
}
