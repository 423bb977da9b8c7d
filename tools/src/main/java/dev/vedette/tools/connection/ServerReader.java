package dev.vedette.tools.connection;

import dev.vedette.client.BlockingConnection;
import dev.vedette.client.Endpoint;
import dev.vedette.info.InfoFields;
import dev.vedette.net.HostPort;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.ErrorKind;
import dev.vedette.tools.command.ToolException;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** A connection that reads one server's data, for a comparison or a scan. Arguments have one byte per char. Blocks. */
public final class ServerReader {

    /** The number of keys that a tool reads at a time. */
    public static final int BATCH_KEYS = 1000;

    /** The number of keys in a database, and of those with a TTL. */
    public record KeyCount(long keys, long expiring) {}

    /** Receives the keys of one page of a scan. It may use the connection meanwhile. */
    @FunctionalInterface
    public interface PageReceiver<E extends Exception> {
        void accept(List<String> keys) throws ToolException, E;
    }

    private static final long RETRY_MILLIS = 50;

    private final Connector connector;
    private final boolean reconnects;
    private final ReadBudget budget;
    private BlockingConnection connection;
    private String runId = "";
    private boolean clustered;
    private boolean valkey;
    private int database;

    /** Takes a connection with database 0 selected. With {@code reconnects}, it survives the server's idle timeout. */
    public ServerReader(Connector connector, BlockingConnection connection, boolean reconnects) throws ToolException {
        this.connection = connection;
        this.connector = connector;
        this.reconnects = reconnects;
        budget = connector.budget(connection.endpoint());
        handshake();
    }

    /** The connection ends with {@link #close}, or with the connector. */
    public static ServerReader open(Connector connector, Endpoint endpoint) throws ToolException {
        return new ServerReader(connector, connector.open(endpoint), true);
    }

    private void handshake() throws ToolException {
        try {
            long sentNanos = System.nanoTime();
            InfoFields info = InfoFields.parse(text(require(
                    exchange(List.<byte[][]>of(ByteText.bytes(List.of("INFO")))).getFirst(), "INFO")));
            CredentialOptions.require(
                    !info.text("role").isEmpty(), address() + " holds no data; for a sentinel, specify its master");
            if (!runId.isEmpty() && !runId.equals(info.text("run_id"))) {
                throw ToolException.failed(address() + " has restarted during the comparison");
            }
            budget.observe(info, sentNanos);
            runId = info.text("run_id");
            valkey = !info.text("valkey_version").isEmpty()
                    && info.text("vedette_version").isEmpty();
            clustered = info.number("cluster_enabled", 0) != 0;
            if (clustered && !info.text("role").equals("master")) {
                require(connection.call("READONLY"), "READONLY");
            }
            if (database != 0) {
                require(connection.call("SELECT", Integer.toString(database)), "SELECT");
            }
            // Optional: it keeps the comparison from influencing eviction.
            if (works("CLIENT", "NO-TOUCH", "ON")) {
                connection.call("CLIENT", "NO-TOUCH", "ON");
            }
        } catch (IOException failure) {
            throw ToolException.failed(address(), failure);
        }
    }

    public String runId() {
        return runId;
    }

    public String address() {
        return connection.address();
    }

    /** Returns the address of a node that this server reports. An empty or loopback host is this server's own. */
    public String addressOf(HostPort reported) {
        HostPort own = HostPort.parseOrNull(address());
        String host = reported.host();
        boolean isOwn =
                host.isEmpty() || host.equals("?") || (reported.isLoopback() && own != null && !own.isLoopback());
        return (isOwn && own != null ? new HostPort(own.host(), reported.port()) : reported).bracketed();
    }

    public boolean isClustered() {
        return clustered;
    }

    public InfoFields info(String section) throws ToolException {
        return InfoFields.parse(text(call("INFO", section)));
    }

    boolean isValkey() {
        return valkey;
    }

