package dev.vedette.net;

import io.netty.util.NetUtil;
import io.vertx.core.net.SocketAddress;

/** Prints addresses as Redis does. The JDK prints every zero of an IPv6 address, which no other program's text equals. */
public final class IpAddresses {

    private IpAddresses() {}

    /** Returns an IPv6 literal in the form of RFC 5952, without brackets. Any other host is returned unchanged. */
    public static String canonical(String host) {
        byte[] bytes = host.indexOf(':') < 0 ? null : NetUtil.createByteArrayFromIpAddressString(host);
        return bytes == null ? host : NetUtil.bytesToIpAddress(bytes);
    }

    /** Returns {@code ip:port} as in CLIENT LIST, with an IPv6 address in brackets. */
    public static String withPort(SocketAddress address) {
        String host = canonical(address.hostAddress() == null ? address.host() : address.hostAddress());
        return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + address.port();
    }

    /** Returns the IP of a result of {@link #withPort}. */
    public static String withoutPort(String address) {
        String host = address.substring(0, Math.max(0, address.lastIndexOf(':')));
        return host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
    }
}
