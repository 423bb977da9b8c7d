package dev.vedette.console.outbound;

import dev.vedette.net.HostNames;
import dev.vedette.wire.tls.TrustedCas;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.TrustOptions;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.cert.CertPathBuilderException;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;

/** Opens HTTP requests to servers that the {@link TrustedCas} verify, and explains their failures. Use it on an event loop. */
public final class HttpClients {

    private final Vertx vertx;
    private final List<Path> caFiles;
    private final HttpClientAgent client;

    private HttpClients(Vertx vertx, List<Path> caFiles, TrustOptions trust) {
        this.vertx = vertx;
        this.caFiles = caFiles;
        client = vertx.createHttpClient(
                new HttpClientOptions().setKeepAlive(false).setTrustOptions(trust));
    }

    /** Creates a client without keep-alive, since requests are rare. Fails if one of {@code caFiles} is unusable. */
    public static Future<HttpClients> create(Vertx vertx, List<Path> caFiles, System.Logger log) {
        return readCas(
                        vertx,
                        caFiles,
                        problem -> log.log(System.Logger.Level.WARNING, "Skipped CA certificates: " + problem))
                .map(trust -> new HttpClients(vertx, caFiles, trust));
    }

    private static Future<TrustOptions> readCas(Vertx vertx, List<Path> caFiles, Consumer<String> skipped) {
        return vertx.executeBlocking(() -> TrustOptions.wrap(TrustedCas.load(caFiles, System.getenv(), skipped)));
    }

    /** Connects. After a failed handshake, it reads the CAs again and retries once, because they may have been rotated. */
    public Future<HttpClientRequest> request(RequestOptions options) {
        return connect(options)
                .recover(failure -> failure instanceof SSLException
                        ? readCas(vertx, caFiles, _ -> {})
                                .compose(trust -> client.updateSSLOptions(
                                        new ClientSSLOptions()
                                                .setHostnameVerificationAlgorithm("HTTPS")
                                                .setTrustOptions(trust),
                                        true))
                                .transform(
                                        updated -> updated.failed() ? Future.failedFuture(failure) : connect(options))
                        : Future.failedFuture(failure));
    }

    private Future<HttpClientRequest> connect(RequestOptions options) {
        String host = options.getHost();
        int port = options.getPort();
        return Future.fromCompletionStage(HostNames.SHARED.beforeConnect(host, port), vertx.getOrCreateContext())
                .recover(failure -> Future.failedFuture(Objects.requireNonNullElse(failure.getCause(), failure)))
                .map(found -> SocketAddress.inetSocketAddress(new InetSocketAddress(found.getFirst(), port)))
                .compose(server -> client.request(options.setServer(server)))
                .andThen(opened -> {
                    var _ = HostNames.SHARED.afterConnect(host, port, opened.succeeded());
                });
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
