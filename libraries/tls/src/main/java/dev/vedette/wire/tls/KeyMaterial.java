package dev.vedette.wire.tls;

import dev.vedette.wire.tls.TlsSettings.Identity;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECKey;
import java.security.interfaces.RSAKey;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A private key and the certificate chain that is sent with it, leaf first.
 *
 * @param file the certificate file, for messages
 */
record KeyMaterial(PrivateKey key, List<X509Certificate> chain, Path file) {

    static final String SUPPORTED = "use RSA, RSA-PSS, ECDSA (P-256, P-384, P-521), Ed25519 or Ed448";

    /**
     * Reads a certificate file and its key. The leaf is the certificate that matches the key; the others may be repeated and
     * in any order.
     *
     * @param cas supplies the intermediates if the file has only the leaf, as in OpenSSL
     */
    static KeyMaterial read(Identity identity, Collection<X509Certificate> cas) throws TlsException {
        Path certificateFile = identity.certificate();
        Path keyFile = identity.key();
        if (certificateFile == null) {
            throw new TlsException("No tls-cert-file configured!");
        }
        if (keyFile == null) {
            throw new TlsException("No tls-key-file configured!");
        }
        List<X509Certificate> all = PemFile.read(certificateFile, PemFile.CERTIFICATE).certificates().stream()
                .map(StoredCertificate::certificate)
                .distinct()
                .toList();
        PemFile keyPem = PemFile.read(keyFile, PemFile.PRIVATE_KEY);
        PrivateKey key = keyPem.privateKey(identity.password());
        X509Certificate leaf;
        try {
            leaf = leafOf(key, all);
        } catch (GeneralSecurityException e) {
            throw keyPem.error("the key cannot sign (" + e.getMessage() + "); " + SUPPORTED, e);
        }
        if (leaf == null) {
            throw keyPem.error("the key does not match any certificate in " + certificateFile, null);
        }
        Set<X509Certificate> chain = new LinkedHashSet<>(Chains.build(leaf, all, List.of()));
        if (all.size() == 1) {
            Chains.build(leaf, cas, List.of()).stream()
                    .filter(issuer -> !Chains.isSelfSigned(issuer))
                    .forEach(chain::add);
        }
        // A certificate outside that chain may be a cross-signed CA which some clients need.
        chain.addAll(all);
        return new KeyMaterial(key, List.copyOf(chain), certificateFile);
    }

    /** Returns the first certificate for the key, preferring one that is currently valid. */
    private static @Nullable X509Certificate leafOf(PrivateKey key, List<X509Certificate> certificates)
            throws GeneralSecurityException {
        X509Certificate found = null;
        for (X509Certificate certificate : certificates) {
            if (matches(key, certificate.getPublicKey())) {
                if (Chains.validityProblem(certificate) == null) {
                    return certificate;
                }
                found = found == null ? certificate : found;
            }
        }
        return found;
    }

    private static boolean matches(PrivateKey key, PublicKey candidate) throws GeneralSecurityException {
        if (!key.getAlgorithm().equals(candidate.getAlgorithm())) {
            return false;
        }
        if (key instanceof RSAKey own && candidate instanceof RSAKey other) {
            return own.getModulus().equals(other.getModulus());
        }
        String algorithm = key instanceof ECKey ? "SHA256withECDSA" : key.getAlgorithm();
        Signature signer = Signature.getInstance(algorithm);
        signer.initSign(key);
        byte[] signature = signer.sign();
        try {
            Signature verifier = Signature.getInstance(algorithm);
            verifier.initVerify(candidate);
            return verifier.verify(signature);
        } catch (GeneralSecurityException otherCurve) {
            return false;
        }
    }

    X509Certificate leaf() {
        return chain.getFirst();
    }

    /** Fails if this would replace {@code previous} with a different certificate that peers would refuse today. */
    KeyMaterial checkedAgainst(@Nullable KeyMaterial previous) throws TlsException {
        String problem = validityProblem();
        if (problem != null && previous != null && !previous.leaf().equals(leaf())) {
            throw new TlsException(PemFile.CERTIFICATE + problem);
        }
        return this;
    }

    /** Returns why the leaf is not valid now, with the file's name, or null if it is valid. */
    @Nullable
    String validityProblem() {
        String problem = Chains.validityProblem(leaf());
        return problem == null ? null : file + ": " + problem;
    }

    /** Omits the key. */
    @Override
    public String toString() {
        return file.toString();
    }
}
