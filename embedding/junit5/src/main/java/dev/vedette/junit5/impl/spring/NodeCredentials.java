package dev.vedette.junit5.impl.spring;

import dev.vedette.embedded.VedetteException;
import dev.vedette.embedded.VedetteNode;
import dev.vedette.socket.Frame;
import dev.vedette.socket.RawConnection;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Credentials for an embedded node. */
record NodeCredentials(@Nullable String username, @Nullable String password) {

    static final NodeCredentials NONE = new NodeCredentials(null, null);

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    boolean isAcceptedBy(VedetteNode node) {
        return password != null && reply(node, "PING").isPresent();
    }

    /** Returns the part of a URL that precedes the host. */
    String userInfo() {
        return password == null ? "" : (username == null ? "" : encode(username)) + ":" + encode(password) + "@";
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** Logs in and returns the command's reply, or nothing if the login fails. */
    Optional<Frame> reply(VedetteNode node, String... command) {
        try (RawConnection connection = RawConnection.open(node.host(), node.port(), null, TIMEOUT)) {
            if (password != null) {
                connection.login(username == null ? null : utf8Bytes(username), utf8Bytes(password));
            }
            return Optional.of(connection.call(command));
        } catch (RawConnection.LoginException rejected) {
            return Optional.empty();
        } catch (IOException e) {
            throw new VedetteException("Cannot check the application's Redis settings at the " + node + ": " + e, e);
        }
    }

    private static String utf8Bytes(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }
}
