package dev.vedette.console.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.console.api.Caller;
import dev.vedette.console.api.Role;
import dev.vedette.console.api.UserId;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import io.vertx.junit5.VertxExtension;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class BrowserLoginsIT {

    private static final String NO_COOKIE = "other=1";

    private final AtomicLong nowMillis = new AtomicLong();

    @AutoClose
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private int port;

    @BeforeEach
    void start(Vertx vertx) {
        BrowserLogins logins = new BrowserLogins(vertx, nowMillis::get);
        Router router = Router.router(vertx);
        router.route().handler(logins::attachSession).handler(logins::discardIfUnused);
        router.get("/login/:name/:subject").handler(context -> {
            UserId user = new UserId(context.pathParam("name"), "https://issuer", context.pathParam("subject"));
            logins.begin(context, user, () -> Optional.of(new Caller(user, Role.VIEWER)));
            context.end();
        });
        router.get("/who")
                .handler(context -> context.end(
                        logins.caller(context).get().map(Caller::name).orElse("nobody")));
        port = vertx.createHttpServer()
                .requestHandler(router)
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
    }

    private HttpResponse<String> get(String path, String... headers) throws Exception {
        return http.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                        .headers(headers)
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private String logIn(String nameAndSubject, String cookie) throws Exception {
        return get("/login/" + nameAndSubject, "Cookie", cookie)
                .headers()
                .firstValue("Set-Cookie")
                .orElseThrow()
                .split(";", 2)[0];
    }

    private String who(String cookie) throws Exception {
        return get("/who", "Cookie", cookie).body();
    }

    @Test
    void aSessionEndsHoweverMuchItIsUsed() throws Exception {
        String cookie = logIn("ann/1", NO_COOKIE);
        nowMillis.set(BrowserLogins.LIFETIME_MILLIS - 1);
        assertEquals("ann", who(cookie));
        nowMillis.incrementAndGet();
        assertEquals("nobody", who(cookie));
    }

    @Test
    void manyLoginsPushOutOnlyTheSessionsOfThatSubject() throws Exception {
        String namesake = logIn("ann/1", NO_COOKIE);
        String renamed = logIn("bea/2", NO_COOKIE);
        for (int i = 0; i < BrowserLogins.PER_USER_MAX; i++) {
            assertEquals("bea", who(renamed));
            assertEquals("ann", who(logIn("ann/2", NO_COOKIE)));
        }
        assertEquals("nobody", who(renamed));
        assertEquals("ann", who(namesake));
    }

    @Test
    void aLoginReplacesTheSessionId() throws Exception {
        String planted = logIn("eve/1", NO_COOKIE);
        String cookie = logIn("ann/2", planted);
        assertNotEquals(planted, cookie);
        assertEquals(List.of("nobody", "ann"), List.of(who(planted), who(cookie)));
        assertEquals("ann", who(logIn("ann/2", planted)), "an outdated cookie does not prevent a login");
    }

    @Test
    void onlyALoginSetsACookieAndScriptsCannotReadIt() throws Exception {
        assertEquals(List.of(), get("/who", "Cookie", NO_COOKIE).headers().allValues("Set-Cookie"));
        String cookie = get("/login/ann/1", "X-Forwarded-Proto", "https")
                .headers()
                .firstValue("Set-Cookie")
                .orElseThrow()
                .toLowerCase(Locale.ROOT);
        for (String part : List.of("vedette-session-" + port + "=", "; secure", "; httponly", "; samesite=lax")) {
            assertTrue(cookie.contains(part), cookie);
        }
    }
}
