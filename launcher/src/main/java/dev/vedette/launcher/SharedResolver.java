package dev.vedette.launcher;

import dev.vedette.net.HostNames;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.util.List;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Makes {@link InetAddress} query {@link HostNames}, for the code that cannot call it: Hazelcast, Vert.x and the blocking sockets. Only
 * the programs in {@code bin/} enable it, so another application's JVM keeps its resolver.
 */
@ApiStatus.Internal
public final class SharedResolver extends InetAddressResolverProvider {

    @Override
    public InetAddressResolver get(Configuration configuration) {
        InetAddressResolver system = configuration.builtinResolver();
        return Boolean.getBoolean("vedette.shared.resolver") ? new Resolver(system) : system;
    }

    @Override
    public String name() {
        return "vedette";
    }

    private record Resolver(InetAddressResolver system) implements InetAddressResolver {

        /** The policy is the same for all lookups of a JVM, but only a lookup reveals it. */
        @Override
        public Stream<InetAddress> lookupByName(String host, LookupPolicy policy) throws UnknownHostException {
            HostNames.SHARED.useLookup(name -> lookUp(name, policy));
            return HostNames.SHARED.resolveBlocking(host).stream();
        }

        /** Like {@link InetAddress}, it resolves localhost even on a host without {@code /etc/hosts}. */
        private List<InetAddress> lookUp(String host, LookupPolicy policy) throws UnknownHostException {
            try {
                return system.lookupByName(host, policy).toList();
            } catch (UnknownHostException unknown) {
                if (host.equalsIgnoreCase("localhost")) {
                    return List.of(InetAddress.getLoopbackAddress());
                }
                throw unknown;
            }
        }

        @Override
        public String lookupByAddress(byte[] address) throws UnknownHostException {
            return system.lookupByAddress(address);
        }
    }
}
