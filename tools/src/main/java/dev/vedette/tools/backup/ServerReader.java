package dev.vedette.tools.backup;

import dev.vedette.client.BlockingConnection;
import dev.vedette.client.Endpoint;
import dev.vedette.info.InfoFields;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** A connection that reads one server's data, for a comparison or a scan. Arguments have one byte per char. Blocks. */
final class ServerReader {

    /** The number of keys in a database, and of those with a TTL. */
    record KeyCount(long keys, long expiring) {}

    private final @Nullable Connector connector;
    private final Map<String, Boolean> knownCommands = new HashMap<>();
    private BlockingConnection connection;
    private String runId = "";
    private boolean clustered;
    private int database;

    /** Takes a connection with database 0 selected. With a connector, it reconnects after the server's idle timeout. */
    ServerReader(BlockingConnection connection, @Nullable Connector connector) throws ToolException {
        this.connection = connection;
        this.connector = connector;
        handshake();
    }

    /** The connection ends with {@link #close}, or with the connector. */
    static ServerReader open(Connector connector, Endpoint endpoint) throws ToolException {
        return new ServerReader(connector.open(endpoint), connector);
    }

    private void handshake() throws ToolException {
        try {
            InfoFields info = InfoFields.parse(text(require(connection.call("INFO"), "INFO")));
            CredentialOptions.require(
                    !info.text("role").isEmpty(), address() + " holds no data; for a sentinel, specify its master");
            if (!runId.isEmpty() && !runId.equals(info.text("run_id"))) {
                throw ToolException.failed(address() + " has restarted during the comparison");
            }
            runId = info.text("run_id");
            clustered = info.number("cluster_enabled", 0) != 0;
            if (clustered && !info.text("role").equals("master")) {
                require(connection.call("READONLY"), "READONLY");
            }
            if (database != 0) {
                require(connection.call("SELECT", Integer.toString(database)), "SELECT");
            }
            // Optional: it keeps the comparison from influencing eviction.
            connection.call("CLIENT", "NO-TOUCH", "ON");
        } catch (IOException failure) {
            throw ToolException.failed(address(), failure);
        }
    }

    String runId() {
        return runId;
    }

    String address() {
        return connection.address();
    }

    /** Returns the address of a node that this server reports. An empty or loopback host is this server's own. */
    String addressOf(String host, String port) {
        String own = address().substring(0, address().lastIndexOf(':'));
        if (host.isEmpty() || host.equals("?") || (host.equals("127.0.0.1") && !own.startsWith("127."))) {
            return own + ":" + port;
        }
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }

    boolean isClustered() {
        return clustered;
    }

    InfoFields info(String section) throws ToolException {
        return InfoFields.parse(text(call("INFO", section)));
    }

    /** Returns whether the server knows the command, which must need arguments. */
    boolean has(String command) throws ToolException {
        Boolean known = knownCommands.get(command);
        if (known == null) {
            Reply info = attempt("COMMAND", "INFO", command);
            known = info.isError()
                    ? !text(attempt(command)).startsWith("ERR unknown command")
                    : !info.elements().getFirst().elements().isEmpty();
            knownCommands.put(command, known);
        }
        return known;
    }

    /** Returns the number of keys in each database that has some. */
    Map<Integer, KeyCount> keyCounts() throws ToolException {
        String keyspace = text(call("INFO", "keyspace"));
        if (!keyspace.contains("# Keyspace")) {
            throw ToolException.failed(address() + " lists no databases in INFO, so its keys cannot be found");
        }
        Map<Integer, KeyCount> counts = new TreeMap<>();
        InfoFields.scan(keyspace, (name, value) -> {
            if (name.matches("db\\d+")) {
                Map<String, String> parts = InfoFields.parts(value);
                long keys = InfoFields.whole(parts.getOrDefault("keys", ""), 0);
                long expiring = InfoFields.whole(parts.getOrDefault("expires", ""), keys);
                counts.put(Integer.valueOf(name.substring(2)), new KeyCount(keys, expiring));
            }
        });
        return counts;
    }

    /** Returns the code of each function library by name, or null if the server may have some but refuses to list them. */
    @Nullable
    Map<String, String> libraries() throws ToolException {
        Reply list = callIfAllowed("FUNCTION", "LIST", "WITHCODE");
        if (list.isError() && info("memory").number("number_of_libraries", has("FCALL") ? 1 : 0) > 0) {
            return null;
        }
        Map<String, String> code = new TreeMap<>();
        list.elements().forEach(library -> code.put(field(library, "library_name"), field(library, "library_code")));
        return code;
    }

