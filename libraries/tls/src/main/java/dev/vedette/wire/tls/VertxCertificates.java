package dev.vedette.wire.tls;

import dev.vedette.wire.tls.TlsSettings.Identity;
import io.netty.handler.ssl.util.SimpleTrustManagerFactory;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.JksOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.TrustOptions;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.ManagerFactoryParameters;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Certificates for sockets that Vert.x encrypts itself: the console's HTTPS server and the event bus. They accept the same
 * files and verify peers by the same rules as {@link Encryption}, and the options follow every reload.
 */
public final class VertxCertificates implements Reloadable {

    private record State(KeyMaterial identity, TrustStore trust) {}

    private final String use;
    private final LoadedFiles<State> files;

    private VertxCertificates(String use, LoadedFiles<State> files) {
        this.use = use;
        this.files = files;
    }

    /**
     * Reads the files.
     *
     * @param use names the certificate in {@link #certificates()}; the CA is reported with the suffix {@code _ca}
     * @param caFile the CAs for verifying peers; with null, no peer is trusted
     */
    public static VertxCertificates read(String use, Identity identity, @Nullable Path caFile) throws TlsException {
        LenientCertificates.register();
        LoadedFiles.Loader<State> loader = previous -> {
            TrustStore trust = TrustStore.read(caFile, null);
            KeyMaterial material = KeyMaterial.read(identity, trust.certificates());
            return new State(material.checkedAgainst(previous == null ? null : previous.identity), trust);
        };
        return new VertxCertificates(use, new LoadedFiles<>(loader, identity.certificate(), identity.key(), caFile));
    }

    /** Returns the IANA names of the default cipher suites, all of which have forward secrecy. */
    public static List<String> cipherSuites() {
        return Stream.concat(
                        HandshakePolicy.ALL_SUITES.stream(),
                        Cipher.ALL.stream().filter(Cipher::hasForwardSecrecy).map(Cipher::ianaName))
                .toList();
    }

    /** Returns an in-memory key store with the current key and leaf certificate, for options that must survive JSON. */
    public JksOptions leafKeyStore() {
        KeyMaterial identity = files.current().identity;
        String password = "in-memory";
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            KeyStore store = KeyStore.getInstance("JKS");
            store.load(null, null);
            store.setKeyEntry("own", identity.key(), password.toCharArray(), new Certificate[] {identity.leaf()});
            store.store(bytes, password.toCharArray());
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("Cannot create a key store for " + identity, e);
        }
        return new JksOptions().setPassword(password).setValue(Buffer.buffer(bytes.toByteArray()));
    }

    public KeyCertOptions keyCertOptions() {
        return KeyCertOptions.wrap(new ConfiguredKey(() -> files.current().identity).factory());
    }

    public TrustOptions trustOptions() {
        PeerVerifier verifier = new PeerVerifier(() -> files.current().trust, SecurityLevel.UNRESTRICTED);
        return TrustOptions.wrap(new SimpleTrustManagerFactory() {
            @Override
            protected void engineInit(KeyStore store) {}

            @Override
            protected void engineInit(ManagerFactoryParameters parameters) {}

            @Override
            protected TrustManager[] engineGetTrustManagers() {
                return new TrustManager[] {verifier};
            }
        });
    }

    @Override
    public boolean reload() throws TlsException {
        return files.reload();
    }

    @Override
    public List<CertificateInfo> certificates() {
        State state = files.current();
        List<CertificateInfo> all = new ArrayList<>(List.of(CertificateInfo.of(use, state.identity.leaf())));
        CertificateInfo.earliest(use + "_ca", state.trust.certificates()).ifPresent(all::add);
        return all;
    }

    @Override
    public List<String> warnings() {
        return Stream.ofNullable(files.current().identity.validityProblem()).toList();
    }
}
