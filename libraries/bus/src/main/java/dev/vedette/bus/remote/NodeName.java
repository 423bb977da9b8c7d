package dev.vedette.bus.remote;

import dev.vedette.net.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Chooses a node's {@code host:port} name for the clustered bus and the console. The name must be reachable from other
 * hosts and unique across them.
 */
public final class NodeName {

    private static final Set<String> WILDCARDS = Set.of("*", "::*", "0.0.0.0", "::", "0:0:0:0:0:0:0:0");

    private NodeName() {}

    /**
     * Returns the node's name. The host is the announced address if there is one. Otherwise it is the member host,
     * unless the node does not listen there and has another non-loopback bind address. Loopback bind addresses are
     * never chosen, because they are not unique across hosts.
     *
     * @param announced {@code announce-ip} or {@code replica-announce-ip}; empty if not set
     * @param bind the addresses of the {@code bind} directive, as written
     * @param memberHost the address at which other Hazelcast members reach this process
     * @param port the announced port if set, otherwise the listening port
     */
    public static String of(String announced, List<String> bind, String memberHost, int port) {
        return (announced.isEmpty() ? host(bind, shortest(memberHost)) : announced) + ":" + port;
    }

    private static String host(List<String> bind, String memberHost) {
        List<String> own = new ArrayList<>();
        for (String written : bind) {
            String address = written.startsWith("-") ? written.substring(1) : written;
            if (WILDCARDS.contains(address) || shortest(address).equals(memberHost)) {
                return memberHost;
            }
            if (!isLoopback(address)) {
                own.add(shortest(address));
            }
        }
        return own.isEmpty() ? memberHost : own.getFirst();
    }

    private static boolean isLoopback(String address) {
        return address.startsWith("127.")
                || address.equals("localhost")
                || shortest(address).equals("::1");
    }

    /** Shortens an IPv6 address to the form that INFO shows, without a zone. Returns other hosts unchanged. */
    private static String shortest(String host) {
        return HostPort.canonical(host).replaceFirst("%.*", "");
    }
}
