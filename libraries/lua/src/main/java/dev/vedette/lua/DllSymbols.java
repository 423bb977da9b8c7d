package dev.vedette.lua;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Finds functions in a Windows DLL through its COFF symbol table. The Lua DLL contains the whole C API, but exports only
 * its JNI wrappers. The address of any exported function gives the load address, and with it all others.
 */
final class DllSymbols {
    private static final int SIGNATURE_POINTER = 0x3c;
    private static final int PE_SIGNATURE = 0x4550;

    // Offsets from the signature.
    private static final int SYMBOL_TABLE_POINTER = 12;
    private static final int SYMBOL_COUNT = 16;
    private static final int OPTIONAL_HEADER_SIZE = 20;
    private static final int OPTIONAL_HEADER = 24;

    private static final int SECTION_BYTES = 40;
    private static final int SECTION_ADDRESS = 12;

    private static final int SYMBOL_BYTES = 18;
    private static final int SHORT_NAME_BYTES = 8;
    private static final int SYMBOL_VALUE = 8;
    private static final int SYMBOL_SECTION = 12;
    private static final int SYMBOL_TYPE = 14;
    private static final int SYMBOL_AUXILIARY_COUNT = 17;
    private static final int TYPE_FUNCTION = 0x20;

    private DllSymbols() {}

    /**
     * Returns a lookup of all functions of a loaded DLL, or {@code exports} if it has no symbol table.
     *
     * @throws IllegalArgumentException if the file is malformed
     */
    static SymbolLookup lookup(byte[] dll, SymbolLookup exports) {
        Map<String, Integer> functions;
        try {
            functions = functions(ByteBuffer.wrap(dll).order(ByteOrder.LITTLE_ENDIAN));
        } catch (IndexOutOfBoundsException e) {
            throw new IllegalArgumentException("the DLL is truncated or corrupt", e);
        }
        for (Map.Entry<String, Integer> function : functions.entrySet()) {
            Optional<MemorySegment> exported = exports.find(function.getKey());
            if (exported.isPresent()) {
                long base = exported.get().address() - function.getValue();
                return name ->
                        Optional.ofNullable(functions.get(name)).map(offset -> MemorySegment.ofAddress(base + offset));
            }
        }
        return exports;
    }

    /** Returns each function's offset from the load address. */
    private static Map<String, Integer> functions(ByteBuffer dll) {
        int header = dll.getInt(SIGNATURE_POINTER);
        if (dll.getInt(header) != PE_SIGNATURE) {
            throw new IllegalArgumentException("the file is not a DLL");
        }
        int sections = header + OPTIONAL_HEADER + dll.getShort(header + OPTIONAL_HEADER_SIZE);
        int symbol = dll.getInt(header + SYMBOL_TABLE_POINTER);
        int strings = symbol + dll.getInt(header + SYMBOL_COUNT) * SYMBOL_BYTES;
        Map<String, Integer> functions = new HashMap<>();
        while (symbol < strings) {
            int section = dll.getShort(symbol + SYMBOL_SECTION);
            if (section > 0 && dll.getShort(symbol + SYMBOL_TYPE) == TYPE_FUNCTION) {
                String name = dll.getInt(symbol) == 0
                        ? text(dll, strings + dll.getInt(symbol + Integer.BYTES), Integer.MAX_VALUE)
                        : text(dll, symbol, SHORT_NAME_BYTES);
                int sectionAddress = dll.getInt(sections + (section - 1) * SECTION_BYTES + SECTION_ADDRESS);
                functions.put(name, sectionAddress + dll.getInt(symbol + SYMBOL_VALUE));
            }
            symbol += SYMBOL_BYTES * (1 + Byte.toUnsignedInt(dll.get(symbol + SYMBOL_AUXILIARY_COUNT)));
        }
        return functions;
    }

    private static String text(ByteBuffer dll, int start, int maxBytes) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < maxBytes && dll.get(start + i) != 0; i++) {
            text.append((char) dll.get(start + i));
        }
        return text.toString();
    }
}
