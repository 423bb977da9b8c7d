package dev.vedette.console.access;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.console.ConsoleOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

class PublicAddressTest {

    private static final ConsoleOptions OPTIONS = new ConsoleOptions().withAllowedHosts(List.of("allowed"));

    @Provide
    Arbitrary<Map<String, String>> headers() {
        Arbitrary<String> values = Arbitraries.of(
                        "allowed",
                        "other",
                        "https",
                        "host=",
                        "proto=",
                        "[::1]",
                        "443",
                        "99999999999",
                        "8",
                        ":",
                        ";",
                        ",",
                        "=",
                        "\"",
                        "/",
                        "..",
                        "@",
                        "?",
                        "%",
                        "%4",
                        " ",
                        "[",
                        "]",
                        "é")
                .list()
                .ofMaxSize(5)
                .map(parts -> String.join("", parts));
        return Arbitraries.maps(
                        Arbitraries.of(
                                "Forwarded",
                                "X-Forwarded-Host",
                                "X-Forwarded-Proto",
                                "X-Forwarded-Port",
                                "X-Forwarded-Prefix"),
                        values)
                .ofMaxSize(5);
    }

    @Property(seed = "1", tries = 5000)
    void noHeadersLeadToAnotherHost(@ForAll("headers") Map<String, String> headers) {
        HttpServerRequest request = (HttpServerRequest) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {HttpServerRequest.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "isSSL" -> false;
                    case "authority" -> HostAndPort.create("localhost", -1);
                    default -> headers.get(String.valueOf(arguments[0]));
                });
        PublicAddress address = PublicAddress.of(request, OPTIONS);
        String url = address.origin() + address.prefix();
        assertTrue(url.matches("https?://(localhost|allowed|\\[::1])(:\\d{1,5})?(/[\\w/]*)?"), url);
    }
}
