package dev.vedette.tools.servers;

import dev.vedette.client.Endpoint;
import dev.vedette.info.InfoFields;
import dev.vedette.net.HostNames;
import dev.vedette.net.HostPort;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.ConnectionOptions;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A server's client address: a {@link HostPort}, or a Unix socket. */
public record ServerAddress(String host, int port) {

    /** The port of an address whose host is the path of a Unix socket. */
    public static final int UNIX_SOCKET = -1;

    public ServerAddress {
        host = HostPort.canonical(host);
    }

    /** Parses HOST, HOST:PORT or [IPv6]:PORT. */
    public static ServerAddress parse(String text) throws ToolException {
        return of(ConnectionOptions.parse(text, ConnectionOptions.DEFAULT_PORT));
    }

    public static List<ServerAddress> parse(List<String> texts) throws ToolException {
        List<ServerAddress> addresses = new ArrayList<>();
        for (String text : texts) {
            addresses.add(parse(text));
        }
        return addresses;
    }

    public static ServerAddress of(Endpoint endpoint) {
        return endpoint instanceof Endpoint.Tcp tcp
                ? new ServerAddress(tcp.host(), tcp.port())
                : new ServerAddress(endpoint.toString(), UNIX_SOCKET);
    }

    /** Returns the master that a replica's INFO names. */
    public static ServerAddress ofMaster(InfoFields replica) {
        return new ServerAddress(replica.text("master_host"), (int) replica.number("master_port", 0));
    }

    public Endpoint endpoint() {
        return port == UNIX_SOCKET ? new Endpoint.Unix(Path.of(host)) : Endpoint.of(host, port);
    }

    /** Returns the host's IP address, or its name if that cannot be resolved. */
    public String ip() {
        try {
            return HostPort.canonical(
                    HostNames.SHARED.resolveBlocking(host).getFirst().getHostAddress());
        } catch (UnknownHostException unknown) {
            return host;
        }
    }

    @Override
    public String toString() {
        return endpoint().toString();
    }
}
