package dev.vedette.console.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetryAfterTest {
    private static final long NOW_MILLIS = Instant.parse("2015-10-21T07:28:00Z").toEpochMilli();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "30 | | 30000",
                "99999999999999999999999 | | 86400000",
                "-5 | | 0",
                "soon | | 0",
                " | | 0",
                "Wed, 21 Oct 2015 07:28:45 GMT | | 45000",
                "Wednesday, 21-Oct-15 07:28:45 GMT | | 45000",
                "Wed, 21 Oct 2015 07:00:00 GMT | | 0",
                "Wed, 21 Oct 2015 07:00:20 GMT | Wed, 21 Oct 2015 07:00:00 GMT | 20000"
            })
    void secondsAndDatesAreAccepted(@Nullable String header, @Nullable String date, long millis) {
        assertEquals(millis, RetryAfter.millis(header, date, NOW_MILLIS));
    }
}
