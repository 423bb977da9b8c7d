package dev.vedette.archive;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Immutable files by name, with slashes between the parts of a name. Thread-safe. */
public interface ObjectStore extends AutoCloseable {

    record Entry(String name, long bytes) {}

    /** Opens a bucket. Its implementation is loaded only when it is needed. */
    interface Buckets {
        ObjectStore open(Location.Bucket bucket) throws IOException;
    }

    /** Stores the file durably. It appears whole or not at all, and a repeated call is harmless. */
    void put(String name, Path file) throws IOException;

    /** Creates or replaces the file. Throws NoSuchFileException if there is no such object. */
    void get(String name, Path file) throws IOException;

    /** Returns the objects directly in a directory whose names start with the prefix. The directory is empty or ends with a slash. */
    List<Entry> list(String directory, String prefix) throws IOException;

    /** Returns the simple names of a directory's subdirectories. */
    List<String> directories(String directory) throws IOException;

    /** Succeeds also if there is no such object. */
    void delete(String name) throws IOException;

    @Override
    void close();
}
