package dev.vedette.net;

import java.math.BigInteger;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The hosts to which the console and the tools send their credentials. Any client that may publish a hello or announce itself as a replica can
 * make a server or sentinel report an address, so a report alone grants no trust. Performs no DNS lookup. Not thread-safe.
 */
public final class TrustedHosts {

    private static final int HOSTS_MAX = 10_000;
    private static final Set<String> LOCALHOST = Set.of("127.0.0.1", "0:0:0:0:0:0:0:1");

    private final Set<String> hosts = new HashSet<>();
    private final List<Predicate<String>> patterns = new ArrayList<>();

    /**
     * Trusts the hosts that match a host name, an IP address, {@code *.domain}, a network in CIDR notation or {@code *}.
     *
     * @throws IllegalArgumentException if a pattern has none of these forms
     */
    public TrustedHosts(List<String> patterns) {
        patterns.forEach(pattern -> this.patterns.add(matcher(pattern)));
    }

    /** Throws an {@link IllegalArgumentException} if the pattern is invalid. */
    public static void check(String pattern) {
        var _ = matcher(pattern);
    }

    /** Trusts the host of a {@code host:port} address. Ignores a malformed address. */
    public void add(String address) {
        HostPort parsed = HostPort.parseOrNull(address);
        if (parsed != null && hosts.size() < HOSTS_MAX) {
            hosts.add(canonical(parsed.host()));
        }
    }

    /** Returns whether the host of a {@code host:port} address is trusted. */
    public boolean includes(String address) {
        HostPort parsed = HostPort.parseOrNull(address);
        return parsed != null
                && (hosts.contains(canonical(parsed.host()))
                        || patterns.stream().anyMatch(pattern -> pattern.test(parsed.host())));
    }

    private static Predicate<String> matcher(String pattern) {
        if (pattern.matches("\\*(\\.[\\w-]+)*")) {
            return host -> canonical(host).endsWith(pattern.substring(1).toLowerCase(Locale.ROOT));
        }
        try {
            if (pattern.matches("[\\w.-]+")) {
                return host -> canonical(host).equals(canonical(pattern));
            }
            String[] parts = pattern.split("/", 2);
            InetAddress first = InetAddress.ofLiteral(parts[0]);
            int bits = parts.length == 2 ? Integer.parseInt(parts[1]) : 8 * first.getAddress().length;
            if (bits < 0 || bits > 8 * first.getAddress().length) {
                throw new IllegalArgumentException("prefix length");
            }
            return host -> isIn(host, first.getAddress(), bits);
        } catch (IllegalArgumentException malformed) {
            throw new IllegalArgumentException(
                    "a trusted host is a name, an IP address, *.DOMAIN or a network such as 10.0.0.0/24, but not '"
                            + pattern + "'");
        }
    }

    private static boolean isIn(String host, byte[] network, int prefixBits) {
        InetAddress ip = HostPort.ipOrNull(host);
        return ip != null
                && ip.getAddress().length == network.length
                && new BigInteger(1, ip.getAddress())
                                .xor(new BigInteger(1, network))
                                .bitLength()
                        <= 8 * network.length - prefixBits;
    }

    private static String canonical(String host) {
        InetAddress ip = HostPort.ipOrNull(host);
        if (ip == null) {
            return host.toLowerCase(Locale.ROOT);
        }
        return LOCALHOST.contains(ip.getHostAddress()) ? "localhost" : ip.getHostAddress();
    }
}
