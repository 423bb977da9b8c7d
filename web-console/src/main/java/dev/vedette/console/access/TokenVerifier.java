package dev.vedette.console.access;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.crypto.MACVerifier;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.KeyType;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.OctetKeyPair;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jwt.JWT;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.jwt.proc.BadJWTException;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.validators.IDTokenClaimsVerifier;
import dev.vedette.console.settings.OpenIdSettings;
import io.vertx.core.buffer.Buffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.text.ParseException;
import java.util.HexFormat;
import java.util.List;

/**
 * Verifies the JWTs of one login, as OpenID Connect Core 3.1.3.7 and 5.3.2 require.
 *
 * @param keys the keys that the provider publishes at the time of this login
 */
record TokenVerifier(ProviderMetadata provider, JWKSet keys, OpenIdSettings client) {

    private static final int CLOCK_SKEW_SECONDS = 60;
    private static final String ED25519_X509_PREFIX = "302a300506032b6570032100";

    /** Returns the claims of a valid ID token; throws an {@link SsoException} otherwise. */
    JWTClaimsSet idToken(JWT token, String nonce) {
        try {
            JWTClaimsSet claims = signedClaims("the ID token", token);
            new IDTokenClaimsVerifier(
                            new Issuer(provider.issuer()),
                            new ClientID(client.clientId()),
                            new Nonce(nonce),
                            CLOCK_SKEW_SECONDS)
                    .verify(claims, null);
            if (claims.getSubject().isEmpty()) {
                throw new SsoException("the ID token has an empty subject");
            }
            Object party = claims.getClaim("azp");
            if (party != null && !party.equals(client.clientId())) {
                throw new SsoException("the ID token was issued to another client (azp " + party + ")");
            }
            return claims;
        } catch (BadJWTException | ParseException e) {
            throw new SsoException("the ID token is invalid: " + e.getMessage());
        }
    }

    /** Returns the claims of a valid signed UserInfo response; throws an {@link SsoException} otherwise. */
    JWTClaimsSet userInfo(JWT token) throws ParseException {
        JWTClaimsSet claims = signedClaims("the response", token);
        if ((claims.getIssuer() != null && !claims.getIssuer().equals(provider.issuer()))
                || (!claims.getAudience().isEmpty() && !claims.getAudience().contains(client.clientId()))) {
            throw new SsoException("the response has the wrong issuer or audience");
        }
        return claims;
    }

    private JWTClaimsSet signedClaims(String name, JWT token) throws ParseException {
        if (!(token instanceof SignedJWT signed)) {
            throw new SsoException(name + " is unsigned or encrypted; configure the provider to sign it only");
        }
        try {
            if (!hasValidSignature(name, signed)) {
                throw new SsoException(name + " has an invalid signature");
            }
        } catch (JOSEException | GeneralSecurityException e) {
            throw new SsoException("cannot verify the signature of " + name + ": " + e.getMessage());
        }
        return signed.getJWTClaimsSet();
    }

    private boolean hasValidSignature(String name, SignedJWT token) throws JOSEException, GeneralSecurityException {
        JWSAlgorithm algorithm = token.getHeader().getAlgorithm();
        if (JWSAlgorithm.Family.HMAC_SHA.contains(algorithm)) {
            // The HMAC key is the client secret, never a published key.
            if (client.clientSecret().isEmpty() || !provider.signingAlgorithms().contains(algorithm.getName())) {
                throw new SsoException(
                        name + " uses " + algorithm + ", which needs a client secret and a provider that lists it");
            }
            return token.verify(new MACVerifier(client.clientSecret()));
        }
        String keyId = token.getHeader().getKeyID();
        List<JWK> candidates = keys.getKeys().stream()
                .filter(key -> keyId == null || key.getKeyID() == null || keyId.equals(key.getKeyID()))
                .filter(key -> fits(key, algorithm))
                .toList();
        if (candidates.isEmpty()) {
            throw new SsoException(name + " is signed with a key that the provider does not publish (kid " + keyId
                    + ", alg " + algorithm + ")");
        }
        for (JWK key : candidates) {
            if (verifies(key, token)) {
                return true;
            }
        }
        return false;
    }

    private static boolean fits(JWK key, JWSAlgorithm algorithm) {
        if (KeyUse.ENCRYPTION.equals(key.getKeyUse())) {
            return false;
        }
        if (key instanceof OctetKeyPair pair) {
            return pair.getCurve().equals(Curve.Ed25519)
                    && (algorithm.equals(JWSAlgorithm.EdDSA) || algorithm.equals(JWSAlgorithm.Ed25519));
        }
        return key.getKeyType().equals(KeyType.forAlgorithm(algorithm))
                && (key.getAlgorithm() == null || key.getAlgorithm().equals(algorithm))
                && (!(key instanceof ECKey ec)
                        || Curve.forJWSAlgorithm(algorithm).contains(ec.getCurve()));
    }

    private static boolean verifies(JWK key, SignedJWT token) throws JOSEException, GeneralSecurityException {
        return switch (key) {
            case RSAKey rsa -> token.verify(new RSASSAVerifier(rsa));
            case ECKey ec -> token.verify(new ECDSAVerifier(ec));
            case OctetKeyPair pair -> verifiesEd25519(pair, token);
            default -> false;
        };
    }

    /** Uses the JDK, because the Ed25519 verifier of Nimbus needs Google Tink. */
    private static boolean verifiesEd25519(OctetKeyPair key, SignedJWT token) throws GeneralSecurityException {
        byte[] encoded = Buffer.buffer(HexFormat.of().parseHex(ED25519_X509_PREFIX))
                .appendBytes(key.getDecodedX())
                .getBytes();
        Signature signature = Signature.getInstance("Ed25519");
        signature.initVerify(KeyFactory.getInstance("Ed25519").generatePublic(new X509EncodedKeySpec(encoded)));
        signature.update(token.getSigningInput());
        return token.getHeader().getCriticalParams() == null
                && signature.verify(token.getSignature().decode());
    }
}
