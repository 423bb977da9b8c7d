package dev.vedette.wire.rdb;

import java.io.IOException;
import java.util.Objects;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Reads the fields of a module value ({@link RdbFormat#TYPE_MODULE_2}) straight from its file, socket or payload.
 * Each method throws {@link RdbFormatException} if the next field is missing or of another kind.
 *
 * <p>It also reads the <em>plain</em> fields of a type with its own type byte, which is only the array. They have no opcodes, version
 * or end marker, and a signed one takes eight bytes.
 */
@ApiStatus.Internal
public final class ModuleReader {

    private static final int REWIND_BUFFER_BYTES = 64 * 1024;

    private RdbInput in;
    private final int rdbType;
    /** The type ID of a module value. In plain fields it is the first field, which the {@link RdbReader} has read. */
    private final long header;

    private boolean headerUnread;
    private boolean committed;
    private @Nullable RdbSource captured;

    /** Reads a payload that {@link RdbVisitor#opaque} received. */
    public ModuleReader(byte[] payload) throws IOException {
        this(new RdbInput((array, offset, length) -> -1, false, payload, payload.length));
    }

    ModuleReader(RdbInput in) throws IOException {
        this(in, RdbFormat.TYPE_MODULE_2);
    }

    ModuleReader(RdbInput in, int rdbType) throws IOException {
        this.in = in;
        this.rdbType = rdbType;
        in.startCapture();
        header = isPlain() ? in.count("a number of array elements") : in.count64();
        headerUnread = isPlain();
    }

    private boolean isPlain() {
        return rdbType != RdbFormat.TYPE_MODULE_2;
    }

    /** Returns the type byte of the value. */
    public int rdbType() {
        return rdbType;
    }

    /** Returns whether plain fields describe a collection without elements. */
    boolean isEmpty() {
        return isPlain() && header == 0;
    }

    /** Returns the total length of the remaining strings, without consuming them. Only for a {@link DumpPayload}. */
    public long stringBytes() throws IOException {
        return isPlain() ? OpaqueData.skipArray(in.lookAhead(), header) : OpaqueData.skipModuleParts(in.lookAhead());
    }

    /** Also passes the stored bytes to the sink while the fields are read. Call before the first field. */
    public void captureTo(RdbSink sink) throws IOException {
        in.captureTo(sink);
    }

    /** Like {@link #captureTo(RdbSink)}, and enables {@link #rewind}. The source returns the bytes that the sink received. */
    public void captureTo(RdbSink sink, RdbSource source) throws IOException {
        captureTo(sink);
        captured = source;
    }

    /**
     * Declares the value to be supported, and returns to its first field. The second pass consumes the copy of the stored bytes.
     * Use this instead of {@link #commit} if only a large field's content shows whether the value is supported.
     */
    public void rewind() throws IOException {
        skipRest();
        in = new RdbInput(Objects.requireNonNull(captured), false, new byte[REWIND_BUFFER_BYTES], 0);
        in.count64();
        commit();
    }

    /** Declares the value to be supported, so that no copy of its stored bytes is kept. Call before a large field. */
    public void commit() {
        committed = true;
        in.abandonCapture();
    }

    /** Skips the remaining fields of an unsupported value, and completes the copy for {@link #captureTo}. */
    public void skipRest() throws IOException {
        if (committed || (isPlain() && !headerUnread)) {
            throw corrupt("unsupported content");
        }
        if (isPlain()) {
            OpaqueData.skipArray(in, header);
        } else {
            OpaqueData.skipModuleParts(in, opcode());
        }
        in.endCapture();
    }

    /** Returns the name of the type, which has nine characters for a module. */
    public String typeName() {
        return isPlain() ? OpaqueData.ARRAY_TYPE_NAME : OpaqueData.moduleName(header);
    }

    /** Returns the encoding version, from 0 to 1023. */
    public int version() {
        return isPlain() ? 0 : (int) header & OpaqueData.VERSION_MAX;
    }

    /** Reads an unsigned field. A value above {@link Long#MAX_VALUE} is returned as a negative number. */
    public long unsigned() throws IOException {
        if (headerUnread) {
            headerUnread = false;
            return header;
        }
        expect(RdbFormat.MODULE_UINT, "an unsigned integer");
        return in.count64();
    }

    /** Reads a signed field. Redis writes it with the opcode of an unsigned one. */
    public long signed() throws IOException {
        if (isPlain()) {
            in.closeString();
            return in.longLittleEndian();
        }
        long opcode = opcode();
        if (opcode != RdbFormat.MODULE_UINT && opcode != RdbFormat.MODULE_SINT) {
            throw corrupt("expected a signed integer, found opcode " + opcode);
        }
        return in.count64();
    }

    public double doubleValue() throws IOException {
        expect(RdbFormat.MODULE_DOUBLE, "a double");
        return Double.longBitsToDouble(in.longLittleEndian());
    }

    /** Reads a string into a new array. */
    public byte[] string() throws IOException {
        return openString().toArray();
    }

    /** Starts to read a string of any length. The result is valid until the next field is read. */
    public RdbString openString() throws IOException {
        expect(RdbFormat.MODULE_STRING, "a string");
        return in.openString();
    }

    /** Throws unless all fields have been read. */
    public void end() throws IOException {
        commit();
        expect(RdbFormat.MODULE_EOF, "the end of the value");
    }

    /** Returns the exception for invalid content. Its message names the type. */
    public RdbFormatException corrupt(String reason) {
        return RdbFormatException.corrupt(
                "invalid value of " + (isPlain() ? "type " : "module type ") + typeName() + ": " + reason);
    }

    private long opcode() throws IOException {
        in.closeString();
        return in.count64();
    }

    private void expect(int opcode, String description) throws IOException {
        if (isPlain()) {
            in.closeString();
            return;
        }
        long found = opcode();
        if (found != opcode) {
            throw corrupt("expected " + description + ", found opcode " + found);
        }
    }
}
