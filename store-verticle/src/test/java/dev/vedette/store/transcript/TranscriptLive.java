package dev.vedette.store.transcript;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Plays the transcripts marked with {@code !servers} to Redis 8.8 and Valkey 9.1. Run by {@code make test-peers}. */
class TranscriptLive {

    @TempDir
    Path folder;

    @TestFactory
    Stream<DynamicTest> redis8() throws IOException {
        return play("redis8");
    }

    @TestFactory
    Stream<DynamicTest> valkey9() throws IOException {
        return play("valkey9");
    }

    private Stream<DynamicTest> play(String server) throws IOException {
        String variable = server.toUpperCase(Locale.ROOT);
        String program = Objects.requireNonNull(System.getenv(variable), variable + " must name the server program");
        return TranscriptRedisIT.play(
                program, folder, transcript -> transcript.servers().contains(server));
    }
}
