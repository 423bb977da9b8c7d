package dev.vedette.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TrustedHostsTest {

    @ParameterizedTest
    @CsvSource({
        "192.0.2.1:6379, true",
        "192.0.2.2:6379, false",
        "127.0.0.1:6379, false",
        "198.51.100.127:1, true",
        "198.51.100.128:1, false",
        "[2001:db8:0::5]:1, true",
        "2001:db8::5:1, true",
        "2001:db9::5:1, false",
        "DB-1.prod.example:1, true",
        "db-1.notprod.example:1, false",
        "db.prod.example.invalid:1, false",
        "single:1, true",
        "198.51.100.1.example:1, false",
        "3325256705:1, false",
        "192.0.513:1, false",
        "no port, false"
    })
    void onlyNamedAndMatchingHostsAreTrusted(String address, boolean expected) {
        TrustedHosts trusted =
                new TrustedHosts(List.of("198.51.100.0/25", "2001:db8::/32", "*.prod.example", "Single"));
        trusted.add("192.0.2.1:26379");

        assertEquals(expected, trusted.includes(address));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "10.0.0.0/33", "10.0.0.0/", "host/8", "host:6379", "*example", "a b"})
    void aMalformedPatternIsRefused(String pattern) {
        assertThrows(IllegalArgumentException.class, () -> TrustedHosts.check(pattern));
    }
}
