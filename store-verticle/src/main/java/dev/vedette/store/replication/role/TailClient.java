package dev.vedette.store.replication.role;

import dev.vedette.bus.local.StreamBytes;
import dev.vedette.commands.Args;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.CommandTable;
import dev.vedette.net.HostPort;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.OtherServers;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.CommandDecoder;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.RespEncoder;
import dev.vedette.wire.resp.RespFormatException;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Reads the end of another server's replication stream, with this server's replication credentials. A failure arrives as an error reply. */
public record TailClient(ServerConfig config, CommandTable<Command> commands, OtherServers connections) {

    /** Commands in a replication stream that are not writes. */
    private static final Set<String> FRAMING = Set.of("select", "multi", "exec", "ping", "replconf");

    /** Requests the stream after the offset. Check the reply with {@link #isStream}. */
    public void tail(HostPort server, long timeoutMillis, String replid, long offset, Consumer<Reply> done) {
        request(server, timeoutMillis, words("REPLCONF", "tail", replid, "from", Long.toString(offset)), done);
    }

    /** Requests the position at which the stream ends. */
    public void position(HostPort server, long timeoutMillis, String clusterId, Consumer<Reply> done) {
        request(server, timeoutMillis, words("REPLCONF", "position", clusterId), done);
    }

    private void request(HostPort server, long timeoutMillis, List<byte[]> command, Consumer<Reply> done) {
        // Open with REPLCONF, because a replica that serves no stale data refuses PING.
        send(server, timeoutMillis, words("REPLCONF", "capa", "psync2"), command, reply -> {
            List<byte[]> login = login(config);
            if (reply instanceof Reply.Error(String error) && isDenied(error) && !login.isEmpty()) {
                send(server, timeoutMillis, login, command, done);
            } else {
                done.accept(reply);
            }
        });
    }

    private void send(
            HostPort server, long timeoutMillis, List<byte[]> opening, List<byte[]> command, Consumer<Reply> done) {
        connections.ask(
                server,
                timeoutMillis,
                List.of(opening),
                List.of(StreamBytes.of(RespEncoder.commandBytes(command.toArray(byte[][]::new)))),
                replies -> done.accept(replies.isEmpty() ? new Reply.Error("no answer") : replies.getLast()));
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

    /**
     * Returns whether the bytes are complete replication commands. They will be appended to the AOF and executed
     * without ACL checks.
     */
    public boolean isStream(byte[] tail) {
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
                inTransaction =
                        command.has(CommandFlag.OPENS_QUEUE) || inTransaction && !command.has(CommandFlag.RUNS_QUEUE);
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
