package dev.vedette.store.family.scripting;

import dev.vedette.commands.Args;
import dev.vedette.lua.Lua;
import dev.vedette.lua.LuaError;
import dev.vedette.lua.LuaState;
import dev.vedette.lua.sandbox.Arguments;
import dev.vedette.store.command.LongRequests;
import dev.vedette.store.command.PagedArgument;
import dev.vedette.syntax.Doubles;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Reads the command that a script passes to {@code redis.call}. Short strings are copied into one reused buffer. */
final class CommandArguments {

    private static final int BUFFER_BYTES = 256 * 1024;
    /** An argument at offset 0 would own the buffer; see {@link Args}. */
    private static final int FIRST_OFFSET = 1;

    /** Valid from {@link #read} until {@link #release}. */
    final Args args = new Args();

    private final LuaState state;
    private final byte[] buffer = new byte[BUFFER_BYTES];

    CommandArguments(LuaState state) {
        this.state = state;
    }

    /** Reads all values on the stack. Returns an error message, or null on success. */
    @Nullable
    String read(long thread, LongRequests longRequests) throws LuaError {
        int count = Lua.top(thread);
        if (count == 0) {
            return "Please specify at least one argument for this redis lib call";
        }
        int used = FIRST_OFFSET;
        long copiedBytes = 0;
        for (int i = 1; i <= count; i++) {
            int type = Lua.type(thread, i);
            if (type == Lua.NUMBER) {
                args.add(Doubles.text(Lua.number(thread, i)).getBytes(StandardCharsets.ISO_8859_1));
            } else if (type == Lua.STRING) {
                int length = Lua.copyString(thread, i, buffer, used);
                if (length < 0) {
                    // A script can pass the same long string thousands of times, and all copies exist together.
                    copiedBytes += Lua.objectLength(thread, i);
                    state.memory().reserve(copiedBytes);
                    addCopy(Arguments.stringView(thread, i), longRequests);
                } else {
                    args.add(buffer, used, length);
                    used += length;
                }
            } else {
                return "Lua redis lib command arguments must be strings or integers";
            }
        }
        return null;
    }

    /** Copies a string straight to its final storage if it is long and the command stores it, and otherwise to the heap. */
    private void addCopy(MemorySegment string, LongRequests longRequests) {
        if (string.byteSize() >= BUFFER_BYTES && longRequests.storesPages(args)) {
            PagedArgument argument = longRequests.newArgument(Math.toIntExact(string.byteSize()));
            args.add(argument);
            argument.append(string);
        } else {
            args.add(string.toArray(ValueLayout.JAVA_BYTE));
        }
    }

    /** Releases the long arguments. Call after each {@link #read}, even a failed one. */
    void release() {
        args.release();
        args.clear();
        args.forget();
    }
}
