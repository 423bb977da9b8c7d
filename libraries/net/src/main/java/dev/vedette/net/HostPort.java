package dev.vedette.net;

import io.netty.util.NetUtil;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import org.jspecify.annotations.Nullable;

/**
 * A host and a TCP port. All spellings of an IPv6 address are equal, and print as in Redis.
 *
 * @param host a name or an IP address, in {@linkplain #canonical canonical} form
 */
public record HostPort(String host, int port) {

    public HostPort {
        host = canonical(host);
    }

    /** Returns the IP and port of one end of a TCP connection. */
    public static HostPort of(SocketAddress address) {
        return new HostPort(address.hostAddress() == null ? address.host() : address.hostAddress(), address.port());
    }

    /**
     * Parses {@code host:port}. The host may be empty, or an IPv6 address with or without brackets.
     *
     * @throws IllegalArgumentException if the text does not end in a port
     */
    public static HostPort parse(String text) {
        HostPort address = parseOrNull(text);
        if (address == null) {
            throw new IllegalArgumentException("'" + text + "' has no port");
        }
        return address;
    }

    /** Like {@link #parse}, but returns null for invalid text. */
    public static @Nullable HostPort parseOrNull(String text) {
        int colon = text.lastIndexOf(':');
        try {
            int port = Integer.parseInt(text.substring(colon + 1));
            return colon < 0 || port < 0 || port > 65535 ? null : new HostPort(text.substring(0, colon), port);
        } catch (NumberFormatException invalid) {
            return null;
        }
    }

    /** Returns an IPv6 address in the form of RFC 5952, with its zone and without brackets. Any other host is returned unchanged. */
    public static String canonical(String host) {
        if (host.indexOf(':') < 0) {
            return host;
        }
        String bare = host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
        int zone = bare.contains("%") ? bare.indexOf('%') : bare.length();
        InetAddress ip = NetUtil.createInetAddressFromIpAddressString(bare.substring(0, zone));
        return ip == null ? host : NetUtil.toAddressString(ip) + bare.substring(zone);
    }

    /** Returns whether the host is an IPv4 address in four parts or an IPv6 address, which may have brackets and a zone. */
    public static boolean isIp(String host) {
        return NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host);
    }

    /** Parses an {@linkplain #isIp IP address} without a DNS lookup. Returns null for a name, or a zone that this machine lacks. */
    public static @Nullable InetAddress ipOrNull(String host) {
        try {
            return isIp(host) ? InetAddress.ofLiteral(host) : null;
        } catch (IllegalArgumentException unknownZone) {
            return null;
        }
    }

    /** Returns whether the host is a loopback IP address, in any spelling. */
    public static boolean isLoopback(String host) {
        InetAddress ip = ipOrNull(host);
        return ip != null && ip.isLoopbackAddress();
    }

    /** Like {@link #equals}, but ignores the case of host names. */
    public boolean matches(HostPort other) {
        return port == other.port && host.equalsIgnoreCase(other.host);
    }

    /** Returns whether the host is a loopback IP address. */
    public boolean isLoopback() {
        return isLoopback(host);
    }

    /** Returns the form of CLIENT LIST and of command lines, with an IPv6 address in brackets. */
    public String bracketed() {
        return host.indexOf(':') < 0 ? toString() : "[" + host + "]:" + port;
    }

    /** Returns the form of CLUSTER NODES and of stored files, without brackets. */
    @Override
    public String toString() {
        return host + ":" + port;
    }
}
