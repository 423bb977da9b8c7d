package dev.vedette.sentinel.act;

import dev.vedette.info.InfoFields;
import dev.vedette.sentinel.decide.Effect;
import dev.vedette.sentinel.decide.LinkId;
import dev.vedette.sentinel.observe.Links;
import dev.vedette.wire.resp.Reply;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Sends reconfiguration commands to servers. Most replies are ignored, because the next INFO shows the result. */
public final class ServerCommands {

    private static final Pattern BLOCKED_CLIENT = Pattern.compile("(?m)^id=(\\d+) .* flags=\\w*b");

    private final Links links;

    public ServerCommands(Links links) {
        this.links = links;
    }

    /**
     * Changes a server's master and disconnects its clients in one transaction, so that they look up the master again.
     *
     * @param host the new master's host, or null to promote the server
     * @param port the new master's port
     */
    public void slaveOf(LinkId.ToNode link, @Nullable String host, int port) {
        send(link, "MULTI");
        send(link, "SLAVEOF", host == null ? "NO" : host, host == null ? "ONE" : String.valueOf(port));
        disconnectClients(link);
        send(link, "EXEC");
    }

    /** Makes a replica fetch the writes that only the replica at this address has. Redis replies with an error and changes nothing. */
    public void catchUp(LinkId.ToNode link, String host, int port) {
        send(link, "SLAVEOF", host + ":" + port, "CATCHUP");
    }

    /** Ends the server's refusal of a full sync from the emptied master with this replication ID. */
    public void acceptMaster(LinkId.ToNode link, String replid) {
        send(link, "SLAVEOF", replid, "ACCEPT");
    }

    /** Makes the server refuse a full sync with the server that has this replication ID. */
    public void refuseSync(LinkId.ToNode link, String replid) {
        send(link, "SLAVEOF", replid, "REFUSE");
    }

    public void disconnectReplicas(LinkId.ToNode link) {
        send(link, "CLIENT", "KILL", "TYPE", "slave");
    }

    /** Disconnects a server's clients, so that they look up the master or a replica again. */
    public void disconnectClients(LinkId.ToNode link) {
        send(link, "CLIENT", "KILL", "TYPE", "normal");
        send(link, "CLIENT", "KILL", "TYPE", "pubsub");
    }

    /**
     * Sends CONFIG REWRITE so that the server persists its new role. It is sent after {@link #slaveOf} and the following
     * INFO, so that the failover does not wait for the server's disk.
     */
    public void rewriteConfig(LinkId.ToNode link) {
        send(link, "CONFIG", "REWRITE");
    }

    /**
     * Sends FAILOVER TO: the master swaps roles with the replica once the replica has all its writes.
     *
     * @param refused receives the error text if the master replies with an error
     */
    public void handOver(Effect.Handover order, Consumer<String> refused) {
        if (!order.holdClients()) {
            sendFailover(order, refused);
            return;
        }
        send(order.link(), "CLIENT", "PAUSE", String.valueOf(order.timeoutMs()), "WRITE");
        Consumer<Reply> onClients = clients -> {
            disconnectBlocked(order.link(), clients);
            sendFailover(order, refused);
        };
        links.send(order.link(), onClients, "CLIENT", "LIST", "TYPE", "normal");
    }

    /** The other clients are disconnected after the switch. Some, such as kombu, do not survive two disconnections in a row. */
    private void disconnectBlocked(LinkId.ToNode link, Reply clients) {
        if (clients instanceof Reply.Error) {
            send(link, "CLIENT", "KILL", "TYPE", "normal");
            return;
        }
        BLOCKED_CLIENT
                .matcher(String.valueOf(clients.byteText()))
                .results()
                .forEach(client -> send(link, "CLIENT", "KILL", "ID", client.group(1)));
    }

    private void sendFailover(Effect.Handover order, Consumer<String> refused) {
        links.send(
                order.link(),
                reply -> {
                    if (reply instanceof Reply.Error error) {
                        refused.accept(error.value());
                    }
                },
                "FAILOVER",
                "TO",
                order.replica().host(),
                String.valueOf(order.replica().port()),
                "TIMEOUT",
                String.valueOf(order.timeoutMs()));
    }

    /** Pauses a master's writes. Then passes its replication offset to {@code paused}, or an error to {@code refused}. */
    public void pauseWrites(Effect.PauseWrites order, LongConsumer paused, Consumer<String> refused) {
        Consumer<Reply> readOffset = info ->
                paused.accept(InfoFields.parse(String.valueOf(info.byteText())).number("master_repl_offset", -1));
        Consumer<Reply> onReply = reply -> {
            if (reply instanceof Reply.Error error) {
                refused.accept(error.value());
            } else {
                links.send(order.link(), readOffset, "INFO", "replication");
            }
        };
        links.send(order.link(), onReply, "CLIENT", "PAUSE", String.valueOf(order.ms()), "WRITE");
    }

    public void abortHandover(LinkId.ToNode link) {
        send(link, "FAILOVER", "ABORT");
    }

    public void unpause(LinkId.ToNode link) {
        send(link, "CLIENT", "UNPAUSE");
    }

    /** Sends SCRIPT KILL to a server that is blocked by a script. */
    public void killScript(LinkId.ToNode link) {
        send(link, "SCRIPT", "KILL");
    }

    private void send(LinkId link, String command, String... arguments) {
        links.send(link, ignored -> {}, command, arguments);
    }
}
