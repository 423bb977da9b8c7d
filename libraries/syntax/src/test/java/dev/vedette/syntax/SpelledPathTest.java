package dev.vedette.syntax;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpelledPathTest {

    @Test
    void aStringFindsEveryFile(@TempDir Path folder) throws IOException {
        assertEquals(folder.toString(), SpelledPath.of(folder));
        for (String name : List.of("plain", "B\u00c3\u00bcro", "B\u00fcro")) {
            Path directory = Files.createDirectory(BytePath.resolve(folder, name));
            Files.writeString(directory.resolve("file"), name);
            String spelled = SpelledPath.of(directory);
            assertEquals(name, Files.readString(new File(spelled, "file").toPath()));
            assertEquals(spelled, SpelledPath.of(directory));
        }
    }
}