    /** See {@link Probe#works}. */
    boolean works(String... command) throws ToolException {
        return budget.works(command);
    }

    /** Returns false before Redis 7.0, and for a service that refuses PEXPIRETIME. */
    public boolean hasExactExpiries() throws ToolException {
        return works("PEXPIRETIME", Probe.KEY);
    }

    Headroom headroom() throws ToolException {
        return budget.headroom(this::pipeline);
    }

    /** See {@link ReadBudget#plan}. */
    public List<ReadBudget.Batch> plan(List<String> keys) throws ToolException {
        return budget.plan(this::pipeline, keys);
    }

    /** See {@link ReadBudget#readWhole}. */
    public List<Reply> readWhole(ReadBudget.Batch batch, List<byte[][]> commands) throws ToolException {
        return budget.readWhole(this::pipeline, batch, commands);
    }

    /** Scans a database in pages that fit the budget, however long the names of its keys are. */
    public <E extends Exception> void scan(int number, PageReceiver<E> receiver) throws ToolException, E {
        PageSize size = new PageSize(BATCH_KEYS);
        String cursor = "0";
        do {
            requireSelected(number);
            int count = size.next(headroom().batchBytes());
            List<Reply> page =
                    call("SCAN", cursor, "COUNT", Integer.toString(count)).elements();
            cursor = text(page.getFirst());
            size.record(count, page.getLast().elements().size(), page.getLast());
            receiver.accept(texts(page.getLast()));
        } while (!cursor.equals("0"));
    }

