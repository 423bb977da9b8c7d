package dev.vedette.console;

import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.RSAKey;
import dev.vedette.console.api.Role;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * An OpenID provider that logs every user in as ann, and misbehaves on request. It checks the secret, redirect URL and
 * PKCE.
 */
final class MockProvider {

    /** Has characters that form encoding changes, and is long enough for HS256. */
    static final String SECRET = "q1+Zr/8w==%41: a secret of 32 bytes or more";

    /** Changes the claims of the next ID tokens. */
    volatile Consumer<JsonObject> claims = unchanged -> {};

    /** Changes the discovery document. */
    volatile Consumer<JsonObject> metadata = unchanged -> {};

    volatile Consumer<RoutingContext> userInfo = context -> context.json(JsonObject.of("sub", "17"));
    volatile KeyPair published = newKey("RSA");
    volatile KeyPair signing = published;
    volatile String algorithm = "RS256";
    volatile String secret = SECRET;
    volatile boolean secretInBody;
    volatile boolean down;

    private final Map<String, MultiMap> codes = new ConcurrentHashMap<>();
    private volatile String issuer = "";

    static KeyPair newKey(String type) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(type);
            if (!type.equals("Ed25519")) {
                generator.initialize(type.equals("RSA") ? 2048 : 256);
            }
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    AccessOptions.OpenId start(Vertx vertx) {
        return start(vertx, new HttpServerOptions());
    }

    /** Listens, and returns the options of a console that uses it. To a browser, localhost is another site than 127.0.0.1. */
    AccessOptions.OpenId start(Vertx vertx, HttpServerOptions server) {
        Router router = Router.router(vertx);
        router.route().handler(BodyHandler.create(false)).handler(context -> {
            if (down) {
                context.response().setStatusCode(503).end();
            } else {
                context.next();
            }
        });
        router.get("/.well-known/openid-configuration").handler(context -> {
            JsonObject document = new JsonObject()
                    .put("issuer", issuer)
                    .put("authorization_endpoint", issuer + "/authorize")
                    .put("token_endpoint", issuer + "/token")
                    .put("userinfo_endpoint", issuer + "/userinfo")
                    .put("jwks_uri", issuer + "/keys");
            if (secretInBody) {
                document.put("token_endpoint_auth_methods_supported", JsonArray.of("client_secret_post"));
            }
            metadata.accept(document);
            context.json(document);
        });
        router.get("/keys").handler(context -> context.json(JsonObject.of("keys", JsonArray.of(publishedKey()))));
        router.get("/authorize").handler(context -> {
            MultiMap asked = context.queryParams();
            String code = UUID.randomUUID().toString();
            codes.put(code, asked);
            context.redirect(asked.get("redirect_uri") + "?code=" + code + "&state=" + asked.get("state"));
        });
        router.post("/token").handler(this::token);
        router.get("/userinfo").handler(context -> {
            if ("Bearer opaque".equals(context.request().getHeader("Authorization"))) {
                userInfo.accept(context);
            } else {
                context.response().setStatusCode(401).end();
            }
        });
        issuer = (server.isSsl() ? "https" : "http") + "://localhost:"
                + vertx.createHttpServer(server)
                        .requestHandler(router)
                        .listen(0, "127.0.0.1")
                        .await()
                        .actualPort();
        return new AccessOptions.OpenId(
                issuer,
                "console",
                SECRET,
                "",
                List.of("profile"),
                "realm.roles",
                Map.of("staff", Role.VIEWER, "ops", Role.OPERATOR));
    }

    private JsonObject publishedKey() {
        byte[] encoded = published.getPublic().getEncoded();
        JsonObject key = switch (published.getPublic()) {
            case RSAPublicKey rsa ->
                new JsonObject(new RSAKey.Builder(rsa).build().toJSONString());
            case ECPublicKey ec ->
                new JsonObject(new ECKey.Builder(Curve.P_256, ec).build().toJSONString());
            default ->
                JsonObject.of("kty", "OKP", "crv", "Ed25519")
                        .put("x", text(Arrays.copyOfRange(encoded, encoded.length - 32, encoded.length)));
        };
        return key.put("kid", keyId(published));
    }

    private void token(RoutingContext context) {
        MultiMap form = context.request().formAttributes();
        if (!secret.equals(secretInBody ? form.get("client_secret") : basicSecret(context))) {
            context.response().setStatusCode(401);
            context.json(JsonObject.of("error", "invalid_client"));
            return;
        }
        MultiMap asked = codes.remove(form.get("code"));
        if (asked == null
                || !challenge(form.get("code_verifier")).equals(asked.get("code_challenge"))
                || !asked.get("redirect_uri").equals(form.get("redirect_uri"))
                || !asked.get("scope").equals("openid profile")) {
            context.response().setStatusCode(400);
            context.json(JsonObject.of("error", "invalid_grant"));
            return;
        }
        long now = Instant.now().getEpochSecond();
        JsonObject payload = new JsonObject()
                .put("iss", issuer)
                .put("aud", "console")
                .put("sub", "17")
                .put("iat", now)
                .put("exp", now + 600)
                .put("nonce", asked.get("nonce"))
                .put("preferred_username", "ann")
                .put("realm", JsonObject.of("roles", JsonArray.of("staff", "ops")));
        claims.accept(payload);
        context.json(JsonObject.of("access_token", "opaque", "token_type", "Bearer", "id_token", jwt(payload)));
    }

    /** RFC 6749, 2.3.1: the client ID and the secret are form-encoded. */
    private static @Nullable String basicSecret(RoutingContext context) {
        String header = context.request().getHeader("Authorization");
        if (header == null) {
            return null;
        }
        String credentials = new String(Base64.getDecoder().decode(header.substring(6)), StandardCharsets.UTF_8);
        return URLDecoder.decode(credentials.replaceFirst("^console:", ""), StandardCharsets.UTF_8);
    }

    String jwt(JsonObject payload) {
        String signed =
                text(bytes(JsonObject.of("alg", algorithm, "kid", keyId(signing))
                                .encode())) + "." + text(bytes(payload.encode()));
        try {
            return signed + "." + (algorithm.equals("none") ? "" : text(signature(bytes(signed))));
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    private byte[] signature(byte[] content) throws GeneralSecurityException {
        if (algorithm.equals("HS256")) {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(bytes(SECRET), "HmacSHA256"));
            return mac.doFinal(content);
        }
        Signature signature = Signature.getInstance(
                switch (algorithm) {
                    case "RS256" -> "SHA256withRSA";
                    case "ES256" -> "SHA256withECDSAinP1363Format";
                    default -> "Ed25519";
                });
        signature.initSign(signing.getPrivate());
        signature.update(content);
        return signature.sign();
    }

    private static String challenge(String verifier) {
        try {
            return text(MessageDigest.getInstance("SHA-256").digest(bytes(verifier)));
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    private static String keyId(KeyPair key) {
        return "key" + Arrays.hashCode(key.getPublic().getEncoded());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String text(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
