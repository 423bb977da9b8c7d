package dev.vedette.client;

import dev.vedette.net.HostPort;
import java.nio.file.Path;

/** The address of a server or sentinel. {@code toString} formats it for messages. */
public sealed interface Endpoint {

    /** Returns a TCP endpoint. {@link dev.vedette.net.HostNames} resolves a host name. */
    static Tcp of(String host, int port) {
        return new Tcp(host, port);
    }

    /** A TCP port. */
    record Tcp(String host, int port) implements Endpoint {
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
