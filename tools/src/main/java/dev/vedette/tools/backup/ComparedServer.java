package dev.vedette.tools.backup;

import dev.vedette.client.BlockingConnection;
import dev.vedette.client.Endpoint;
import dev.vedette.info.InfoFields;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Quoting;
import dev.vedette.tools.host.KeyState;
import dev.vedette.tools.host.ServerEngine;
import dev.vedette.wire.resp.HashSlot;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Reads one server's keys for a comparison, with read-only commands. Keys and arguments have one byte per char. Blocks. */
final class ComparedServer {

    /** The replies to commands that have been sent. Collect them in the order of the requests. */
    @FunctionalInterface
    interface Pending<T> {
        T collect() throws ToolException;
    }

    /** Receives one page of a scan. */
    @FunctionalInterface
    interface PageReceiver {
        /** Returns false to end the scan. */
        boolean accept(List<String> keys) throws ToolException;
    }

    /** The number of keys in a database, and of those with a TTL. */
    record KeyCount(long keys, long expiring) {
        static final KeyCount NONE = new KeyCount(0, 0);
    }

    static final int BATCH_KEYS = 1000;

    /** A key whose memory usage exceeds this is read in pages. It also limits the values in one pipeline. */
    static final long LARGE_BYTES = 1 << 20;

    /** The size of each key on a server that refuses MEMORY USAGE. */
    private static final long ASSUMED_BYTES = 16 << 10;

    private final Connector connector;
    private final Map<String, Boolean> knownCommands = new HashMap<>();
    private final ServerEngine.PayloadHasher payloads = ServerEngine.get().newPayloadHasher();
    private BlockingConnection connection;
    private String runId = "";
    private boolean clustered;
    private int database;
    private int unreadReplies;

    private ComparedServer(Connector connector, Endpoint endpoint) throws ToolException {
        this.connector = connector;
        this.connection = connect(connector, endpoint);
    }

    /** Connects to HOST:PORT. The connection ends when the connector is closed. */
    static ComparedServer open(Connector connector, String address) throws ToolException {
        ConnectionOptions parsed = ConnectionOptions.of(address, new CredentialOptions());
        parsed.validate();
        return open(connector, parsed.endpoint());
    }

    static ComparedServer open(Connector connector, Endpoint endpoint) throws ToolException {
        ComparedServer server = new ComparedServer(connector, endpoint);
        server.handshake();
        return server;
    }

