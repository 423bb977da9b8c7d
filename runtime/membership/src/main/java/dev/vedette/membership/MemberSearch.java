package dev.vedette.membership;

import com.hazelcast.client.impl.ClientSelectors;
import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Member;
import com.hazelcast.config.Config;
import com.hazelcast.config.SocketInterceptorConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.instance.impl.DefaultNodeContext;
import com.hazelcast.instance.impl.DefaultNodeExtension;
import com.hazelcast.instance.impl.HazelcastInstanceFactory;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.instance.impl.NodeExtension;
import com.hazelcast.internal.cluster.Joiner;
import com.hazelcast.internal.cluster.impl.TcpIpJoiner;
import com.hazelcast.nio.MemberSocketInterceptor;
import dev.vedette.membership.PortProbe.Answer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Hazelcast's TCP/IP joiner, restricted to ports at which a member currently responds. Hazelcast uses it to join, and
 * the oldest member later uses it to find other partitions to merge with. Without the filter, each unresponsive port
 * would cost five seconds per search, and a port of another program would stall it forever.
 *
 * <p>This needs Hazelcast's internals. Its discovery SPI would replace {@code <tcp-ip>} with its address ranges, and no public
 * API closes a member's port to clients or strangers. {@code MemberSearchIT} fails if an upgrade breaks one of these uses.
 *
 * <p>Called by Hazelcast's threads and by {@link HostWatch}.
 */
final class MemberSearch extends TcpIpJoiner {

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    /**
     * When two partitions of equal size merge, the one whose oldest member has the lexicographically lower address
     * absorbs the other. Probing in the same order makes many partitions merge into one target instead of in chains.
     */
    private static final Comparator<Address> MERGE_ORDER =
            Comparator.comparing(address -> "[" + address.getHost() + "]:" + address.getPort());

    private static final int SETTLED_SEARCHES = 20;

    private final MemberAdmission admission;
    private final SettledMembers settled = new SettledMembers(SETTLED_SEARCHES);

    /** Whether {@link HostWatch} has last found a member on every configured host. */
    volatile boolean allHostsPresent;

    private MemberSearch(Node node, MemberAdmission admission) {
        super(node);
        this.admission = admission;
    }

    /** Installs {@link MemberAdmission} if there is a secret, and this joiner if the configuration uses {@code <tcp-ip>}. */
    static final class Context extends DefaultNodeContext {
        private volatile @Nullable MemberSearch search;
        private volatile @Nullable Node member;
        private final boolean hasSecret;
        private final MemberAdmission admission;

        Context(MemberKeys keys, System.Logger log) {
            hasSecret = keys.haveSecret();
            admission = new MemberAdmission(
                    keys, () -> Objects.requireNonNull(member).getThisAddress(), log);
        }

        @Override
        public NodeExtension createNodeExtension(Node node) {
            member = node;
            return new DefaultNodeExtension(node) {
                @Override
                public MemberSocketInterceptor getSocketInterceptor(EndpointQualifier endpoint) {
                    return admission;
                }
            };
        }

        @Override
        public Joiner createJoiner(Node node) {
            Joiner usual = super.createJoiner(node);
            if (usual == null || usual.getClass() != TcpIpJoiner.class) {
                return usual;
            }
            MemberSearch made = new MemberSearch(node, admission);
            search = made;
            return made;
        }

        /** Starts an instance that rejects Hazelcast clients, which use the same port as members. */
        HazelcastInstance start(Config config) {
            config.getNetworkConfig().setSocketInterceptorConfig(new SocketInterceptorConfig().setEnabled(hasSecret));
            HazelcastInstance started =
                    HazelcastInstanceFactory.newHazelcastInstance(config, config.getInstanceName(), this);
            Objects.requireNonNull(member).getClientEngine().applySelector(ClientSelectors.none());
            return started;
        }

        /** Returns the started instance's joiner, or null if the configuration does not use {@code <tcp-ip>}. */
        @Nullable
        MemberSearch search() {
            return search;
        }
    }

    @Override
    public void searchForOtherClusters() {
        if (!settled.skipsRound(clusterService.getMembers(), allHostsPresent)) {
            super.searchForOtherClusters();
        }
    }

    @Override
    protected Collection<Address> getPossibleAddresses() {
        List<Address> answering = new ArrayList<>();
        probe().forEach((address, answer) -> {
            if (answer == Answer.MEMBER) {
                answering.add(address);
            }
        });
        answering.sort(MERGE_ORDER);
        return answering;
    }

    /** Probes every configured port that does not belong to a known member. */
    Map<Address, Answer> probe() {
        Collection<Address> unknown = super.getPossibleAddresses();
        for (Member member : clusterService.getMembers()) {
            unknown.remove(member.getAddress());
        }
        Map<InetSocketAddress, Address> byPlace = new HashMap<>();
        for (Address address : unknown) {
            try {
                byPlace.put(address.getInetSocketAddress(), address);
            } catch (UnknownHostException e) {
                logger.fine("Cannot resolve " + address.getHost());
            }
        }
        Map<Address, Answer> answers = new HashMap<>();
        try {
            PortProbe.probe(byPlace.keySet(), admission, TIMEOUT)
                    .forEach((place, answer) -> answers.put(byPlace.getOrDefault(place, new Address(place)), answer));
        } catch (IOException e) {
            logger.warning("Cannot probe the configured hosts: " + e.getMessage());
        }
        return answers;
    }
}
