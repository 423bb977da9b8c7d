package dev.vedette.tools.backup;

import dev.vedette.client.BlockingConnection;
import dev.vedette.info.InfoFields;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Quoting;
import dev.vedette.tools.host.KeyState;
import dev.vedette.tools.host.ServerEngine;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;

/** Reads one server's keys for a comparison, with read-only commands. Keys and arguments have one byte per char. Blocks. */
final class ComparedServer {

    /** A key whose memory usage exceeds this is read in pages. It also limits the values in one pipeline. */
    private static final long LARGE_BYTES = 1 << 20;

    private final BlockingConnection connection;
    private final Map<String, Boolean> knownCommands = new HashMap<>();
    private final ServerEngine.PayloadHasher payloads = ServerEngine.get().newPayloadHasher();
    private boolean clustered;
    private int database;

    private ComparedServer(BlockingConnection connection) {
        this.connection = connection;
    }

    /** Connects to HOST:PORT. The connection ends when the connector is closed. */
    static ComparedServer open(Connector connector, String address) throws ToolException {
        ConnectionOptions parsed = ConnectionOptions.of(address, new CredentialOptions());
        parsed.validate();
        ComparedServer server;
        try {
            server = new ComparedServer(connector.open(parsed.endpoint()));
        } catch (IOException failure) {
            throw ToolException.failed("cannot connect", failure);
        }
        InfoFields info = server.info("default");
        CredentialOptions.require(
                !info.text("role").isEmpty(), address + " holds no data; for a sentinel, specify its master");
        server.clustered = info.number("cluster_enabled", 0) != 0;
        if (server.clustered) {
            server.call("READONLY");
        }
        // Optional: it keeps the comparison from influencing eviction.
        server.attempt("CLIENT", "NO-TOUCH", "ON");
        return server;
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
    Map<Integer, Long> keyCounts() throws ToolException {
        Map<Integer, Long> counts = new TreeMap<>();
        InfoFields.scan(text(call("INFO", "keyspace")), (name, value) -> {
            if (name.matches("db\\d+")) {
                counts.put(
                        Integer.valueOf(name.substring(2)),
                        InfoFields.whole(InfoFields.parts(value).getOrDefault("keys", ""), 0));
            }
        });
        return counts;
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
        send(keys, "EXISTS");
        List<String> lacking = new ArrayList<>();
        for (String key : keys) {
            if (number(require(reply(), "EXISTS")) == 0) {
                lacking.add(key);
            }
        }
        return lacking;
    }

    /** Raises each key's size in the map to its memory usage here. A server that refuses MEMORY USAGE counts as 0. */
    void measure(List<String> keys, Map<String, Long> sizes) throws ToolException {
        send(keys, "MEMORY", "USAGE");
        for (String key : keys) {
            sizes.merge(key, number(reply()), Math::max);
        }
    }

    /** Adds each key's state to the map. States are comparable only if they were read with the same sizes. */
    void read(List<String> keys, Map<String, Long> sizes, Map<String, KeyState> states) throws ToolException {
        List<String> batch = new ArrayList<>();
        long batchBytes = 0;
        for (String key : keys) {
            long size = sizes.getOrDefault(key, 0L);
            if (size <= LARGE_BYTES || !readInPages(key, states)) {
                batch.add(key);
                batchBytes += size;
            }
            if (batchBytes > LARGE_BYTES) {
                dump(batch, states);
                batch.clear();
                batchBytes = 0;
            }
        }
        dump(batch, states);
    }

    private boolean readInPages(String key, Map<String, KeyState> states) throws ToolException {
        String type = text(call("TYPE", key));
        OptionalLong digest = PagedDigest.of(this, key, type);
        if (digest.isPresent()) {
            states.put(key, new KeyState(type, digest.getAsLong(), expiries(List.of(key))[0]));
        }
        return digest.isPresent();
    }

    private void dump(List<String> keys, Map<String, KeyState> states) throws ToolException {
        long[] expiries = expiries(keys);
        send(keys, "DUMP");
        for (int i = 0; i < keys.size(); i++) {
            try {
                states.put(
                        keys.get(i),
                        require(reply(), "DUMP") instanceof Reply.Bulk(byte[] payload)
                                ? payloads.of(payload, expiries[i])
                                : KeyState.MISSING);
            } catch (IOException unreadable) {
                throw ToolException.failed(
                        "cannot read the key " + Quoting.quote(keys.get(i)) + " of " + address(), unreadable);
            }
        }
    }

    /** Returns false before Redis 7.0, where expiry times are estimated from PTTL. */
    boolean hasExactExpiries() throws ToolException {
        return has("PEXPIRETIME");
    }

    private long[] expiries(List<String> keys) throws ToolException {
        String command = hasExactExpiries() ? "PEXPIRETIME" : "PTTL";
        long origin = hasExactExpiries() ? 0 : System.currentTimeMillis();
        send(keys, command);
        long[] times = new long[keys.size()];
        for (int i = 0; i < times.length; i++) {
            long time = number(require(reply(), command));
            times[i] = time < 0 ? -1 : origin + time;
        }
        return times;
    }

    /** Sends the command once for each key, which becomes its last argument. */
    private void send(List<String> keys, String... start) {
        byte[][] command = Arrays.copyOf(ByteText.bytes(List.of(start)), start.length + 1);
        List<byte[][]> pipeline = new ArrayList<>();
        for (String key : keys) {
            command[start.length] = ByteText.bytes(key);
            pipeline.add(command.clone());
        }
        connection.send(pipeline);
    }

    /** Runs a command, and throws if the reply is an error. */
    Reply call(String... command) throws ToolException {
        return require(attempt(command), command[0]);
    }

    /** Runs a command whose reply may be an error. */
    Reply attempt(String... command) throws ToolException {
        connection.send(List.<byte[][]>of(ByteText.bytes(List.of(command))));
        return reply();
    }

    private Reply reply() throws ToolException {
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
