package dev.vedette.wire.rdb;

import static dev.vedette.wire.rdb.RdbFormat.MODULE_EOF;
import static dev.vedette.wire.rdb.RdbFormat.MODULE_STRING;
import static dev.vedette.wire.rdb.RdbFormat.MODULE_UINT;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * A summary of a module's auxiliary record, which holds data outside of keys. Redis's search module writes such records
 * even when it is unused.
 *
 * @param typeName the nine-character name of the module type
 * @param count the number of indexes, or of dictionaries with terms; 0 for other content
 * @param names the first names of those, shortened, one byte per char
 * @param indexes for {@link Content#TRANSLATED_INDEXES}, the commands that recreate each index, starting with FT.CREATE
 */
@ApiStatus.Internal
public record ModuleRecord(
        String typeName, Content content, long count, List<String> names, List<List<byte[][]>> indexes) {

    /** The kind of data in a record. */
    public enum Content {
        /** A record of the search module without an index or a dictionary term. */
        EMPTY,
        TRANSLATED_INDEXES,
        /** Indexes in an unknown layout. */
        SEARCH_INDEXES,
        SEARCH_DICTIONARIES,
        UNKNOWN
    }

    private static final String INDEXES_TYPE = "ft_index0";
    private static final String DICTIONARIES_TYPE = "scdtype00";
    private static final int NAMES_MAX = 5;
    private static final int NAME_BYTES_MAX = 200;

    ModuleRecord(String typeName, Content content, long count, List<String> names) {
        this(typeName, content, count, names, List.of());
    }

    /** Reads the type ID and the position that follow a record's opcode, and returns the type ID. */
    static long readHeader(RdbInput in) throws IOException {
        long typeId = in.count64();
        if (in.count64() != MODULE_UINT) {
            throw in.corrupt("bad when_opcode");
        }
        in.count64();
        return typeId;
    }

    /** Reads the fields that follow a record's header. */
    static ModuleRecord read(long typeId, RdbInput in) throws IOException {
        String typeName = OpaqueData.moduleName(typeId);
        long opcode = in.count64();
        if (!typeName.equals(INDEXES_TYPE) && !typeName.equals(DICTIONARIES_TYPE)) {
            return unknown(typeName, opcode, in);
        } else if (opcode == MODULE_EOF) {
            return empty(typeName);
        } else if (opcode != MODULE_UINT) {
            return unknown(typeName, opcode, in);
        }
        long count = in.count64();
        return typeName.equals(INDEXES_TYPE)
                ? readIndexes(count, (int) typeId & OpaqueData.VERSION_MAX, in)
                : dictionaries(in);
    }

    /** A definition has no length, so nothing after one in an unknown layout can be found. That one is named. */
    private static ModuleRecord readIndexes(long count, int version, RdbInput in) throws IOException {
        RecordFields fields = new RecordFields(in);
        List<List<byte[][]>> indexes = new ArrayList<>();
        List<String> current = List.of();
        try {
            while (indexes.size() != count) {
                String name = fields.text();
                current = List.of(name.substring(0, Math.min(name.length(), NAME_BYTES_MAX)));
                indexes.add(new RedisIndexReader(fields, version, name).read());
            }
            RecordFields.require(fields.isAtEnd());
        } catch (RecordFields.LayoutException unknown) {
            fields.skipRest();
            return current.isEmpty()
                    ? new ModuleRecord(INDEXES_TYPE, Content.UNKNOWN, 0, current)
                    : new ModuleRecord(INDEXES_TYPE, Content.SEARCH_INDEXES, count, current);
        }
        return count == 0
                ? empty(INDEXES_TYPE)
                : new ModuleRecord(INDEXES_TYPE, Content.TRANSLATED_INDEXES, count, List.of(), List.copyOf(indexes));
    }

    /** A dictionary is a name, a number of terms, and a string and a score for each term. */
    private static ModuleRecord dictionaries(RdbInput in) throws IOException {
        List<String> names = new ArrayList<>();
        long count = 0;
        for (long opcode = in.count64(); opcode != MODULE_EOF; opcode = in.count64()) {
            if (opcode != MODULE_STRING) {
                return unknown(DICTIONARIES_TYPE, opcode, in);
            }
            String name = name(in);
            long next = in.count64();
            if (next == MODULE_UINT) {
                if (in.count64() != 0 && count++ < NAMES_MAX) {
                    names.add(name);
                }
            } else if (next == RdbFormat.MODULE_DOUBLE && count > 0) {
                in.skip(Double.BYTES);
            } else {
                return unknown(DICTIONARIES_TYPE, next, in);
            }
        }
        return count == 0
                ? empty(DICTIONARIES_TYPE)
                : new ModuleRecord(DICTIONARIES_TYPE, Content.SEARCH_DICTIONARIES, count, List.copyOf(names));
    }

    /** Reads a name without its terminating NUL. */
    private static String name(RdbInput in) throws IOException {
        byte[] bytes = in.string();
        int length = bytes.length > 0 && bytes[bytes.length - 1] == 0 ? bytes.length - 1 : bytes.length;
        return new String(bytes, 0, Math.min(length, NAME_BYTES_MAX), StandardCharsets.ISO_8859_1);
    }

    private static ModuleRecord empty(String typeName) {
        return new ModuleRecord(typeName, Content.EMPTY, 0, List.of());
    }

    /** Skips the rest of the record, starting with the field whose opcode has been read. */
    private static ModuleRecord unknown(String typeName, long opcode, RdbInput in) throws IOException {
        OpaqueData.skipModuleParts(in, opcode);
        return new ModuleRecord(typeName, Content.UNKNOWN, 0, List.of());
    }
}
