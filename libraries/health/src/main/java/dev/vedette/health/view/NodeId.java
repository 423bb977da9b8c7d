package dev.vedette.health.view;

import dev.vedette.info.InfoFields;
import dev.vedette.net.HostPort;
import java.util.Comparator;

/** Builds node IDs of the form {@code host:port}. All names of the loopback address become 127.0.0.1. */
public final class NodeId {

    public static final Comparator<String> BY_HOST_AND_PORT = Comparator.comparing(
                    (String id) -> id.substring(0, Math.max(0, id.lastIndexOf(':'))))
            .thenComparingLong(id -> InfoFields.whole(id.substring(id.lastIndexOf(':') + 1), 0))
            .thenComparing(Comparator.naturalOrder());

    private NodeId() {}

    public static String of(String host, String port) {
        String canonical = HostPort.canonical(host);
        return (canonical.equals("localhost") || canonical.equals("::1") ? "127.0.0.1" : canonical) + ":" + port;
    }

    /** Returns the ID for an address of the form {@code host:port}. */
    public static String of(String address) {
        int colon = address.lastIndexOf(':');
        return colon < 0 ? address : of(address.substring(0, colon), address.substring(colon + 1));
    }

    /** Returns the host part of an ID, or an empty string if the ID has no colon. */
    public static String host(String id) {
        return id.substring(0, Math.max(0, id.lastIndexOf(':')));
    }
}
