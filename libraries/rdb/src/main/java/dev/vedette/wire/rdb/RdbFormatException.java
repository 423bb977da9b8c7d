package dev.vedette.wire.rdb;

import java.io.IOException;
import org.jetbrains.annotations.ApiStatus;

/** Thrown for invalid RDB data. The message follows the format of Redis's log message for the same error. */
public final class RdbFormatException extends IOException {

    private static final long serialVersionUID = 1L;

    /** The category of the error. */
    public enum Kind {
        /** The data does not start with {@code REDIS} or {@code VALKEY}. */
        SIGNATURE,
        /** The RDB version is not supported. */
        VERSION,
        /** The data is truncated. */
        UNEXPECTED_EOF,
        /** The checksum does not match. */
        CHECKSUM,
        /** A length, type or encoding is invalid. */
        CORRUPT
    }

    private final Kind kind;
    private final String text;
    private final long offset;
    private final boolean unsupported;

    RdbFormatException(Kind kind, long offset, String message) {
        this(kind, offset, message, kind == Kind.VERSION);
    }

    private RdbFormatException(Kind kind, long offset, String message, boolean unsupported) {
        super(message);
        this.unsupported = unsupported;
        this.kind = kind;
        this.text = message;
        this.offset = offset;
    }

    static RdbFormatException corruptAt(long offset, String expectation) {
        return new RdbFormatException(
                Kind.CORRUPT, offset, "Internal error in RDB reading offset " + offset + " -> " + expectation);
    }

    static RdbFormatException laterWithoutChecksum(long offset, int version) {
        return new RdbFormatException(
                Kind.VERSION,
                offset,
                "Can't handle RDB format version " + version + " without a checksum; write it with 'rdbchecksum yes'");
    }

    /** Names a type or opcode that this codec cannot read. That is damage only if the version has no such encodings. */
    static RdbFormatException unknownEncoding(long offset, int version, int type) {
        boolean template = type == RdbFormat.OPCODE_HASH_TEMPLATE
                || (type > RdbFormat.TYPE_ARRAY && type <= RdbFormat.TYPE_HASH_TEMPLATE_LAST);
        String message = "Can't handle the encoding type " + type + " of RDB format version " + version;
        if (RdbFormat.readAs(version) == version) {
            return corruptAt(offset, "Unknown RDB encoding type " + type);
        } else if (template && !RdbFormat.isValkey(version)) {
            message += ": hash templates are not supported. On the source, stop using HIMPORT and the"
                    + " hash-*-template-* directives, and recreate these hashes with HSET";
        }
        return new RdbFormatException(Kind.CORRUPT, offset, message, true);
    }

    /**
     * Creates an exception for corruption that a visitor detects, such as duplicates.
     *
     * @param reason for example {@code Duplicate set members detected}
     */
    public static RdbFormatException corrupt(String reason) {
        return new RdbFormatException(Kind.CORRUPT, -1, "Internal error in RDB -> " + reason);
    }

    @Override
    public String getMessage() {
        return text;
    }

    public Kind kind() {
        return kind;
    }

    /** Returns the offset in the dump at which the error was detected, or -1 if it is unknown. */
    public long offset() {
        return offset;
    }

    /** Returns true if the data needs a newer server or a module, so that the failure is no sign of damage. */
    @ApiStatus.Internal
    public boolean isUnsupported() {
        return unsupported;
    }

    RdbFormatException asUnsupported() {
        return new RdbFormatException(kind, offset, text, true);
    }

    RdbFormatException at(long position) {
        return new RdbFormatException(kind, position, text, unsupported);
    }
}
