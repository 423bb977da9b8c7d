package dev.vedette.lua;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Bindings for the part of the Lua 5.1 C API that the server uses. A {@code thread} parameter is the address of a
 * {@code lua_State}. Stack indexes count from 1 at the bottom, or from -1 at the top.
 *
 * <p>Like the C API, these methods do not validate their arguments: an invalid index can crash the process.
 */
public final class Lua {

    private static final MemoryLayout INT = ValueLayout.JAVA_INT;
    private static final MemoryLayout LONG = ValueLayout.JAVA_LONG;
    private static final MemoryLayout DOUBLE = ValueLayout.JAVA_DOUBLE;

    public static final int NIL = 0;
    public static final int BOOLEAN = 1;
    public static final int LIGHT_USERDATA = 2;
    public static final int NUMBER = 3;
    public static final int STRING = 4;
    public static final int TABLE = 5;
    public static final int FUNCTION = 6;
    public static final int THREAD = 8;

    /** Status of a thread that has yielded. */
    public static final int YIELDED = 1;

    /** Pseudo-index of the registry, a table that scripts cannot reach. */
    public static final int REGISTRY = -10000;
    /** Pseudo-index of the thread's global variables. */
    public static final int GLOBALS = -10002;
    /** Pseudo-index of the running C closure's first upvalue. Further upvalues count down from it. */
    public static final int FIRST_UPVALUE = GLOBALS - 1;

    // Options of lua_gc.
    static final int GC_STOP = 0;
    static final int GC_RESTART = 1;
    static final int GC_ALL = 2;
    private static final int GC_COUNT = 3;
    static final int GC_STEP = 5;
    static final int GC_SET_STEP_MULTIPLIER = 7;

    private static final int MASK_RETURN = 2;
    private static final int MASK_COUNT = 8;

    /** Field offsets and size of the lua_Debug struct. */
    private static final int DEBUG_WHAT = 24;

    private static final int DEBUG_SOURCE = 32;
    private static final int DEBUG_LINE = 40;
    private static final int DEBUG_BYTES = 128;

