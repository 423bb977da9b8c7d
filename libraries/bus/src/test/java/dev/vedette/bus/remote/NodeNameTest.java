package dev.vedette.bus.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeNameTest {

    @ParameterizedTest
    @CsvSource({
        "'',            '* -::*',                10.0.0.1,             10.0.0.1:26379",
        "'',            0.0.0.0,                 10.0.0.1,             10.0.0.1:26379",
        "'',            '::',                    10.0.0.1,             10.0.0.1:26379",
        "'',            '-::*',                  fd00:0:0:0:0:0:0:1%2, fd00::1:26379",
        "'',            127.0.0.1,               127.0.0.1,            127.0.0.1:26379",
        "'',            127.0.0.1,               10.0.0.1,             10.0.0.1:26379",
        "'',            '127.0.0.1 10.0.0.1',    10.0.0.1,             10.0.0.1:26379",
        "'',            '127.0.0.1 192.168.5.1', 10.0.0.1,             192.168.5.1:26379",
        "'',            '192.168.5.1 10.0.0.1',  10.0.0.1,             10.0.0.1:26379",
        "203.0.113.7,   0.0.0.0,                 10.0.0.1,             203.0.113.7:26379",
        "s1.example.org, '* -::*',               10.0.0.1,             s1.example.org:26379",
    })
    void isReachableAndOfOneHostOnly(String announced, String bind, String memberHost, String name) {
        List<String> addresses = Arrays.asList(bind.split(" "));
        assertEquals(name, NodeName.of(announced, addresses, memberHost, 26379));
    }
}
