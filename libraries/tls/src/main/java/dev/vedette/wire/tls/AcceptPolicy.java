package dev.vedette.wire.tls;

import dev.vedette.wire.tls.TlsSettings.ClientCertificates;

/**
 * The settings that apply only to incoming connections.
 *
 * @param sessionCacheSize 0 for no limit
 */
record AcceptPolicy(
        ClientCertificates clientCertificates,
        boolean preferServerCiphers,
        boolean resumesSessions,
        int sessionCacheSize,
        int sessionSeconds) {

    /** For an engine that only makes outgoing connections. */
    static final AcceptPolicy UNUSED = new AcceptPolicy(ClientCertificates.YES, false, false, 0, 0);

    static AcceptPolicy of(TlsSettings settings) {
        return new AcceptPolicy(
                settings.clientCertificates(),
                settings.preferServerCiphers(),
                settings.cachesSessions() && settings.cachedSeconds() > 0,
                settings.cachedSessionsMax(),
                settings.cachedSeconds());
    }
}