    private static final MethodHandle GETTOP = LuaLibrary.critical("lua_gettop", FunctionDescriptor.of(INT, LONG));
    private static final MethodHandle SETTOP = LuaLibrary.critical("lua_settop", FunctionDescriptor.ofVoid(LONG, INT));
    private static final MethodHandle TYPE = LuaLibrary.critical("lua_type", FunctionDescriptor.of(INT, LONG, INT));
    private static final MethodHandle TOBOOLEAN =
            LuaLibrary.critical("lua_toboolean", FunctionDescriptor.of(INT, LONG, INT));
    private static final MethodHandle TONUMBER =
            LuaLibrary.critical("lua_tonumber", FunctionDescriptor.of(DOUBLE, LONG, INT));
    private static final MethodHandle ISNUMBER =
            LuaLibrary.critical("lua_isnumber", FunctionDescriptor.of(INT, LONG, INT));
    private static final MethodHandle OBJLEN =
            LuaLibrary.critical("lua_objlen", FunctionDescriptor.of(LONG, LONG, INT));
    private static final MethodHandle PUSHVALUE =
            LuaLibrary.critical("lua_pushvalue", FunctionDescriptor.ofVoid(LONG, INT));
    private static final MethodHandle INSERT = LuaLibrary.critical("lua_insert", FunctionDescriptor.ofVoid(LONG, INT));
    private static final MethodHandle REMOVE = LuaLibrary.critical("lua_remove", FunctionDescriptor.ofVoid(LONG, INT));
    private static final MethodHandle REPLACE =
            LuaLibrary.critical("lua_replace", FunctionDescriptor.ofVoid(LONG, INT));
    private static final MethodHandle PUSHNIL = LuaLibrary.critical("lua_pushnil", FunctionDescriptor.ofVoid(LONG));
    private static final MethodHandle PUSHNUMBER =
            LuaLibrary.critical("lua_pushnumber", FunctionDescriptor.ofVoid(LONG, DOUBLE));
    private static final MethodHandle PUSHBOOLEAN =
            LuaLibrary.critical("lua_pushboolean", FunctionDescriptor.ofVoid(LONG, INT));
    private static final MethodHandle PUSHLIGHTUSERDATA =
            LuaLibrary.critical("lua_pushlightuserdata", FunctionDescriptor.ofVoid(LONG, LONG));
    private static final MethodHandle TOUSERDATA =
            LuaLibrary.critical("lua_touserdata", FunctionDescriptor.of(LONG, LONG, INT));
    private static final MethodHandle RAWGET = LuaLibrary.critical("lua_rawget", FunctionDescriptor.ofVoid(LONG, INT));
    private static final MethodHandle RAWGETI =
            LuaLibrary.critical("lua_rawgeti", FunctionDescriptor.ofVoid(LONG, INT, INT));
    private static final MethodHandle RAWSET = LuaLibrary.function("lua_rawset", FunctionDescriptor.ofVoid(LONG, INT));
    private static final MethodHandle RAWSETI =
            LuaLibrary.critical("lua_rawseti", FunctionDescriptor.ofVoid(LONG, INT, INT));
    private static final MethodHandle CREATETABLE =
            LuaLibrary.function("lua_createtable", FunctionDescriptor.ofVoid(LONG, INT, INT));
    private static final MethodHandle GETMETATABLE =
            LuaLibrary.critical("lua_getmetatable", FunctionDescriptor.of(INT, LONG, INT));
    private static final MethodHandle SETMETATABLE =
            LuaLibrary.function("lua_setmetatable", FunctionDescriptor.of(INT, LONG, INT));
    private static final MethodHandle NEXT = LuaLibrary.critical("lua_next", FunctionDescriptor.of(INT, LONG, INT));
    private static final MethodHandle CHECKSTACK =
            LuaLibrary.critical("lua_checkstack", FunctionDescriptor.of(INT, LONG, INT));
    private static final MethodHandle TOPOINTER =
            LuaLibrary.critical("lua_topointer", FunctionDescriptor.of(LONG, LONG, INT));
    private static final MethodHandle STATUS = LuaLibrary.critical("lua_status", FunctionDescriptor.of(INT, LONG));
    private static final MethodHandle RESUME = LuaLibrary.function("lua_resume", FunctionDescriptor.of(INT, LONG, INT));
    private static final MethodHandle XMOVE =
            LuaLibrary.critical("lua_xmove", FunctionDescriptor.ofVoid(LONG, LONG, INT));
    private static final MethodHandle NEWTHREAD =
            LuaLibrary.function("lua_newthread", FunctionDescriptor.of(LONG, LONG));
    private static final MethodHandle REF = LuaLibrary.function("luaL_ref", FunctionDescriptor.of(INT, LONG, INT));
    private static final MethodHandle UNREF =
            LuaLibrary.function("luaL_unref", FunctionDescriptor.ofVoid(LONG, INT, INT));
    private static final MethodHandle GC = LuaLibrary.function("lua_gc", FunctionDescriptor.of(INT, LONG, INT, INT));
    /** Only for {@link #GC_COUNT}, which does not collect. */
    private static final MethodHandle COUNT = LuaLibrary.critical("lua_gc", FunctionDescriptor.of(INT, LONG, INT, INT));

