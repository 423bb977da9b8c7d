package dev.vedette.junit5.impl.spring;

import dev.vedette.embedded.VedetteException;
import dev.vedette.embedded.VedetteNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Credentials for an embedded node. */
record NodeCredentials(@Nullable String username, @Nullable String password) {

    static final NodeCredentials NONE = new NodeCredentials(null, null);

    private static final int TIMEOUT_MILLIS = 30_000;

    boolean isAcceptedBy(VedetteNode node) {
        return password != null && !reply(node, List.of("PING")).startsWith("-AUTH");
    }

    /** Returns the part of a URL that precedes the host. */
    String userInfo() {
        return password == null ? "" : (username == null ? "" : encode(username)) + ":" + encode(password) + "@";
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** Logs in and returns the first line of the command's reply, or {@code -AUTH} if the login fails. */
    String reply(VedetteNode node, List<String> command) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.connect(new InetSocketAddress(node.host(), node.port()), TIMEOUT_MILLIS);
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            if (password != null) {
                send(socket, username == null ? List.of("AUTH", password) : List.of("AUTH", username, password));
                if (!"+OK".equals(in.readLine())) {
                    return "-AUTH";
                }
            }
            send(socket, command);
            return String.valueOf(in.readLine());
        } catch (IOException e) {
            throw new VedetteException("Cannot check the application's Redis settings at the " + node + ": " + e, e);
        }
    }

    private static void send(Socket socket, List<String> command) throws IOException {
        StringBuilder request = new StringBuilder("*" + command.size() + "\r\n");
        for (String argument : command) {
            request.append("$" + argument.getBytes(StandardCharsets.UTF_8).length + "\r\n" + argument + "\r\n");
        }
        socket.getOutputStream().write(request.toString().getBytes(StandardCharsets.UTF_8));
    }
}
