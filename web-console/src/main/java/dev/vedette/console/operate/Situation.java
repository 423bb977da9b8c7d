package dev.vedette.console.operate;

import dev.vedette.client.Endpoint;
import dev.vedette.client.ListedReplica;
import dev.vedette.client.topology.SentinelEntry;
import dev.vedette.console.settings.Addresses;
import dev.vedette.health.view.NodeId;
import dev.vedette.health.view.NodeView;
import dev.vedette.health.view.QuorumFields;
import dev.vedette.info.InfoFields;
import dev.vedette.messages.Message;
import dev.vedette.net.HostPort;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The state of a replication group, as just queried from its nodes.
 *
 * @param name the master name that sentinels use
 * @param guarded whether the group has sentinels, reachable or not
 * @param target the server to which the operation applies
 * @param master the group's master; may be the target
 * @param replicas the other servers; may include the target
 * @param sentinels the sentinels that replied
 */
record Situation(
        String name, boolean guarded, Server target, Server master, List<Server> replicas, List<Sentinel> sentinels) {

    /**
     * A server's INFO and configuration.
     *
     * @param problem why the query failed; empty if it succeeded
     * @param config empty if the console may not use CONFIG
     */
    record Server(String id, Message problem, InfoFields info, Map<String, String> config) {

        boolean answers() {
            return problem.isEmpty();
        }

        boolean isMaster() {
            return info.text("role").equals("master");
        }

        boolean isReplica() {
            return info.text("role").equals("slave");
        }

        boolean isVedette() {
            return !info.text("vedette_version").isEmpty();
        }

        boolean isClusterNode() {
            return info.number("cluster_enabled", 0) == 1;
        }

        QuorumFields writeQuorum() {
            return QuorumFields.of(info);
        }

        boolean hasConfigFile() {
            return !info.text("config_file").isEmpty();
        }

        boolean isLinked() {
            return info.text("master_link_status").equals("up");
        }

        long priority() {
            return info.number("slave_priority", 0);
        }

        String host() {
            return Addresses.hostOf(id);
        }

        String port() {
            return Integer.toString(Addresses.portOf(id));
        }

        String setting(String name) {
            return config.getOrDefault(name, "");
        }

        String software() {
            return NodeView.software(info);
        }

        /**
         * Returns whether the server is Redis 6.2 or later, which added FAILOVER, CLIENT PAUSE WRITE and
         * replica-announced.
         */
        boolean isAtLeast62() {
            return !info.text("redis_version").matches("([0-5]|6\\.[01])\\..*");
        }

        boolean serves(Server replica) {
            return listedHost(replica).isPresent();
        }

        /** Returns a connected replica's host exactly as this server lists it. FAILOVER TO requires that spelling. */
        Optional<String> listedHost(Server replica) {
            return ListedReplica.allIn(info).stream()
                    .filter(listed -> replica.isAt(listed.address()))
                    .findFirst()
                    .map(ListedReplica::spelledHost);
        }

        private boolean isAt(HostPort listed) {
            return id.equals(NodeId.of(listed.toString()));
        }

        /** Returns whether an entry of SENTINEL MASTER or SENTINEL REPLICAS describes this server. */
        boolean is(SentinelEntry entry) {
            return isAt(entry.address().address())
                    || (answers() && info.text("run_id").equals(entry.fields().get("runid")));
        }

        /** Returns only the ID, because the configuration contains passwords. */
        @Override
        public String toString() {
            return id;
        }
    }

    /**
     * A sentinel's view of the replication group.
     *
     * @param namesTargets whether its SENTINEL FAILOVER has the option TO
     * @param quorum its reply to SENTINEL CKQUORUM
     * @param master its reply to SENTINEL MASTER
     * @param replicas its reply to SENTINEL REPLICAS
     */
    record Sentinel(
            String id,
            boolean isVedette,
            boolean namesTargets,
            String quorum,
            SentinelEntry master,
            List<SentinelEntry> replicas) {

        boolean hasQuorum() {
            return quorum.startsWith("OK");
        }

        /** Returns the address under which this sentinel lists a replica. */
        Optional<Endpoint> addressOf(Server replica) {
            return replicas.stream().filter(replica::is).findFirst().map(SentinelEntry::address);
        }

        boolean seesHealthy(Server replica) {
            return replicas.stream().anyMatch(entry -> replica.is(entry) && entry.priority() != 0 && entry.isHealthy());
        }
    }

    /** Returns the replicas other than the target. */
    List<Server> siblings() {
        return replicas.stream()
                .filter(replica -> !replica.id().equals(target.id()))
                .toList();
    }
}
