package dev.vedette.controller;

import dev.vedette.topology.Endpoint;

/** The address to which a control connection is opened. The host may be a name. */
public record HostPort(String host, int port) {

    /** Parses {@code host:port}. The host may be an IPv6 address without brackets. */
    public static HostPort parse(String text) {
        int colon = text.lastIndexOf(':');
        if (colon < 0) {
            throw new IllegalArgumentException("'" + text + "' has no port");
        }
        return new HostPort(text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)));
    }

    /** Returns the address of a data node for this kind of connection. */
    public static HostPort of(Endpoint endpoint, boolean tls) {
        return new HostPort(endpoint.host(), endpoint.portFor(tls));
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
