package dev.vedette.wire.tls;

import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertPath;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateException;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Verifies a peer's certificate chain. {@link HostNameCheck} checks its names. Thread-safe.
 *
 * <p>The JDK's own trust manager exempts a trusted certificate from every check, so it accepts an expired CA and an expired
 * self-signed peer. This one includes the root in the path that PKIX validates, which also enforces the root's name and
 * path length constraints, as OpenSSL does.
 */
final class PeerVerifier extends X509ExtendedTrustManager {

    private static final String NAME_CONSTRAINTS = "2.5.29.30";
    private static final String NETSCAPE_TYPE = "2.16.840.1.113730.1.1";
    /** The offset of the flags in that extension: they follow two DER headers and the count of unused bits. */
    private static final int NETSCAPE_FLAGS = 5;

    private static final int DIGITAL_SIGNATURE = 0;
    private static final int KEY_ENCIPHERMENT = 2;
    private static final int KEY_AGREEMENT = 4;
    private static final int KEY_CERT_SIGN = 5;

    private enum Purpose {
        CLIENT("1.3.6.1.5.5.7.3.2", 0x80, "client authentication"),
        SERVER("1.3.6.1.5.5.7.3.1", 0x40, "server authentication");

        final String extendedKeyUsage;
        final int netscapeFlag;
        final String text;

        Purpose(String extendedKeyUsage, int netscapeFlag, String text) {
            this.extendedKeyUsage = extendedKeyUsage;
            this.netscapeFlag = netscapeFlag;
            this.text = text;
        }
    }

    private final Supplier<TrustStore> source;
    private final SecurityLevel level;

    PeerVerifier(Supplier<TrustStore> source, SecurityLevel level) {
        this.source = source;
        this.level = level;
    }

    private void verify(X509Certificate[] presented, Purpose purpose) throws CertificateException {
        if (presented.length == 0 || presented.length > Chains.MAX_LENGTH) {
            throw new CertificateException("the peer sent " + presented.length + " certificates");
        }
        // BoringSSL's certificate objects would use the JDK's strict parser.
        List<X509Certificate> parsed = new ArrayList<>();
        for (X509Certificate certificate : presented) {
            parsed.add(LenientCertificates.parse(certificate.getEncoded()));
        }
        TrustStore store = source.get();
        store.refreshIfStale();
        List<StoredCertificate> trusted = store.stored();
        try {
            verify(parsed, trusted, purpose);
        } catch (CertificateException refused) {
            store.refresh(); // The CA may have been added a moment ago.
            if (store.stored().equals(trusted)) {
                throw refused;
            }
            verify(parsed, store.stored(), purpose);
        }
    }

    private void verify(List<X509Certificate> presented, List<StoredCertificate> trusted, Purpose purpose)
            throws CertificateException {
        List<X509Certificate> chain = trustedChain(presented, trusted);
        for (StoredCertificate stored : trusted) {
            if (!stored.permits(purpose.extendedKeyUsage) && chain.contains(stored.certificate())) {
                throw refusal(stored.certificate(), "is not trusted for " + purpose.text);
            }
        }
        for (X509Certificate certificate : chain) {
            String problem = Chains.validityProblem(certificate);
            if (problem != null) {
                throw new CertificateException(problem);
            }
            List<String> usages = certificate.getExtendedKeyUsage();
            if (usages != null
                    && !usages.contains(purpose.extendedKeyUsage)
                    && !usages.contains(StoredCertificate.ANY_USAGE)) {
                throw refusal(certificate, "is not valid for " + purpose.text + " (extendedKeyUsage)");
            }
        }
        checkLeafUsage(chain.getFirst(), purpose);
        level.check(chain);
        validatePath(chain);
    }

    /** Returns the chain from the leaf to the last trusted certificate. */
    private static List<X509Certificate> trustedChain(List<X509Certificate> presented, List<StoredCertificate> trusted)
            throws CertificateException {
        List<X509Certificate> cas =
                trusted.stream().map(StoredCertificate::certificate).toList();
        List<X509Certificate> chain = Chains.build(presented.getFirst(), cas, presented);
        for (int length = chain.size(); length > 0; length--) {
            if (cas.contains(chain.get(length - 1))) {
                return chain.subList(0, length);
            }
        }
        String issuer = chain.getLast().getIssuerX500Principal().getName();
        throw refusal(chain.getFirst(), "is not signed by a trusted CA (issuer '" + Chains.printable(issuer) + "')");
    }

    private static void checkLeafUsage(X509Certificate leaf, Purpose purpose) throws CertificateException {
        boolean[] usage = leaf.getKeyUsage();
        if (usage != null
                && !usage[DIGITAL_SIGNATURE]
                && !usage[KEY_AGREEMENT]
                && !(purpose == Purpose.SERVER && usage[KEY_ENCIPHERMENT])) {
            throw refusal(leaf, "is not valid for " + purpose.text + " (keyUsage)");
        }
        byte[] type = leaf.getExtensionValue(NETSCAPE_TYPE);
        if (type != null && (type.length <= NETSCAPE_FLAGS || (type[NETSCAPE_FLAGS] & purpose.netscapeFlag) == 0)) {
            throw refusal(leaf, "is not valid for " + purpose.text + " (nsCertType)");
        }
    }

    private static void validatePath(List<X509Certificate> chain) throws CertificateException {
        X509Certificate anchor = chain.getLast();
        List<X509Certificate> path = chain;
        if (!Chains.isSelfSigned(anchor)) {
            path = chain.subList(0, chain.size() - 1);
            if (path.isEmpty()) {
                return; // The peer's own certificate is in the trust store.
            }
            checkIntermediateAnchor(anchor, path.size() - 1);
        }
        try {
            CertPath certPath = LenientCertificates.jdkFactory().generateCertPath(path);
            PKIXParameters parameters = new PKIXParameters(Set.of(new TrustAnchor(anchor, null)));
            parameters.setRevocationEnabled(false);
            parameters.setPolicyQualifiersRejected(false);
            if (chain.stream().anyMatch(LenientCertificates::isLenient)) {
                OpenSslFormats.validate(certPath, parameters);
            } else {
                CertPathValidator.getInstance("PKIX").validate(certPath, parameters);
            }
        } catch (GeneralSecurityException e) {
            throw refusal(chain.getFirst(), "has an invalid chain: " + Chains.printable(Encryption.reason(e)));
        }
    }

    /** Checks a trusted intermediate whose root is not in the store. Without its issuer, PKIX cannot validate it. */
    private static void checkIntermediateAnchor(X509Certificate anchor, int casBelow) throws CertificateException {
        boolean[] usage = anchor.getKeyUsage();
        if (anchor.getBasicConstraints() < casBelow || usage != null && !usage[KEY_CERT_SIGN]) {
            throw refusal(anchor, "may not sign this chain (basicConstraints, keyUsage)");
        }
        if (anchor.getExtensionValue(NAME_CONSTRAINTS) != null) {
            throw refusal(anchor, "has name constraints; add its root CA to the trusted certificates");
        }
    }

    private static CertificateException refusal(X509Certificate certificate, String reason) {
        return new CertificateException(Chains.describe(certificate) + " " + reason);
    }

    /** Returns no CAs: like Redis, the server does not disclose them to clients. */
    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        verify(chain, Purpose.CLIENT);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        verify(chain, Purpose.CLIENT);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        verify(chain, Purpose.CLIENT);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        verify(chain, Purpose.SERVER);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        verify(chain, Purpose.SERVER);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        verify(chain, Purpose.SERVER);
    }
}
