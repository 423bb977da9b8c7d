package dev.vedette.wire.tls;

import java.util.List;

/** Certificates that were read from files and can be replaced while the process runs. Thread-safe. */
public interface Reloadable {

    /**
     * Reads the files again and, if their content has changed, uses them for new connections. Blocks.
     *
     * @return true if the certificates were replaced
     * @throws TlsException if the new files are unusable; the previous certificates stay in use
     */
    boolean reload() throws TlsException;

    /** Describes the certificates in use. Does not block. */
    List<CertificateInfo> certificates();

    /** Returns log lines about problems that did not prevent loading, such as an expired certificate. */
    List<String> warnings();
}
