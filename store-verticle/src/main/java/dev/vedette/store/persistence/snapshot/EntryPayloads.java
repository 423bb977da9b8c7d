package dev.vedette.store.persistence.snapshot;

import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.Value;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.type.DataTypes;
import dev.vedette.store.type.hash.HashType;
import dev.vedette.store.type.hash.HashValue;
import dev.vedette.wire.rdb.DataFeature;
import dev.vedette.wire.rdb.DumpPayload;
import dev.vedette.wire.rdb.RdbVersion;
import dev.vedette.wire.rdb.RdbWriter;
import java.io.IOException;
import java.util.Set;

/** Serializes single entries for DUMP, MIGRATE and RESTORE, in the oldest format that holds the value. */
public final class EntryPayloads {

    private final boolean compression;
    private final long nowMillis;

    public EntryPayloads(ServerConfig config, long nowMillis) {
        this(config.getBool("rdbcompression"), nowMillis);
    }

    public EntryPayloads(boolean compression, long nowMillis) {
        this.compression = compression;
        this.nowMillis = nowMillis;
    }

    /** Returns the features that a server needs to restore the entry. */
    public Set<DataFeature> features(Object entry) {
        Value value = Entries.value(entry);
        return value == null ? Set.of() : DatasetFeatures.of(value, nowMillis);
    }

    /** Returns the entry's payload for Redis and Vedette. Valkey accepts it unless the value has field TTLs. */
    public byte[] of(Object entry) {
        return encoder(entry).toArray();
    }

    /** Like {@link #of}, without building the payload. The result is valid as long as the entry. */
    public DumpPayload.Encoder encoder(Object entry) {
        return encoder(entry, RdbVersion.oldestFor(features(entry)));
    }

    /** Returns the payload that the DUMP command gives for a module value. */
    public DumpPayload.Encoder withoutReferences(Value value) {
        return valueEncoder(DataTypes.of(value).withoutReferences(value));
    }

    DumpPayload.Encoder valueEncoder(Value value) {
        RdbVersion version = RdbVersion.oldestFor(DatasetFeatures.of(value, nowMillis));
        return new DumpPayload.Encoder(
                compression, version, out -> DataTypes.of(value).write(value, out));
    }

    /** Like {@link #encoder(Object)}, but with Valkey's encoding of field TTLs. */
    public DumpPayload.Encoder forValkey(Object entry) {
        return features(entry).contains(DataFeature.FIELD_TTL) ? encoder(entry, RdbVersion.VALKEY_9) : encoder(entry);
    }

    /** Returns the payload of a hash without its field TTLs, which every server accepts. */
    public DumpPayload.Encoder withoutFieldTtls(HashValue hash) {
        return new DumpPayload.Encoder(compression, RdbVersion.BASELINE, out -> HashType.writeWithoutTtls(hash, out));
    }

    /** Returns the number of bytes that the value takes in a dump, excluding its type byte and its key. */
    public long serializedLength(Object entry) {
        RdbWriter counter = new RdbWriter((array, offset, length) -> {}, compression, false, 1024);
        counter.useVersion(RdbVersion.oldestFor(features(entry)));
        try {
            DataSetDump.writeValue(counter, entry);
        } catch (IOException impossible) {
            throw new AssertionError("the sink cannot fail", impossible);
        }
        return counter.position() - 1;
    }

    private DumpPayload.Encoder encoder(Object entry, RdbVersion version) {
        return new DumpPayload.Encoder(compression, version, out -> DataSetDump.writeValue(out, entry));
    }
}
