package dev.vedette.console.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.testkit.filesystem.StoredFileContract;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JsonLinesTest {

    @TempDir
    Path home;

    /** The audit log's appends. If the removal of a failed one fails too, the retry repeats the entry. */
    @Test
    void aSyncedAppendSurvivesEveryDiskFault() throws IOException {
        StoredFileContract.check(
                home,
                (directory, version) ->
                        new JsonLines(directory.resolve("audit")).append(JsonObject.of("number", version), true),
                directory -> Set.copyOf(read(directory.resolve("audit"))));
    }

    /** As a crash tears it. */
    @Test
    void aTornAppendLosesNoOtherEntry() throws IOException {
        Path file = home.resolve("journal");
        append(file, 1);
        int intact = (int) Files.size(file);
        append(file, 22);
        byte[] whole = Files.readAllBytes(file);
        for (int length = intact; length <= whole.length; length++) {
            Files.write(file, Arrays.copyOf(whole, length));
            append(file, 3);
            boolean complete = length >= whole.length - 1; // The next append adds a missing line end.
            assertEquals(complete ? List.of(1, 22, 3) : List.of(1, 3), read(file), length + " bytes");
        }
    }

    private static void append(Path file, int number) throws IOException {
        new JsonLines(file).append(JsonObject.of("text", "größer", "number", number), false);
    }

    private static List<Integer> read(Path file) throws IOException {
        List<Integer> numbers = new ArrayList<>();
        new JsonLines(file).read(Long.MAX_VALUE, entry -> numbers.add(entry.getInteger("number")));
        return numbers;
    }
}
