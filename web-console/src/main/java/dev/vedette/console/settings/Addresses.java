package dev.vedette.console.settings;

import dev.vedette.net.HostPort;

/** Parses {@code host:port} addresses. */
public final class Addresses {

    private Addresses() {}

    /**
     * Returns the host of a {@code host:port} address, without the brackets of an IPv6 address.
     *
     * @throws IllegalArgumentException if the address is malformed
     */
    public static String hostOf(String address) {
        return parse(address).host();
    }

    /**
     * Returns the port of a {@code host:port} address.
     *
     * @throws IllegalArgumentException if the address is malformed
     */
    public static int portOf(String address) {
        return parse(address).port();
    }

    private static HostPort parse(String address) {
        HostPort parsed = HostPort.parseOrNull(address);
        if (parsed == null || parsed.host().isEmpty() || parsed.port() == 0) {
            throw new IllegalArgumentException("not an address host:port: '" + address + "'");
        }
        return parsed;
    }

    /** Returns whether the host is {@code localhost} or a loopback address. Performs no DNS lookup. */
    public static boolean isLoopback(String host) {
        return host.equals("localhost") || HostPort.isLoopback(host);
    }
}
