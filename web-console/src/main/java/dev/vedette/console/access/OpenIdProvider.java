package dev.vedette.console.access;

import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.JWTParser;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.UserInfoRequest;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import dev.vedette.console.settings.OpenIdSettings;
import io.vertx.core.Future;
import java.net.URI;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs OpenID Connect's authorization code flow with PKCE. Discovery waits for the first login, so the console starts and accepts
 * passwords while the provider is down. Futures fail with an {@link SsoException}.
 */
final class OpenIdProvider {

    private static final long DISCOVERY_CACHE_MILLIS = 5 * 60_000;

    /** A login in progress. State and nonce are derived from the PKCE verifier, which the browser keeps in a cookie. */
    record Attempt(String verifier, String redirectUrl) {
        String state() {
            return Tokens.sha256("state " + verifier);
        }

        String nonce() {
            return Tokens.sha256("nonce " + verifier);
        }
    }

    private final ProviderHttp http;
    private final OpenIdSettings options;
    private final LongSupplier clock;
    private @Nullable Future<ProviderMetadata> discovered;
    private long discoveredAtMillis;

    OpenIdProvider(ProviderHttp http, OpenIdSettings options, LongSupplier clock) {
        this.http = http;
        this.options = options;
        this.clock = clock;
    }

    /** Returns the provider's URL to which the browser is redirected. */
    Future<String> loginUrl(Attempt attempt) {
        return metadata()
                .map(provider -> new AuthenticationRequest.Builder(
                                ResponseType.CODE,
                                Scope.parse("openid " + String.join(" ", options.scopes())),
                                new ClientID(options.clientId()),
                                URI.create(attempt.redirectUrl()))
                        .endpointURI(provider.authorization())
                        .state(new State(attempt.state()))
                        .nonce(new Nonce(attempt.nonce()))
                        .codeChallenge(new CodeVerifier(attempt.verifier()), CodeChallengeMethod.S256)
                        .build()
                        .toURI()
                        .toString());
    }

    /**
     * Exchanges an authorization code for the user's verified claims.
     *
     * @param issuer the callback's {@code iss} parameter (RFC 9207), or null if it has none
     */
    Future<UserClaims> redeem(Attempt attempt, String code, @Nullable String issuer) {
        return metadata().compose(provider -> {
            if (issuer != null && !issuer.equals(provider.issuer())) {
                throw new SsoException("the callback names another issuer: " + issuer);
            }
            return http.send(
                            "the token request",
                            tokenRequest(provider, attempt, code).toHTTPRequest(),
                            OpenIdProvider::tokens)
                    .compose(tokens -> verifier(provider).compose(verifier -> claims(verifier, tokens, attempt)));
        });
    }

    private Future<ProviderMetadata> metadata() {
        long nowMillis = clock.getAsLong();
        if (discovered == null || discovered.failed() || nowMillis - discoveredAtMillis > DISCOVERY_CACHE_MILLIS) {
            discoveredAtMillis = nowMillis;
            discovered = http.get(
                    "discovery",
                    ProviderMetadata.discoveryUrl(options.issuer()),
                    response -> ProviderMetadata.parse(response.getBody(), options.issuer()));
        }
        return discovered;
    }

    private TokenRequest tokenRequest(ProviderMetadata provider, Attempt attempt, String code) {
        AuthorizationCodeGrant grant = new AuthorizationCodeGrant(
                new AuthorizationCode(code), URI.create(attempt.redirectUrl()), new CodeVerifier(attempt.verifier()));
        ClientID client = new ClientID(options.clientId());
        if (options.clientSecret().isEmpty()) {
            return new TokenRequest.Builder(provider.token(), client, grant).build();
        }
        Secret secret = new Secret(options.clientSecret());
        return new TokenRequest.Builder(
                        provider.token(),
                        provider.secretInBody()
                                ? new ClientSecretPost(client, secret)
                                : new ClientSecretBasic(client, secret),
                        grant)
                .build();
    }

    private static OIDCTokens tokens(HTTPResponse response) throws ParseException {
        requireSuccess(response);
        OIDCTokens tokens = OIDCTokenResponse.parse(response).getOIDCTokens();
        if (tokens.getIDToken() == null) {
            throw new SsoException("the response has no ID token");
        }
        return tokens;
    }

    /** Fetches the keys for every login and never caches them, so a withdrawn key is rejected immediately. */
    private Future<TokenVerifier> verifier(ProviderMetadata provider) {
        return http.get(
                "the request for signing keys",
                provider.keys(),
                response -> new TokenVerifier(provider, JWKSet.parse(response.getBody()), options));
    }

    /** A UserInfo failure is not fatal, because the ID token alone may grant a role. */
    private Future<UserClaims> claims(TokenVerifier verifier, OIDCTokens tokens, Attempt attempt) {
        JWTClaimsSet idToken = verifier.idToken(tokens.getIDToken(), attempt.nonce());
        URI endpoint = verifier.provider().userInfo();
        if (endpoint == null) {
            return Future.succeededFuture(new UserClaims(idToken.getClaims(), Map.of(), ""));
        }
        return http.send(
                        "the UserInfo request",
                        new UserInfoRequest(endpoint, tokens.getAccessToken()).toHTTPRequest(),
                        response -> userInfo(response, verifier, idToken.getSubject()))
                .map(userInfo -> new UserClaims(idToken.getClaims(), userInfo.getClaims(), ""))
                .otherwise(cause -> new UserClaims(idToken.getClaims(), Map.of(), String.valueOf(cause.getMessage())));
    }

    private static JWTClaimsSet userInfo(HTTPResponse response, TokenVerifier verifier, String subject)
            throws java.text.ParseException {
        requireSuccess(response);
        String body = response.getBody().strip();
        JWTClaimsSet claims =
                body.startsWith("{") ? JWTClaimsSet.parse(body) : verifier.userInfo(JWTParser.parse(body));
        if (!subject.equals(claims.getSubject())) {
            throw new SsoException("its subject " + claims.getSubject() + " differs from the ID token's " + subject);
        }
        return claims;
    }

    private static void requireSuccess(HTTPResponse response) {
        if (response.getStatusCode() == 200) {
            return;
        }
        ErrorObject error = ErrorObject.parse(response);
        throw new SsoException("HTTP status " + response.getStatusCode()
                + (error.getCode() == null ? "" : ", " + error.getCode())
                + (error.getDescription() == null ? "" : " (" + error.getDescription() + ")")
                + ("invalid_client".equals(error.getCode())
                        ? "; check --oidc-client-id and --oidc-client-secret-file"
                        : ""));
    }
}
