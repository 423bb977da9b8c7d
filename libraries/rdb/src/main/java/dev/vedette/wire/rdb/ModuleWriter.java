package dev.vedette.wire.rdb;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import org.jetbrains.annotations.ApiStatus;

/** Writes the fields of one module value ({@link RdbFormat#TYPE_MODULE_2}). {@link ModuleReader} reads them. */
@ApiStatus.Internal
public final class ModuleWriter {

    private final RdbWriter out;
    private final boolean plain;

    /** Starts a value that has its own type byte, and therefore plain fields. */
    public ModuleWriter(RdbWriter out, int rdbType) throws IOException {
        this.out = out;
        plain = true;
        out.opcode(rdbType);
    }

    /**
     * Starts a value, without its key.
     *
     * @param typeName nine characters out of {@code A-Z a-z 0-9 - _}
     * @param version the encoding version, from 0 to 1023
     */
    public ModuleWriter(RdbWriter out, String typeName, int version) throws IOException {
        this.out = out;
        plain = false;
        long typeId = OpaqueData.moduleTypeId(typeName, version);
        out.opcode(RdbFormat.TYPE_MODULE_2);
        out.unsigned(typeId);
    }

    public void unsigned(long value) throws IOException {
        opcode(RdbFormat.MODULE_UINT);
        out.unsigned(value);
    }

    /** Writes a signed field with the opcode of an unsigned one, as Redis does. */
    public void signed(long value) throws IOException {
        if (plain) {
            out.longLittleEndian(value);
        } else {
            unsigned(value);
        }
    }

    public void doubleValue(double value) throws IOException {
        opcode(RdbFormat.MODULE_DOUBLE);
        out.longLittleEndian(Double.doubleToRawLongBits(value));
    }

    public void string(byte[] array, int offset, int length) throws IOException {
        opcode(RdbFormat.MODULE_STRING);
        out.bulk(array, offset, length);
    }

    public void string(byte[] bytes) throws IOException {
        string(bytes, 0, bytes.length);
    }

    public void string(MemorySegment string) throws IOException {
        opcode(RdbFormat.MODULE_STRING);
        out.bulk(string);
    }

    /** Writes one string of {@code length} bytes without concatenating its pieces. */
    public void string(long length, RdbPieces pieces) throws IOException {
        opcode(RdbFormat.MODULE_STRING);
        out.bulk(length, pieces);
    }

    /** Ends the value. */
    public void end() throws IOException {
        opcode(RdbFormat.MODULE_EOF);
    }

    private void opcode(int opcode) throws IOException {
        if (!plain) {
            out.unsigned(opcode);
        }
    }
}
