package dev.vedette.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.ConnectTimeoutException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectFailuresTest {

    @ParameterizedTest
    @CsvSource({
        "finishConnect(..) failed with error(-111): Verbindungsaufbau abgelehnt, 5000, true",
        "finishConnect(..) failed with error(-110): Connection timed out, 1, false",
        "connect(..) failed with error(-99): Cannot assign requested address, 1, false",
        "Verbindungsaufbau abgelehnt: /127.0.0.1:1, 1, true",
        "Die Wartezeit ist abgelaufen: /127.0.0.1:1, 7000, false"
    })
    void onlyARefusalKeepsItsType(String message, long millis, boolean refused) {
        Throwable narrowed =
                ConnectFailures.narrow(new ConnectException(message), TimeUnit.MILLISECONDS.toNanos(millis));
        assertEquals(refused, narrowed instanceof ConnectException);
        assertEquals(message, narrowed.getMessage());
    }

    @Test
    void eachKindOfFailureIsNamed() {
        assertEquals("connection refused", ConnectFailures.describe(new ConnectException("abgelehnt")));
        assertEquals("its name does not resolve (db)", ConnectFailures.describe(new UnknownHostException("db")));
        assertEquals("TLS: unknown_ca", ConnectFailures.describe(new SSLHandshakeException("unknown_ca")));
        Throwable exhausted = ConnectFailures.narrow(new ConnectException("connect(..) failed with error(-99): ?"), 1);
        assertTrue(ConnectFailures.describe(exhausted).contains("no free source port"));
    }

    @Test
    void aShortTimeoutIsNoRefusal() {
        assertFalse(ConnectFailures.narrow(new ConnectTimeoutException("late"), 1) instanceof ConnectException);
    }
}
