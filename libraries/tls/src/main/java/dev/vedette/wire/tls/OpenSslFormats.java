package dev.vedette.wire.tls;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Provider;
import java.security.PublicKey;
import java.security.cert.CertPath;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateException;
import java.security.cert.PKIXParameters;
import java.security.cert.X509Certificate;
import java.security.spec.X509EncodedKeySpec;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.nsri.NSRIObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.Certificate;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.CertificateTrustBlock;
import org.bouncycastle.openssl.PEMEncryptedKeyPair;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.X509TrustedCertificateBlock;
import org.bouncycastle.openssl.bc.BcPEMDecryptorProvider;
import org.bouncycastle.operator.DefaultAlgorithmNameFinder;
import org.bouncycastle.operator.DefaultSecretKeySizeProvider;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.pkcs.PKCS8EncryptedPrivateKeyInfo;
import org.bouncycastle.pkcs.PKCSException;
import org.bouncycastle.pkcs.jcajce.JcePKCSPBEInputDecryptorProviderBuilder;
import org.bouncycastle.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * Decodes, with Bouncy Castle, the keys and certificates that OpenSSL accepts and the JDK does not. This is the only class
 * that uses the library. Its provider is never registered with the JVM.
 */
final class OpenSslFormats {

    private static final String WRONG_PASSWORD = "the password is wrong, or the encrypted key is corrupt";
    private static final String CONVERT = "; convert the key with 'openssl pkcs8 -topk8'";

    /** Creates the provider on first use, since that loads hundreds of classes. */
    private static final class Lazy {
        static final Provider PROVIDER = new BouncyCastleProvider();
    }

    private OpenSslFormats() {}

    /**
     * Converts a traditional or encrypted key to unencrypted PKCS #8.
     *
     * @param password one byte in each char
     * @throws GeneralSecurityException with a message for the operator
     */
    static byte[] pkcs8(PemFile.Block block, @Nullable String password) throws GeneralSecurityException {
        String lines = block.body().strip().lines().map(String::strip).collect(Collectors.joining("\n"));
        String pem = "-----BEGIN " + block.label() + "-----\n" + lines + "\n-----END " + block.label() + "-----\n";
        try (PEMParser parser = new PEMParser(new StringReader(pem))) {
            if (!block.label().matches("(RSA|EC|DSA|ENCRYPTED) PRIVATE KEY")) {
                throw new GeneralSecurityException("the " + block.label() + " format is not supported");
            }
            PrivateKeyInfo key = switch (parser.readObject()) {
                case PEMKeyPair traditional -> traditional.getPrivateKeyInfo();
                case PEMEncryptedKeyPair legacy -> decrypt(legacy, required(password));
                case PKCS8EncryptedPrivateKeyInfo encrypted -> decrypt(encrypted, required(password));
                case null, default -> throw new IOException("not a private key");
            };
            return key.getEncoded();
        } catch (IOException | RuntimeException e) { // The parser reports some bad input with unchecked exceptions.
            throw new GeneralSecurityException("the key is malformed: " + e.getMessage(), e);
        }
    }

    private static String required(@Nullable String password) throws GeneralSecurityException {
        if (password == null) {
            throw new GeneralSecurityException("the key is encrypted and no password is configured");
        }
        return password;
    }

    private static PrivateKeyInfo decrypt(PEMEncryptedKeyPair key, String password) throws GeneralSecurityException {
        if (!key.getDekAlgName().matches("(AES|DES|BF|RC2)-.*")) {
            throw new GeneralSecurityException(
                    "legacy PEM encryption with " + key.getDekAlgName() + " is not supported" + CONVERT);
        }
        try {
            return key.decryptKeyPair(new BcPEMDecryptorProvider(password.toCharArray()))
                    .getPrivateKeyInfo();
        } catch (IOException e) {
            throw new GeneralSecurityException(WRONG_PASSWORD, e);
        }
    }

