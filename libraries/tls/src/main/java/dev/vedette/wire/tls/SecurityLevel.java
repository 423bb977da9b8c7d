package dev.vedette.wire.tls;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECKey;
import java.security.interfaces.RSAKey;
import java.util.List;
import java.util.Locale;

/** OpenSSL's {@code @SECLEVEL}, as it applies to certificates: minimum key sizes, and no SHA-1 signatures from level 1 up. */
enum SecurityLevel {
    /** Level 0, or none given. The JDK's own limits still apply. */
    UNRESTRICTED(0, 0),
    ONE(1024, 160),
    TWO(2048, 224),
    THREE(3072, 256);

    private final int minRsaBits;
    private final int minEcBits;

    SecurityLevel(int minRsaBits, int minEcBits) {
        this.minRsaBits = minRsaBits;
        this.minEcBits = minEcBits;
    }

    void check(List<X509Certificate> chain) throws CertificateException {
        if (this == UNRESTRICTED) {
            return;
        }
        for (X509Certificate certificate : chain) {
            boolean tooSmall = switch (certificate.getPublicKey()) {
                case RSAKey rsa -> rsa.getModulus().bitLength() < minRsaBits;
                case ECKey ec -> ec.getParams().getOrder().bitLength() < minEcBits;
                default -> false;
            };
            boolean weakDigest =
                    certificate.getSigAlgName().toUpperCase(Locale.ROOT).matches("(MD.|SHA1)WITH.*");
            if (tooSmall || weakDigest && !Chains.isSelfSigned(certificate)) {
                throw new CertificateException(Chains.describe(certificate) + " has a "
                        + (tooSmall ? "key" : "signature") + " that is too weak for @SECLEVEL=" + ordinal());
            }
        }
    }
}
