package dev.vedette.store.replication.control;

import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.state.change.ReplicationState;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.topology.Endpoint;
import java.util.List;

/** Works out the address that this node announces: from the announce directives, or else as the voters reach it. */
record OwnEndpoint(ServerConfig config, Dataset dataset, String host) {
    static final List<String> DIRECTIVES = List.of(
            "cluster-announce-ip",
            "cluster-announce-hostname",
            "cluster-announce-port",
            "cluster-announce-tls-port",
            "cluster-announce-bus-port",
            "cluster-replica-no-failover");

    private static final int CLUSTER_PORT_OFFSET = 10_000;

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
                    isLoading());
        }
        boolean tls = config.getBool("tls-replication") && tlsPort != 0;
        return new Endpoint(
                announced("replica-announce-ip"),
                tls ? port : announced("replica-announce-port", port),
                tls ? announced("replica-announce-port", tlsPort) : tlsPort,
                0,
                "");
    }

    private boolean isLoading() {
        ReplicationState replication = dataset.replication;
        return dataset.persistence.load.isBlocking()
                || (replication.isReplica() && (!replication.isSettled() || replication.isEmptied()));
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
