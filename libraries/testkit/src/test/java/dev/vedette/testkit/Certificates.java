package dev.vedette.testkit;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** A test's own CA and the certificates that it has signed, as files in a directory: {@code ca.crt}, NAME.crt and NAME.key. */
public final class Certificates {

    private final Path folder;
    private final X509Bundle authority;

    private Certificates(Path folder, X509Bundle authority) {
        this.folder = folder;
        this.authority = authority;
    }

    /** Creates a CA, and writes its certificate to {@code ca.crt} in the directory. */
    public static Certificates in(Path folder) throws Exception {
        X509Bundle authority = new CertificateBuilder()
                .ecp256()
                .subject("CN=Authority of a test")
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
        Files.createDirectories(folder);
        Files.writeString(folder.resolve("ca.crt"), authority.getRootCertificatePEM());
        return new Certificates(folder, authority);
    }

    /** Creates a certificate and its key, replacing any of that name. */
    public Certificates issue(String name) throws Exception {
        return issue(name, CertificateBuilder.Algorithm.ecp256);
    }

    /** Like {@link #issue(String)}, with the given key algorithm. */
    public Certificates issue(String name, CertificateBuilder.Algorithm algorithm) throws Exception {
        write(
                name,
                new CertificateBuilder()
                        .algorithm(algorithm)
                        .subject("CN=" + name)
                        .addSanDnsName("localhost")
                        .addSanIpAddress("127.0.0.1")
                        .buildIssuedBy(authority));
        return this;
    }

    private void write(String name, X509Bundle bundle) throws IOException {
        Files.writeString(certificate(name), bundle.getCertificatePEM());
        Files.writeString(key(name), bundle.getPrivateKeyPEM());
    }

    public Path authority() {
        return folder.resolve("ca.crt");
    }

    public Path certificate(String name) {
        return folder.resolve(name + ".crt");
    }

    public Path key(String name) {
        return folder.resolve(name + ".key");
    }

    /** Opens a TLS connection to a loopback port. It trusts this CA, and has no client certificate. */
    public Socket connect(int port) throws IOException, GeneralSecurityException {
        return encrypt(new Socket(InetAddress.getLoopbackAddress(), port));
    }

    /** Like {@link #connect}, over a connected socket. */
    public Socket encrypt(Socket plain) throws IOException, GeneralSecurityException {
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, new TrustManager[] {authority.toTrustManager()}, null);
        return tls.getSocketFactory().createSocket(plain, null, plain.getPort(), true);
    }

    /** Returns the TLS directives for a server with that certificate, which requires client certificates. */
    public List<String> directives(String name) {
        return List.of(
                "tls-cert-file " + certificate(name), "tls-key-file " + key(name), "tls-ca-cert-file " + authority());
    }
}
