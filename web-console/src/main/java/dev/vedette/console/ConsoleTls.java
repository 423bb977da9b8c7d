package dev.vedette.console;

import dev.vedette.console.settings.ConsoleCertificates;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.tls.Encryption;
import dev.vedette.wire.tls.TlsException;
import dev.vedette.wire.tls.TlsSettings;
import dev.vedette.wire.tls.VertxCertificates;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The console's TLS configuration, for its web server and for its connections to nodes.
 *
 * @param page the web server's certificate; null for plain HTTP
 * @param nodes TLS to servers and sentinels; null for plain text
 */
public record ConsoleTls(@Nullable Identity page, @Nullable Nodes nodes) {

    public static final ConsoleTls NONE = new ConsoleTls(null, null);

    /** A certificate and its key, in PEM files. */
    public record Identity(Path certificate, Path key) {

        private PemKeyCertOptions options() {
            return new PemKeyCertOptions().setCertPath(certificate.toString()).setKeyPath(key.toString());
        }
    }

    /**
     * TLS to nodes. As in redis-cli, a certificate from the given CA is accepted under any host name.
     *
     * @param authority a PEM file of CA certificates; null for the system's CAs, with a check of the host name
     * @param identity the client certificate, or null
     */
    public record Nodes(@Nullable Path authority, @Nullable Identity identity) {}

    /** Returns the scheme of the console's URL. */
    String scheme() {
        return page == null ? "http" : "https";
    }

    /** Applies the HTTPS certificate to an application's own server. Vert.x reads the files once; the console itself uses {@link ConsoleCertificates}. */
    public HttpServerOptions apply(HttpServerOptions server) {
        return page == null ? server : server.setSsl(true).setKeyCertOptions(page.options());
    }

    /** Applies the node settings to an application's own client. Vert.x reads the files once. */
    public NetClientOptions apply(NetClientOptions client) {
        if (nodes == null) {
            return client;
        }
        client.setSsl(true).setHostnameVerificationAlgorithm(nodes.authority == null ? "HTTPS" : "");
        if (nodes.authority != null) {
            client.setTrustOptions(new PemTrustOptions().addCertPath(nodes.authority.toString()));
        }
        return nodes.identity == null ? client : client.setKeyCertOptions(nodes.identity.options());
    }

    /** Reads the files. The passwords of encrypted keys come from the environment, where {@code ps} does not show them. */
    ConsoleCertificates read(Map<String, String> environment) throws TlsException {
        VertxCertificates https = page == null
                ? null
                : VertxCertificates.read("https", identity(page, environment.get("VEDETTE_HTTPS_KEY_PASS")), null);
        if (nodes == null) {
            return new ConsoleCertificates(https, null);
        }
        Identity client = nodes.identity();
        return new ConsoleCertificates(
                https,
                Encryption.ofClient(
                        nodes.authority(),
                        client == null ? null : identity(client, environment.get("VEDETTE_KEY_PASS"))));
    }

    private static TlsSettings.Identity identity(Identity files, @Nullable String password) {
        return new TlsSettings.Identity(
                files.certificate(), files.key(), password == null ? null : ByteText.encode(password));
    }
}
