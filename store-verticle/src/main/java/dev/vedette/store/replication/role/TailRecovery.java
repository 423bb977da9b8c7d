package dev.vedette.store.replication.role;

import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import dev.vedette.commands.CommandTable;
import dev.vedette.net.HostPort;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.OtherServers;
import dev.vedette.store.persistence.aof.StoredPosition;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.wire.resp.Reply;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * Fetches the end of the stream that a power loss removed from a master's AOF ({@code aof-recover-tail}). Sends {@code
 * REPLCONF TAIL replid FROM offset} to every former replica and takes the longest valid reply. Runs on the event loop.
 */
public final class TailRecovery {

    /** An unresponsive replica delays start-up by this long. */
    private static final long TIMEOUT_MILLIS = 2000;

    private final Instance instance;
    private final TailClient client;
    private final StoredPosition.TailRequest request;
    private final Consumer<byte[]> done;
    private byte[] longest = {};
    private int unanswered;

    /** @param done receives the longest reply, or an empty array if there was no valid one */
    public TailRecovery(
            Instance instance,
            CommandTable<Command> commands,
            OtherServers connections,
            StoredPosition.TailRequest request,
            Consumer<byte[]> done) {
        this.instance = instance;
        this.client = new TailClient(instance.config, commands, connections);
        this.request = request;
        this.done = done;
    }

    /** Queries all replicas in parallel. */
    public void start() {
        unanswered = request.replicas().size();
        for (HostPort replica : request.replicas()) {
            client.tail(replica, TIMEOUT_MILLIS, request.replid(), request.offset(), reply -> answered(replica, reply));
        }
    }

    private void answered(HostPort replica, Reply reply) {
        if (reply instanceof Reply.Bulk(byte[] tail)
                && tail.length >= request.overlapBytes()
                && client.isStream(Arrays.copyOfRange(tail, request.overlapBytes(), tail.length))) {
            instance.log.log(
                    INFO,
                    "Replica " + replica + " has " + (tail.length - request.overlapBytes())
                            + " bytes that the AOF lacks.");
            longest = tail.length > longest.length ? tail : longest;
        } else {
            instance.log.log(
                    WARNING,
                    "Could not recover the AOF tail from replica " + replica + ": "
                            + (reply instanceof Reply.Error(String error)
                                    ? error
                                    : "the reply does not continue the AOF"));
        }
        if (--unanswered == 0) {
            done.accept(longest);
        }
    }
}
