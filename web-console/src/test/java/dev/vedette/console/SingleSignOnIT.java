package dev.vedette.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.console.access.Account;
import dev.vedette.console.access.UsersFile;
import dev.vedette.console.api.Role;
import dev.vedette.testkit.Certificates;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.RecordingLog;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.PemKeyCertOptions;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Single sign-on against a provider that can misbehave. The launcher's OidcProviderIT uses a certified one. */
@Timeout(300)
class SingleSignOnIT {

    private static final JsonObject OPS = JsonObject.of("roles", JsonArray.of("ops"));
    private static final Account ADMIN = Account.create("admin", Role.ADMINISTRATOR, "correct horse");

    @TempDir
    Path directory;

    private final Vertx vertx = Vertx.vertx();
    private final HttpClientAgent browser =
            vertx.createHttpClient(new HttpClientOptions().setTrustAll(true).setVerifyHost(false));
    private final MockProvider provider = new MockProvider();
    private final RecordingLog log = new RecordingLog();
    private String console = "";

    private record Response(int status, MultiMap headers, String body) {
        String location() {
            return headers.get("Location");
        }

        String cookies() {
            return String.join(
                    "; ",
                    headers.getAll("Set-Cookie").stream()
                            .map(cookie -> cookie.split(";")[0])
                            .toList());
        }
    }

    @AfterEach
    void close() {
        vertx.close().await();
    }

    private void start(AccessOptions.OpenId openId, Path... caFiles) throws IOException {
        Path users = directory.resolve("users");
        new UsersFile(users).put(ADMIN);
        ConsoleVerticle verticle = new ConsoleVerticle(
                new ConsoleOptions()
                        .withPort(0)
                        .withAllowedHosts(List.of("console.example.org"))
                        .withHistoryFile(directory.resolve("failovers.json").toString())
                        .withOutboundCaFiles(List.of(caFiles))
                        .withAccess(new AccessOptions(users, openId, null, false)),
                log);
        vertx.deployVerticle(verticle).await();
        console = "http://127.0.0.1:" + verticle.port();
    }

    private Response send(HttpMethod method, String url, String... headers) {
        RequestOptions options = new RequestOptions().setMethod(method).setAbsoluteURI(url);
        for (int i = 0; i < headers.length; i += 2) {
            options.putHeader(headers[i], headers[i + 1]);
        }
        return Future.<Response>future(done -> vertx.runOnContext(now -> browser.request(options)
                        .compose(request -> request.send().compose(SingleSignOnIT::read))
                        .onComplete(done)))
                .await();
    }

    private static Future<Response> read(HttpClientResponse response) {
        return response.body().map(body -> new Response(response.statusCode(), response.headers(), body.toString()));
    }

    private Response get(String url, String... headers) {
        return send(HttpMethod.GET, url, headers);
    }

    /** Logs in like a new browser. Returns "name role", or the page's query if the login was refused. */
    private String signOn() {
        log.drain();
        Response last = get(console + "/sso/login");
        if (last.location().startsWith("http")) {
            last = get(get(last.location()).location(), "Cookie", last.cookies());
        }
        JsonObject session = new JsonObject(
                get(console + "/api/session", "Cookie", last.cookies()).body());
        return (last.location().replaceFirst("^\\.\\./\\??", "") + session.getString("name") + " "
                        + session.getString("role"))
                .strip();
    }

    private void assertLogged(String text) {
        String lines = log.drain();
        assertTrue(lines.contains(text), lines);
        assertFalse(lines.contains(MockProvider.SECRET) || lines.contains("eyJ"), lines);
    }

    private void assertFails(String reason) {
        assertEquals("sso=failed", signOn(), reason);
        assertLogged(reason);
    }

    @Test
    void worksOnceTheProviderIsUpAndNamesAWrongSecret() throws IOException {
        provider.down = true;
        start(provider.start(vertx));
        assertFails("openid-configuration failed: HTTP status 503");
        provider.down = false;
        assertEquals("sso:ann operator", signOn());
        provider.secret = "another";
        assertFails("invalid_client; check --oidc-client-id");
    }

    @Test
    void sendsTheSecretInTheBodyIfTheProviderRequiresIt() throws IOException {
        provider.secretInBody = true;
        start(provider.start(vertx));
        assertEquals("sso:ann operator", signOn());
    }

