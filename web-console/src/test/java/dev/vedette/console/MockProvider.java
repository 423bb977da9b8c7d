package dev.vedette.console;

import dev.vedette.console.api.Role;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** An OpenID provider that logs everybody in as ann. It checks the client's secret, redirect URL and PKCE. */
final class MockProvider {

    /** Changes the claims of the next ID tokens. */
    volatile Consumer<JsonObject> claims = unchanged -> {};

    volatile KeyPair published = newKey();
    volatile KeyPair signing = published;
    volatile boolean unsigned;
    volatile boolean down;

    private final Map<String, MultiMap> codes = new ConcurrentHashMap<>();
    private volatile String issuer = "";

    static KeyPair newKey() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(2048);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    /** Listens, and returns the options of a console that uses it. To a browser, localhost is another site than 127.0.0.1. */
    AccessOptions.OpenId start(Vertx vertx) {
        Router router = Router.router(vertx);
        router.route().handler(BodyHandler.create(false)).handler(context -> {
            if (down) {
                context.response().setStatusCode(503).end();
            } else {
                context.next();
            }
        });
        router.get("/.well-known/openid-configuration")
                .handler(context -> context.json(JsonObject.of(
                        "issuer",
                        issuer,
                        "authorization_endpoint",
                        issuer + "/authorize",
                        "token_endpoint",
                        issuer + "/token",
                        "jwks_uri",
                        issuer + "/keys")));
        router.get("/keys")
                .handler(context -> context.json(JsonObject.of(
                        "keys",
                        JsonArray.of(JsonObject.of(
                                "kty",
                                "RSA",
                                "alg",
                                "RS256",
                                "use",
                                "sig",
                                "kid",
                                keyId(),
                                "e",
                                "AQAB",
                                "n",
                                text(((RSAPublicKey) published.getPublic())
                                        .getModulus()
                                        .toByteArray()))))));
        router.get("/authorize").handler(context -> {
            MultiMap asked = context.queryParams();
            String code = UUID.randomUUID().toString();
            codes.put(code, asked);
            context.redirect(asked.get("redirect_uri") + "?code=" + code + "&state=" + asked.get("state"));
        });
        router.post("/token").handler(context -> {
            try {
                token(context);
            } catch (GeneralSecurityException e) {
                context.fail(e);
            }
        });
        issuer = "http://localhost:"
                + vertx.createHttpServer()
                        .requestHandler(router)
                        .listen(0, "127.0.0.1")
                        .await()
                        .actualPort();
        return new AccessOptions.OpenId(
                issuer,
                "console",
                "secret",
                "",
                List.of("profile"),
                "realm.roles",
                Map.of("staff", Role.VIEWER, "ops", Role.OPERATOR));
    }

    private void token(RoutingContext context) throws GeneralSecurityException {
        MultiMap form = context.request().formAttributes();
        MultiMap asked = codes.remove(form.get("code"));
        String challenge = text(MessageDigest.getInstance("SHA-256").digest(bytes(form.get("code_verifier"))));
        String client = "Basic " + Base64.getEncoder().encodeToString(bytes("console:secret"));
        if (asked == null
                || !challenge.equals(asked.get("code_challenge"))
                || !asked.get("redirect_uri").equals(form.get("redirect_uri"))
                || !asked.get("scope").equals("openid profile")
                || !client.equals(context.request().getHeader("Authorization"))) {
            context.response().setStatusCode(400);
            context.json(JsonObject.of("error", "invalid_grant"));
            return;
        }
        long now = Instant.now().getEpochSecond();
        JsonObject payload = JsonObject.of(
                "iss",
                issuer,
                "aud",
                "console",
                "sub",
                "17",
                "iat",
                now,
                "exp",
                now + 600,
                "nonce",
                asked.get("nonce"),
                "preferred_username",
                "ann",
                "realm",
                JsonObject.of("roles", JsonArray.of("staff", "ops")));
        claims.accept(payload);
        String signed = text(bytes(JsonObject.of("alg", unsigned ? "none" : "RS256", "kid", keyId())
                        .encode())) + "." + text(bytes(payload.encode()));
        Signature signature = Signature.getInstance("SHA256withRSA");
        signature.initSign(signing.getPrivate());
        signature.update(bytes(signed));
        context.json(JsonObject.of(
                "access_token",
                "opaque",
                "token_type",
                "Bearer",
                "expires_in",
                600,
                "id_token",
                signed + "." + (unsigned ? "" : text(signature.sign()))));
    }

    private String keyId() {
        return "key" + published.getPublic().hashCode();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String text(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
