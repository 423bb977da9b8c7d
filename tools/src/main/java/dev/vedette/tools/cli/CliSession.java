package dev.vedette.tools.cli;

import dev.vedette.client.Endpoint;
import dev.vedette.client.Redirect;
import dev.vedette.socket.Frame;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.TerminalText;
import dev.vedette.tools.connection.CliConnection;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Runs commands and prints their replies. After a lost connection, the next command reconnects; none is resent. */
final class CliSession {

    /**
     * @param raw print bare values
     * @param terminal print RESP3 pushes other than pub/sub messages, and escape control characters unless the format is raw
     * @param showsRedirects print a line for each redirection that is followed
     */
    record Options(boolean raw, boolean terminal, boolean resp3, boolean followsRedirects, boolean showsRedirects) {}

    /** Commands whose reply is a text for people, which is printed as it is in both formats. */
    private static final Pattern TEXT_REPLY = Pattern.compile(
            "(?s)(info|lolwut|client (list|info)|memory (doctor|malloc-stats)"
                    + "|debug (htstats|htstats-key|client-eviction))( .*)?|cluster (info|nodes)|latency (doctor|graph .*)");

    private static final Pattern SUBSCRIPTION = Pattern.compile("[ps]?(un)?subscribe");
    private static final Pattern MESSAGE = Pattern.compile("[ps]?message");
    private static final int REDIRECTS_MAX = 16;
    private static final Duration INPUT_POLL = Duration.ofMillis(50);

    private final CliTarget target;
    private final PrintStream out;
    private final Options options;
    private String database;
    private @Nullable CliConnection connection;
    /** The server that a {@code connect} line has selected instead of the options' target, or null. */
    private @Nullable Endpoint selected;

    /** The database that EXEC will leave selected, or null outside a transaction. */
    private @Nullable String databaseAfterExec;

    /** Whether the connection has a WATCH or a typed login, which a new connection would lack. */
    private boolean watches;

    private boolean loggedIn;
    private boolean hasChannels;
    private boolean hasShardChannels;
    private boolean pushesMessages;

    CliSession(CliTarget target, PrintStream out, Options options, int database) {
        this.target = target;
        this.out = out;
        this.options = options;
        this.database = Integer.toString(database);
    }

    /** Returns the current connection, or a new one if it has ended. A transaction, a WATCH or a login never continues on a new one. */
    CliConnection connection() throws IOException {
        CliConnection current = connection;
        return current != null && (current.isOpen() || databaseAfterExec != null || watches || loggedIn)
                ? current
                : use(selected == null ? target.connect() : target.connectOnRequest(selected));
    }

    /** Switches to another server. If that fails, later commands try it again and never reach the previous server. */
    void connectTo(Endpoint server) throws IOException {
        disconnect();
        selected = server;
        connection();
    }

    private CliConnection use(CliConnection opened) throws IOException {
        disconnect();
        opened.endSetup();
        if (!database.equals("0")) {
            prepare(opened, "select database " + database, "SELECT", database);
        }
        if (options.resp3()) {
            prepare(opened, "switch to RESP3", "HELLO", "3");
        }
        connection = opened;
        return opened;
    }

    private static void prepare(CliConnection opened, String purpose, String... command) throws IOException {
        Frame reply = opened.call(List.of(command));
        if (reply.isError()) {
            opened.close();
            throw new IOException("cannot " + purpose + ": " + reply.text());
        }
    }

