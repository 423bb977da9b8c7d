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
 * Vedette's own auxiliary module record. It holds the commands that recreate the search indexes and their aliases.
 *
 * <pre>
 *   247 | type ID | 2, 1: before the keys | for each command: 2, argument count | 5, string | 5, string ... | 0
 * </pre>
 */
@ApiStatus.Internal
public final class DefinitionRecord {

    public static final String TYPE_NAME = "vdt-index";

    static final long TYPE_ID = OpaqueData.moduleTypeId(TYPE_NAME, 1);

    private static final int BEFORE_KEYS = 1;

    /** Limits the heap that a damaged record can take. Real definitions need a few kilobytes each. */
    private static final long HEAP_BYTES_MAX = 256L << 20;

    private static final int ARGUMENT_OVERHEAD_BYTES = 24;
    private static final int NAME_BYTES_MAX = 200;

    private DefinitionRecord() {}

    /** Writes the record, or nothing if there are no commands. */
    public static void write(RdbWriter out, List<byte[][]> commands) throws IOException {
        if (commands.isEmpty()) {
            return;
        }
        out.opcode(RdbFormat.OPCODE_MODULE_AUX);
        out.unsigned(TYPE_ID);
        out.unsigned(MODULE_UINT);
        out.unsigned(BEFORE_KEYS);
        for (byte[][] command : commands) {
            out.unsigned(MODULE_UINT);
            out.unsigned(command.length);
            for (byte[] argument : command) {
                out.unsigned(MODULE_STRING);
                out.bulk(argument, 0, argument.length);
            }
        }
        out.unsigned(MODULE_EOF);
    }

    /** Reads the commands, which follow the record's position field. Memory grows only with the data that is read. */
    static List<byte[][]> read(RdbInput in) throws IOException {
        List<byte[][]> commands = new ArrayList<>();
        long heapBytes = 0;
        for (long opcode = in.count64(); opcode != MODULE_EOF; opcode = in.count64()) {
            long count = opcode == MODULE_UINT ? in.count64() : 0;
            if (count < 1) {
                throw in.corrupt("expected the argument count of an index definition");
            }
            List<byte[]> arguments = new ArrayList<>();
            while (arguments.size() < count) {
                if (in.count64() != MODULE_STRING) {
                    throw in.corrupt("expected an argument of an index definition");
                }
                RdbString argument = in.openString();
                heapBytes += (long) ARGUMENT_OVERHEAD_BYTES + argument.length();
                if (heapBytes > HEAP_BYTES_MAX) {
                    throw in.corrupt("the index definitions are larger than " + (HEAP_BYTES_MAX >> 20) + " MB");
                }
                arguments.add(argument.toArray());
                in.closeString();
            }
            commands.add(arguments.toArray(byte[][]::new));
        }
        return List.copyOf(commands);
    }

    /** Returns the name of the index or alias that a command defines, shortened, with one byte per char. */
    public static String name(byte[][] command) {
        byte[] name = command[Math.min(1, command.length - 1)];
        return new String(name, 0, Math.min(name.length, NAME_BYTES_MAX), StandardCharsets.ISO_8859_1);
    }
}
