package dev.vedette.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClientProgramTest {

    @Test
    void usesVedetteCliOnlyWithoutRedisCli(@TempDir Path directory) throws IOException {
        String path = "/nowhere:" + directory;
        assertEquals("/opt/v/bin/vedette cli", ClientProgram.command(path, Path.of("/opt/v/bin/vedette")));
        assertEquals("'/my files/vedette' cli", ClientProgram.command(path, Path.of("/my files/vedette")));

        assertTrue(Files.createFile(directory.resolve("redis-cli")).toFile().setExecutable(true));
        assertEquals("redis-cli", ClientProgram.command(path, Path.of("/opt/v/bin/vedette")));
    }
}
