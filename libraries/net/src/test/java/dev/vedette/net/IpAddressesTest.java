package dev.vedette.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertx.core.net.SocketAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IpAddressesTest {

    @ParameterizedTest
    @CsvSource({
        "0:0:0:0:0:0:0:1, ::1",
        "[0:0:0:0:0:0:0:1], ::1",
        "FD00:0:0:1:0:0:0:A, fd00:0:0:1::a",
        "10.0.0.1, 10.0.0.1",
        "redis.example, redis.example",
        "not:an:address, not:an:address"
    })
    void printsOneFormOfEachAddress(String host, String expected) {
        assertEquals(expected, IpAddresses.canonical(host));
    }

    @ParameterizedTest
    @CsvSource({"::1, [::1]:7", "127.0.0.1, 127.0.0.1:7"})
    void addsAndRemovesThePort(String ip, String expected) {
        assertEquals(expected, IpAddresses.withPort(SocketAddress.inetSocketAddress(new InetSocketAddress(ip, 7))));
        assertEquals(ip, IpAddresses.withoutPort(expected));
    }
}
