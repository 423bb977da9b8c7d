package dev.vedette.wire.tls;

import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/**
 * The serial number and expiry of a certificate in use, for INFO and metrics.
 *
 * @param use such as {@code server}, {@code client} or {@code ca}
 * @param serial in upper-case hexadecimal, as OpenSSL prints it
 */
public record CertificateInfo(String use, String serial, Instant notAfter) {

    static CertificateInfo of(String use, X509Certificate certificate) {
        return new CertificateInfo(
                use, serial(certificate), certificate.getNotAfter().toInstant());
    }

    /** Describes the certificate that expires first. */
    static Optional<CertificateInfo> earliest(String use, Collection<X509Certificate> certificates) {
        return certificates.stream()
                .min(Comparator.comparing(X509Certificate::getNotAfter))
                .map(certificate -> of(use, certificate));
    }

    static String serial(X509Certificate certificate) {
        String hex = certificate.getSerialNumber().abs().toString(16).toUpperCase(Locale.ROOT);
        return hex.length() % 2 == 0 ? hex : "0" + hex;
    }

    /** Returns the remaining lifetime, or 0 if the certificate has expired. */
    public long expiresInSeconds(long nowMillis) {
        return Math.max(0, notAfter.getEpochSecond() - nowMillis / 1000);
    }
}
