package dev.vedette.store.persistence.snapshot;

/**
 * The replication position stored in an RDB's auxiliary fields.
 *
 * @param offset the RDB contains the effects of the stream up to this offset
 * @param database the database that the stream has selected at that offset
 * @param localWrites whether the data includes writes that clients made on a replica
 */
public record ReplicationPoint(String replid, long offset, int database, boolean localWrites) {}