    private static final MethodHandle CLOSE = LuaLibrary.function("lua_close", FunctionDescriptor.ofVoid(LONG));
    private static final MethodHandle WHERE = LuaLibrary.function("luaL_where", FunctionDescriptor.ofVoid(LONG, INT));
    private static final MethodHandle SETHOOK =
            LuaLibrary.critical("lua_sethook", FunctionDescriptor.of(INT, LONG, LONG, INT, INT));
    private static final MethodHandle PUSHCCLOSURE =
            LuaLibrary.function("lua_pushcclosure", FunctionDescriptor.ofVoid(LONG, LONG, INT));
    private static final MethodHandle PCALL =
            LuaLibrary.function("lua_pcall", FunctionDescriptor.of(INT, LONG, INT, INT, INT));
    private static final MethodHandle GETSTACK =
            LuaLibrary.critical("lua_getstack", FunctionDescriptor.of(INT, LONG, INT, LONG));
    private static final MethodHandle GETINFO =
            LuaLibrary.function("lua_getinfo", FunctionDescriptor.of(INT, LONG, LONG, LONG));
    private static final MethodHandle TOLSTRING =
            LuaLibrary.function("lua_tolstring", FunctionDescriptor.of(LONG, LONG, INT, LONG));
    /** Only for strings, which need no conversion and therefore no allocation. */
    private static final MethodHandle STRING_ADDRESS =
            LuaLibrary.critical("lua_tolstring", FunctionDescriptor.of(LONG, LONG, INT, LONG));

    private static final MethodHandle PUSHLSTRING =
            LuaLibrary.function("lua_pushlstring", FunctionDescriptor.ofVoid(LONG, LONG, LONG));
    /** Causes no upcall: Java runs with the default allocator, and no value has a finalizer. */
    private static final MethodHandle PUSH_ARRAY =
            LuaLibrary.withHeapAccess("lua_pushlstring", FunctionDescriptor.ofVoid(LONG, ValueLayout.ADDRESS, LONG));

    private static final MethodHandle LOAD =
            LuaLibrary.function("lua_load", FunctionDescriptor.of(INT, LONG, LONG, LONG, LONG));
    private static final MethodHandle NEWSTATE = LuaLibrary.function("luaL_newstate", FunctionDescriptor.of(LONG));
    private static final MethodHandle NEWUSERDATA =
            LuaLibrary.function("lua_newuserdata", FunctionDescriptor.of(LONG, LONG, LONG));
    private static final MethodHandle GETALLOCF =
            LuaLibrary.critical("lua_getallocf", FunctionDescriptor.of(LONG, LONG, LONG));
    private static final MethodHandle SETALLOCF =
            LuaLibrary.critical("lua_setallocf", FunctionDescriptor.ofVoid(LONG, LONG, LONG));
    private static final MethodHandle ALLOCATOR =
            LuaLibrary.criticalIndirect(FunctionDescriptor.of(LONG, LONG, LONG, LONG, LONG));

    /** The whole address space, for dereferencing pointers that Lua returns. */
    @SuppressWarnings("restricted")
    static final MemorySegment MEMORY = MemorySegment.NULL.reinterpret(Long.MAX_VALUE);

    private static final long LUA_ERROR = LuaLibrary.address("lua_error");
    private static final int SCRATCH_BYTES = 256 * 1024;

    /** Per-Java-thread native buffers for passing arguments to C. */
    private static final ThreadLocal<Scratch> SCRATCH = ThreadLocal.withInitial(Scratch::new);

    /** The buffers that were used last. Usually one thread runs all scripts, and the lookup costs as much as a call to C. */
    private static volatile @Nullable Scratch recentScratch;

    private static final class Scratch {
        private final long ownerId = Thread.currentThread().threadId();
        private final Arena arena = Arena.ofAuto();
        private final MemorySegment bytes = arena.allocate(SCRATCH_BYTES, 16);
        private final MemorySegment length = arena.allocate(ValueLayout.JAVA_LONG);
        private final MemorySegment debug = arena.allocate(DEBUG_BYTES, 16);
        private final long what = arena.allocateFrom("Sl").address();
    }

    private Lua() {}

    private static Scratch scratch() {
        Scratch scratch = recentScratch;
        if (scratch == null || scratch.ownerId != Thread.currentThread().threadId()) {
            scratch = SCRATCH.get();
            recentScratch = scratch;
        }
        return scratch;
    }

    private static IllegalStateException unexpected(Throwable impossible) {
        if (impossible instanceof StackOverflowError deep) {
            throw deep; // LuaState turns it into a script error
        }
        return new IllegalStateException("a call into the Lua library failed", impossible);
    }

    // ------------------------------------------------------------------ conversions to and from Java types

