package dev.vedette.client;

import dev.vedette.info.InfoFields;
import dev.vedette.net.HostNames;
import dev.vedette.net.HostPort;
import java.net.UnknownHostException;
import java.nio.file.Path;

/** The target of a connection: a {@link HostPort} or a Unix socket. {@code toString} formats it for messages and command lines. */
public sealed interface Endpoint {

    /** Returns a TCP endpoint. {@link HostNames} resolves a host name. */
    static Tcp of(String host, int port) {
        return new Tcp(new HostPort(host, port));
    }

    /** Returns the master that a replica's INFO names. */
    static Tcp masterOf(InfoFields replica) {
        return of(replica.text("master_host"), (int) replica.number("master_port", 0));
    }

    /** Returns the host, or the path of a Unix socket. */
    String host();

    /** Returns the port, or -1 for a Unix socket. */
    int port();

    /** Returns the host's IP address, or its name if that cannot be resolved. Blocks for the DNS lookup. */
    default String ip() {
        try {
            return HostPort.canonical(
                    HostNames.SHARED.resolveBlocking(host()).getFirst().getHostAddress());
        } catch (UnknownHostException unknown) {
            return host();
        }
    }

    /** A TCP port. */
    record Tcp(HostPort address) implements Endpoint {
        @Override
        public String host() {
            return address.host();
        }

        @Override
        public int port() {
            return address.port();
        }

        @Override
        public String toString() {
            return address.bracketed();
        }
    }

    /** A Unix domain socket. As in Redis, it never uses TLS. */
    record Unix(Path path) implements Endpoint {
        @Override
        public String host() {
            return path.toString();
        }

        @Override
        public int port() {
            return -1;
        }

        @Override
        public String toString() {
            return path.toString();
        }
    }
}
