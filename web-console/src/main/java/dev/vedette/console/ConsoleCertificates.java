package dev.vedette.console;

import dev.vedette.syntax.ByteText;
import dev.vedette.wire.tls.CertificateInfo;
import dev.vedette.wire.tls.CertificateWatch;
import dev.vedette.wire.tls.Encryption;
import dev.vedette.wire.tls.TlsException;
import dev.vedette.wire.tls.TlsInfo;
import dev.vedette.wire.tls.TlsSettings;
import dev.vedette.wire.tls.VertxCertificates;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The loaded files of a {@link ConsoleTls}. Thread-safe.
 *
 * @param https the web server's certificate; null for plain HTTP
 * @param nodes encrypts connections to servers and sentinels; null for plain text
 */
public record ConsoleCertificates(
        @Nullable VertxCertificates https, @Nullable Encryption nodes) {

    /** The default number of seconds between checks for renewed certificates. */
    public static final int DEFAULT_RELOAD_SECONDS = 5;

    /** Reads the files. The passwords of encrypted keys come from the environment, where {@code ps} does not show them. */
    static ConsoleCertificates read(ConsoleTls tls, Map<String, String> environment) throws TlsException {
        ConsoleTls.Identity page = tls.page();
        VertxCertificates https = page == null
                ? null
                : VertxCertificates.read("https", identity(page, environment.get("VEDETTE_HTTPS_KEY_PASS")), null);
        ConsoleTls.Nodes nodes = tls.nodes();
        if (nodes == null) {
            return new ConsoleCertificates(https, null);
        }
        ConsoleTls.Identity client = nodes.identity();
        return new ConsoleCertificates(
                https,
                Encryption.ofClient(
                        nodes.authority(),
                        client == null ? null : identity(client, environment.get("VEDETTE_KEY_PASS"))));
    }

    private static TlsSettings.Identity identity(ConsoleTls.Identity files, @Nullable String password) {
        return new TlsSettings.Identity(
                files.certificate(), files.key(), password == null ? null : ByteText.encode(password));
    }

    /** Reloads renewed certificates until the calling verticle is undeployed. An interval of 0 disables this. */
    void watch(Vertx vertx, int intervalSeconds, System.Logger log) {
        if (https != null) {
            CertificateWatch.start(vertx, https, intervalSeconds, log);
        }
        if (nodes != null) {
            CertificateWatch.start(vertx, nodes, intervalSeconds, log);
        }
    }

    /** Enables HTTPS in the options if a certificate is configured. */
    public HttpServerOptions apply(HttpServerOptions server) {
        return https == null ? server : server.setSsl(true).setKeyCertOptions(https.keyCertOptions());
    }

    /** Describes every certificate that this process uses, including the event bus's. */
    public List<CertificateInfo> inUse() {
        return TlsInfo.certificates(https, nodes);
    }
}
