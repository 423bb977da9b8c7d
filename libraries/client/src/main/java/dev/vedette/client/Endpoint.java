package dev.vedette.client;

import dev.vedette.net.HostPort;
import java.nio.file.Path;

/** The address of a server or sentinel. {@code toString} formats it for messages. */
public sealed interface Endpoint {

    /** Returns a TCP endpoint. A host name is resolved again for each connection. */
    static Tcp of(String host, int port) {
        return new Tcp(host, port, host);
    }

    /**
     * A TCP port.
     *
     * @param tlsName the name for SNI; differs from the host if the caller has already resolved it
     */
    record Tcp(String host, int port, String tlsName) implements Endpoint {
        @Override
        public String toString() {
            return new HostPort(host, port).bracketed();
        }
    }

    /** A Unix domain socket. As in Redis, it never uses TLS. */
    record Unix(Path path) implements Endpoint {
        @Override
        public String toString() {
            return path.toString();
        }
    }
}
