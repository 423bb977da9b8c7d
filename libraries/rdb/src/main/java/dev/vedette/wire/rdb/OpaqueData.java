package dev.vedette.wire.rdb;

import static dev.vedette.wire.rdb.RdbFormat.MODULE_DOUBLE;
import static dev.vedette.wire.rdb.RdbFormat.MODULE_EOF;
import static dev.vedette.wire.rdb.RdbFormat.MODULE_FLOAT;
import static dev.vedette.wire.rdb.RdbFormat.MODULE_SINT;
import static dev.vedette.wire.rdb.RdbFormat.MODULE_STRING;
import static dev.vedette.wire.rdb.RdbFormat.MODULE_UINT;

import java.io.IOException;

/** Finds the end of data that the codec does not interpret: arrays and everything that modules write. */
final class OpaqueData {

    static final String ARRAY_TYPE_NAME = "array";

    /** The highest encoding version of a module type, and the mask of its bits in a type ID. */
    static final int VERSION_MAX = 1023;

    private static final String NAME_ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

    private static final int ARRAY_STRING = 0;
    private static final int ARRAY_INTEGER = 1;
    private static final int ARRAY_DOUBLE = 2;
    private static final int ARRAY_SHORT_STRING = 3;

    /**
     * A module's annotation of a key.
     *
     * @param optional true if the module allows servers without it to discard the annotation
     */
    record KeyMetadata(String className, boolean optional) {}

    private OpaqueData() {}

    /** Skips an array whose number of elements has been read, and returns the total length of its strings. */
    static long skipArray(RdbInput in, long count) throws IOException {
        long stringBytes = 0;
        long hasInsertIndex = in.count64();
        if (hasInsertIndex == 1) {
            in.count64();
        } else if (hasInsertIndex != 0) {
            throw in.corrupt("invalid array insert index flag " + hasInsertIndex);
        }
        for (long i = 0; i < count; i++) {
            in.count64();
            int tag = in.smallCount("an array element type");
            switch (tag) {
                case ARRAY_STRING, ARRAY_SHORT_STRING -> stringBytes += in.skipString();
                case ARRAY_INTEGER, ARRAY_DOUBLE -> in.skip(8);
                default -> throw in.corrupt("unknown array element type " + tag);
            }
        }
        return stringBytes;
    }

    /** Skips one class of key metadata. Its header has a 24-bit name, a 5-bit version and 3 flags. */
    static KeyMetadata skipKeyMetadata(RdbInput in) throws IOException {
        int header = in.intLittleEndian();
        skipModuleParts(in);
        return new KeyMetadata(name(header >>> 8, 4), (header & 1) != 0);
    }

    /** Skips the fields of a module value, and returns the total length of its strings. */
    static long skipModuleParts(RdbInput in) throws IOException {
        return skipModuleParts(in, in.count64());
    }

    /** Like {@link #skipModuleParts(RdbInput)}, when the first field's opcode has been read. */
    static long skipModuleParts(RdbInput in, long opcode) throws IOException {
        long stringBytes = 0;
        for (long part = opcode; part != MODULE_EOF; part = in.count64()) {
            if (part == MODULE_SINT || part == MODULE_UINT) {
                in.count64();
            } else if (part == MODULE_FLOAT) {
                in.skip(4);
            } else if (part == MODULE_DOUBLE) {
                in.skip(8);
            } else if (part == MODULE_STRING) {
                stringBytes += in.skipString();
            } else {
                throw in.corrupt("unknown module opcode " + part);
            }
        }
        return stringBytes;
    }

    /** Reads a module type ID, which has nine 6-bit characters and a 10-bit version, and returns the name. */
    static String moduleName(RdbInput in) throws IOException {
        return moduleName(in.count64());
    }

    static String moduleName(long typeId) {
        return name(typeId >>> 10, 9);
    }

    static long moduleTypeId(String name, int version) {
        long bits = 0;
        for (int i = 0; i < name.length(); i++) {
            bits = bits << 6 | NAME_ALPHABET.indexOf(name.charAt(i));
        }
        if (!name(bits, 9).equals(name) || version < 0 || version > VERSION_MAX) {
            throw new IllegalArgumentException("invalid module type " + name + " or version " + version);
        }
        return bits << 10 | version;
    }

    private static String name(long bits, int characters) {
        StringBuilder name = new StringBuilder();
        for (int shift = 6 * (characters - 1); shift >= 0; shift -= 6) {
            name.append(NAME_ALPHABET.charAt((int) (bits >>> shift) & 63));
        }
        return name.toString();
    }
}
