package dev.vedette.store.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfigSaverTest {

    private final Deque<Runnable> workers = new ArrayDeque<>();
    private final List<String> outcomes = new ArrayList<>();

    @TempDir
    Path directory;

    private Path file;
    private ServerConfig config;
    private ConfigSaver saver;

    @BeforeEach
    void readTheFile() throws Exception {
        file = Files.writeString(directory.resolve("vedette.conf"), "timeout 1\n");
        config = ServerConfig.parse(file, "", directory, false);
        saver = new ConfigSaver(config, List::of, workers::add, Runnable::run);
    }

    private void saveInBackground(String timeout) {
        config.assign("timeout", timeout);
        saver.saveInBackground(reason -> outcomes.add(reason == null ? "OK" : reason));
    }

    private String savedLine() throws IOException {
        return Files.readAllLines(file).getFirst();
    }

    @Test
    void savesTheSettingsAsOfTheRequest() throws IOException {
        saveInBackground("2");
        config.assign("timeout", "3");
        assertEquals("timeout 1", savedLine());
        assertEquals(List.of(), outcomes);
        workers.remove().run();
        assertEquals("timeout 2", savedLine());
        assertEquals(List.of("OK"), outcomes);
    }

    @Test
    void aDelayedWorkerDoesNotUndoALaterSave() throws IOException {
        saveInBackground("2");
        saveInBackground("3");
        config.assign("timeout", "4");
        assertNull(saver.save(false));
        workers.removeLast().run();
        workers.removeLast().run();
        assertEquals("timeout 4", savedLine());
        assertEquals(List.of("OK", "OK"), outcomes);
    }

    @Test
    void aShutdownCompletesTheSaveThatNoWorkerHasStarted() throws IOException {
        saveInBackground("2");
        config.assign("timeout", "3");
        assertNull(saver.finish());
        assertEquals("timeout 2", savedLine());
        Files.delete(file);
        workers.remove().run();
        assertFalse(Files.exists(file), "the worker must not write while the process exits");
    }

    @Test
    void aShutdownDoesNotRepeatASaveThatFailed() throws IOException {
        Files.delete(file);
        Files.createDirectory(file);
        saveInBackground("2");
        workers.remove().run();
        Files.delete(file);
        assertNull(saver.finish());
        assertFalse(Files.exists(file));
    }

    @Test
    void aFailedLaterSaveDoesNotCountForAnEarlierOne() throws IOException {
        saveInBackground("2");
        saveInBackground("3");
        Files.delete(file);
        Files.createDirectory(file);
        workers.removeLast().run();
        workers.removeLast().run();
        assertEquals(List.of("Is a directory", "Is a directory"), outcomes);
    }
}
