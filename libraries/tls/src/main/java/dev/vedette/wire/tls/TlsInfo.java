package dev.vedette.wire.tls;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The TLS section of INFO, with Valkey's field names. Thread-safe. */
public final class TlsInfo {

    /** The event bus belongs to the process, so every server, sentinel or console in it reports these certificates. */
    private static volatile @Nullable Reloadable eventBus;

    private TlsInfo() {}

    /** Sets the certificates of the event bus that this process has joined; null if the bus has no TLS. */
    public static void setEventBus(@Nullable Reloadable certificates) {
        eventBus = certificates;
    }

    /** Returns the given certificates followed by those of the event bus. Null arguments are skipped. */
    public static List<CertificateInfo> certificates(@Nullable Reloadable... own) {
        List<CertificateInfo> all = new ArrayList<>();
        for (Reloadable source : own) {
            all.addAll(source == null ? List.of() : source.certificates());
        }
        Reloadable bus = eventBus;
        all.addAll(bus == null ? List.of() : bus.certificates());
        return all;
    }

    /** Returns the section's fields, or none if the process does not use TLS. */
    public static Map<String, String> fields(@Nullable Reloadable own, long nowMillis) {
        Map<String, String> fields = new LinkedHashMap<>();
        for (CertificateInfo certificate : certificates(own)) {
            String prefix = "tls_" + certificate.use() + "_cert_";
            fields.put(prefix + "serial", certificate.serial());
            fields.put(prefix + "expires_in_seconds", Long.toString(certificate.expiresInSeconds(nowMillis)));
        }
        return fields;
    }
}
