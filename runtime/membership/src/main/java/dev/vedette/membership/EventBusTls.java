package dev.vedette.membership;

import dev.vedette.wire.tls.VertxCertificates;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.JksOptions;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.SSLOptions;
import io.vertx.core.net.ServerSSLOptions;
import java.lang.reflect.Field;

/**
 * Sets up mutual TLS on Vert.x's clustered event bus, in two steps.
 *
 * <p>The bus copies its options through JSON, which drops custom key and trust managers, and it has no API for updating
 * them. It therefore starts with a key store that trusts only this member's own certificate. {@link #install} then hands
 * the real managers to its private server and client, before any subscription exists. {@code MemberTlsIT} fails if an
 * upgrade breaks this.
 */
final class EventBusTls {

    private EventBusTls() {}

    static void prepare(EventBusOptions options, VertxCertificates certificates) {
        JksOptions own = certificates.leafKeyStore();
        options.setSsl(true)
                .setClientAuth(ClientAuth.REQUIRED)
                .setTrustAll(false) // The event bus trusts all certificates by default.
                .setKeyCertOptions(own)
                .setTrustOptions(own);
    }

    static Future<?> install(Vertx clustered, VertxCertificates certificates) {
        ServerSSLOptions server = new ServerSSLOptions().setClientAuth(ClientAuth.REQUIRED);
        ClientSSLOptions client = new ClientSSLOptions().setHostnameVerificationAlgorithm("");
        for (SSLOptions options : new SSLOptions[] {server, client}) {
            options.setKeyCertOptions(certificates.keyCertOptions()).setTrustOptions(certificates.trustOptions());
            VertxCertificates.cipherSuites().forEach(options::addEnabledCipherSuite);
        }
        try {
            return Future.all(
                    field(clustered.eventBus(), "server", NetServer.class).updateSSLOptions(server, true),
                    field(clustered.eventBus(), "client", NetClient.class).updateSSLOptions(client, true));
        } catch (ReflectiveOperationException e) {
            return Future.failedFuture(new IllegalStateException("Cannot configure TLS on the event bus", e));
        }
    }

    private static <T> T field(EventBus bus, String name, Class<T> type) throws ReflectiveOperationException {
        Field field = bus.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return type.cast(field.get(bus));
    }
}
