package dev.vedette.lua;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NativeLibraryLoaderTest {

    @TempDir
    Path directory;

    @Test
    void loadsFromTheClassPathWithoutAnInstallation() {
        assertTrue(NativeLibraryLoader.load(directory.toString())
                .find("lua_resume")
                .isPresent());
    }

    @Test
    void aDamagedInstalledLibraryIsAnErrorThatNamesTheFile() throws IOException {
        Path file = Files.writeString(directory.resolve(NativeLibraryLoader.fileName()), "not a library");
        LuaUnavailableException failure =
                assertThrows(LuaUnavailableException.class, () -> NativeLibraryLoader.load(directory.toString()));
        assertTrue(String.valueOf(failure.getMessage()).contains(file.toString()), failure::getMessage);
    }

    @Test
    void ignoresRelativeDirectories() throws IOException {
        Files.writeString(directory.resolve(NativeLibraryLoader.fileName()), "not a library");
        Path relative = Path.of("").toAbsolutePath().relativize(directory);
        assertTrue(
                NativeLibraryLoader.load(relative.toString()).find("lua_resume").isPresent());
    }

    @Test
    void skipsEntriesThatAreNotPaths() {
        assertTrue(NativeLibraryLoader.load("a\0b").find("lua_resume").isPresent());
    }

    @Test
    void theCacheHasOneIntactCopyPerVersion() throws IOException {
        byte[] content = {1, 2, 3};
        Path file = NativeLibraryLoader.cachedCopy(directory, content, "lua.dll");
        Files.writeString(file, "damaged");
        assertEquals(file, NativeLibraryLoader.cachedCopy(directory, content, "lua.dll"));
        assertNotEquals(file, NativeLibraryLoader.cachedCopy(directory, new byte[] {4}, "lua.dll"));
        assertArrayEquals(content, Files.readAllBytes(file));
    }
}
