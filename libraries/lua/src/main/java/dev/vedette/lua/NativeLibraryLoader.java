package dev.vedette.lua;

import dev.vedette.file.Resources;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.regex.Pattern;

/**
 * Finds and loads the native Lua library without using the temporary directory, which may be read-only or {@code noexec}.
 *
 * <p>An installation has the library in {@code lib/native}, which is on {@code java.library.path}. An application that
 * embeds the server has only the jar. Its copy is loaded from an anonymous in-memory file on Linux, and through the user's
 * cache directory on macOS.
 */
@SuppressWarnings("restricted")
final class NativeLibraryLoader {

    private static final int MFD_CLOEXEC = 1;
    private static final boolean MAC = System.getProperty("os.name").startsWith("Mac");

    private NativeLibraryLoader() {}

    /** Returns the library's file name on this platform. */
    static String fileName() {
        return (System.getProperty("os.arch").equals("aarch64") ? "liblua51arm64" : "liblua5164")
                + (MAC ? ".dylib" : ".so");
    }

    /**
     * Loads the library from the first directory of {@code searchPath} that contains it, or else from the class path.
     *
     * @throws LuaUnavailableException if the library is missing or cannot be loaded
     */
    static SymbolLookup load(String searchPath) {
        String name = fileName();
        for (String directory : searchPath.split(Pattern.quote(File.pathSeparator), -1)) {
            Path file = Path.of(directory, name);
            // A relative entry would depend on the working directory, where clients can write files with SAVE.
            if (file.isAbsolute() && Files.exists(file)) {
                return open(file, file.toString());
            }
        }
        try (InputStream content = Resources.open(NativeLibraryLoader.class, "/" + name)) {
            return MAC ? loadThroughCacheDirectory(content, name) : loadFromMemory(content, name);
        } catch (IOException e) {
            throw new LuaUnavailableException(
                    name + " is not in " + searchPath + " and cannot be loaded from the class path: " + e);
        }
    }

    private static SymbolLookup open(Path file, String description) {
        SymbolLookup symbols;
        try {
            symbols = SymbolLookup.libraryLookup(file.toString(), Arena.global());
        } catch (IllegalArgumentException | IllegalCallerException e) {
            throw new LuaUnavailableException("cannot load " + description + " (" + e.getMessage()
                    + "); check that the file is intact, readable, and on a file system that is not mounted noexec");
        }
        // Only Lua 5.1.3 to 5.1.5 export this function.
        if (symbols.find("lua_setlevel").isEmpty()) {
            throw new LuaUnavailableException(description + " is not a Lua 5.1 library; reinstall it");
        }
        return symbols;
    }

    private static SymbolLookup loadFromMemory(InputStream content, String name) throws IOException {
        // The descriptor stays open: the dynamic linker identifies libraries by path, so the number must not be reused.
        Path file = Path.of("/proc/self/fd/" + createMemoryFile(name));
        try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.WRITE)) {
            content.transferTo(out);
        }
        return open(file, name + " from the class path");
    }

    private static int createMemoryFile(String name) throws IOException {
        Linker linker = Linker.nativeLinker();
        MemorySegment address =
                linker.defaultLookup().find("memfd_create").orElseThrow(() -> new IOException("no memfd_create"));
        MethodHandle create = linker.downcallHandle(
                address, FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.JAVA_INT));
        int descriptor;
        try (Arena arena = Arena.ofConfined()) {
            descriptor = (int) create.invokeExact(arena.allocateFrom(name), MFD_CLOEXEC);
        } catch (Throwable e) {
            throw new IOException("memfd_create failed", e);
        }
        if (descriptor < 0) {
            throw new IOException("memfd_create failed");
        }
        return descriptor;
    }

    private static SymbolLookup loadThroughCacheDirectory(InputStream content, String name) throws IOException {
        Path directory = Path.of(System.getProperty("user.home"), "Library", "Caches", "vedette");
        Path file = Files.createTempFile(Files.createDirectories(directory), null, "-" + name);
        try {
            Files.write(file, content.readAllBytes());
            return open(file, file.toString());
        } finally {
            Files.delete(file);
        }
    }
}
