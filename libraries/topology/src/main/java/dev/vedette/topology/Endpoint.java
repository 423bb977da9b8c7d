package dev.vedette.topology;

/**
 * The address and flags that a data node announces.
 *
 * @param port the plaintext port, or 0
 * @param tlsPort the TLS port, or 0
 * @param clusterPort the port of the node's voter in cluster mode, or 0
 * @param hostname the host name announced to cluster clients, or empty
 * @param noFailover the node's {@code cluster-replica-no-failover}, for display in CLUSTER NODES
 * @param loading true for a cluster-mode node that does not have its shard's data yet, so that clients must not read from it
 */
public record Endpoint(
        String host, int port, int tlsPort, int clusterPort, String hostname, boolean noFailover, boolean loading) {

    public Endpoint(String host, int port, int tlsPort, int clusterPort, String hostname) {
        this(host, port, tlsPort, clusterPort, hostname, false, false);
    }

    /** Returns the port for this kind of connection, or the other port if the node has only that one. */
    public int portFor(boolean tls) {
        return (tls && tlsPort != 0) || port == 0 ? tlsPort : port;
    }

    /** Returns the {@code host:port} of the cluster port. */
    public String clusterAddress() {
        return host + ":" + clusterPort;
    }

    public boolean sameAddress(Endpoint other) {
        return host.equals(other.host) && portFor(false) == other.portFor(false);
    }

    @Override
    public String toString() {
        return host + ":" + portFor(false);
    }
}
