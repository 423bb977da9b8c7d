package dev.vedette.console.outbound;

import dev.vedette.wire.tls.TrustedCas;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.net.TrustOptions;
import java.nio.file.Path;
import java.security.cert.CertPathBuilderException;
import java.util.List;
import java.util.Objects;

/** Creates HTTP clients that verify servers against the {@link TrustedCas}, and explains their failures. */
public final class HttpClients {

    private HttpClients() {}

    /** Creates a client without keep-alive, since requests are rare. Fails if one of {@code caFiles} is unusable. */
    public static Future<HttpClient> create(Vertx vertx, List<Path> caFiles, System.Logger log) {
        return vertx.executeBlocking(() -> TrustedCas.load(
                        caFiles,
                        System.getenv(),
                        problem -> log.log(System.Logger.Level.WARNING, "Skipped CA certificates: " + problem)))
                .map(trust -> vertx.createHttpClient(
                        new HttpClientOptions().setKeepAlive(false).setTrustOptions(TrustOptions.wrap(trust))));
    }

    /** Describes the root cause of a failed request, with the remedy if the server's CA is unknown. */
    public static String reason(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root instanceof CertPathBuilderException
                ? "the server's certificate is not signed by a trusted CA; add the CA with --outbound-cacert or SSL_CERT_FILE"
                : Objects.requireNonNullElse(root.getMessage(), root.getClass().getSimpleName());
    }
}