    private static BlockingConnection connect(Connector connector, Endpoint endpoint) throws ToolException {
        try {
            return connector.open(endpoint);
        } catch (IOException failure) {
            throw ToolException.failed("cannot connect", failure);
        }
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

    /** Returns the connection for this many commands. The server's idle timeout may have closed the previous one. */
    private BlockingConnection connectionFor(int commands) throws ToolException {
        if (unreadReplies == 0 && !connection.isOpen()) {
            connection = connect(connector, connection.endpoint());
            handshake();
        }
        unreadReplies += commands;
        return connection;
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
        Map<Integer, KeyCount> counts = new TreeMap<>();
        InfoFields.scan(text(call("INFO", "keyspace")), (name, value) -> {
            if (name.matches("db\\d+")) {
                Map<String, String> parts = InfoFields.parts(value);
                long keys = InfoFields.whole(parts.getOrDefault("keys", ""), 0);
                counts.put(
                        Integer.valueOf(name.substring(2)),
                        new KeyCount(keys, InfoFields.whole(parts.getOrDefault("expires", ""), keys)));
            }
        });
        return counts;
    }

    /** Returns whether any key of the database has a TTL. */
    boolean hasExpiringKeys(int number) throws ToolException {
        return keyCounts().getOrDefault(number, KeyCount.NONE).expiring() > 0;
    }

    /** Scans a database for the keys of these slots. The receiver may use this server, but not select another database. */
    void scan(int number, BitSet slots, PageReceiver receiver) throws ToolException {
        if (!select(number)) {
            throw ToolException.failed(address() + " has keys in database " + number + ", but refuses to select it");
        }
        String cursor = "0";
        List<String> keys;
        do {
            List<Reply> page =
                    call("SCAN", cursor, "COUNT", Integer.toString(BATCH_KEYS)).elements();
            cursor = text(page.getFirst());
            keys = page.getLast().elements().stream()
                    .map(ComparedServer::text)
                    .filter(key -> !clustered || slots.get(slotOf(key)))
                    .toList();
        } while (receiver.accept(keys) && !cursor.equals("0"));
    }

    static int slotOf(String key) {
        return HashSlot.of(ByteText.bytes(key));
    }

    /** Returns the source of each function library, by name. */
    Map<String, String> libraries() throws ToolException {
        Map<String, String> sources = new TreeMap<>();
        if (has("FCALL")) {
            for (Reply library : call("FUNCTION", "LIST", "WITHCODE").elements()) {
                sources.put(field(library, "library_name"), field(library, "library_code"));
            }
        }
        return sources;
    }

    /** Returns false if the server has no such database. */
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

    /** Returns the keys that do not exist. */
    List<String> lacking(List<String> keys) throws ToolException {
        long[] exists = requestNumbers(keys, "EXISTS").collect();
        return IntStream.range(0, exists.length)
                .filter(i -> exists[i] == 0)
                .mapToObj(keys::get)
                .toList();
    }

    /** Raises each key's size in the map to its memory usage here. */
    void measure(List<String> keys, Map<String, Long> sizes) throws ToolException {
        send(forEach(keys, "MEMORY", "USAGE"));
        for (String key : keys) {
            Reply usage = reply();
            sizes.merge(key, usage.isError() ? ASSUMED_BYTES : number(usage), Math::max);
        }
    }

    /** Requests whole values. {@code expiring} is false if the keys are known to have no TTL. */
    Pending<List<KeyState>> requestStates(List<String> keys, boolean expiring) throws ToolException {
        Pending<long[]> expiries = requestExpiries(keys, expiring);
        send(forEach(keys, "DUMP"));
        return () -> {
            long[] times = expiries.collect();
            List<KeyState> states = new ArrayList<>(times.length);
            for (int i = 0; i < times.length; i++) {
                states.add(stateOf(keys.get(i), reply(), times[i]));
            }
            return states;
        };
    }

    /** Returns the state that a reply to DUMP represents. */
    KeyState stateOf(String key, Reply dump, long expireAtMillis) throws ToolException {
        try {
            return require(dump, "DUMP") instanceof Reply.Bulk(byte[] payload)
                    ? payloads.of(payload, expireAtMillis)
                    : KeyState.MISSING;
        } catch (IOException unreadable) {
            throw ToolException.failed("cannot read the key " + Quoting.quote(key) + " of " + address(), unreadable);
        }
    }

    /** Returns false before Redis 7.0, where expiry times are estimated from PTTL. */
    boolean hasExactExpiries() throws ToolException {
        return has("PEXPIRETIME");
    }

    /** Requests each key's expiry as a Unix time in milliseconds, or -1. No other request may be pending. */
    Pending<long[]> requestExpiries(List<String> keys, boolean expiring) throws ToolException {
        if (!expiring) {
            return () -> LongStream.generate(() -> -1).limit(keys.size()).toArray();
        }
        long origin = hasExactExpiries() ? 0 : System.currentTimeMillis();
        Pending<long[]> times = requestNumbers(keys, hasExactExpiries() ? "PEXPIRETIME" : "PTTL");
        return () -> LongStream.of(times.collect())
                .map(time -> time < 0 ? -1 : origin + time)
                .toArray();
    }

    private Pending<long[]> requestNumbers(List<String> keys, String command) throws ToolException {
        send(forEach(keys, command));
        return () -> {
            long[] numbers = new long[keys.size()];
            for (int i = 0; i < numbers.length; i++) {
                numbers[i] = number(require(reply(), command));
            }
            return numbers;
        };
    }

    /** Returns the command once for each key, which becomes its last argument. */
    private static List<byte[][]> forEach(List<String> keys, String... start) {
        byte[][] command = Arrays.copyOf(ByteText.bytes(List.of(start)), start.length + 1);
        List<byte[][]> pipeline = new ArrayList<>(keys.size());
        for (String key : keys) {
            command[start.length] = ByteText.bytes(key);
            pipeline.add(command.clone());
        }
        return pipeline;
    }

    /** Sends commands whose replies fit in memory together. Call {@link #reply} once for each. */
    void send(List<byte[][]> commands) throws ToolException {
        if (!commands.isEmpty()) {
            connectionFor(commands.size()).sendBatch(commands);
        }
    }

    /** Runs a command, and throws if the reply is an error. */
    Reply call(String... command) throws ToolException {
        return require(attempt(command), command[0]);
    }

    /** Runs a command whose reply may be an error. */
    Reply attempt(String... command) throws ToolException {
        send(List.<byte[][]>of(ByteText.bytes(List.of(command))));
        return reply();
    }

    Reply reply() throws ToolException {
        unreadReplies--;
        try {
            return connection.reply();
        } catch (IOException failure) {
            throw ToolException.failed(address(), failure);
        }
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

    /** Returns a value from a list of names and values, or an empty string. */
    static String field(Reply pairs, String name) {
        List<Reply> elements = pairs.elements();
        for (int i = 0; i + 1 < elements.size(); i += 2) {
            if (text(elements.get(i)).equals(name)) {
                return text(elements.get(i + 1));
            }
        }
        return "";
    }
}