    void requireSelected(int number) throws ToolException {
        if (!select(number)) {
            throw ToolException.failed(address() + " refuses to select its database " + number);
        }
    }

    /** Returns false if the server has no such database. Sends no needless SELECT, which some services forbid. */
    boolean select(int number) throws ToolException {
        if (number != database) {
            Reply reply = attempt("SELECT", Integer.toString(number));
            if (text(reply).matches("ERR .*(out of range|cluster mode).*")) {
                return false;
            }
            require(reply, "SELECT");
            database = number;
        }
        return true;
    }

    /** Returns each key's expiry as a Unix time in milliseconds, or -1. */
    long[] expiries(List<String> keys) throws ToolException {
        if (keyCounts().getOrDefault(database, new KeyCount(0, 0)).expiring() == 0) {
            return keys.stream().mapToLong(_ -> -1).toArray();
        }
        boolean exactExpiries = has("PEXPIRETIME");
        long origin = exactExpiries ? 0 : System.currentTimeMillis();
        return LongStream.of(numbers(keys, exactExpiries ? "PEXPIRETIME" : "PTTL"))
                .map(time -> time < 0 ? -1 : origin + time)
                .toArray();
    }

    /** Like {@link #forEach}, for integer replies. Throws for an error. */
    long[] numbers(List<String> keys, String... start) throws ToolException {
        LongStream.Builder numbers = LongStream.builder();
        for (Reply reply : forEach(keys, start)) {
            numbers.add(number(require(reply, start[0])));
        }
        return numbers.build().toArray();
    }

    /** Runs the command once for each key, which becomes its last argument. */
    List<Reply> forEach(List<String> keys, String... start) throws ToolException {
        byte[][] command = Arrays.copyOf(ByteText.bytes(List.of(start)), start.length + 1);
        List<byte[][]> commands = new ArrayList<>(keys.size());
        for (String key : keys) {
            command[start.length] = ByteText.bytes(key);
            commands.add(command.clone());
        }
        return pipeline(commands);
    }

    /** Runs a command, and throws if the reply is an error. */
    Reply call(String... command) throws ToolException {
        return require(attempt(command), command[0]);
    }

    /** Like {@link #call}, but returns an error by which the server refuses the command permanently. */
    Reply callIfAllowed(String... command) throws ToolException {
        Reply reply = attempt(command);
        return reply.isError() && ScanBackup.isForbidden(reply.text()) ? reply : require(reply, command[0]);
    }

    /** Runs a command whose reply may be an error. */
    Reply attempt(String... command) throws ToolException {
        return pipeline(List.<byte[][]>of(ByteText.bytes(List.of(command)))).getFirst();
    }

    List<Reply> pipeline(List<byte[][]> commands) throws ToolException {
        if (!connection.isOpen() && connector != null) {
            connection = connector.open(connection.endpoint());
            handshake();
        }
        connection.sendBatch(commands);
        List<Reply> replies = new ArrayList<>(commands.size());
        while (replies.size() < commands.size()) {
            replies.add(receive());
        }
        return replies;
    }

    /** Sends commands whose replies may not fit in memory together. Call {@link #receive} for each. */
    void send(List<byte[][]> commands) {
        connection.send(commands);
    }

    Reply receive() throws ToolException {
        try {
            return connection.reply();
        } catch (IOException failure) {
            throw ToolException.failed(address(), failure);
        }
    }

    void close() {
        connection.close();
    }

    Reply require(Reply reply, String command) throws ToolException {
        if (reply instanceof Reply.Error(String error)) {
            throw ToolException.failed(address() + " refused " + command + ": " + error
                    + (error.matches("(MOVED|ASK|TRYAGAIN) .*") ? "; try again after the resharding or failover" : ""));
        }
        return reply;
    }

    static String text(Reply reply) {
        return Objects.requireNonNullElse(reply.byteText(), "");
    }

    static long number(Reply reply) {
        return reply instanceof Reply.Int(long value) ? value : 0;
    }

    static List<String> texts(Reply array) {
        return array.elements().stream().map(ServerReader::text).toList();
    }

    /** Parses a list of names and values. */
    static Map<String, Reply> pairs(Reply reply) {
        Map<String, Reply> pairs = new LinkedHashMap<>();
        List<Reply> elements = reply.elements();
        for (int i = 0; i + 1 < elements.size(); i += 2) {
            pairs.put(text(elements.get(i)), elements.get(i + 1));
        }
        return pairs;
    }

    /** Returns a value from a list of names and values, or an empty string. */
    static String field(Reply reply, String name) {
        return text(pairs(reply).getOrDefault(name, Reply.Array.of()));
    }
}
