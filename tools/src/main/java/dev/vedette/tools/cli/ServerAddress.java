package dev.vedette.tools.cli;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The address of a server or sentinel.
 *
 * @param host a host name, an IP address, or the path of a Unix socket
 * @param port 0 for a Unix socket
 */
record ServerAddress(String host, int port) {

    private static final Pattern HOST_AND_PORT = Pattern.compile("(?:\\[(.+)]|([^:]+))(?::(\\d{1,5}))?");

    /**
     * Parses HOST, HOST:PORT or [IPv6]:PORT.
     *
     * @throws IllegalArgumentException if the text is not such an address
     */
    static ServerAddress parse(String text, int defaultPort) {
        Matcher parts = HOST_AND_PORT.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException("invalid address '" + text + "': use HOST:PORT or [IPv6]:PORT");
        }
        return tcp(
                parts.group(1) == null ? parts.group(2) : parts.group(1),
                parts.group(3) == null ? defaultPort : Integer.parseInt(parts.group(3)));
    }

    static ServerAddress tcp(String host, int port) {
        if (port < 1 || port > 65535) {
            throw new IllegalArgumentException("the port must be between 1 and 65535, not " + port);
        }
        return new ServerAddress(host, port);
    }

    @Override
    public String toString() {
        return port == 0 ? host : (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
