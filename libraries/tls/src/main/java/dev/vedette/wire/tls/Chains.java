package dev.vedette.wire.tls;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Orders certificates into a chain from leaf to root. Validates nothing but the signatures that link them. */
final class Chains {

    /** Bounds the signature checks that a peer can cause. */
    static final int MAX_LENGTH = 16;

    private Chains() {}

    /**
     * Follows issuers from the leaf up to a self-signed certificate, or as far as they are known. Like OpenSSL, it prefers
     * an issuer from {@code preferred}, and among equals one that is currently valid.
     */
    static List<X509Certificate> build(
            X509Certificate leaf, Collection<X509Certificate> preferred, Collection<X509Certificate> others) {
        List<X509Certificate> chain = new ArrayList<>(List.of(leaf));
        while (chain.size() < MAX_LENGTH && !isSelfSigned(chain.getLast())) {
            Optional<X509Certificate> issuer = nextIssuer(chain, preferred).or(() -> nextIssuer(chain, others));
            if (issuer.isEmpty()) {
                break;
            }
            chain.add(issuer.get());
        }
        return chain;
    }

    private static Optional<X509Certificate> nextIssuer(
            List<X509Certificate> chain, Collection<X509Certificate> candidates) {
        return candidates.stream()
                .filter(candidate -> !chain.contains(candidate) && isSignedBy(chain.getLast(), candidate))
                .min(Comparator.comparing(candidate -> validityProblem(candidate) != null));
    }

    static boolean isSelfSigned(X509Certificate certificate) {
        return isSignedBy(certificate, certificate);
    }

    private static boolean isSignedBy(X509Certificate certificate, X509Certificate issuer) {
        if (!certificate.getIssuerX500Principal().equals(issuer.getSubjectX500Principal())) {
            return false;
        }
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException otherKey) {
            return false;
        }
    }

    /** Returns why the certificate is not valid now, or null if it is. */
    static @Nullable String validityProblem(X509Certificate certificate) {
        Instant now = Instant.now();
        Instant from = certificate.getNotBefore().toInstant();
        Instant until = certificate.getNotAfter().toInstant();
        if (now.isAfter(until)) {
            return describe(certificate) + " has expired (on " + until + ")";
        }
        return now.isBefore(from) ? describe(certificate) + " is not valid before " + from : null;
    }

    /** Names a certificate for the log. Control characters are replaced, since a peer chooses the name. */
    static String describe(X509Certificate certificate) {
        String subject = printable(certificate.getSubjectX500Principal().getName());
        return subject.isEmpty()
                ? "certificate with serial " + CertificateInfo.serial(certificate)
                : "certificate '" + subject + "'";
    }

    static String printable(String text) {
        return text.replaceAll("\\p{Cntrl}", "?");
    }
}
