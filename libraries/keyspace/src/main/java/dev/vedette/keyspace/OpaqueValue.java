package dev.vedette.keyspace;

import java.util.Set;

/**
 * A value of an unsupported type, such as an array or a module type. It is kept as its RDB payload so that loading, saving and
 * replication preserve it. Commands reply with WRONGTYPE.
 */
public final class OpaqueValue extends Value {

    private final String typeName;
    private final int rdbType;
    private final byte[] payload;

    /** Wraps {@code payload}, the bytes that follow the key in an RDB file. */
    public OpaqueValue(String typeName, int rdbType, byte[] payload) {
        this.typeName = typeName.intern();
        this.rdbType = rdbType;
        this.payload = payload;
    }

    /** Returns the name that TYPE reports on the server that created the value. */
    @Override
    public String typeName() {
        return typeName;
    }

    @Override
    public Set<ValueFeature> features(long nowMillis) {
        return switch (typeName) {
            case "array" -> Set.of(ValueFeature.ARRAY);
            case "vectorset" -> Set.of(ValueFeature.VECTOR_SET);
            default -> Set.of();
        };
    }

    /** Returns the RDB type byte. */
    public int rdbType() {
        return rdbType;
    }

    /** Returns the RDB payload, which must not be modified. */
    public byte[] payload() {
        return payload;
    }

    @Override
    public ValueType type() {
        return ValueType.MODULE;
    }

    @Override
    public String encoding() {
        return "unknown";
    }

    @Override
    public long size() {
        return 1;
    }

    @Override
    public long memoryBytes() {
        return 32L + payload.length;
    }

    @Override
    public OpaqueValue copy() {
        return this;
    }

    @Override
    public void digest(ValueDigest digest) {
        digest.ordered(payload);
    }
}
