package dev.vedette.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostPortTest {

    @ParameterizedTest
    @CsvSource({
        "0:0:0:0:0:0:0:1:7, [::1]:7",
        "[0:0:0:0:0:0:0:1]:7, [::1]:7",
        "FD00:0:0:1:0:0:0:A:7, [fd00:0:0:1::a]:7",
        "[fe80:0:0:0:0:0:0:1%eth0]:7, [fe80::1%eth0]:7",
        "[::ffff:10.0.0.1]:7, 10.0.0.1:7",
        "Redis.example:7, Redis.example:7",
        ":7, :7"
    })
    void printsOneFormOfEachAddress(String text, String expected) {
        assertEquals(expected, HostPort.parse(text).bracketed());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "7", "host", "host:", "host:-1", "host:65536", "[::1]"})
    void refusesTextWithoutAPort(String text) {
        assertNull(HostPort.parseOrNull(text));
    }

    @Test
    void everySpellingOfARandomAddressIsEqual() throws UnknownHostException {
        Random random = new Random(1);
        for (int i = 0; i < 2000; i++) {
            byte[] bytes = new byte[random.nextInt(4) == 0 ? 4 : 16];
            random.ints(random.nextInt(6), 0, bytes.length).forEach(at -> bytes[at] = (byte) random.nextInt());
            InetAddress ip = InetAddress.getByAddress(bytes);
            HostPort address = HostPort.of(SocketAddress.inetSocketAddress(new InetSocketAddress(ip, i)));
            assertEquals(ip, InetAddress.ofLiteral(address.host()));
            assertEquals(address, HostPort.parse(address.toString()));
            assertEquals(address, HostPort.parse(address.bracketed().toUpperCase(Locale.ROOT)));
            assertEquals(address, HostPort.parse(ip.getHostAddress() + ":" + i));
        }
    }

    @Test
    void randomTextIsRefusedOrParsesAgain() {
        Random random = new Random(1);
        String alphabet = "::[]%.0f1";
        for (int i = 0; i < 50_000; i++) {
            StringBuilder text = new StringBuilder();
            random.ints(random.nextInt(12), 0, alphabet.length()).forEach(at -> text.append(alphabet.charAt(at)));
            HostPort address = HostPort.parseOrNull(text.toString());
            if (address != null) {
                assertEquals(address, HostPort.parse(address.toString()), text.toString());
            }
        }
    }

    @Test
    void distinguishesIpAddressesFromNames() {
        for (String ip : List.of("10.0.0.1", "::1", "[::1]", "::ffff:10.0.0.1", "2001:DB8:0:0:0:0:0:1")) {
            assertTrue(HostPort.isIp(ip), ip);
            assertEquals(InetAddress.ofLiteral(ip), HostPort.ipOrNull(ip));
        }
        for (String name : List.of("", "db", "1", "10.0.1", "10.0.0.256", "10.0.0.1.example", "abc", ":", "db:1")) {
            assertFalse(HostPort.isIp(name), name);
            assertNull(HostPort.ipOrNull(name));
        }
        assertTrue(HostPort.isLoopback("0:0:0:0:0:0:0:1"));
        assertFalse(HostPort.isLoopback("127.0.0.1.example"));
    }
}
