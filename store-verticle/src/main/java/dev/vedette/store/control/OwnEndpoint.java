package dev.vedette.store.control;

import dev.vedette.store.change.ReplicationState;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.dataset.Dataset;
import dev.vedette.store.session.Session;
import dev.vedette.topology.Endpoint;

/** Works out the address that this node announces: from the announce directives, or else as the voters reach it. */
final class OwnEndpoint {

    private static final int CLUSTER_PORT_OFFSET = 10_000;

    private final ServerConfig config;
    private final Dataset dataset;
    private String host;
    private boolean learned;

    /** @param host the address to announce until a voter has connected */
    OwnEndpoint(ServerConfig config, Dataset dataset, String host) {
        this.dataset = dataset;
        this.config = config;
        this.host = host;
    }

    /** Learns the address from a connection. The first one stays, unless it is a loopback address and this one is not. */
    void reachedBy(Session session) {
        String local = session.connection().localAddress();
        if (!session.unixSocket && local.contains(":") && !local.endsWith(":0")) {
            reachedAt(local.substring(0, local.lastIndexOf(':')).replaceAll("[\\[\\]]", ""));
        }
    }

    void reachedAt(String address) {
        if (!learned || isLoopback(host) && !isLoopback(address)) {
            learned = true;
            host = address;
        }
    }

    private static boolean isLoopback(String address) {
        return address.startsWith("127.") || address.equals("::1") || address.equals("0:0:0:0:0:0:0:1");
    }

    Endpoint current() {
        int port = config.getInt("port");
        int tlsPort = config.getInt("tls-port");
        if (config.getBool("cluster-enabled")) {
            int base = config.getBool("tls-cluster") || port == 0 ? tlsPort : port;
            return new Endpoint(
                    announced("cluster-announce-ip"),
                    announced("cluster-announce-port", port),
                    announced("cluster-announce-tls-port", tlsPort),
                    announced("cluster-announce-bus-port", announced("cluster-port", base + CLUSTER_PORT_OFFSET)),
                    config.getString("cluster-announce-hostname"),
                    config.getBool("cluster-replica-no-failover"),
                    isLoadingReplica());
        }
        boolean tls = config.getBool("tls-replication") && tlsPort != 0;
        return new Endpoint(
                announced("replica-announce-ip"),
                tls ? port : announced("replica-announce-port", port),
                tls ? announced("replica-announce-port", tlsPort) : tlsPort,
                0,
                "");
    }

    private boolean isLoadingReplica() {
        ReplicationState replication = dataset.replication;
        return replication.isReplica()
                && (dataset.persistence.loading || !replication.isSettled || replication.isEmptied());
    }

    private String announced(String directive) {
        String value = config.getString(directive);
        return value.isEmpty() ? host : value;
    }

    private int announced(String directive, int otherwise) {
        int value = config.getInt(directive);
        return value == 0 ? otherwise : value;
    }
}
