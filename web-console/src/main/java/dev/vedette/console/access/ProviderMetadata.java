package dev.vedette.console.access;

import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.util.JSONObjectUtils;
import dev.vedette.console.settings.Addresses;
import java.net.URI;
import java.util.List;
import net.minidev.json.JSONObject;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a provider's discovery document that a login needs. The SDK's own parser also insists on fields that are not used
 * here, and that some providers omit.
 *
 * @param issuer exactly as the provider spells it, for comparison with {@code iss}
 * @param userInfo null if the provider has no UserInfo endpoint
 * @param secretInBody true if the token endpoint supports {@code client_secret_post} but not {@code client_secret_basic}
 * @param signingAlgorithms the algorithms that the provider lists for ID tokens; may be empty
 */
record ProviderMetadata(
        String issuer,
        URI authorization,
        URI token,
        URI keys,
        @Nullable URI userInfo,
        boolean secretInBody,
        List<String> signingAlgorithms) {

    private static final String WELL_KNOWN = "/.well-known/openid-configuration";

    static URI discoveryUrl(String configuredIssuer) {
        return URI.create(normalized(configuredIssuer) + WELL_KNOWN);
    }

    /** Parses a discovery document. Rejects one of another issuer, and endpoints without TLS except on loopback. */
    static ProviderMetadata parse(String document, String configuredIssuer) throws ParseException {
        JSONObject json = JSONObjectUtils.parse(document);
        String issuer = JSONObjectUtils.getNonBlankString(json, "issuer");
        if (!normalized(issuer).equals(normalized(configuredIssuer))) {
            throw new SsoException("the provider's issuer is " + issuer + ", but --oidc-issuer is " + configuredIssuer);
        }
        List<String> methods = JSONObjectUtils.getStringList(json, "token_endpoint_auth_methods_supported", List.of());
        return new ProviderMetadata(
                issuer,
                endpoint(json, "authorization_endpoint"),
                endpoint(json, "token_endpoint"),
                endpoint(json, "jwks_uri"),
                json.get("userinfo_endpoint") == null ? null : endpoint(json, "userinfo_endpoint"),
                methods.contains("client_secret_post") && !methods.contains("client_secret_basic"),
                JSONObjectUtils.getStringList(json, "id_token_signing_alg_values_supported", List.of()));
    }

    private static String normalized(String issuer) {
        String url = issuer.endsWith(WELL_KNOWN) ? issuer.substring(0, issuer.length() - WELL_KNOWN.length()) : issuer;
        return url.endsWith("/") ? url.substring(0, url.length() - 1) : url;
    }

    private static URI endpoint(JSONObject json, String field) throws ParseException {
        URI url = JSONObjectUtils.getURI(json, field);
        if (url.getHost() != null
                && ("https".equals(url.getScheme())
                        || ("http".equals(url.getScheme()) && Addresses.isLoopback(url.getHost())))) {
            return url;
        }
        throw new SsoException(field + " must use https unless it is on loopback, but is " + url);
    }
}