    @Test
    void rejectsTokensOfOtherLoginsAndLogsTheClaim() throws IOException {
        start(provider.start(vertx));
        Map<String, String> words = Map.of("iss", "issuer", "aud", "audience", "nonce", "nonce");
        words.forEach((claim, word) -> {
            provider.claims = claims -> claims.put(claim, "another");
            assertFails(word);
        });
        for (String claim : List.of("iss", "aud", "nonce", "exp", "sub")) {
            provider.claims = claims -> claims.remove(claim);
            assertFails("(" + claim + ")");
        }
        provider.claims = claims -> claims.put("exp", 1000);
        assertFails("Expired");
        provider.claims =
                claims -> claims.put("aud", JsonArray.of("console", "other")).put("azp", "other");
        assertFails("azp");
    }

    @Test
    void rejectsForeignCallbacks() throws IOException {
        start(provider.start(vertx));
        Response login = get(console + "/sso/login");
        String callback = get(login.location()).location();
        assertEquals("../?sso=failed", get(callback).location());
        assertLogged("no login cookie");
        Map<String, String> reasons = Map.of(
                callback + "x",
                "state does not match",
                callback + "&iss=another",
                "another issuer",
                callback.replaceFirst("code=[^&]*", "error=access_denied&error_description=a%0Ab"),
                "access_denied (a b)");
        reasons.forEach((url, reason) -> {
            assertEquals("../?sso=failed", get(url, "Cookie", login.cookies()).location());
            assertLogged(reason);
        });
        assertEquals(
                "../?sso=failed",
                get(callback, "Cookie", get(console + "/sso/login").cookies()).location());
        assertEquals("../", get(callback, "Cookie", login.cookies()).location());
    }

    @ParameterizedTest
    @CsvSource({"RSA,RS256", "EC,ES256", "Ed25519,EdDSA"})
    void acceptsOnlyKeysThatArePublishedNow(String type, String algorithm) throws IOException {
        KeyPair old = MockProvider.newKey(type);
        KeyPair renewed = MockProvider.newKey(type);
        provider.algorithm = algorithm;
        start(provider.start(vertx));
        for (KeyPair key : List.of(old, renewed)) {
            provider.published = key;
            provider.signing = key;
            assertEquals("sso:ann operator", signOn());
        }
        provider.signing = old;
        assertFails("a key that the provider does not publish");
        provider.signing = new KeyPair(renewed.getPublic(), old.getPrivate());
        assertFails("invalid signature");
    }

    @Test
    void rejectsUnsignedTokensAndHmacUnlessListed() throws IOException {
        AccessOptions.OpenId openId = provider.start(vertx);
        start(openId);
        provider.algorithm = "none";
        assertFails("unsigned");
        provider.algorithm = "HS256";
        assertFails("uses HS256");
        provider.metadata = document -> document.put("id_token_signing_alg_values_supported", JsonArray.of("HS256"));
        start(openId);
        assertEquals("sso:ann operator", signOn());
    }

    @Test
    void checksTheDiscoveryDocument() throws IOException {
        AccessOptions.OpenId openId = provider.start(vertx);
        start(openId);
        provider.metadata = document -> document.put("issuer", openId.issuer() + "/other");
        assertFails("but --oidc-issuer is");
        provider.metadata = document -> document.put("token_endpoint", "ftp://localhost/token");
        assertFails("token_endpoint must use https");
        provider.metadata = document -> document.remove("jwks_uri");
        assertFails("jwks_uri");
        provider.metadata = document -> document.put("padding", "x".repeat(2 << 20));
        assertFails("larger than");
        provider.metadata =
                document -> document.put("issuer", openId.issuer() + "/").remove("userinfo_endpoint");
        provider.claims = claims -> claims.put("iss", openId.issuer() + "/");
        assertEquals("sso:ann operator", signOn());
    }

    @Test
    void readsClaimsFromUserInfoOfTheSameSubject() throws IOException {
        start(provider.start(vertx));
        provider.claims = claims -> List.of("realm", "preferred_username").forEach(claims::remove);
        assertEquals("sso=no-role", signOn());
        assertLogged("sso:17 (subject 17): the claim 'realm.roles' is missing");

        JsonObject info = JsonObject.of("sub", "17", "preferred_username", "bea", "realm", OPS);
        provider.userInfo = context -> context.json(info);
        assertEquals("sso:bea operator", signOn());
        String signed = provider.jwt(info);
        provider.userInfo = context -> context.end(signed);
        assertEquals("sso:bea operator", signOn());

        provider.userInfo = context -> context.end(signed.substring(0, signed.length() - 8) + "AAAAAAAA");
        assertFails("invalid signature");
        provider.userInfo = context -> context.end(provider.jwt(info.copy().put("aud", "another")));
        assertFails("wrong issuer or audience");
        provider.userInfo = context -> context.json(info.copy().put("sub", "18"));
        assertFails("subject 18 differs");
        provider.userInfo = context -> context.end();
        assertFails("UserInfo");
        provider.userInfo = context -> context.response().setStatusCode(500).end();
        assertFails("userinfo failed: HTTP status 500");
        provider.claims = unchanged -> {};
        assertEquals("sso:ann operator", signOn());
        assertLogged("used only the ID token");
    }

