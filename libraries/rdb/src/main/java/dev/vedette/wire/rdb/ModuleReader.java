package dev.vedette.wire.rdb;

import java.io.IOException;
import org.jetbrains.annotations.ApiStatus;

/**
 * Reads the fields of a module value ({@link RdbFormat#TYPE_MODULE_2}) from the payload that {@link RdbVisitor#opaque}
 * receives. Each method throws {@link RdbFormatException} if the next field is missing or of another kind.
 */
@ApiStatus.Internal
public final class ModuleReader {

    private final RdbInput in;
    private final long typeId;

    public ModuleReader(byte[] payload) throws IOException {
        in = new RdbInput((array, offset, length) -> -1, false, payload, payload.length);
        typeId = in.count64();
    }

    /** Returns the total length of a payload's strings, without decompressing them. */
    public static long stringBytes(byte[] payload) throws IOException {
        return OpaqueData.skipModuleParts(new ModuleReader(payload).in);
    }

    /** Returns the nine-character name of the module type. */
    public String typeName() {
        return OpaqueData.moduleName(typeId);
    }

    /** Returns the encoding version, from 0 to 1023. */
    public int version() {
        return (int) typeId & OpaqueData.VERSION_MAX;
    }

    /** Reads an unsigned field. A value above {@link Long#MAX_VALUE} is returned as a negative number. */
    public long unsigned() throws IOException {
        expect(RdbFormat.MODULE_UINT, "an unsigned integer");
        return in.count64();
    }

    /** Reads a signed field. Redis writes it with the opcode of an unsigned one. */
    public long signed() throws IOException {
        long opcode = in.count64();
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
        expect(RdbFormat.MODULE_STRING, "a string");
        return in.string();
    }

    /** Throws unless all fields have been read. */
    public void end() throws IOException {
        expect(RdbFormat.MODULE_EOF, "the end of the value");
    }

    /** Returns the exception for invalid content. Its message names the type. */
    public RdbFormatException corrupt(String reason) {
        return RdbFormatException.corrupt("invalid value of module type " + typeName() + ": " + reason);
    }

    private void expect(int opcode, String description) throws IOException {
        long found = in.count64();
        if (found != opcode) {
            throw corrupt("expected " + description + ", found opcode " + found);
        }
    }
}
