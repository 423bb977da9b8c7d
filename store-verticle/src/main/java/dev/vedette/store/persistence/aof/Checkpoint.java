package dev.vedette.store.persistence.aof;

/**
 * A state of the last incremental file that this server wrote, and how that state maps to the replication stream.
 *
 * @param content checksum of the file in this state
 * @param startOffset the replication offset minus the file length
 * @param verbatimFrom file position from which the file is a byte-for-byte copy of the stream. Earlier parts may contain
 *     annotations, a leading SELECT or a replica's local writes.
 */
record Checkpoint(Checksum content, long startOffset, long verbatimFrom) {

    /** Returns the state of an empty file that starts at the given replication offset. */
    static Checkpoint empty(long offset) {
        return new Checkpoint(Checksum.EMPTY, offset, 0);
    }

    long length() {
        return content.length();
    }

    /** Returns the state after appending {@code bytes}, of which {@code streamBytes} belong to the replication stream. */
    Checkpoint plus(Checksum bytes, long streamBytes) {
        Checksum longer = content.plus(bytes);
        long extraBytes = bytes.length() - streamBytes;
        return new Checkpoint(longer, startOffset - extraBytes, extraBytes == 0 ? verbatimFrom : longer.length());
    }
}
