package dev.vedette.testkit;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static java.util.Map.entry;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The ArchUnit rule that forbids client sockets outside the client library. It reads its exceptions from the ADR. */
public final class ClientSockets {

    private static final String ADR = "docs/internals/adr/0021-one-client-library.md";
    private static final Pattern LISTED_CLASS = Pattern.compile("`((?:[a-z0-9]+\\.)+[A-Z]\\w+)`");

    /** For each type and its subtypes, a pattern for the members that open a client socket. */
    private static final Map<String, Pattern> SOCKETS = Map.ofEntries(
            entry("java.net.Socket", Pattern.compile("<init>|connect")),
            entry("java.net.URL", Pattern.compile("openConnection")),
            entry("java.net.http.HttpClient", Pattern.compile("newHttpClient|newBuilder")),
            entry("java.nio.channels.SocketChannel", Pattern.compile("open|connect")),
            entry("java.nio.channels.AsynchronousSocketChannel", Pattern.compile("open|connect")),
            entry("java.nio.channels.spi.SelectorProvider", Pattern.compile("openSocketChannel")),
            entry("javax.net.SocketFactory", Pattern.compile("createSocket")),
            entry("io.netty.bootstrap.Bootstrap", Pattern.compile("<init>|connect")),
            entry("io.netty.channel.Channel", Pattern.compile("connect")),
            entry("io.vertx.core.Vertx", Pattern.compile("create\\w+Client|\\w+ClientBuilder")),
            entry("io.vertx.core.net.NetClient", Pattern.compile("<init>|connect\\w*")),
            entry("io.vertx.redis.client.Redis", Pattern.compile("<init>|create\\w*Client|connect")));

    /** The same for Vedette's own ways to get a raw byte stream. */
    private static final Map<String, Pattern> RAW_STREAMS = Map.of(
            "dev.vedette.socket.RawConnection",
            Pattern.compile("open|loopback|unix"),
            "dev.vedette.client.Client",
            Pattern.compile("openSocket"));

    private ClientSockets() {}

    /** Throws an {@link AssertionError} that lists the violations. */
    public static void check(JavaClasses classes) {
        List<String> rawUsers = listedUnder("Raw streams");
        List<String> socketUsers = listedUnder("Own sockets");
        noClasses()
                .that()
                .resideOutsideOfPackages("dev.vedette.client", "dev.vedette.socket")
                .should()
                .accessTargetWhere(describe(
                        "the target opens a client socket",
                        access -> violates(access, SOCKETS, socketUsers) || violates(access, RAW_STREAMS, rawUsers)))
                .because("connections go through the client library, unless " + ADR + " lists the class")
                .check(classes);
    }

    private static boolean violates(JavaAccess<?> access, Map<String, Pattern> openers, List<String> exempt) {
        return openers.entrySet().stream()
                        .anyMatch(opener ->
                                opener.getValue().matcher(access.getName()).matches()
                                        && access.getTargetOwner().isAssignableTo(opener.getKey()))
                && !exempt.contains(access.getOriginOwner().getName().replaceFirst("\\$.*", ""));
    }

    private static List<String> listedUnder(String heading) {
        try (Stream<String> lines = Files.lines(Checkout.file(ADR))) {
            return lines.dropWhile(line -> !line.equals("### " + heading))
                    .skip(1)
                    .takeWhile(line -> !line.startsWith("#"))
                    .flatMap(line -> LISTED_CLASS.matcher(line).results())
                    .map(name -> "dev.vedette." + name.group(1))
                    .toList();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
