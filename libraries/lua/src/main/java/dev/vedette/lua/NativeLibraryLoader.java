package dev.vedette.lua;

import dev.vedette.file.Resources;
import dev.vedette.machine.OperatingSystem;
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
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.regex.Pattern;

/**
 * Finds and loads the native Lua library without using the temporary directory, which may be read-only or {@code noexec}.
 *
 * <p>An installation has the library in {@code lib/native}, which is on {@code java.library.path}. An application that
 * embeds the server has only the jar. Its copy is loaded from an anonymous in-memory file on Linux, and through the user's
 * cache directory on macOS and Windows.
 */
@SuppressWarnings("restricted")
final class NativeLibraryLoader {

    private static final int MFD_CLOEXEC = 1;

    private NativeLibraryLoader() {}

    /** Returns the library's file name on this platform. */
    static String fileName() {
        return fileName(OperatingSystem.CURRENT, System.getProperty("os.arch"));
    }

    static String fileName(OperatingSystem system, String architecture) {
        String name = architecture.equals("aarch64") ? "lua51arm64" : "lua5164";
        return switch (system) {
            case WINDOWS -> name + ".dll";
            case MACOS -> "lib" + name + ".dylib";
            case LINUX, OTHER -> "lib" + name + ".so";
        };
    }

    /**
     * Loads the library from the first directory of {@code searchPath} that contains it, or else from the class path.
     *
     * @throws LuaUnavailableException if the library is missing or cannot be loaded
     */
    static SymbolLookup load(String searchPath) {
        String name = fileName();
        for (String directory : searchPath.split(Pattern.quote(File.pathSeparator), -1)) {
            Path file;
            try {
                file = Path.of(directory, name);
            } catch (InvalidPathException e) {
                continue; // On Windows, the search path includes PATH, whose entries may be quoted.
            }
            // A relative entry would depend on the working directory, where clients can write files with SAVE.
            if (file.isAbsolute() && Files.exists(file)) {
                return open(file, file.toString());
            }
        }
        try (InputStream content = Resources.open(NativeLibraryLoader.class, "/" + name)) {
            return switch (OperatingSystem.CURRENT) {
                case LINUX, OTHER -> loadFromMemory(content, name);
                case MACOS -> loadFromCache("Library/Caches", content, name);
                case WINDOWS -> loadFromCache("AppData/Local", content, name);
            };
        } catch (IOException e) {
            throw new LuaUnavailableException(
                    name + " is not in " + searchPath + " and cannot be loaded from the class path: " + e);
        }
    }

    private static SymbolLookup open(Path file, String description) {
        SymbolLookup symbols;
        try {
            symbols = SymbolLookup.libraryLookup(file.toString(), Arena.global());
            if (OperatingSystem.WINDOWS.isCurrent()) {
                symbols = DllSymbols.lookup(Files.readAllBytes(file), symbols);
            }
        } catch (IOException | IllegalArgumentException | IllegalCallerException e) {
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

    private static SymbolLookup loadFromCache(String cache, InputStream content, String name) throws IOException {
        Path file =
                cachedCopy(Path.of(System.getProperty("user.home"), cache, "vedette"), content.readAllBytes(), name);
        return open(file, file.toString());
    }

    /** Returns a file with the given content. All JVMs share one per version, because Windows cannot delete a loaded DLL. */
    static Path cachedCopy(Path directory, byte[] content, String name) throws IOException {
        Path file = directory.resolve(Integer.toHexString(Arrays.hashCode(content)) + "-" + name);
        if (!hasContent(file, content)) {
            Path temporary = Files.createTempFile(Files.createDirectories(directory), null, null);
            try {
                Files.move(Files.write(temporary, content), file, StandardCopyOption.ATOMIC_MOVE);
            } catch (IOException e) {
                Files.deleteIfExists(temporary);
                // Another JVM may have created and loaded the file meanwhile.
                if (!hasContent(file, content)) {
                    throw e;
                }
            }
        }
        return file;
    }

    private static boolean hasContent(Path file, byte[] content) throws IOException {
        return Files.exists(file) && Arrays.equals(Files.readAllBytes(file), content);
    }
}
