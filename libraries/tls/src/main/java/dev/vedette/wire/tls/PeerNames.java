package dev.vedette.wire.tls;

import dev.vedette.syntax.ByteText;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.net.ssl.SSLPeerUnverifiedException;

/** Reads the names in a client's certificate, for {@code tls-auth-clients-user}. */
public final class PeerNames {

    /** The tag of a URI among the subject alternative names (RFC 5280). */
    private static final int URI = 6;

    private PeerNames() {}

    /**
     * Returns the names as byte strings, or none if the client presented no certificate. Call after a successful
     * handshake, which has verified the certificate.
     *
     * @param field {@code CN} for the subject's first common name, {@code URI} for all URI names, or {@code off}
     */
    public static List<String> of(Channel channel, String field) {
        SslHandler handler = channel.pipeline().get(SslHandler.class);
        if (handler == null || field.equals("off")) {
            return List.of();
        }
        try {
            X509Certificate certificate =
                    (X509Certificate) handler.engine().getSession().getPeerCertificates()[0];
            return (field.equals("CN") ? commonName(certificate) : uris(certificate))
                    .stream().map(ByteText::encode).toList();
        } catch (SSLPeerUnverifiedException | NamingException | CertificateParsingException noName) {
            return List.of();
        }
    }

    static List<String> commonName(X509Certificate certificate) throws NamingException {
        for (Rdn part : new LdapName(certificate.getSubjectX500Principal().getName()).getRdns()) {
            Attribute attribute = part.toAttributes().get("CN");
            if (attribute != null) {
                return attribute.get() instanceof String name ? List.of(name) : List.of();
            }
        }
        return List.of();
    }

    private static List<String> uris(X509Certificate certificate) throws CertificateParsingException {
        Collection<List<?>> names = certificate.getSubjectAlternativeNames();
        return names == null
                ? List.of()
                : names.stream()
                        .filter(name -> name.getFirst().equals(URI))
                        .map(name -> (String) name.get(1))
                        .toList();
    }
}
