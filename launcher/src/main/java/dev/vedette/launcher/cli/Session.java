package dev.vedette.launcher.cli;

import dev.vedette.syntax.ByteText;
import io.vertx.core.Vertx;
import io.vertx.redis.client.Response;
import io.vertx.redis.client.ResponseType;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Runs commands and prints their replies. After a lost connection, the next command reconnects; none is resent. */
final class Session {

    /** Commands whose reply is a text for people, which is printed unquoted on a terminal too. */
    private static final Pattern TEXT_REPLY = Pattern.compile(
            "(info|lolwut|client (list|info)|cluster (info|nodes)|memory doctor|latency (doctor|graph))( .*)?");

    private static final Set<String> SUBSCRIBING = Set.of("subscribe", "psubscribe", "ssubscribe");
    private static final Pattern REDIRECT = Pattern.compile("(MOVED|ASK) \\d+ (.*):(\\d{1,5})");
    private static final int REDIRECTS_MAX = 16;

    private final Vertx vertx;
    private final Target target;
    private final PrintStream out;
    private final boolean raw;
    private final boolean followsRedirects;
    private String database;
    private @Nullable Connection connection;

    Session(Vertx vertx, Target target, PrintStream out, boolean raw, boolean followsRedirects, int database) {
        this.vertx = vertx;
        this.target = target;
        this.out = out;
        this.raw = raw;
        this.followsRedirects = followsRedirects;
        this.database = Integer.toString(database);
    }

    /** Returns the current connection, or a new one if it has ended. */
    Connection connection() throws IOException {
        Connection current = connection;
        return current != null && current.isOpen() ? current : use(target.connect(vertx));
    }

    private Connection use(Connection opened) throws IOException {
        disconnect();
        if (!database.equals("0")) {
            Response reply = opened.call(List.of("SELECT", database), Connection.NO_TIMEOUT);
            if (Connection.isError(reply)) {
                opened.close();
                throw new IOException("cannot select database " + database + ": " + reply);
            }
        }
        opened.onMessage(message -> print(message, raw));
        connection = opened;
        return opened;
    }

    private void disconnect() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }

    String prompt() {
        return connection == null || !connection.isOpen()
                ? "not connected> "
                : connection.endpoint() + (database.equals("0") ? "" : "[" + database + "]") + "> ";
    }

    /**
     * Runs one command. SUBSCRIBE and MONITOR print messages until the connection ends.
     *
     * @return false if the reply is an error
     */
    boolean run(List<String> command) throws IOException {
        String name = ByteText.lower(command.getFirst());
        Connection used = connection();
        Response reply;
        try {
            reply = call(used, command);
        } catch (Connection.WrongArityException refused) {
            print((raw ? "" : "(error) ") + refused.getMessage());
            return false;
        } catch (IOException lost) {
            disconnect();
            if (name.equals("shutdown")) {
                return true;
            }
            throw lost;
        }
        boolean failed = Connection.isError(reply);
        if (reply != null || !Connection.isPubSub(name)) {
            print(reply, raw || isText(command, reply));
        }
        if (!failed
                && name.equals("select")
                && command.size() == 2
                && String.valueOf(reply).equals("OK")) {
            database = command.get(1);
        }
        if (!failed && name.equals("reset")) {
            database = "0";
        }
        boolean streams = SUBSCRIBING.contains(name) || name.equals("monitor");
        if (streams && !failed && !String.valueOf(reply).equals("QUEUED")) {
            throw new IOException(used.endpoint() + ": " + used.awaitEnd());
        }
        return !failed;
    }

    private @Nullable Response call(Connection first, List<String> command) throws IOException {
        Connection used = first;
        Response reply = used.call(command, Connection.NO_TIMEOUT);
        for (int i = 0; followsRedirects && i < REDIRECTS_MAX && Connection.isError(reply); i++) {
            Matcher redirect = REDIRECT.matcher(String.valueOf(reply));
            if (!redirect.matches()) {
                break;
            }
            // An empty host means the same host.
            String host = redirect.group(2).isEmpty() ? used.endpoint().host() : redirect.group(2);
            used = use(target.connect(vertx, new Endpoint(host, Integer.parseInt(redirect.group(3)))));
            if (redirect.group(1).equals("ASK")) {
                used.call(List.of("ASKING"), Connection.NO_TIMEOUT);
            }
            reply = used.call(command, Connection.NO_TIMEOUT);
        }
        return reply;
    }

    private static boolean isText(List<String> command, @Nullable Response reply) {
        String start = ByteText.lower(String.join(" ", command.subList(0, Math.min(2, command.size()))));
        return reply != null
                && reply.type() == ResponseType.BULK
                && TEXT_REPLY.matcher(start).matches();
    }

    private void print(@Nullable Response reply, boolean bare) {
        print(bare ? ReplyFormat.raw(reply) : ReplyFormat.typed(reply));
    }

    private void print(String line) {
        out.writeBytes(ByteText.bytes(line + "\n"));
        // The reader of a pipe may have exited, which would otherwise leave a subscriber running for ever.
        if (out.checkError() && connection != null) {
            connection.close();
        }
    }
}
