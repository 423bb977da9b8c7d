package dev.vedette.wire.tls;

import io.netty.handler.ssl.util.SimpleKeyManagerFactory;
import java.net.Socket;
import java.security.KeyStore;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.ManagerFactoryParameters;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Presents the current certificate in every handshake, whichever CAs the peer lists. Thread-safe.
 *
 * <p>An engine fetches the key and the chain in separate calls. Each version of the material has its own alias, so a reload
 * between these calls cannot mix two versions.
 */
final class ConfiguredKey extends X509ExtendedKeyManager {

    private final Supplier<KeyMaterial> source;
    /** The current and the previous version, by alias. */
    private final Map<String, KeyMaterial> versions = new ConcurrentHashMap<>();

    private int version;

    ConfiguredKey(Supplier<KeyMaterial> source) {
        this.source = source;
    }

    /** Returns a factory for this manager. Vert.x's own wrapper would load SLF4J, which only Raft needs. */
    KeyManagerFactory factory() {
        return new SimpleKeyManagerFactory() {
            @Override
            protected void engineInit(KeyStore store, char[] password) {}

            @Override
            protected void engineInit(ManagerFactoryParameters parameters) {}

            @Override
            protected KeyManager[] engineGetKeyManagers() {
                return new KeyManager[] {ConfiguredKey.this};
            }
        };
    }

    private synchronized @Nullable String alias(String... keyTypes) {
        KeyMaterial current = source.get();
        if (!current.equals(versions.get(Integer.toString(version)))) {
            versions.remove(Integer.toString(version - 1));
            versions.put(Integer.toString(++version), current);
        }
        return Arrays.asList(keyTypes).contains(current.key().getAlgorithm()) ? Integer.toString(version) : null;
    }

    @Override
    public @Nullable String chooseEngineServerAlias(String keyType, Principal[] issuers, SSLEngine engine) {
        return alias(keyType);
    }

    @Override
    public @Nullable String chooseEngineClientAlias(String[] keyTypes, Principal[] issuers, SSLEngine engine) {
        return alias(keyTypes);
    }

    @Override
    public @Nullable String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
        return alias(keyType);
    }

    @Override
    public @Nullable String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
        return alias(keyTypes);
    }

    @Override
    public String @Nullable [] getServerAliases(String keyType, Principal[] issuers) {
        String alias = alias(keyType);
        return alias == null ? null : new String[] {alias};
    }

    @Override
    public String @Nullable [] getClientAliases(String keyType, Principal[] issuers) {
        return getServerAliases(keyType, issuers);
    }

    @Override
    public X509Certificate @Nullable [] getCertificateChain(String alias) {
        KeyMaterial material = versions.get(alias);
        return material == null ? null : material.chain().toArray(X509Certificate[]::new);
    }

    @Override
    public @Nullable PrivateKey getPrivateKey(String alias) {
        KeyMaterial material = versions.get(alias);
        return material == null ? null : material.key();
    }
}
