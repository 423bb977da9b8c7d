package dev.vedette.wire.tls;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A TLS setting, file or handshake is invalid. The message is written for the operator. */
public final class TlsException extends IOException {

    private static final long serialVersionUID = 1;

    TlsException(String reason) {
        super(reason);
    }

    TlsException(String reason, @Nullable Throwable cause) {
        super(reason, cause);
    }
}