    /** Returns the number of keys in each database that has some. */
    public Map<Integer, KeyCount> keyCounts() throws ToolException {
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
    public @Nullable Map<String, String> libraries() throws ToolException {
        Reply list = callIfAllowed("FUNCTION", "LIST", "WITHCODE");
        if (list.isError() && mayHaveLibraries()) {
            return null;
        }
        Map<String, String> code = new TreeMap<>();
        list.elements().forEach(library -> code.put(field(library, "library_name"), field(library, "library_code")));
        return code;
    }

    private boolean mayHaveLibraries() throws ToolException {
        long libraries = info("memory").number("number_of_libraries", -1);
        // A service may hide the count. Only a version from before functions then proves that there are none.
        return libraries < 0 ? !info("server").text("redis_version").matches("[0-6]\\..*") : libraries > 0;
    }

    public void requireSelected(int number) throws ToolException {
        if (!select(number)) {
            throw ToolException.failed(address() + " refuses to select its database " + number);
        }
    }

    /** Returns false if the server has no such database. Sends no needless SELECT, which some services forbid. */
    public boolean select(int number) throws ToolException {
        if (number != database) {
            Reply reply = attempt("SELECT", Integer.toString(number));
            if (reply instanceof Reply.Error(String error)
                    && ErrorKind.of(error) == ErrorKind.REFUSAL
                    && !keyCounts().containsKey(number)) {
                return false;
            }
            require(reply, "SELECT");
            database = number;
        }
        return true;
    }

    /** Returns each key's expiry as a Unix time in milliseconds, or -1. */
    public long[] expiries(List<String> keys) throws ToolException {
        if (keyCounts().getOrDefault(database, new KeyCount(0, 0)).expiring() == 0) {
            return keys.stream().mapToLong(_ -> -1).toArray();
        }
        boolean exactExpiries = hasExactExpiries();
        long origin = exactExpiries ? 0 : System.currentTimeMillis();
        return LongStream.of(numbers(keys, exactExpiries ? "PEXPIRETIME" : "PTTL"))
                .map(time -> time < 0 ? -1 : origin + time)
                .toArray();
    }

    /** Like {@link #forEach}, for integer replies. Throws for an error. */
    public long[] numbers(List<String> keys, String... start) throws ToolException {
        LongStream.Builder numbers = LongStream.builder();
        for (Reply reply : forEach(keys, start)) {
            numbers.add(number(require(reply, start[0])));
        }
        return numbers.build().toArray();
    }

    /** Runs the command once for each key, which becomes its last argument. */
    public List<Reply> forEach(List<String> keys, String... start) throws ToolException {
        byte[][] command = Arrays.copyOf(ByteText.bytes(List.of(start)), start.length + 1);
        List<byte[][]> commands = new ArrayList<>(keys.size());
        for (String key : keys) {
            command[start.length] = ByteText.bytes(key);
            commands.add(command.clone());
        }
        return pipeline(commands);
    }

    /** Runs a command, and throws if the reply is an error. */
    public Reply call(String... command) throws ToolException {
        return require(attempt(command), command[0]);
    }

    /** Like {@link #call}, but returns an error by which the server refuses the command. It runs in database 0. */
    public Reply callIfAllowed(String... command) throws ToolException {
        try (Probe probe = new Probe(connector, connection.endpoint())) {
            return probe.query(List.of(command));
        }
    }

    /** Runs a command whose reply may be an error. */
    Reply attempt(String... command) throws ToolException {
        return pipeline(List.<byte[][]>of(ByteText.bytes(List.of(command)))).getFirst();
    }

    /** Runs read-only commands, and repeats them while the server is busy. */
    List<Reply> pipeline(List<byte[][]> commands) throws ToolException {
        if (!connection.isOpen() && reconnects) {
            connection = connector.open(connection.endpoint());
            handshake();
        }
        return exchange(commands);
    }

    /** Does not wait for the end of an {@link ErrorKind#OUTAGE}: a scan that continued in other data would miss keys. */
    private List<Reply> exchange(List<byte[][]> commands) throws ToolException {
        long deadlineNanos =
                System.nanoTime() + TimeUnit.SECONDS.toNanos(connector.access().timeoutSeconds());
        while (true) {
            connection.sendBatch(commands);
            List<Reply> replies = new ArrayList<>(commands.size());
            boolean busy = false;
            while (replies.size() < commands.size()) {
                replies.add(receive());
                busy |= replies.getLast() instanceof Reply.Error(String error)
                        && ErrorKind.of(error) == ErrorKind.TEMPORARY;
            }
            if (!busy || System.nanoTime() - deadlineNanos >= 0) {
                return replies;
            }
            connector.pause(RETRY_MILLIS);
        }
    }

    private Reply receive() throws ToolException {
        try {
            return connection.reply();
        } catch (IOException failure) {
            throw ToolException.failed(address(), failure);
        }
    }

    public void close() {
        connection.close();
    }

    public Reply require(Reply reply, String command) throws ToolException {
        if (reply instanceof Reply.Error(String error)) {
            boolean moving = ErrorKind.of(error) == ErrorKind.REDIRECT || error.startsWith("TRYAGAIN");
            throw ToolException.ofReply(
                    address() + " refused " + command + ": " + error
                            + (moving ? "; try again after the resharding or failover" : ""),
                    error);
        }
        return reply;
    }

    public static String text(Reply reply) {
        return Objects.requireNonNullElse(reply.byteText(), "");
    }

    public static long number(Reply reply) {
        return reply instanceof Reply.Int(long value) ? value : 0;
    }

    static List<String> texts(Reply array) {
        return array.elements().stream().map(ServerReader::text).toList();
    }

    /** Parses a list of names and values. */
    public static Map<String, Reply> pairs(Reply reply) {
        Map<String, Reply> pairs = new LinkedHashMap<>();
        List<Reply> elements = reply.elements();
        for (int i = 0; i + 1 < elements.size(); i += 2) {
            pairs.put(text(elements.get(i)), elements.get(i + 1));
        }
        return pairs;
    }

    /** Returns a value from a list of names and values, or an empty string. */
    public static String field(Reply reply, String name) {
        return text(pairs(reply).getOrDefault(name, Reply.Array.of()));
    }
}
