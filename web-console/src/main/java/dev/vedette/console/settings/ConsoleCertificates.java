package dev.vedette.console.settings;

import dev.vedette.wire.tls.CertificateInfo;
import dev.vedette.wire.tls.CertificateWatch;
import dev.vedette.wire.tls.Encryption;
import dev.vedette.wire.tls.TlsInfo;
import dev.vedette.wire.tls.VertxCertificates;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The console's loaded TLS files. Thread-safe.
 *
 * @param https the web server's certificate; null for plain HTTP
 * @param nodes encrypts connections to servers and sentinels; null for plain text
 */
public record ConsoleCertificates(
        @Nullable VertxCertificates https, @Nullable Encryption nodes) {

    /** The default number of seconds between checks for renewed certificates. */
    public static final int DEFAULT_RELOAD_SECONDS = 5;

    /** Reloads renewed certificates until the calling verticle is undeployed. An interval of 0 disables this. */
    public void watch(Vertx vertx, int intervalSeconds, System.Logger log) {
        if (https != null) {
            CertificateWatch.start(vertx, https, intervalSeconds, log);
        }
        if (nodes != null) {
            CertificateWatch.start(vertx, nodes, intervalSeconds, log);
            if (intervalSeconds > 0) {
                nodes.reloadOnConnect(log);
            }
        }
    }

    /** Enables HTTPS in the options if a certificate is configured. */
    public HttpServerOptions apply(HttpServerOptions server) {
        return https == null ? server : server.setSsl(true).setKeyCertOptions(https.keyCertOptions());
    }

    /** Returns whether the console presents a client certificate to the nodes. */
    public boolean hasClientCertificate() {
        return nodes != null
                && nodes.certificates().stream().anyMatch(info -> info.use().equals("client"));
    }

    /** Describes every certificate that this process uses, including the event bus's. */
    public List<CertificateInfo> inUse() {
        return TlsInfo.certificates(https, nodes);
    }
}
