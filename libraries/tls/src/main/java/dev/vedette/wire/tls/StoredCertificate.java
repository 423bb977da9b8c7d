package dev.vedette.wire.tls;

import java.security.cert.X509Certificate;
import java.util.Set;

/**
 * A certificate from a file, with the trust settings of OpenSSL's {@code TRUSTED CERTIFICATE} format.
 *
 * @param trustedFor OIDs of the extended key usages that it is trusted for; empty for all
 * @param rejectedFor OIDs of the usages that it must not be trusted for
 */
record StoredCertificate(X509Certificate certificate, Set<String> trustedFor, Set<String> rejectedFor) {

    static final String ANY_USAGE = "2.5.29.37.0";

    StoredCertificate(X509Certificate certificate) {
        this(certificate, Set.of(), Set.of());
    }

    boolean permits(String usage) {
        return !rejectedFor.contains(usage)
                && !rejectedFor.contains(ANY_USAGE)
                && (trustedFor.isEmpty() || trustedFor.contains(usage) || trustedFor.contains(ANY_USAGE));
    }
}