    private static PrivateKeyInfo decrypt(PKCS8EncryptedPrivateKeyInfo key, String password)
            throws GeneralSecurityException {
        // The library encodes a password as UTF-8, except in PBES1, where it takes one byte from each char.
        ASN1ObjectIdentifier scheme = key.getEncryptionAlgorithm().getAlgorithm();
        boolean pbes1 =
                !scheme.equals(PKCSObjectIdentifiers.id_PBES2) && !scheme.on(PKCSObjectIdentifiers.pkcs_12PbeIds);
        String text =
                pbes1 ? password : new String(password.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
        try {
            return key.decryptPrivateKeyInfo(new JcePKCSPBEInputDecryptorProviderBuilder()
                    .setProvider(Lazy.PROVIDER)
                    .setKeySizeProvider(new KeySizes())
                    .build(text.toCharArray()));
        } catch (PKCSException e) {
            boolean unsupported = e.getCause() instanceof OperatorCreationException;
            throw new GeneralSecurityException(
                    unsupported
                            ? "the key's encryption is not supported (" + Encryption.reason(e) + ")" + CONVERT
                            : WRONG_PASSWORD,
                    e);
        }
    }

    /** Explains why the JDK rejects a PKCS #8 key. */
    static String whyUnsupported(byte[] pkcs8) {
        try {
            String algorithm = new DefaultAlgorithmNameFinder()
                    .getAlgorithmName(PrivateKeyInfo.getInstance(pkcs8).getPrivateKeyAlgorithm());
            return "unsupported or malformed key of type " + algorithm + "; " + KeyMaterial.SUPPORTED;
        } catch (RuntimeException e) {
            return "the key is malformed: it is not a PKCS #8 structure";
        }
    }

    /** Decodes a {@code TRUSTED CERTIFICATE} block: a certificate, then optional trust settings. */
    @SuppressWarnings("unchecked") // The library returns raw sets.
    static StoredCertificate trustedCertificate(byte[] der) throws CertificateException {
        return allowingEmptyIssuer(() -> {
            X509TrustedCertificateBlock block = new X509TrustedCertificateBlock(der);
            X509Certificate certificate =
                    LenientCertificates.parse(block.getCertificateHolder().getEncoded());
            CertificateTrustBlock trust = block.getTrustBlock();
            return trust == null
                    ? new StoredCertificate(certificate)
                    : new StoredCertificate(certificate, oids(trust.getUses()), oids(trust.getProhibitions()));
        });
    }

    private static Set<String> oids(Set<?> identifiers) {
        return identifiers.stream().map(Object::toString).collect(Collectors.toUnmodifiableSet());
    }

    /** Decodes a certificate that breaks a rule of RFC 5280 which the JDK enforces, such as a non-empty issuer. */
    static X509Certificate lenientCertificate(byte[] der) throws CertificateException {
        return allowingEmptyIssuer(() -> new Lenient(Certificate.getInstance(der)));
    }

    /** Runs PKIX validation on a path with lenient certificates, which the JDK's validator would parse again and reject. */
    static void validate(CertPath path, PKIXParameters parameters) throws CertificateException {
        allowingEmptyIssuer(
                () -> CertPathValidator.getInstance("PKIX", Lazy.PROVIDER).validate(path, parameters));
    }

    private static <T> T allowingEmptyIssuer(Callable<T> action) throws CertificateException {
        Properties.setThreadOverride(Properties.X509_ALLOW_EMPTY_ISSUER_CERT, true);
        try {
            return action.call();
        } catch (Exception e) { // The library reports some bad input with unchecked exceptions.
            throw new CertificateException(e.getMessage(), e);
        } finally {
            Properties.removeThreadOverride(Properties.X509_ALLOW_EMPTY_ISSUER_CERT);
        }
    }

    /** Adds the ARIA ciphers, whose key sizes the library's table lacks. */
    private static final class KeySizes extends DefaultSecretKeySizeProvider {

        @Override
        public int getKeySize(ASN1ObjectIdentifier cipher) {
            return Map.of(
                            NSRIObjectIdentifiers.id_aria128_cbc, 128,
                            NSRIObjectIdentifiers.id_aria192_cbc, 192,
                            NSRIObjectIdentifiers.id_aria256_cbc, 256)
                    .getOrDefault(cipher, super.getKeySize(cipher));
        }
    }

    /** Has a public key of the JDK's own providers, whose algorithm names the JDK's TLS engine depends on. */
    @SuppressWarnings({"deprecation", "unchecked"}) // The only certificate class of the library that can be extended.
    private static final class Lenient extends org.bouncycastle.jce.provider.X509CertificateObject {

        private final PublicKey key;

        Lenient(Certificate parsed) throws GeneralSecurityException, IOException {
            super(parsed);
            // These are parsed lazily. Malformed values must fail now, not in a later caller.
            var _ = List.of(getSubjectX500Principal(), getIssuerX500Principal(), getNotBefore(), getNotAfter());
            String oid = parsed.getSubjectPublicKeyInfo()
                    .getAlgorithm()
                    .getAlgorithm()
                    .getId();
            key = KeyFactory.getInstance(oid)
                    .generatePublic(new X509EncodedKeySpec(
                            parsed.getSubjectPublicKeyInfo().getEncoded()));
        }

        @Override
        public PublicKey getPublicKey() {
            return key;
        }
    }
}