    /** Returns whether a value is neither nil nor false. */
    public static boolean isTrue(long thread, int index) {
        try {
            return (int) TOBOOLEAN.invokeExact(thread, index) != 0;
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    /** Returns whether a value is a number or a numeric string. */
    public static boolean isNumeric(long thread, int index) {
        try {
            return (int) ISNUMBER.invokeExact(thread, index) != 0;
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    /** Returns whether a value is a string or a number. */
    public static boolean isText(long thread, int index) {
        int type = type(thread, index);
        return type == STRING || type == NUMBER;
    }

    public static void push(long thread, boolean value) {
        int flag = value ? 1 : 0;
        try {
            PUSHBOOLEAN.invokeExact(thread, flag);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    /** Grows the stack by the given number of slots. Returns false if that would exceed Lua's limit. */
    public static boolean checkStack(long thread, int values) {
        try {
            return (int) CHECKSTACK.invokeExact(thread, values) != 0;
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    /** Pops a key and pushes the table's next key and value. After the last key, pushes nothing and returns false. */
    public static boolean next(long thread, int table) {
        try {
            return (int) NEXT.invokeExact(thread, table) != 0;
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    /** Pushes a string. */
    public static void push(long thread, byte[] array, int offset, int length) {
        if (length <= SCRATCH_BYTES) {
            MemorySegment scratch = scratch().bytes;
            MemorySegment.copy(array, offset, scratch, ValueLayout.JAVA_BYTE, 0, length);
            cPushString(thread, scratch.address(), length);
            return;
        }
        // A push first runs any Lua collection that is due. An empty one does that without delaying the JVM's GC.
        push(thread, array, 0, 0);
        setTop(thread, -2);
        try {
            PUSH_ARRAY.invokeExact(thread, MemorySegment.ofArray(array).asSlice(offset, length), (long) length);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    /** Pushes a string. */
    public static void push(long thread, byte[] bytes) {
        push(thread, bytes, 0, bytes.length);
    }

    /** Pushes a string whose pieces the writer copies into a temporary native buffer. The writer must not call this class. */
    public static void pushGathered(long thread, int length, Consumer<MemorySegment> writer) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment whole = length <= SCRATCH_BYTES ? scratch().bytes.asSlice(0, length) : arena.allocate(length);
            writer.accept(whole);
            cPushString(thread, whole.address(), length);
        }
    }

    /** Pushes a string with one byte per character. */
    public static void push(long thread, String latin) {
        push(thread, latin.getBytes(StandardCharsets.ISO_8859_1));
    }

    /**
     * Returns a copy of a string, or null for other types. A number is first converted to a string in its stack slot.
     */
    public static byte @Nullable [] bytes(long thread, int index) {
        MemorySegment length = scratch().length;
        long address = cToString(thread, index, length.address());
        if (address == 0) {
            return null;
        }
        byte[] bytes = new byte[Math.toIntExact(length.get(ValueLayout.JAVA_LONG, 0))];
        MemorySegment.copy(MEMORY, ValueLayout.JAVA_BYTE, address, bytes, 0, bytes.length);
        return bytes;
    }

    /**
     * Copies a value of type {@link #STRING} into an array, and returns its length. Returns -1, and copies nothing, if it does
     * not fit.
     */
    public static int copyString(long thread, int index, byte[] array, int offset) {
        MemorySegment lengthCell = scratch().length;
        long address = cStringAddress(thread, index, lengthCell.address());
        long length = lengthCell.get(ValueLayout.JAVA_LONG, 0);
        if (length > array.length - offset) {
            return -1;
        }
        MemorySegment.copy(MEMORY, ValueLayout.JAVA_BYTE, address, array, offset, (int) length);
        return (int) length;
    }

    /**
     * Returns a bounds-checked view of a string's bytes without copying them, or null if the value is neither a string nor a
     * number. The view is valid only while the string remains on the stack.
     */
    public static @Nullable MemorySegment view(long thread, int index) {
        MemorySegment length = scratch().length;
        long address = cToString(thread, index, length.address());
        return address == 0 ? null : MEMORY.asSlice(address, length.get(ValueLayout.JAVA_LONG, 0));
    }

    /** Pushes part of a {@link #view} as a string. */
    public static void push(long thread, MemorySegment view, int offset, int length) {
        Objects.checkFromToIndex(offset, (long) offset + length, view.byteSize());
        cPushString(thread, view.address() + offset, length);
    }

    /** Returns the memory of a full userdata, valid while the value is reachable. */
    public static MemorySegment userdata(long thread, int index) {
        return MEMORY.asSlice(address(thread, index), objectLength(thread, index));
    }

    /** Returns the memory that a state has allocated, rounded down to whole KiB. */
    static long usedBytes(long thread) {
        try {
            return (int) COUNT.invokeExact(thread, GC_COUNT, 0) * 1024L;
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    /** Like {@link #bytes}, with one character per byte. */
    public static @Nullable String text(long thread, int index) {
        byte[] bytes = bytes(thread, index);
        return bytes == null ? null : new String(bytes, StandardCharsets.ISO_8859_1);
    }

    /** Pops a value and stores it in a table field, bypassing metamethods. */
    public static void setField(long thread, int table, String name) {
        int shifted = table < 0 && table > REGISTRY ? table - 1 : table;
        push(thread, name);
        insert(thread, -2);
        rawSet(thread, shifted);
    }

    /** Pushes a table field, bypassing metamethods. */
    public static void getField(long thread, int table, String name) {
        int shifted = table < 0 && table > REGISTRY ? table - 1 : table;
        push(thread, name);
        rawGet(thread, shifted);
    }

    /** Pops a value into the registry and returns a reference for {@link #pushRef}. */
    public static int ref(long thread) {
        try {
            return (int) REF.invokeExact(thread, REGISTRY);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    /** Pushes a value from the registry. */
    public static void pushRef(long thread, int key) {
        rawGet(thread, REGISTRY, key);
    }

    /** Removes a value from the registry. */
    public static void unref(long thread, int key) {
        try {
            UNREF.invokeExact(thread, REGISTRY, key);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    /**
     * Compiles the code that a {@code lua_Reader} supplies and pushes the function, or pushes the error message and returns
     * false. Untrusted code must go through {@link LuaCompiler}.
     *
     * @param name the chunk name for error messages
     */
    static boolean load(long thread, long reader, byte[] name) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment terminatedName = arena.allocate(name.length + 1L);
            MemorySegment.copy(name, 0, terminatedName, ValueLayout.JAVA_BYTE, 0, name.length);
            return cLoad(thread, reader, terminatedName.address()) == 0;
        }
    }

    /**
     * Calls the trusted function that is below its arguments on the stack.
     *
     * @throws IllegalStateException if the function raises an error
     */
    static void call(long thread, int arguments, int results) {
        if (cProtectedCall(thread, arguments, results, 0) != 0) {
            throw new IllegalStateException("built-in Lua code failed: " + text(thread, -1));
        }
    }

    // ------------------------------------------------------------------ errors and hooks

    /** One level of a Lua call stack. {@code what} is "Lua", "main", "C" or "tail". */
    public record Frame(String what, String source, int line) {
        /** Returns whether the function is written in C or Java. */
        public boolean isC() {
            return what.equals("C");
        }
    }

    /**
     * Returns the frame at a stack level, where 0 is the running or failed function, or null beyond the outermost
     * frame.
     */
    public static @Nullable Frame frame(long thread, int level) {
        Scratch scratch = scratch();
        long record = scratch.debug.address();
        if (cGetStack(thread, level, record) == 0) {
            return null;
        }
        cGetInfo(thread, scratch.what, record);
        return new Frame(
                string(scratch.debug.get(ValueLayout.JAVA_LONG, DEBUG_WHAT)),
                string(scratch.debug.get(ValueLayout.JAVA_LONG, DEBUG_SOURCE)),
                scratch.debug.get(ValueLayout.JAVA_INT, DEBUG_LINE));
    }

    private static String string(long address) {
        return address == 0 ? "" : MEMORY.getString(address, StandardCharsets.ISO_8859_1);
    }

    /** Raises the top value as an error when the running Java function returns. See the package documentation. */
    static void raiseOnReturn(long thread) {
        cSetHook(thread, LUA_ERROR, MASK_RETURN, 0);
    }

    /** Raises an error at every following instruction of the thread, so that it ends. */
    static void raiseOnNextInstruction(long thread) {
        cSetHook(thread, LUA_ERROR, MASK_COUNT, 1);
    }

    /** Calls the hook after each given number of instructions. Coroutines that the thread creates inherit it. */
    static void setCountHook(long thread, long hook, int instructions) {
        cSetHook(thread, hook, MASK_COUNT, instructions);
    }

    /** Returns a new, empty state, or 0 if allocation fails. */
    static long newState() {
        try {
            return (long) NEWSTATE.invokeExact();
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    // ------------------------------------------------------------------ direct bindings

    /** Returns the number of values on the stack. */
    public static int top(long thread) {
        try {
            return (int) GETTOP.invokeExact(thread);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    /** Truncates the stack, or pads it with nil, so that the given index is the top. */
    public static void setTop(long thread, int top) {
        try {
            SETTOP.invokeExact(thread, top);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    /** Returns a value's type, such as {@link #TABLE}. */
    public static int type(long thread, int index) {
        try {
            return (int) TYPE.invokeExact(thread, index);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    /** Returns the value of a number or numeric string, and 0 for anything else. */
    public static double number(long thread, int index) {
        try {
            return (double) TONUMBER.invokeExact(thread, index);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    /** Returns the length of a string, table or userdata, bypassing metamethods. */
    public static long objectLength(long thread, int index) {
        try {
            return (long) OBJLEN.invokeExact(thread, index);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    /** Pushes a copy of a value. */
    public static void copy(long thread, int index) {
        try {
            PUSHVALUE.invokeExact(thread, index);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    /** Moves the top value to the index, shifting the values above it up. */
    public static void insert(long thread, int index) {
        try {
            INSERT.invokeExact(thread, index);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    /** Removes a value, shifting the values above it down. */
    public static void remove(long thread, int index) {
        try {
            REMOVE.invokeExact(thread, index);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    /** Pops a value and overwrites the one at the index. */
    public static void replace(long thread, int index) {
        try {
            REPLACE.invokeExact(thread, index);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    public static void pushNil(long thread) {
        try {
            PUSHNIL.invokeExact(thread);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    public static void push(long thread, double number) {
        try {
            PUSHNUMBER.invokeExact(thread, number);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    /** Pushes a light userdata. Address 0 is {@code cjson.null}. */
    public static void pushAddress(long thread, long address) {
        try {
            PUSHLIGHTUSERDATA.invokeExact(thread, address);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    /** Returns the address of a userdata, and 0 for other types. */
    public static long address(long thread, int index) {
        try {
            return (long) TOUSERDATA.invokeExact(thread, index);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    /** Replaces the key on top with its value in the table, bypassing metamethods. */
    public static void rawGet(long thread, int table) {
        try {
            RAWGET.invokeExact(thread, table);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    /** Pushes the value of an integer key, bypassing metamethods. */
    public static void rawGet(long thread, int table, int key) {
        try {
            RAWGETI.invokeExact(thread, table, key);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    /** Pops a value and a key and stores them in the table. The key must not be nil or NaN. */
    public static void rawSet(long thread, int table) {
        try {
            RAWSET.invokeExact(thread, table);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    /** Pops a value and stores it under an integer key. */
    public static void rawSet(long thread, int table, int key) {
        try {
            RAWSETI.invokeExact(thread, table, key);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    /** Pushes a new table with preallocated array and hash parts. */
    public static void createTable(long thread, int elements, int fields) {
        try {
            CREATETABLE.invokeExact(thread, elements, fields);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    /** Pushes the metatable of a value. Returns false, and pushes nothing, if it has none. */
    public static boolean pushMetatable(long thread, int index) {
        try {
            return (int) GETMETATABLE.invokeExact(thread, index) != 0;
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    /** Pops a table and makes it the metatable of a value. */
    public static void setMetatable(long thread, int index) {
        try {
            int _ = (int) SETMETATABLE.invokeExact(thread, index);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    /** Returns the address of a table, function or thread. */
    public static long identity(long thread, int index) {
        try {
            return (long) TOPOINTER.invokeExact(thread, index);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    /** Returns the thread's status: 0, {@link #YIELDED}, or the code of the error that ended it. */
    public static int status(long thread) {
        try {
            return (int) STATUS.invokeExact(thread);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    /** Starts or resumes a thread and returns its new {@link #status}. */
    public static int resume(long thread, int arguments) {
        try {
            return (int) RESUME.invokeExact(thread, arguments);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    /** Pops values from one thread and pushes them on another thread of the same state. */
    public static void moveTo(long thread, long to, int values) {
        try {
            XMOVE.invokeExact(thread, to, values);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    /** Pushes a new thread and returns its address. */
    public static long newThread(long thread) {
        try {
            return (long) NEWTHREAD.invokeExact(thread);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    /** Calls {@code lua_gc} with one of the {@code GC_} options. */
    static int collect(long thread, int what, int data) {
        try {
            return (int) GC.invokeExact(thread, what, data);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    /** Frees a state with all its threads. */
    public static void close(long thread) {
        try {
            CLOSE.invokeExact(thread);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    /** Pushes the source and line of a stack level as a prefix for an error message. */
    public static void where(long thread, int level) {
        try {
            WHERE.invokeExact(thread, level);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    /** Pushes an uninitialized full userdata and returns its address. */
    public static long newUserdata(long thread, long bytes) {
        try {
            return (long) NEWUSERDATA.invokeExact(thread, bytes);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    /** Returns the address of the state's allocator function. */
    static long allocator(long thread) {
        try {
            return (long) GETALLOCF.invokeExact(thread, 0L);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    /** Installs an allocator. It must be able to free the blocks of the previous one. */
    static void setAllocator(long thread, long allocator) {
        try {
            SETALLOCF.invokeExact(thread, allocator, 0L);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    /** Calls a native allocator to allocate, resize or free a block. */
    static long reallocate(long allocator, long block, long oldBytes, long newBytes) {
        try {
            return (long) ALLOCATOR.invokeExact(MemorySegment.ofAddress(allocator), 0L, block, oldBytes, newBytes);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    private static int cSetHook(long thread, long hook, int mask, int count) {
        try {
            return (int) SETHOOK.invokeExact(thread, hook, mask, count);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    /** Pops the upvalues and pushes a C closure that holds them. */
    public static void pushClosure(long thread, long function, int upvalues) {
        try {
            PUSHCCLOSURE.invokeExact(thread, function, upvalues);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    private static int cProtectedCall(long thread, int arguments, int results, int handler) {
        try {
            return (int) PCALL.invokeExact(thread, arguments, results, handler);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    private static int cGetStack(long thread, int level, long record) {
        try {
            return (int) GETSTACK.invokeExact(thread, level, record);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    private static int cGetInfo(long thread, long what, long record) {
        try {
            return (int) GETINFO.invokeExact(thread, what, record);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    private static long cToString(long thread, int index, long length) {
        try {
            return (long) TOLSTRING.invokeExact(thread, index, length);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    private static long cStringAddress(long thread, int index, long length) {
        try {
            return (long) STRING_ADDRESS.invokeExact(thread, index, length);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    private static void cPushString(long thread, long address, long length) {
        try {
            PUSHLSTRING.invokeExact(thread, address, length);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }

    private static int cLoad(long thread, long reader, long name) {
        try {
            return (int) LOAD.invokeExact(thread, reader, 0L, name);
        } catch (Throwable impossible) {
            throw unexpected(impossible);
        }
    }
}
