package dev.vedette.keyspace;

/** The states of a value that Redis 7.0 cannot hold. They decide the format of a snapshot. */
public enum ValueFeature {
    FIELD_TTL,
    /** A field that expires after {@link #LOADABLE_FIELD_EXPIRY_MAX_MILLIS}. */
    FAR_FIELD_TTL,
    STREAM_IDEMPOTENCE,
    STREAM_NACK,
    ARRAY,
    VECTOR_SET;

    /** The latest hash field expiry that Redis loads from a dump. Its commands have a lower limit. */
    public static final long LOADABLE_FIELD_EXPIRY_MAX_MILLIS = (1L << 48) - 1;
}
