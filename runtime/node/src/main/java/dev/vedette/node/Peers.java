package dev.vedette.node;

import dev.vedette.net.HostNames;
import dev.vedette.net.HostPort;
import dev.vedette.net.LocalPorts;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The hosts on a node's command line.
 *
 * @param hosts sorted, and including this one
 * @param ownAddress the local address that {@code self} resolves to
 */
public record Peers(List<String> hosts, String self, InetAddress ownAddress) {

    /** Finds this host: the only peer at whose address the server listens, or else its only {@code bind} address. The exception's message is for the operator. */
    public static Peers of(List<String> given, List<String> bindAddresses) throws IOException {
        List<String> listed = given.stream().map(Peers::normalize).toList();
        List<String> hosts = Stream.concat(listed.stream(), unlistedSelf(listed, bindAddresses).stream())
                .distinct()
                .sorted()
                .toList();
        for (String host : hosts) {
            if (!host.matches("[a-z0-9_][a-z0-9_.-]*") && !NetUtil.isValidIpV6Address(host)) {
                throw new IOException("'" + host
                        + "' in --peers is not an IP address or a host name. Omit ports: all nodes use the same.");
            }
        }
        if (hosts.size() < 2) {
            throw new IOException(
                    "--peers must list at least three different hosts to found a group, or a member of the group to join.");
        }
        Map<String, InetAddress> own = new TreeMap<>();
        Map<Boolean, String> byLoopback = new TreeMap<>();
        for (String host : hosts) {
            for (InetAddress address : resolve(host)) {
                byLoopback.put(address.isLoopbackAddress(), host);
                if (listensAt(address, bindAddresses)) {
                    own.putIfAbsent(host, address);
                }
            }
        }
        List<String> unresolved =
                hosts.stream().filter(host -> !HostNames.SHARED.isKnown(host)).toList();
        if (byLoopback.size() > 1) {
            throw new IOException(
                    byLoopback.get(true) + " in --peers is a loopback address here, which other hosts cannot reach."
                            + " Use the host's network address, or correct /etc/hosts.");
        } else if (own.isEmpty() && !unresolved.isEmpty()) {
            throw new IOException("Cannot find this host in --peers, because these names do not resolve: "
                    + String.join(", ", unresolved) + ". Check the name server, or add them to /etc/hosts.");
        } else if (own.size() != 1) {
            throw new IOException("Exactly one of --peers must be an address that this node listens at, but 'bind "
                    + String.join(" ", bindAddresses) + "' matches "
                    + (own.isEmpty() ? "none" : String.join(" and ", own.keySet()))
                    + ". Pass this host's entry as --bind.");
        }
        Map.Entry<String, InetAddress> self = own.entrySet().iterator().next();
        return new Peers(hosts, self.getKey(), self.getValue());
    }

    /** A node that joins may list only the members. */
    private static Optional<String> unlistedSelf(List<String> listed, List<String> bindAddresses) throws IOException {
        for (String host : listed) {
            for (InetAddress address : resolve(host)) {
                if (listensAt(address, bindAddresses)) {
                    return Optional.empty();
                }
            }
        }
        Optional<String> only = bindAddresses.size() == 1
                ? Optional.of(normalize(LocalPorts.bindHost(bindAddresses.getFirst())))
                : Optional.empty();
        // Members on other hosts could not reach a loopback address.
        boolean local =
                listed.stream().flatMap(host -> resolve(host).stream()).anyMatch(InetAddress::isLoopbackAddress);
        return only.filter(host -> resolve(host).stream()
                .anyMatch(address -> !address.isAnyLocalAddress() && (local || !address.isLoopbackAddress())));
    }

    /** Gives each spelling of a host the same text. */
    static String normalize(String host) {
        return HostPort.canonical(host.strip()).toLowerCase(Locale.ROOT);
    }

    boolean hasNames() {
        return hosts.stream().anyMatch(Peers::isName);
    }

    static boolean isName(String host) {
        return NetUtil.createInetAddressFromIpAddressString(host) == null;
    }

    private static boolean listensAt(InetAddress address, List<String> bindAddresses) throws IOException {
        boolean local = LocalPorts.isOfThisHost(address);
        return bindAddresses.stream()
                .flatMap(argument -> resolve(LocalPorts.bindHost(argument)).stream())
                .anyMatch(bound -> bound.equals(address) || bound.isAnyLocalAddress() && local);
    }

    private static List<InetAddress> resolve(String host) {
        try {
            return HostNames.SHARED.resolveBlocking(host);
        } catch (UnknownHostException notStartedYet) {
            return List.of();
        }
    }
}
