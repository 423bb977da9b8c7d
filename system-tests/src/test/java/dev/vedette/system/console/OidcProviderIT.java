package dev.vedette.system.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Certificates;
import dev.vedette.testkit.Checkout;
import dev.vedette.testkit.LongRound;
import dev.vedette.testkit.NpmProject;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.wire.tls.TrustedCas;
import io.vertx.core.json.JsonObject;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Logs in to vedette-console through npm's oidc-provider, a certified OpenID provider, which runs behind a private CA. */
@Timeout(600)
class OidcProviderIT {

    private static final String SECRET = "q1+Zr/8w==%41:x";

    @TempDir
    Path directory;

    private final int providerPort = Ports.reserve();
    private final int consolePort = Ports.reserve();
    private final String consoleUrl = "http://127.0.0.1:" + consolePort;

    @Test
    @LongRound("the public client, SingleSignOnIT")
    void aConfidentialClientWithSslCertFile() throws Exception {
        Path secret = Files.writeString(directory.resolve("secret"), SECRET + "\n");
        try (RunningProgram provider = provider();
                RunningProgram console = console(
                        "SSL_CERT_FILE=" + ca(),
                        "--oidc-client-id=confidential",
                        "--oidc-client-secret-file=" + secret)) {
            assertEquals("sso:ann administrator", logIn("ann"), console.out() + provider.err());
            assertEquals("", logIn("bob"));
            console.awaitOutput(
                    "refused sso:bob (subject id-bob): no --oidc-role matches the claim 'groups', which has the values [guests]");
            assertEquals("", console.err());
        }
    }

    @Test
    void aPublicClientWithTheCaOptionAndSignedUserInfo() throws Exception {
        try (RunningProgram provider = provider();
                RunningProgram console =
                        console("SSL_CERT_FILE=", "--oidc-client-id=public", "--outbound-cacert=" + ca())) {
            assertEquals("sso:ann administrator", logIn("ann"), console.out() + provider.err());
        }
    }

    @Test
    void anUnusableCaFileIsAUsageError() throws Exception {
        Path file = Files.writeString(directory.resolve("empty.pem"), "");
        try (RunningProgram console = Program.bin("vedette-console", "--outbound-cacert=" + file)
                .in(directory)
                .start()) {
            assertEquals(2, console.awaitExit());
            assertTrue(console.err().contains(file + " contains no certificate"), console.err());
        }
    }

    private Path ca() {
        return directory.resolve("provider/ca.crt");
    }

    private RunningProgram provider() throws Exception {
        Path home = directory.resolve("provider");
        Certificates certificates = Certificates.in(home).issue("provider");
        return ready(
                "listening",
                Program.of(
                                "node",
                                NpmProject.install("oidc-provider", "provider.js")
                                        .toString(),
                                Integer.toString(providerPort),
                                certificates.certificate("provider").toString(),
                                certificates.key("provider").toString(),
                                consoleUrl + "/sso/callback",
                                SECRET)
                        .in(home)
                        .start());
    }

    private RunningProgram console(String variable, String... flags) throws Exception {
        List<String> arguments = new ArrayList<>(List.of(
                variable,
                Checkout.bin("vedette-console").toString(),
                "--port=" + consolePort,
                "--node=127.0.0.1:" + Ports.reserve(),
                "--oidc-issuer=https://127.0.0.1:" + providerPort,
                "--oidc-scopes=profile,groups",
                "--oidc-role=staff=viewer",
                "--oidc-role=dba=administrator"));
        arguments.addAll(List.of(flags));
        return ready("Console is at", Program.of("env", arguments).in(directory).start());
    }

    private static RunningProgram ready(String output, RunningProgram program) {
        try {
            program.awaitOutput(output);
            return program;
        } catch (RuntimeException | AssertionError e) {
            program.close();
            throw e;
        }
    }

    /** Follows the redirects like a new browser, and returns the session's name and role. */
    private String logIn(String user) throws Exception {
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, TrustedCas.load(List.of(ca()), Map.of(), warning -> {}).getTrustManagers(), null);
        try (HttpClient browser = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(tls)
                .cookieHandler(new CookieManager())
                .build()) {
            Optional<URI> next = Optional.of(URI.create(consoleUrl + "/sso/login"));
            for (int hops = 0; next.isPresent() && hops < 10; hops++) {
                URI url = next.get();
                next = get(browser, url.getPath().startsWith("/interaction/") ? URI.create(url + "?user=" + user) : url)
                        .headers()
                        .firstValue("Location")
                        .map(url::resolve);
            }
            JsonObject session = new JsonObject(
                    get(browser, URI.create(consoleUrl + "/api/session")).body());
            return (session.getString("name") + " " + session.getString("role")).strip();
        }
    }

    private static HttpResponse<String> get(HttpClient browser, URI url) throws Exception {
        return browser.send(HttpRequest.newBuilder(url).build(), HttpResponse.BodyHandlers.ofString());
    }
}
