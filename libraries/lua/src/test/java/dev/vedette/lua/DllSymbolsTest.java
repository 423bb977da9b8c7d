package dev.vedette.lua;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.file.Resources;
import dev.vedette.machine.OperatingSystem;
import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DllSymbolsTest {
    private static final long EXPORTED_ADDRESS = 0x7ff0_0000_0000L;
    private static final SymbolLookup EXPORTS = name -> name.endsWith("Natives_reopenGlobal")
            ? Optional.of(MemorySegment.ofAddress(EXPORTED_ADDRESS))
            : Optional.empty();

    private static byte[] dll(String architecture) throws IOException {
        try (InputStream in =
                Resources.open(Lua.class, "/" + NativeLibraryLoader.fileName(OperatingSystem.WINDOWS, architecture))) {
            return in.readAllBytes();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"amd64", "aarch64"})
    void theShippedDllHasEveryBoundFunction(String architecture) throws IOException {
        SymbolLookup symbols = DllSymbols.lookup(dll(architecture), EXPORTS);
        List<String> bound = Pattern.compile("\"(luaL?_\\w+)\"")
                .matcher(Files.readString(Path.of("src/main/java/dev/vedette/lua/Lua.java")))
                .results()
                .map(match -> match.group(1))
                .toList();
        assertTrue(bound.contains("lua_resume"));
        Stream.concat(bound.stream(), Stream.of("lua_setlevel", "luaopen_base"))
                .forEach(name -> assertTrue(symbols.find(name).isPresent(), name));
        assertFalse(symbols.find("lua_callk").isPresent());
    }

    @Test
    void addressesAgreeWithObjdump() throws IOException {
        assertEquals(
                EXPORTED_ADDRESS - 0x10be0 + 0xa20,
                DllSymbols.lookup(dll("amd64"), EXPORTS)
                        .findOrThrow("lua_gettop")
                        .address());
    }

    @Test
    void aDamagedFileCausesOnlyTheDocumentedException() throws IOException {
        byte[] intact = dll("amd64");
        int refused = 0;
        for (int seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            byte[] damaged = Arrays.copyOf(intact, seed % 5 == 0 ? random.nextInt(512, intact.length) : intact.length);
            for (int i = 0; i < 20; i++) {
                damaged[random.nextInt(i % 2 == 0 ? 512 : damaged.length)] = (byte) random.nextInt();
            }
            try {
                var _ = DllSymbols.lookup(damaged, EXPORTS);
            } catch (RuntimeException e) {
                assertEquals(IllegalArgumentException.class, e.getClass(), "seed " + seed);
                refused++;
            }
        }
        assertTrue(refused > 0);
    }
}
