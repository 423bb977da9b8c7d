package dev.vedette.store.replication.role;

import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import dev.vedette.commands.Args;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.CommandTable;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.OtherServers;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.persistence.aof.ReplicaAddress;
import dev.vedette.store.persistence.aof.StoredPosition;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.CommandDecoder;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.RespEncoder;
import dev.vedette.wire.resp.RespFormatException;
import io.vertx.core.buffer.Buffer;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Fetches the end of the stream that a power loss removed from a master's AOF ({@code aof-recover-tail}). Sends {@code
 * REPLCONF TAIL replid FROM offset} to every former replica and takes the longest valid reply. Runs on the event loop.
 */
public final class TailRecovery {

    /** An unresponsive replica delays start-up by this long. */
    private static final long TIMEOUT_MILLIS = 2000;

    /** Commands in a replication stream that are not writes. */
    private static final Set<String> FRAMING = Set.of("select", "multi", "exec", "ping", "replconf");

    private final Instance instance;
    private final CommandTable<Command> commands;
    private final OtherServers connections;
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
        this.commands = commands;
        this.connections = connections;
        this.request = request;
        this.done = done;
    }

    /** Queries all replicas in parallel. */
    public void start() {
        unanswered = request.replicas().size();
        for (ReplicaAddress replica : request.replicas()) {
            // Open with REPLCONF, because a replica that serves no stale data refuses PING.
            ask(replica, words("REPLCONF", "capa", "psync2"), reply -> {
                List<byte[]> login = login(instance.config);
                if (reply instanceof Reply.Error(String error) && isDenied(error) && !login.isEmpty()) {
                    ask(replica, login, second -> answered(replica, second));
                } else {
                    answered(replica, reply);
                }
            });
        }
    }

    private void ask(ReplicaAddress replica, List<byte[]> opening, Consumer<Reply> answer) {
        connections.ask(
                new OtherServers.Address(replica.host(), replica.port(), TIMEOUT_MILLIS),
                List.of(opening),
                List.of(words("REPLCONF", "tail", request.replid(), "from", Long.toString(request.offset()))),
                replies -> answer.accept(replies.isEmpty() ? new Reply.Error("no answer") : replies.getLast()));
    }

    private static boolean isDenied(String error) {
        return error.startsWith("NOAUTH") || error.startsWith("NOPERM");
    }

    /**
     * Returns the AUTH command: the credentials for replication, or else {@code requirepass} if that is the only
     * password.
     */
    private static List<byte[]> login(ServerConfig config) {
        String user = config.getString("masteruser");
        String password = config.getString("masterauth");
        if (password.isEmpty()
                && config.userLines().isEmpty()
                && config.getString("aclfile").isEmpty()) {
            password = config.getString("requirepass");
        }
        if (password.isEmpty()) {
            return List.of();
        }
        return user.isEmpty() ? words("AUTH", password) : words("AUTH", user, password);
    }

    private static List<byte[]> words(String... words) {
        return Stream.of(words).map(ByteText::bytes).toList();
    }

    private void answered(ReplicaAddress replica, Reply reply) {
        if (reply instanceof Reply.Bulk(byte[] tail)
                && tail.length >= request.overlapBytes()
                && isStream(Arrays.copyOfRange(tail, request.overlapBytes(), tail.length))) {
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

    /**
     * Returns whether the bytes are complete replication commands. They will be appended to the AOF and executed
     * without ACL checks.
     */
    private boolean isStream(byte[] tail) {
        CommandDecoder decoder = new CommandDecoder(tail.length);
        decoder.feed(Buffer.buffer(tail));
        long decodedBytes = 0;
        boolean inTransaction = false;
        try {
            for (byte[][] words = decoder.next(); words != null; words = decoder.next()) {
                Command command = words.length == 0 ? null : commands.resolve(Args.of(words));
                if (command == null || !isReplicated(command)) {
                    return false;
                }
                inTransaction = command.name().equals("multi")
                        || inTransaction && !command.name().equals("exec");
                decodedBytes += RespEncoder.commandBytes(words).length;
            }
        } catch (RespFormatException broken) {
            return false;
        }
        return decodedBytes == tail.length && !inTransaction;
    }

    private static boolean isReplicated(Command command) {
        return command.has(CommandFlag.WRITE)
                || command.has(CommandFlag.MAY_REPLICATE)
                || FRAMING.contains(command.fullName());
    }
}
