package dev.vedette.console.settings;

import java.net.InetAddress;

/** Parses {@code host:port} addresses. */
public final class Addresses {

    private Addresses() {}

    /**
     * Returns the host of a {@code host:port} address, without the brackets of an IPv6 address.
     *
     * @throws IllegalArgumentException if the address is malformed
     */
    public static String hostOf(String address) {
        portOf(address);
        String host = address.substring(0, address.lastIndexOf(':'));
        return host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
    }

    /**
     * Returns the port of a {@code host:port} address.
     *
     * @throws IllegalArgumentException if the address is malformed
     */
    public static int portOf(String address) {
        int colon = address.lastIndexOf(':');
        try {
            int port = Integer.parseInt(address.substring(colon + 1));
            if (colon > 0 && port > 0 && port <= 65535) {
                return port;
            }
        } catch (NumberFormatException notANumber) {
            // Reported below, like any other malformed address.
        }
        throw new IllegalArgumentException("not an address host:port: '" + address + "'");
    }

    /** Returns whether the host is {@code localhost} or a loopback address. Performs no DNS lookup. */
    public static boolean isLoopback(String host) {
        try {
            return host.equals("localhost") || InetAddress.ofLiteral(host).isLoopbackAddress();
        } catch (IllegalArgumentException name) {
            return false;
        }
    }
}
