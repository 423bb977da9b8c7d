package dev.vedette.sentinel.clusterport;

/** The cluster port cannot be opened. The message is a complete log line. */
public final class ClusterPortException extends RuntimeException {

    private static final long serialVersionUID = 1;

    ClusterPortException(String message) {
        super(message, null, false, false);
    }
}
