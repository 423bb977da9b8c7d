package dev.vedette.lua;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import org.jspecify.annotations.Nullable;

/**
 * Links to the functions of the native Lua library, which is loaded once per process. The JVM needs {@code
 * --enable-native-access}, as it does for Netty.
 */
@SuppressWarnings("restricted")
final class LuaLibrary {

    private static final Linker LINKER = Linker.nativeLinker();
    private static @Nullable SymbolLookup symbols;
    private static @Nullable String failure;

    private LuaLibrary() {}

    /**
     * Loads the library on the first call. Call it before using {@link Lua}, whose static initializer needs the library.
     *
     * @throws LuaUnavailableException on every call if the library could not be loaded
     */
    static synchronized SymbolLookup require() {
        if (failure != null) {
            throw new LuaUnavailableException(failure);
        }
        if (symbols == null) {
            try {
                symbols = NativeLibraryLoader.load(System.getProperty("java.library.path", ""));
            } catch (LuaUnavailableException e) {
                failure = e.getMessage();
                throw e;
            }
        }
        return symbols;
    }

    /** Returns the address of an exported function. */
    static long address(String function) {
        return require().findOrThrow(function).address();
    }

    /** Returns a downcall handle for an exported function. */
    static MethodHandle function(String name, FunctionDescriptor type) {
        return LINKER.downcallHandle(require().findOrThrow(name), type);
    }

    /**
     * Returns a critical downcall handle, which skips the thread state transition. The function must return quickly, so it
     * must not run Lua's collector. It may allocate only while the default allocator is installed, because the other is an upcall.
     */
    static MethodHandle critical(String name, FunctionDescriptor type) {
        return LINKER.downcallHandle(require().findOrThrow(name), type, Linker.Option.critical(false));
    }

    /** Returns a downcall handle that accepts Java arrays. The call delays the JVM's GC, and must not cause an upcall. */
    static MethodHandle withHeapAccess(String name, FunctionDescriptor type) {
        return LINKER.downcallHandle(require().findOrThrow(name), type, Linker.Option.critical(true));
    }

    /** Returns a critical downcall handle whose first parameter is the address of the function to call. */
    static MethodHandle criticalIndirect(FunctionDescriptor type) {
        return LINKER.downcallHandle(type, Linker.Option.critical(false));
    }

    /** Returns the address of an upcall stub, valid until the arena is closed. */
    static long callback(MethodHandle target, FunctionDescriptor type, Arena arena) {
        return LINKER.upcallStub(target, type, arena).address();
    }
}
