package dev.vedette.file;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Small UTF-8 files, behind an interface so that a simulation can fail, stall or tear their writes. Methods block. */
public interface Disk {
    /** A blocking operation. */
    interface Task {
        void run() throws IOException;
    }

    /** Returns the contents, or null if the file does not exist. */
    @Nullable
    String read(Path file) throws IOException;

    /** Overwrites the file in place and fsyncs it. A crash or an I/O error can leave it incomplete. */
    void write(Path file, String text) throws IOException;

    /** Replaces the file atomically and fsyncs it. */
    void replace(Path file, String text) throws IOException;

    /** Durably deletes the file, if it exists. */
    void delete(Path file) throws IOException;

    /** Durably creates a directory and its parents. */
    void createDirectories(Path directory) throws IOException;

    /** Returns the inode number, or an empty string if there is none. */
    String inode(Path file);

    /** Returns the id of this boot of the machine, or an empty string if the OS has none. */
    String bootId();

    /** Runs the task without blocking. {@code done} receives null or the failure's reason, on the caller's event loop. */
    void inBackground(Task task, Consumer<@Nullable String> done);
}
