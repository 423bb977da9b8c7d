package dev.vedette.controller.node;

import dev.vedette.controller.group.GroupView;
import dev.vedette.topology.Group;
import dev.vedette.topology.Sharding;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A node's reply to a peer that is starting.
 *
 * @param runId differs for each start of the process
 * @param seen the {@link StartRules#seen} of its last poll
 * @param empty whether it is certain that the node has no data now
 * @param view null until it has joined a group
 * @param founded true if its group has a map, even if this node has not received that yet
 */
public record Hello(
        Configuration configuration,
        String memberId,
        String runId,
        String seen,
        DataSummary data,
        boolean empty,
        @Nullable GroupView view,
        boolean founded) {

    /**
     * @param peers the hosts on its command line, sorted and including its own
     * @param options the other options that all nodes must share; empty for a sentinel that is not a node
     * @param secretIds public names of its cluster secrets
     * @param durability its values of the directives that a founding fixes
     */
    public record Configuration(
            Group.Member member,
            List<String> peers,
            String options,
            List<String> secretIds,
            Map<String, String> durability) {}

    public String host() {
        return configuration.member.host();
    }

    /** Returns null for a witness. */
    @Nullable
    String server() {
        return configuration.member.server();
    }

    /** Returns the number of shards with which its group was founded, or is to be, or null. */
    @Nullable
    String shards() {
        return configuration.durability.get(Sharding.SHARDS);
    }

    boolean isSharded() {
        return shards() != null;
    }

    boolean isWitness() {
        return server() == null;
    }

    /** Returns the part of the command line on which all founders must agree. */
    String commandLine() {
        return "--peers " + String.join(",", configuration.peers) + " " + configuration.options;
    }

    /** Returns whether both nodes have a cluster secret in common, or neither has one. */
    boolean sharesSecretWith(Hello other) {
        List<String> others = other.configuration.secretIds;
        return configuration.secretIds.equals(others) || !Collections.disjoint(configuration.secretIds, others);
    }
}
