package dev.vedette.wire.tls;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A cipher suite of TLS 1.2 or earlier.
 *
 * @param openSslName such as {@code ECDHE-RSA-AES128-GCM-SHA256}
 * @param ianaName such as {@code TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256}
 * @param keywords the keywords of OpenSSL's cipher lists that select it
 */
record Cipher(String openSslName, String ianaName, int bits, Set<String> keywords) {

    /** All supported ciphers, in OpenSSL's default order. */
    static final List<Cipher> ALL =
            Stream.of("""
            ECDHE-ECDSA-AES256-GCM-SHA384 ECDHE-RSA-AES256-GCM-SHA384
            ECDHE-ECDSA-CHACHA20-POLY1305 ECDHE-RSA-CHACHA20-POLY1305
            ECDHE-ECDSA-AES128-GCM-SHA256 ECDHE-RSA-AES128-GCM-SHA256
            ECDHE-ECDSA-AES256-SHA384 ECDHE-RSA-AES256-SHA384 ECDHE-ECDSA-AES128-SHA256 ECDHE-RSA-AES128-SHA256
            ECDHE-ECDSA-AES256-SHA ECDHE-RSA-AES256-SHA ECDHE-ECDSA-AES128-SHA ECDHE-RSA-AES128-SHA
            AES256-GCM-SHA384 AES128-GCM-SHA256 AES256-SHA256 AES128-SHA256 AES256-SHA AES128-SHA""".split("\\s+")).map(Cipher::named).toList();

    private static Cipher named(String name) {
        boolean ecdhe = name.startsWith("ECDHE");
        boolean ecdsa = name.contains("ECDSA");
        int bits = name.contains("AES128") ? 128 : 256;
        String digest = name.substring(name.lastIndexOf('-') + 1);

        List<String> keywords = new ArrayList<>(List.of("ALL", "HIGH"));
        keywords.addAll(ecdhe ? List.of("kECDHE", "kEECDH", "ECDHE", "EECDH", "ECDH") : List.of("kRSA", "RSA"));
        keywords.addAll(ecdsa ? List.of("aECDSA", "ECDSA") : List.of("aRSA"));
        keywords.addAll(
                !digest.equals("SHA") ? List.of("TLSv1.2") : ecdhe ? List.of("TLSv1", "TLSv1.0") : List.of("SSLv3"));
        String encryption;
        if (name.contains("CHACHA20")) {
            keywords.add("CHACHA20");
            encryption = "CHACHA20_POLY1305_SHA256";
        } else {
            boolean gcm = name.contains("GCM");
            keywords.addAll(List.of("AES", "AES" + bits, "FIPS"));
            // A digest keyword selects the MAC, which AEAD ciphers do not have.
            keywords.addAll(gcm ? List.of("AESGCM") : List.of("CBC", digest));
            encryption = "AES_" + bits + (gcm ? "_GCM_" : "_CBC_") + digest;
        }
        if (digest.equals("SHA")) {
            keywords.add("SHA1");
        }
        String iana = "TLS_" + (ecdhe ? "ECDHE_" : "") + (ecdsa ? "ECDSA" : "RSA") + "_WITH_" + encryption;
        return new Cipher(name, iana, bits, Set.copyOf(keywords));
    }

    boolean hasForwardSecrecy() {
        return keywords.contains("ECDHE");
    }

    boolean isNamed(String name) {
        return name.equals(openSslName) || name.equals(ianaName);
    }
}
