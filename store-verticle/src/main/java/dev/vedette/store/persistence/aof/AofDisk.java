package dev.vedette.store.persistence.aof;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Blocking operations on the AOF directory. Tests substitute a disk that fails and loses unsynced data. File names hold one
 * byte per char.
 */
interface AofDisk {

    /** A file that is open for writing. */
    interface File extends Closeable {
        /** Writes all bytes at the end of the file. After a failure, some of them may have been written. */
        void append(ByteBuffer bytes) throws IOException;

        /** Writes all bytes at the start of the file. */
        void overwrite(ByteBuffer bytes) throws IOException;

        void truncate(long length) throws IOException;

        /** Fsyncs the content. The directory entry needs {@link AofDisk#forceDirectory}. */
        void force() throws IOException;
    }

    /** Creates the directory if it does not exist. */
    void createDirectory() throws IOException;

    boolean has(String name);

    long size(String name) throws IOException;

    /**
     * Returns a token that survives a reboot and a rename, and that differs between a file and its copies. It is empty if
     * the file system has none.
     */
    String fileId(String name) throws IOException;

    byte[] read(String name) throws IOException;

    /** Opens a file, and creates it if necessary. With {@code empty}, existing content is discarded. */
    File open(String name, boolean empty) throws IOException;

    /** Renames a file atomically, replacing the target. */
    void rename(String from, String to) throws IOException;

    /** Deletes a file if it exists. */
    void delete(String name) throws IOException;

    /** Fsyncs the directory. */
    void forceDirectory() throws IOException;
}
