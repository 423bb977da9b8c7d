package dev.vedette.lua;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Compiles untrusted source code and works around the known defects of Lua 5.1.5's parser and VM. See ADR 0015. */
public final class LuaCompiler {

    /** Keeps the lexer's 32-bit counters far from overflow (CVE-2025-46819) and bounds the parser's memory. */
    public static final int MAX_SOURCE_BYTES = 32 << 20;

    /** First byte of a precompiled chunk. */
    private static final byte BYTECODE_MARK = 27;

    // Field offsets in the 64-bit layout of Lua 5.1's LClosure and Proto structs.
    private static final int CLOSURE_PROTO = 32;
    private static final int PROTO_CHILDREN = 32;
    private static final int PROTO_CHILD_COUNT = 88;
    private static final int PROTO_PARAMETERS = 113;
    private static final int PROTO_VARARG_FLAGS = 114;

    private static final int VARARG_HAS_ARG = 1;
    private static final int VARARG_IS_VARARG = 2;
    private static final int VARARG_NEEDS_ARG = 4;

    private final SourceReader reader;

    LuaCompiler(SourceReader reader) {
        this.reader = reader;
    }

    /** See {@link LuaState#compile}. */
    @Nullable
    String compile(long thread, byte[] code, int offset, byte[] name) {
        int length = code.length - offset;
        if (length > MAX_SOURCE_BYTES) {
            return "source code is longer than " + MAX_SOURCE_BYTES + " bytes";
        }
        if (length > 0 && code[offset] == BYTECODE_MARK) {
            // Lua does not verify bytecode soundly (CVE-2015-4335). Report the syntax error that Redis reports.
            return String.valueOf(compile(thread, new byte[] {1}, 0, name))
                    .replace("char(1)", "char(" + BYTECODE_MARK + ")");
        }
        // The parser does not anchor the chunk name, so a collection could free it (CVE-2025-49844).
        Lua.collect(thread, Lua.GC_STOP, 0);
        boolean compiled;
        try {
            compiled = reader.load(thread, code, offset, name);
        } finally {
            Lua.collect(thread, Lua.GC_RESTART, 0);
        }
        if (!compiled) {
            String error = Lua.text(thread, -1);
            Lua.setTop(thread, -2);
            return String.valueOf(error);
        }
        forceStackCheck(prototype(thread));
        return null;
    }

    /**
     * Closes CVE-2014-5461 for a function and the functions nested in it. Calling a vararg function with fewer arguments than
     * it has named parameters overruns the Lua stack, because the VM does not check the stack again after padding the
     * arguments. It does check when it has to build the legacy {@code arg} table, so this method requests that table. The
     * first check leaves room for one missing argument. The parser limits nesting to 200 levels.
     */
    private static void forceStackCheck(long proto) {
        byte flags = Lua.MEMORY.get(JAVA_BYTE, proto + PROTO_VARARG_FLAGS);
        if (flags != 0 && Byte.toUnsignedInt(Lua.MEMORY.get(JAVA_BYTE, proto + PROTO_PARAMETERS)) > 1) {
            Lua.MEMORY.set(JAVA_BYTE, proto + PROTO_VARARG_FLAGS, (byte) (flags | VARARG_NEEDS_ARG));
        }
        int children = Lua.MEMORY.get(JAVA_INT, proto + PROTO_CHILD_COUNT);
        for (int i = 0; i < children; i++) {
            forceStackCheck(child(proto, i));
        }
    }

    /** Verifies the struct offsets against a known function, so that a different build of Lua is refused, not corrupted. */
    boolean hasExpectedLayout(long thread) {
        byte[] probe = "return function(a, b, c, d, e, ...) return ... end".getBytes(StandardCharsets.US_ASCII);
        boolean expected = reader.load(thread, probe, 0, new byte[0])
                && Lua.MEMORY.get(JAVA_INT, prototype(thread) + PROTO_CHILD_COUNT) == 1;
        if (expected) {
            long function = child(prototype(thread), 0);
            expected = Lua.MEMORY.get(JAVA_BYTE, function + PROTO_PARAMETERS) == 5
                    && Lua.MEMORY.get(JAVA_BYTE, function + PROTO_VARARG_FLAGS) == (VARARG_HAS_ARG | VARARG_IS_VARARG);
        }
        Lua.setTop(thread, -2);
        return expected;
    }

    private static long prototype(long thread) {
        return Lua.MEMORY.get(JAVA_LONG, Lua.identity(thread, -1) + CLOSURE_PROTO);
    }

    private static long child(long proto, int index) {
        return Lua.MEMORY.get(JAVA_LONG, Lua.MEMORY.get(JAVA_LONG, proto + PROTO_CHILDREN) + (long) index * Long.BYTES);
    }
}
