package dev.vedette.timeseries;

import dev.vedette.store.transcript.TranscriptTest;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

class TimeSeriesTranscriptTest {

    @TestFactory
    Stream<DynamicTest> transcripts() throws IOException {
        return TranscriptTest.play("timeseries");
    }
}
