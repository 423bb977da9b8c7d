package dev.vedette.array;

import dev.vedette.store.transcript.TranscriptTest;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

class ArrayTranscriptTest {

    @TestFactory
    Stream<DynamicTest> transcripts() throws IOException {
        return TranscriptTest.play("array");
    }
}
