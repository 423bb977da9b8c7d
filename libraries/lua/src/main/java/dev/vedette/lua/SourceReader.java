package dev.vedette.lua;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Feeds source code to Lua's parser in small pieces, so that compilation can be interrupted. The parser takes quadratic time
 * for some input, such as a long chain of {@code or}.
 */
final class SourceReader {

    private static final Duration TIME_LIMIT = Duration.ofSeconds(10);

    private static final int PIECE_BYTES = 1024;
    /** Compiled code can be tens of times larger than its source, but this much source cannot exhaust the memory. */
    private static final int UNCHECKED_SOURCE_BYTES = 64 << 10;

    private static final FunctionDescriptor READER_TYPE =
            FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG);
    private static final MethodHandle READ;

    static {
        try {
            READ = MethodHandles.lookup().findVirtual(SourceReader.class, "read", READER_TYPE.toMethodType());
        } catch (ReflectiveOperationException impossible) {
            throw new ExceptionInInitializerError(impossible);
        }
    }

    private final Arena arena;
    private final MemorySegment piece;
    private final BooleanSupplier mayContinue;
    private final LuaMemory memory;
    private long callback;
    private byte[] source = {};
    private int position;
    private long deadlineNanos;
    /** The reason why the compilation was interrupted, or null. */
    private @Nullable String interruption;

    /**
     * Creates a reader that is valid until the arena is closed.
     *
     * @param mayContinue polled before each piece; must not throw or change the Lua state
     */
    SourceReader(Arena arena, BooleanSupplier mayContinue, LuaMemory memory) {
        this.memory = memory;
        this.arena = arena;
        this.piece = arena.allocate(PIECE_BYTES);
        this.mayContinue = mayContinue;
    }

    /** Compiles the code from {@code offset} and pushes the function, or pushes an error message and returns false. */
    boolean load(long thread, byte[] code, int offset, byte[] name) {
        if (callback == 0) {
            callback = LuaLibrary.callback(READ.bindTo(this), READER_TYPE, arena);
        }
        source = code;
        position = offset;
        deadlineNanos = System.nanoTime() + TIME_LIMIT.toNanos();
        interruption = null;
        boolean compiled = Lua.load(thread, callback, name);
        source = new byte[0];
        if (interruption != null) {
            // The parser saw a premature end of input, which may have been valid code.
            Lua.setTop(thread, -2);
            Lua.push(thread, interruption);
        }
        return compiled && interruption == null;
    }

    @SuppressWarnings("unused") // called through READ
    private long read(long thread, long userData, long sizeAddress) {
        int size = Math.min(PIECE_BYTES, source.length - position);
        if (size > 0 && interruption == null) {
            interruption = checkLimits();
        }
        if (interruption != null || size == 0) {
            return 0;
        }
        MemorySegment.copy(source, position, piece, JAVA_BYTE, 0, size);
        position += size;
        Lua.MEMORY.set(JAVA_LONG, sizeAddress, size);
        return piece.address();
    }

    private @Nullable String checkLimits() {
        if (System.nanoTime() - deadlineNanos > 0 || !mayContinue.getAsBoolean()) {
            return "compilation took too long";
        }
        return position < UNCHECKED_SOURCE_BYTES || memory.fitsWithGarbage(0) ? null : memory.refusal();
    }
}
