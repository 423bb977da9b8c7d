package dev.vedette.wire.tls;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.security.Provider;
import java.security.Security;
import java.security.cert.CRL;
import java.security.cert.CRLException;
import java.security.cert.CertPath;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateFactorySpi;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Parses X.509 certificates with the JDK, and falls back to Bouncy Castle for those that only OpenSSL accepts: an empty
 * issuer, or an empty subject without a critical subjectAltName. cert-manager's self-signed issuer creates such
 * certificates.
 *
 * <p>The JDK's TLS engine parses a peer's certificates with the JVM's preferred {@code CertificateFactory}, so {@link
 * #register} installs this class as that factory. Parsing grants no trust: {@link PeerVerifier} still validates the chain.
 */
final class LenientCertificates extends CertificateFactorySpi {

    private static final String NAME = "Vedette";
    private static final String TYPE = "X.509";

    private final CertificateFactory jdk = jdkFactory();

    private LenientCertificates() {}

    /** Makes this the JVM's preferred X.509 factory. Does nothing if it is already registered. */
    static void register() {
        if (Security.getProvider(NAME) == null) {
            Registration provider = new Registration();
            provider.addFactory();
            Security.insertProviderAt(provider, 1);
        }
    }

    static CertificateFactory jdkFactory() {
        try {
            return CertificateFactory.getInstance(TYPE, Security.getProvider("SUN"));
        } catch (CertificateException e) {
            throw new IllegalStateException("Every JDK has an X.509 factory", e);
        }
    }

    static X509Certificate parse(byte[] der) throws CertificateException {
        try {
            return (X509Certificate) jdkFactory().generateCertificate(new ByteArrayInputStream(der));
        } catch (CertificateException strict) {
            try {
                return OpenSslFormats.lenientCertificate(der);
            } catch (CertificateException malformed) {
                throw strict;
            }
        }
    }

    /** Returns true for a certificate that the JDK could not parse. */
    static boolean isLenient(X509Certificate certificate) {
        return certificate.getClass().getModule() != X509Certificate.class.getModule();
    }

    @Override
    public Certificate engineGenerateCertificate(InputStream in) throws CertificateException {
        if (!(in instanceof ByteArrayInputStream bytes)) {
            return jdk.generateCertificate(in);
        }
        bytes.mark(0);
        try {
            return jdk.generateCertificate(bytes);
        } catch (CertificateException strict) {
            bytes.reset();
            return parse(bytes.readAllBytes());
        }
    }

    @Override
    public Collection<? extends Certificate> engineGenerateCertificates(InputStream in) throws CertificateException {
        return jdk.generateCertificates(in);
    }

    @Override
    public CertPath engineGenerateCertPath(InputStream in) throws CertificateException {
        return jdk.generateCertPath(in);
    }

    @Override
    public CertPath engineGenerateCertPath(InputStream in, String encoding) throws CertificateException {
        return jdk.generateCertPath(in, encoding);
    }

    @Override
    public CertPath engineGenerateCertPath(List<? extends Certificate> certificates) throws CertificateException {
        return jdk.generateCertPath(certificates);
    }

    @Override
    public Iterator<String> engineGetCertPathEncodings() {
        return jdk.getCertPathEncodings();
    }

    @Override
    public CRL engineGenerateCRL(InputStream in) throws CRLException {
        return jdk.generateCRL(in);
    }

    @Override
    public Collection<? extends CRL> engineGenerateCRLs(InputStream in) throws CRLException {
        return jdk.generateCRLs(in);
    }

    private static final class Registration extends Provider {

        Registration() {
            super(NAME, "1", "X.509 certificates with empty names");
        }

        void addFactory() {
            putService(new Service(this, "CertificateFactory", TYPE, LenientCertificates.class.getName(), null, null) {
                @Override
                public Object newInstance(@Nullable Object parameter) {
                    return new LenientCertificates();
                }
            });
        }
    }
}