    void disconnect() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
        leaveModes();
    }

    private void leaveModes() {
        databaseAfterExec = null;
        watches = false;
        loggedIn = false;
        hasChannels = false;
        hasShardChannels = false;
        pushesMessages = false;
    }

    private boolean isSubscribed() {
        return hasChannels || hasShardChannels;
    }

    String prompt() {
        return connection == null || !connection.isOpen()
                ? "not connected> "
                : connection.endpoint() + (database.equals("0") ? "" : "[" + database + "]")
                        + (databaseAfterExec == null ? "" : "(TX)") + (isSubscribed() ? "(subscribed mode)" : "")
                        + "> ";
    }

    /**
     * Runs one command. MONITOR prints commands until the connection ends.
     *
     * @return false if the reply is an error
     */
    boolean run(List<String> command) throws IOException {
        String name = ByteText.lower(command.getFirst());
        CliConnection used = connection();
        Frame reply;
        try {
            reply = callWithRedirects(used, command);
        } catch (IOException lost) {
            disconnect();
            if (name.equals("shutdown")) {
                return true;
            }
            throw lost;
        }
        String start = ByteText.lower(String.join(" ", command.subList(0, Math.min(3, command.size()))));
        if (TEXT_REPLY.matcher(start).matches()) {
            write(ReplyFormat.raw(reply));
        } else {
            print(reply);
        }
        track(name, command, reply);
        while (name.equals("monitor") && reply.text().equals("OK")) {
            print(used.next());
        }
        return !reply.isError();
    }

    /** Prints pub/sub messages for as long as there is a subscription and the input has no further command. */
    void printMessages(InputStream commands) throws IOException {
        while (connection != null && isSubscribed() && commands.available() == 0) {
            if (connection.awaitInput(INPUT_POLL)) {
                Frame message = connection.next();
                trackSubscriptions(message);
                print(message);
            }
        }
    }

    /** Follows the connection's state, for the prompt and for a reconnect. */
    private void track(String name, List<String> command, Frame reply) {
        if (name.equals("exec")) {
            database = databaseAfterExec == null || reply.isError() || reply.isNil() ? database : databaseAfterExec;
            watches &= databaseAfterExec == null;
            databaseAfterExec = null;
        } else if (!reply.isError()) {
            switch (name) {
                case "multi" -> databaseAfterExec = database;
                case "discard" -> {
                    databaseAfterExec = null;
                    watches = false;
                }
                case "watch" -> watches = true;
                case "unwatch" -> watches = false;
                case "auth" -> loggedIn = true;
                case "hello" -> loggedIn |= command.stream().anyMatch("auth"::equalsIgnoreCase);
                case "select" -> {
                    if (databaseAfterExec == null) {
                        database = command.getLast();
                    } else {
                        databaseAfterExec = command.getLast();
                    }
                }
                case "reset" -> {
                    database = "0";
                    leaveModes();
                }
                default -> {}
            }
        }
    }

    /** Returns whether the reply confirms a change of subscriptions, and records the remaining count if so. */
    private boolean trackSubscriptions(Frame reply) {
        String kind = reply.textAt(0);
        if (!SUBSCRIPTION.matcher(kind).matches() || reply.elements().getLast().type() != ':') {
            return false;
        }
        boolean any = !reply.textAt(2).equals("0");
        if (kind.equals("ssubscribe") || kind.equals("sunsubscribe")) {
            hasShardChannels = any;
        } else {
            hasChannels = any;
        }
        return true;
    }

    private Frame callWithRedirects(CliConnection first, List<String> command) throws IOException {
        CliConnection used = first;
        Frame reply = call(used, command);
        for (int i = 0; options.followsRedirects() && i < REDIRECTS_MAX && reply.isError(); i++) {
            Redirect redirect = Redirect.of(new Reply.Error(reply.text())).orElse(null);
            if (redirect == null) {
                break;
            }
            Endpoint owner = redirect.target(used.endpoint().host());
            if (options.showsRedirects()) {
                write("-> Redirected to slot [" + redirect.slot() + "] located at " + owner + "\n");
            }
            used = use(target.connect(owner));
            if (redirect.ask()) {
                used.call(List.of("ASKING"));
            }
            reply = call(used, command);
        }
        return reply;
    }

    /** Returns the command's reply, or its last confirmation. Prints whatever arrives before that. */
    private Frame call(CliConnection used, List<String> command) throws IOException {
        String name = ByteText.lower(command.getFirst());
        int unconfirmed = SUBSCRIPTION.matcher(name).matches() ? Math.max(1, command.size() - 1) : 0;
        for (Frame reply = used.call(command); ; reply = used.next()) {
            // Only in RESP2 do messages look like replies.
            boolean mayBeMessage = reply.isPush() || (!pushesMessages && (isSubscribed() || unconfirmed > 0));
            boolean isMessage = mayBeMessage
                    && (trackSubscriptions(reply)
                            || MESSAGE.matcher(reply.textAt(0)).matches());
            if (isMessage) {
                pushesMessages = reply.isPush() && isSubscribed();
            }
            if (isMessage ? reply.textAt(0).equals(name) && --unconfirmed == 0 : !reply.isPush()) {
                return reply;
            }
            if (isMessage || isSubscribed() || options.terminal()) {
                print(reply);
            }
        }
    }

    private void print(Frame reply) throws IOException {
        write((options.raw() ? ReplyFormat.raw(reply) : ReplyFormat.typed(reply)) + "\n");
    }

    private void write(String text) throws IOException {
        boolean escapes = options.terminal() && !options.raw();
        out.writeBytes(ByteText.bytes(escapes ? ByteText.encode(TerminalText.escape(ByteText.decode(text))) : text));
        // The reader of a pipe may have exited, which would otherwise leave a subscriber running for ever.
        if (out.checkError()) {
            throw new IOException("cannot write to standard output");
        }
    }
}
