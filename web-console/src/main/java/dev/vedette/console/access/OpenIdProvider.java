package dev.vedette.console.access;

import dev.vedette.console.AccessOptions;
import dev.vedette.console.api.Refusal;
import dev.vedette.console.api.Role;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.auth.JWTOptions;
import io.vertx.ext.auth.oauth2.OAuth2Auth;
import io.vertx.ext.auth.oauth2.OAuth2AuthorizationURL;
import io.vertx.ext.auth.oauth2.OAuth2FlowType;
import io.vertx.ext.auth.oauth2.OAuth2Options;
import io.vertx.ext.auth.oauth2.Oauth2Credentials;
import io.vertx.ext.auth.oauth2.providers.OpenIDConnectAuth;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * OpenID Connect's authorization code flow with PKCE. The provider is discovered at the first login, so the console
 * starts and takes passwords while it is down.
 */
final class OpenIdProvider {

    private static final int TIMEOUT_SECONDS = 15;
    private static final int CLOCK_LEEWAY_SECONDS = 60;

    /** One login under way. State and nonce derive from the PKCE verifier, which the browser keeps in a cookie. */
    record Attempt(String verifier, String redirectUrl) {
        String state() {
            return Tokens.sha256("state " + verifier);
        }

        String nonce() {
            return Tokens.sha256("nonce " + verifier);
        }
    }

    /** Whom the provider vouches for; without a role if no claim grants one. */
    record Identity(String name, Optional<Role> role) {}

    private final Vertx vertx;
    private final AccessOptions.OpenId options;
    private final LongSupplier clock;
    private @Nullable Future<OAuth2Auth> discovered;

    OpenIdProvider(Vertx vertx, AccessOptions.OpenId options, LongSupplier clock) {
        this.vertx = vertx;
        this.options = options;
        this.clock = clock;
    }

    Future<String> loginUrl(Attempt attempt) {
        return client().map(client -> client.authorizeURL(new OAuth2AuthorizationURL()
                .setRedirectUri(attempt.redirectUrl())
                .setState(attempt.state())
                .setScopes(Stream.concat(Stream.of("openid"), options.scopes().stream())
                        .distinct()
                        .toList())
                .putAdditionalParameter("nonce", attempt.nonce())
                .putAdditionalParameter("code_challenge", Tokens.sha256(attempt.verifier()))
                .putAdditionalParameter("code_challenge_method", "S256")));
    }

    Future<Identity> redeem(Attempt attempt, String code) {
        Oauth2Credentials credentials = new Oauth2Credentials()
                .setFlow(OAuth2FlowType.AUTH_CODE)
                .setCode(code)
                .setCodeVerifier(attempt.verifier())
                .setRedirectUri(attempt.redirectUrl());
        // The keys are fetched for each login: logins are rare, and providers rotate keys.
        return client().compose(client -> client.jWKSet().compose(keys -> client.authenticate(credentials)))
                .timeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .map(user -> identity(checked(user.attributes().getJsonObject("idToken"), attempt)));
    }

    private Future<OAuth2Auth> client() {
        if (discovered == null || discovered.failed()) {
            OAuth2Options client = new OAuth2Options()
                    .setSite(options.issuer())
                    .setClientId(options.clientId())
                    .setJWTOptions(new JWTOptions().setLeeway(CLOCK_LEEWAY_SECONDS))
                    .setHttpClientOptions(new HttpClientOptions().setIdleTimeout(TIMEOUT_SECONDS));
            if (!options.clientSecret().isEmpty()) {
                client.setClientSecret(options.clientSecret());
            }
            discovered = OpenIDConnectAuth.discover(vertx, client).timeout(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        }
        return discovered;
    }

    /** vertx-auth does not fail on an ID token that it cannot verify; it leaves the claims out. */
    private JsonObject checked(@Nullable JsonObject claims, Attempt attempt) {
        if (claims == null || !(claims.getValue("sub") instanceof String)) {
            throw new Refusal(401, "the ID token is missing, or its signature, issuer or audience is wrong");
        }
        if (!values(claims.getValue("aud")).contains(options.clientId())
                || !attempt.nonce().equals(claims.getValue("nonce"))) {
            throw new Refusal(401, "the ID token is meant for another login");
        }
        if (claims.getLong("exp", 0L) + CLOCK_LEEWAY_SECONDS < clock.getAsLong() / 1000) {
            throw new Refusal(401, "the ID token has expired");
        }
        return claims;
    }

    private Identity identity(JsonObject claims) {
        String name = Stream.of("preferred_username", "email", "sub")
                .flatMap(claim -> values(claims.getValue(claim)).stream())
                .findFirst()
                .orElseThrow();
        boolean unverified =
                options.roleClaim().equals("email") && !Boolean.TRUE.equals(claims.getValue("email_verified"));
        List<String> held = unverified ? List.of() : claim(claims, options.roleClaim());
        return new Identity(
                "sso:" + name,
                options.roles().entrySet().stream()
                        .filter(grant -> grant.getKey().equals("*") || held.contains(grant.getKey()))
                        .map(Map.Entry::getValue)
                        .max(Comparator.naturalOrder()));
    }

    private static List<String> claim(JsonObject claims, String path) {
        String[] steps = path.split("\\.", 2);
        return steps.length == 2 && claims.getValue(steps[0]) instanceof JsonObject inner
                ? claim(inner, steps[1])
                : values(claims.getValue(path));
    }

    private static List<String> values(@Nullable Object claim) {
        return switch (claim) {
            case String one -> List.of(one);
            case JsonArray many -> many.stream().map(String::valueOf).toList();
            case null, default -> List.of();
        };
    }
}
