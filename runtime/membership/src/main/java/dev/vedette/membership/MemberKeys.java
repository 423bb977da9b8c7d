package dev.vedette.membership;

import dev.vedette.bus.seal.MemberSecret;
import dev.vedette.bus.seal.Seal;
import dev.vedette.syntax.BytePath;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.tls.CertificateWatch;
import dev.vedette.wire.tls.TlsException;
import dev.vedette.wire.tls.TlsInfo;
import dev.vedette.wire.tls.TlsSettings.Identity;
import dev.vedette.wire.tls.VertxCertificates;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.EventBusOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A member's credentials: the cluster secret, which admits it to the Hazelcast cluster and encrypts and authenticates its
 * records, and a TLS certificate for the event bus. Both are optional.
 */
public final class MemberKeys {

    /** No secret and no TLS. */
    public static final MemberKeys NONE = new MemberKeys(null, null);

    private static final String KEY_PASSWORD = "VEDETTE_CLUSTER_KEY_FILE_PASS";
    private static final int RELOAD_SECONDS = 5;

    private final @Nullable MemberSecret secret;
    private final @Nullable VertxCertificates tls;

    private MemberKeys(@Nullable MemberSecret secret, @Nullable VertxCertificates tls) {
        this.secret = secret;
        this.tls = tls;
    }

    /**
     * Reads the files.
     *
     * @param given file names from the command line, one byte per char
     * @param environment supplies the file names that are not on the command line, and the private key's password
     * @throws IOException if a file is missing or invalid; the message is one line for the operator
     */
    public static MemberKeys read(Map<MemberKeyFile, String> given, Map<String, String> environment)
            throws IOException {
        Map<MemberKeyFile, Path> files = new EnumMap<>(MemberKeyFile.class);
        for (MemberKeyFile file : MemberKeyFile.values()) {
            String name = given.getOrDefault(file, ByteText.encode(environment.getOrDefault(file.variable(), "")));
            if (!name.isEmpty()) {
                files.put(file, BytePath.of(name));
            }
        }
        Path secret = files.remove(MemberKeyFile.SECRET);
        return new MemberKeys(
                secret == null ? null : MemberSecret.read(secret),
                files.isEmpty() ? null : tls(files, environment.get(KEY_PASSWORD)));
    }

    private static VertxCertificates tls(Map<MemberKeyFile, Path> files, @Nullable String password) throws IOException {
        Identity identity = new Identity(
                required(MemberKeyFile.CERTIFICATE, files),
                required(MemberKeyFile.KEY, files),
                password == null ? null : ByteText.encode(password));
        try {
            return VertxCertificates.read("event_bus", identity, required(MemberKeyFile.AUTHORITIES, files));
        } catch (TlsException e) {
            String reason = String.valueOf(e.getMessage());
            MemberKeyFile file = reason.startsWith("Failed to load private key")
                    ? MemberKeyFile.KEY
                    : reason.startsWith("Failed to load certificate")
                            ? MemberKeyFile.CERTIFICATE
                            : MemberKeyFile.AUTHORITIES;
            throw new IOException("Cannot use " + file.option() + reason.substring(reason.indexOf(':') + 1), e);
        }
    }

    private static Path required(MemberKeyFile which, Map<MemberKeyFile, Path> files) throws IOException {
        Path file = files.get(which);
        if (file == null) {
            throw new IOException("TLS between the members of a cluster also needs " + which.option());
        }
        return file;
    }

    /** Returns these keys, with this certificate for the event bus unless it has one. */
    MemberKeys orTls(Identity identity, Path authorities) throws TlsException {
        return tls != null ? this : new MemberKeys(secret, VertxCertificates.read("event_bus", identity, authorities));
    }

    /** See {@link MemberSecret#derive}. The list is empty without a secret. */
    List<String> derive(String purpose) {
        return secret == null ? List.of() : secret.derive(purpose);
    }

    /** Enables mutual TLS on the event bus if a certificate is configured. */
    void protect(EventBusOptions options) {
        if (tls != null) {
            EventBusTls.prepare(options, tls);
        }
    }

    /** Completes {@link #protect} once the bus has started. Closes {@code clustered} on failure. */
    Future<Vertx> activate(Vertx clustered) {
        return tls == null
                ? Future.succeededFuture(clustered)
                : EventBusTls.install(clustered, tls)
                        .onFailure(failure -> clustered.close())
                        .map(clustered);
    }

    /** Reports the certificates in INFO, and reloads renewed ones until {@code vertx} is closed. */
    void watch(Vertx vertx, System.Logger log) {
        TlsInfo.setEventBus(tls);
        if (tls != null) {
            CertificateWatch.start(vertx, tls, RELOAD_SECONDS, log);
        }
    }

    /** Returns the {@link Seal} for the records of the named member, or null if there is no secret. */
    @Nullable
    Seal seal(String name) {
        return secret == null ? null : new Seal(secret, name);
    }

    boolean protectBus() {
        return secret != null || tls != null;
    }

    boolean haveSecret() {
        return secret != null;
    }

    /** Describes the protection as a suffix for a log line, or returns an empty string if there is none. */
    String describe() {
        List<String> parts = new ArrayList<>();
        if (secret != null) {
            parts.add("records sealed with " + secret);
        }
        if (tls != null) {
            parts.add("TLS");
        }
        return parts.isEmpty() ? "" : " (" + String.join(", ", parts) + ")";
    }
}