    @Test
    void theAuditLogTellsNamesakesApart() throws IOException {
        AccessOptions.OpenId openId = provider.start(vertx);
        provider.metadata = document -> document.remove("userinfo_endpoint");
        start(openId);
        signOn();
        provider.claims = claims -> claims.put("sub", "18");
        signOn();
        Eventually.equal(
                "the audit log",
                List.of("sso:ann " + openId.issuer() + " 17", "sso:ann " + openId.issuer() + " 18"),
                () -> Files.readAllLines(directory.resolve("console-audit.log")).stream()
                        .map(JsonObject::new)
                        .map(entry -> entry.getString("user") + " " + entry.getString("issuer") + " "
                                + entry.getString("subject"))
                        .toList());
    }

    private String callbackFor(String... headers) {
        String url = get(console + "/sso/login", headers).location();
        return URLDecoder.decode(url.replaceFirst(".*redirect_uri=([^&]*).*", "$1"), StandardCharsets.UTF_8)
                .replace("/sso/callback", "");
    }

    @Test
    void buildsTheCallbackFromForwardedHeaders() throws IOException {
        start(provider.start(vertx));
        String host = "console.example.org";
        assertEquals(console, callbackFor());
        assertEquals("https://" + host, callbackFor("Host", host, "X-Forwarded-Proto", "https"));
        assertEquals(
                "https://" + host,
                callbackFor("X-Forwarded-Host", host + ":443, inner", "X-Forwarded-Proto", "HTTPS, http"));
        assertEquals(
                "https://" + host, callbackFor("Host", host, "X-Forwarded-Proto", "https", "X-Forwarded-Port", "80"));
        assertEquals(
                "http://" + host + ":8443/redis",
                callbackFor("Host", host, "X-Forwarded-Port", "8443", "X-Forwarded-Prefix", "/redis/"));
        assertEquals(
                "https://" + host + ":8443",
                callbackFor("Forwarded", "for=\"[::1]\";Proto=https; host=\"" + host + ":8443\", host=inner"));
        for (String other : List.of("other.example.org", host + "@other", host + ":x", host + "/x", ":", "[")) {
            assertEquals(console, callbackFor("X-Forwarded-Host", other, "X-Forwarded-Prefix", "/a?b"));
            assertLogged("allow it with --allowed-host");
        }
        assertTrue(get(console + "/sso/login", "Forwarded", "proto=https")
                .headers()
                .get("Set-Cookie")
                .contains("Secure"));
    }

    @Test
    void thePageWorksBehindAProxyThatRewritesHost() throws IOException {
        start(provider.start(vertx));
        Map.of("console.example.org", 200, "other.example.org", 403)
                .forEach((host, status) -> assertEquals(
                        status,
                        send(
                                        HttpMethod.POST,
                                        console + "/api/logout",
                                        "Content-Type",
                                        "application/json",
                                        "Origin",
                                        "https://" + host,
                                        "Forwarded",
                                        "proto=https;host=" + host)
                                .status()));
        assertEquals(
                403,
                get(console + "/", "Host", "other.example.org", "X-Forwarded-Host", "localhost")
                        .status());
    }

    @Test
    void trustsAPrivateCaOnlyIfConfigured() throws Exception {
        Certificates certificates = Certificates.in(directory.resolve("ca")).issue("provider");
        AccessOptions.OpenId openId = provider.start(
                vertx,
                new HttpServerOptions()
                        .setSsl(true)
                        .setKeyCertOptions(new PemKeyCertOptions()
                                .setCertPath(
                                        certificates.certificate("provider").toString())
                                .setKeyPath(certificates.key("provider").toString())));
        start(openId);
        assertFails("--outbound-cacert");
        start(openId, certificates.authority());
        assertEquals("sso:ann operator", signOn());
    }
}
