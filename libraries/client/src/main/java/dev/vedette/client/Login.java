package dev.vedette.client;

import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The credentials for AUTH, with one byte per char.
 *
 * @param user null for the default user
 * @param password null for none
 * @param optional whether to accept a server that rejects AUTH because it requires no password
 * @param doubt the likely cause of a rejection, such as an empty password file; null if none is known
 * @param otherUser a second user name to try with the password if the first is rejected, or null
 */
public record Login(
        @Nullable String user,
        @Nullable String password,
        boolean optional,
        @Nullable String doubt,
        @Nullable String otherUser) {

    /** Sends no AUTH. */
    public static final Login NONE = new Login(null, null, false);

    /** The server rejected the credentials. The message starts with its error reply. */
    public static final class RejectedException extends IOException {
        private static final long serialVersionUID = 1;

        private RejectedException(String error) {
            super(error);
        }
    }

    public Login(@Nullable String user, @Nullable String password, boolean optional) {
        this(user, password, optional, null, null);
    }

    /** Returns credentials that are sent as UTF-8 and that the server must accept. */
    public static Login ofText(@Nullable String user, @Nullable String password) {
        return new Login(
                user == null ? null : ByteText.encode(user),
                password == null ? null : ByteText.encode(password),
                false);
    }

    public Login withDoubt(@Nullable String cause) {
        return new Login(user, password, optional, cause, otherUser);
    }

    /** Appends any {@link #doubt} to the message about a rejection. */
    public String explain(@Nullable String rejection) {
        return rejection + (doubt == null ? "" : " (" + doubt + ")");
    }

    Future<Connection> authenticate(Connection connection) {
        if (user == null && password == null) {
            return Future.succeededFuture(connection);
        }
        String secret = Objects.requireNonNullElse(password, "");
        Future<Connection> first = connection
                .send(user == null ? List.of("AUTH", secret) : List.of("AUTH", user, secret))
                .compose(reply -> reply instanceof Reply.Error(String error) && !tolerates(error)
                        ? Future.failedFuture(new RejectedException(explain(withoutArguments(error))))
                        : Future.succeededFuture(connection));
        return otherUser == null
                ? first
                : first.recover(_ -> new Login(otherUser, password, optional, doubt, null).authenticate(connection));
    }

    private boolean tolerates(String error) {
        return optional && error.contains("without any password configured");
    }

    /** A server on which AUTH is renamed quotes the password in its "unknown command" error. */
    private static String withoutArguments(String error) {
        return error.replaceFirst("(?s), with args beginning with.*", "");
    }

    /** Omits the password. */
    @Override
    public String toString() {
        return "Login[" + Objects.requireNonNullElse(user, "default") + "]";
    }
}
